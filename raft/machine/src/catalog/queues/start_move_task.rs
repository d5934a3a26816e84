//! StartMoveTask: begins to move the messages of a queue for dead letters.

use raft_types::{GroupId, Millis};

use super::arn;
use super::redrive::are_same_type;
use crate::Wake;
use crate::catalog::cluster::Cluster;
use crate::catalog::resources::Resources;
use crate::catalog::{Answer, refusal};
use crate::command::catalog::{CatalogAnswer, RefusalReason, ResourceKey};
use crate::command::move_tasks::{MovePart, MoveStatus, MoveTask, StartMoveTask};
use crate::scan::RowName;

impl Resources {
    pub(in crate::catalog) fn start_move_task(
        &mut self,
        cluster: &mut Cluster,
        now: Millis,
        command: StartMoveTask,
    ) -> Answer {
        let source = command.source.clone().unwrap_or_default();
        let groups = self.existing(&source)?.partitions.clone();
        if let Some(reason) = self.move_objection(&source, &command) {
            let subject = command.destination.as_ref().unwrap_or(&source);
            return Err(refusal(reason, arn::of_queue_at(cluster.level, subject)));
        }
        let woken = groups.iter().map(|group| Wake::MoveTask(GroupId(*group)));
        cluster.changes.wakes.extend(woken);
        let parts = groups.into_iter().map(|group| MovePart {
            group,
            ..MovePart::default()
        });
        let task = MoveTask {
            number: cluster.next_version(),
            id: command.id,
            source: Some(source),
            destination: command.destination,
            rate_max: command.rate_max,
            started_ms: now.0,
            status: MoveStatus::Running.into(),
            parts: parts.collect(),
            failure: String::new(),
        };
        cluster.changes.touch(RowName::MoveTask(task.number));
        if let Some(gone) = self.queues.move_tasks.add(task.clone()) {
            cluster.changes.touch(RowName::MoveTask(gone));
        }
        Ok(CatalogAnswer::MoveTask(Box::new(task)))
    }

    fn move_objection(
        &self,
        source: &ResourceKey,
        command: &StartMoveTask,
    ) -> Option<RefusalReason> {
        if self.queues.dead_letter_sources.of(source, None).next().is_none() {
            return Some(RefusalReason::NotForDeadLetters);
        }
        if let Some(destination) = &command.destination {
            if destination == source {
                return Some(RefusalReason::MoveToItself);
            }
            if !self.records.contains_key(destination) {
                return Some(RefusalReason::NoMoveDestination);
            }
            if !are_same_type(destination, source) {
                return Some(RefusalReason::MoveDestinationOfOtherType);
            }
        }
        if self.queues.move_tasks.of(source).any(MoveTask::is_active) {
            return Some(RefusalReason::MoveTaskRuns);
        }
        let of_account = |task: &&MoveTask| {
            let source_of = task.source.as_ref();
            source_of.is_some_and(|other| other.account == source.account)
        };
        let active = self.queues.move_tasks.active().filter(of_account).count();
        (active >= command.tasks_max as usize).then_some(RefusalReason::TooManyMoveTasks)
    }
}
