//! The catalog's rules and extra state for SQS queues.
//!
//! `resources` handles what all resource types share, and calls these rules for queues. They check
//! redrive policies, keep FIFO queues from gaining partitions, and reserve deleted names for a
//! while. The submodules also edit access policies, and track the tasks that move dead letters.

use super::resources::{ResourceAttributes, ResourceRecords, ResourceRules};
use crate::command::catalog::{CatalogRejection, ResourceKey};
use crate::scan::RowName;

pub mod arn;
mod dead_letters;
mod move_tasks;
mod permissions;
mod redrive;

use dead_letters::DeadLetterSources;
use move_tasks::MoveTasks;

/// The catalog's state about queues.
#[derive(Default)]
pub(super) struct QueueRules {
    /// The sources of each dead-letter queue, derived from their attributes.
    pub(super) dead_letter_sources: DeadLetterSources,
    pub(super) move_tasks: MoveTasks,
}

impl ResourceRules for QueueRules {
    fn check(
        &self,
        records: &ResourceRecords,
        key: &ResourceKey,
        attributes: &ResourceAttributes,
    ) -> Result<(), CatalogRejection> {
        redrive::check(records, key, attributes)
    }

    fn are_same(&self, attribute: &str, left: &str, right: &str) -> bool {
        left == right || (attribute == redrive::POLICY && redrive::are_same(left, right))
    }

    /// A FIFO queue's message groups never change partitions.
    fn may_grow(&self, key: &ResourceKey) -> bool {
        !redrive::is_fifo(key)
    }

    fn has_name_cooldown(&self) -> bool {
        true
    }

    fn changed(
        &mut self,
        key: &ResourceKey,
        before: &ResourceAttributes,
        after: &ResourceAttributes,
    ) {
        self.dead_letter_sources.remove(key, before);
        self.dead_letter_sources.add(key, after);
    }

    fn deleted(&mut self, key: &ResourceKey) -> Vec<RowName> {
        let gone = self.move_tasks.remove_all(key).into_iter();
        gone.map(RowName::MoveTask).collect()
    }
}
