//! Brings the cluster's level to the groups that this node leads.

use std::sync::Arc;

use futures::StreamExt;
use raft::command::set_level;
use raft::group::Group;
use raft::groups::{Groups, Updates};
use raft::level::Level;
use raft::machine::{Machine, MachineKind};

/// Groups that are told at a time.
const TOLD_MAX: usize = 16;

/// Looks at all groups when the cluster's level has risen, and otherwise at updated ones.
pub(super) struct Spread {
    updates: Updates,
    level: Level,
}

impl Spread {
    pub(super) fn new(groups: &Groups) -> Spread {
        Spread {
            updates: groups.updates(),
            level: Level::ZERO,
        }
    }

    /// Raises the level of each led group that is below `level`, the cluster's.
    pub(super) async fn step(&mut self, level: Level, groups: &Groups) {
        if std::mem::replace(&mut self.level, level) != level {
            self.updates.include_all();
        }
        let is_below = |group: &Arc<Group>| {
            group.kind() != MachineKind::Catalog
                && group.replica().read(Machine::level) < level
                && group.leadership().leads
        };
        let below = self.updates.look(groups).open.into_iter().filter(is_below);
        let raised = futures::stream::iter(below).map(async |group| {
            if let Err(error) = group.propose(set_level(level)).await {
                tracing::debug!(group = %group.id(), %error, "a group's level cannot rise yet");
            }
            self.updates.include(group.id());
        });
        raised.buffer_unordered(TOLD_MAX).collect::<()>().await;
    }
}
