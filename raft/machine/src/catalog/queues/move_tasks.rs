//! Which move tasks there are, by source. A source's ended tasks are kept for those who ask what
//! became of them: the last ten, as many as SQS tells of.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalog::cluster::Cluster;
use crate::catalog::resources::Resources;
use crate::command::catalog::ResourceKey;
use crate::command::move_tasks::{MoveStatus, MoveTask};
use crate::scan::RowName;

/// Tasks of a source that are kept.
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

    /// Those that have not ended, by number.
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

    /// Adds a task. Returns the number of an older one that went for it.
    pub(in crate::catalog) fn add(&mut self, task: MoveTask) -> Option<u64> {
        let source = task.source.clone().unwrap_or_default();
        let numbers = self.by_source.entry(source).or_default();
        numbers.insert(task.number);
        let gone = if numbers.len() > KEPT {
            numbers.pop_first()
        } else {
            None
        };
        self.by_number.insert(task.number, task);
        gone.inspect(|number| {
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

impl Resources {
    /// Changes a task, and ends it once all its partitions have ended their parts.
    pub(super) fn change_move_task(
        &mut self,
        cluster: &mut Cluster,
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
}
