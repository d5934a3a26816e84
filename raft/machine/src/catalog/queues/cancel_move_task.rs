//! CancelMoveTask: has a move task end early.

use super::arn;
use crate::catalog::cluster::Cluster;
use crate::catalog::resources::Resources;
use crate::catalog::{Answer, refusal};
use crate::command::catalog::{CatalogAnswer, RefusalReason};
use crate::command::move_tasks::{CancelMoveTask, MoveStatus};

impl Resources {
    pub(in crate::catalog) fn cancel_move_task(
        &mut self,
        cluster: &mut Cluster,
        command: &CancelMoveTask,
    ) -> Answer {
        let source = command.source.clone().unwrap_or_default();
        self.existing(&source)?;
        let task = self
            .queues
            .move_tasks
            .of(&source)
            .find(|task| task.id == command.id);
        let Some(task) = task else {
            return Err(refusal(
                RefusalReason::NoSuchMoveTask,
                arn::of_queue_at(cluster.level, &source),
            ));
        };
        if task.status() != MoveStatus::Running {
            return Err(refusal(
                RefusalReason::MoveTaskRunsNot,
                arn::of_queue_at(cluster.level, &source),
            ));
        }
        let mut task = task.clone();
        self.change_move_task(cluster, task.number, |task| {
            task.set_status(MoveStatus::Cancelling)
        });
        task.set_status(MoveStatus::Cancelling);
        Ok(CatalogAnswer::MoveTask(Box::new(task)))
    }
}
