//! The catalog's record of SQS move tasks, which move messages out of a dead-letter queue.
//!
//! A task spans all partitions of its source queue, so the catalog holds it. Each partition's
//! leader moves its own messages and reports its progress. The task ends when all partitions have
//! ended. Each source keeps its last ten tasks, as in SQS.
//!
//! Reports may be late, duplicated, or from a former leader. So progress never decreases, and an
//! ended task stays ended.

use std::collections::{BTreeMap, BTreeSet};

use raft_types::{GroupId, Millis};

use super::arn;
use super::redrive::are_same_type;
use crate::WorkerWake;
use crate::catalog::cluster::CatalogCluster;
use crate::catalog::resources::CatalogResources;
use crate::catalog::{CatalogResult, rejection};
use crate::command::catalog::{CatalogAnswer, CatalogDone, RejectionReason, ResourceKey};
use crate::command::move_tasks::{
    CancelMoveTask, MovePart, MoveStatus, MoveTask, ReportMoveTask, StartMoveTask,
};
use crate::scan::RowName;

/// The number of tasks that each source keeps.
const KEPT: usize = 10;

/// Move tasks by number, and their numbers by source.
#[derive(Default)]
pub(in crate::catalog) struct MoveTasks {
    by_number: BTreeMap<u64, MoveTask>,
    by_source: BTreeMap<ResourceKey, BTreeSet<u64>>,
}

impl MoveTasks {
    pub(in crate::catalog) fn get(&self, number: u64) -> Option<&MoveTask> {
        self.by_number.get(&number)
    }

    pub(in crate::catalog) fn iter(&self) -> impl Iterator<Item = &MoveTask> {
        self.by_number.values()
    }

    /// The numbers from `first` on, in order.
    pub(in crate::catalog) fn numbers_from(&self, first: u64) -> impl Iterator<Item = u64> {
        self.by_number.range(first..).map(|(number, _)| *number)
    }

    /// The running tasks, by number.
    pub(in crate::catalog) fn active(&self) -> impl Iterator<Item = &MoveTask> {
        self.iter().filter(|task| task.is_active())
    }

    /// A source's tasks, the latest first.
    pub(in crate::catalog) fn of<'a>(
        &'a self,
        source: &ResourceKey,
    ) -> impl Iterator<Item = &'a MoveTask> + use<'a> {
        let numbers = self.by_source.get(source).into_iter().flatten().rev();
        numbers.filter_map(|number| self.by_number.get(number))
    }

    /// Adds a task. Returns the number of an older one that was evicted.
    pub(in crate::catalog) fn add(&mut self, task: MoveTask) -> Option<u64> {
        let source = task.source.clone().unwrap_or_default();
        let numbers = self.by_source.entry(source).or_default();
        numbers.insert(task.number);
        let evicted = if numbers.len() > KEPT { numbers.pop_first() } else { None };
        self.by_number.insert(task.number, task);
        evicted.inspect(|number| {
            self.by_number.remove(number);
        })
    }

    /// Forgets the tasks of a source. Returns their numbers.
    pub(super) fn remove_all(&mut self, source: &ResourceKey) -> BTreeSet<u64> {
        let numbers = self.by_source.remove(source).unwrap_or_default();
        for number in &numbers {
            self.by_number.remove(number);
        }
        numbers
    }
}

impl CatalogResources {
    /// Changes a task, and ends it once all its partitions have ended their parts.
    fn change_move_task(
        &mut self,
        cluster: &mut CatalogCluster,
        number: u64,
        change: impl FnOnce(&mut MoveTask),
    ) {
        let Some(task) = self.queues.move_tasks.by_number.get_mut(&number) else {
            return;
        };
        change(task);
        if task.is_active() && task.parts.iter().all(|part| part.ended) {
            let end = match task.status() {
                _ if !task.failure.is_empty() => MoveStatus::Failed,
                MoveStatus::Cancelling => MoveStatus::Cancelled,
                _ => MoveStatus::Completed,
            };
            task.set_status(end);
        }
        cluster.changes.touch(RowName::MoveTask(number));
        cluster.next_version();
    }

    pub(in crate::catalog) fn start_move_task(
        &mut self,
        cluster: &mut CatalogCluster,
        now: Millis,
        command: StartMoveTask,
    ) -> CatalogResult {
        let source = command.source.clone().unwrap_or_default();
        let groups = self.existing(&source)?.partitions.clone();
        if let Some(reason) = self.move_rejection_reason(&source, &command) {
            let subject = command.destination.as_ref().unwrap_or(&source);
            return Err(rejection(reason, arn::of_queue(subject)));
        }
        let woken = groups.iter().map(|group| WorkerWake::MoveTask(GroupId(*group)));
        cluster.changes.wakes.extend(woken);
        let parts = groups.into_iter().map(|group| MovePart { group, ..MovePart::default() });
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
        if let Some(evicted) = self.queues.move_tasks.add(task.clone()) {
            cluster.changes.touch(RowName::MoveTask(evicted));
        }
        Ok(CatalogAnswer::MoveTask(Box::new(task)))
    }

    fn move_rejection_reason(
        &self,
        source: &ResourceKey,
        command: &StartMoveTask,
    ) -> Option<RejectionReason> {
        if self.queues.dead_letter_sources.of(source, None).next().is_none() {
            return Some(RejectionReason::NotForDeadLetters);
        }
        if let Some(destination) = &command.destination {
            if destination == source {
                return Some(RejectionReason::MoveToItself);
            }
            if !self.records.contains_key(destination) {
                return Some(RejectionReason::NoMoveDestination);
            }
            if !are_same_type(destination, source) {
                return Some(RejectionReason::MoveDestinationOfOtherType);
            }
        }
        if self.queues.move_tasks.of(source).any(MoveTask::is_active) {
            return Some(RejectionReason::MoveTaskRuns);
        }
        let of_account = |task: &&MoveTask| {
            let source_of = task.source.as_ref();
            source_of.is_some_and(|other| other.account == source.account)
        };
        let active = self.queues.move_tasks.active().filter(of_account).count();
        (active >= command.tasks_max as usize).then_some(RejectionReason::TooManyMoveTasks)
    }

    pub(in crate::catalog) fn cancel_move_task(
        &mut self,
        cluster: &mut CatalogCluster,
        command: &CancelMoveTask,
    ) -> CatalogResult {
        let source = command.source.clone().unwrap_or_default();
        self.existing(&source)?;
        let task = self.queues.move_tasks.of(&source).find(|task| task.id == command.id);
        let Some(task) = task else {
            return Err(rejection(RejectionReason::NoSuchMoveTask, arn::of_queue(&source)));
        };
        if task.status() != MoveStatus::Running {
            return Err(rejection(RejectionReason::MoveTaskNotRunning, arn::of_queue(&source)));
        }
        let mut task = task.clone();
        self.change_move_task(cluster, task.number, |task| task.set_status(MoveStatus::Cancelling));
        task.set_status(MoveStatus::Cancelling);
        Ok(CatalogAnswer::MoveTask(Box::new(task)))
    }

    pub(in crate::catalog) fn report_move_task(
        &mut self,
        cluster: &mut CatalogCluster,
        command: ReportMoveTask,
    ) -> CatalogResult {
        let report = command.part.unwrap_or_default();
        let concerned = self.queues.move_tasks.get(command.number).filter(|task| {
            let mut parts = task.parts.iter();
            task.is_active() && parts.any(|part| part.group == report.group && !part.ended)
        });
        if concerned.is_some() {
            self.change_move_task(cluster, command.number, |task| {
                if task.failure.is_empty() {
                    task.failure = command.failure;
                }
                let parts = task.parts.iter_mut();
                for part in parts.filter(|part| part.group == report.group) {
                    part.to_move = report.to_move.or(part.to_move);
                    part.moved = part.moved.max(report.moved);
                    part.ended = report.ended;
                }
            });
        }
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }
}
