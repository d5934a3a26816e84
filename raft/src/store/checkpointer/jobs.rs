//! The bounded job queue of the checkpoint worker. It decides which job runs next.
//!
//! Loads go first, because a client is waiting for a parked group. They never overtake a job of
//! their own group. After [`LOADS_MAX`] loads in a row, the oldest job runs.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, oneshot};

use crate::machine::{Delta, Machine, MachineKind, StoredPayload};
use crate::store::{BlobStore, CheckpointError};
use crate::types::GroupId;

/// The most jobs in the queue, and separately the most loads. Further callers wait for a slot. This
/// also bounds the writes that become durable together.
const QUEUE_MAX: usize = 16;
/// The most loads that may overtake in a row, because logs grow while their checkpoints wait.
const LOADS_MAX: usize = 16;

pub(super) type ResultSender<T> = oneshot::Sender<Result<T, CheckpointError>>;

/// See [`BlobStore::load_checked`].
type LogContinues = Box<dyn Fn(Option<&Bytes>) -> bool + Send>;

pub(super) enum StoreTask {
    Load(MachineKind, LogContinues, ResultSender<Option<(Bytes, Machine)>>),
    Peek(u8, ResultSender<Option<Vec<Bytes>>>),
    Write(Bytes, Delta, ResultSender<Vec<(u64, StoredPayload)>>),
    Stage(Delta, ResultSender<()>),
    Commit(Bytes, MachineKind, ResultSender<Machine>),
    Unstage(ResultSender<()>),
    Forget(ResultSender<()>),
    SetAside(String, ResultSender<()>),
    Groups(ResultSender<Vec<GroupId>>),
    Run(Box<dyn FnOnce(&BlobStore) + Send>),
}

pub(super) struct StoreJob {
    pub(super) group: GroupId,
    pub(super) task: StoreTask,
    /// Held until the job is answered.
    pub(super) slot: OwnedSemaphorePermit,
}

pub(super) struct JobQueue {
    queue: Mutex<VecDeque<StoreJob>>,
    /// The number of loads that have overtaken the oldest job.
    passed: AtomicUsize,
    slots: Arc<Semaphore>,
    /// Loads have their own slots, because thousands of writes wait when many groups are parked.
    load_slots: Arc<Semaphore>,
    /// The number of each group's callers that wait for a slot.
    slot_waiters: Mutex<BTreeMap<GroupId, usize>>,
}

impl Default for JobQueue {
    fn default() -> JobQueue {
        JobQueue {
            queue: Mutex::default(),
            passed: AtomicUsize::new(0),
            slots: Arc::new(Semaphore::new(QUEUE_MAX)),
            load_slots: Arc::new(Semaphore::new(QUEUE_MAX)),
            slot_waiters: Mutex::default(),
        }
    }
}

impl JobQueue {
    /// Queues a job as soon as there is a slot for it.
    pub(super) async fn add(&self, group: GroupId, task: StoreTask) -> Result<(), CheckpointError> {
        let is_first = !self.slot_waiters.lock().contains_key(&group);
        let slots = match task {
            StoreTask::Load(..) if is_first => &self.load_slots,
            _ => &self.slots,
        };
        let _outside = SlotWaiter::enter(self, group);
        let slot = slots.clone().acquire_owned().await;
        let slot = slot.map_err(|_| CheckpointError::Stopped)?;
        self.queue.lock().push_back(StoreJob { group, task, slot });
        Ok(())
    }

    pub(super) fn take_next(&self) -> Option<StoreJob> {
        let mut jobs = self.queue.lock();
        let urgent = (0..jobs.len()).find(|&at| {
            matches!(jobs[at].task, StoreTask::Load(..))
                && jobs.range(..at).all(|job| job.group != jobs[at].group)
        });
        let passed = self.passed.load(Ordering::Relaxed);
        let at = urgent.filter(|_| passed < LOADS_MAX).unwrap_or(0);
        self.passed.store(if at > 0 { passed + 1 } else { 0 }, Ordering::Relaxed);
        jobs.remove(at)
    }

    /// Counts the jobs that are queued or running.
    pub(super) fn count(&self) -> usize {
        2 * QUEUE_MAX - self.slots.available_permits() - self.load_slots.available_permits()
    }
}

/// A guard that counts its caller as waiting for a slot.
struct SlotWaiter<'a>(&'a JobQueue, GroupId);

impl SlotWaiter<'_> {
    fn enter(jobs: &JobQueue, group: GroupId) -> SlotWaiter<'_> {
        *jobs.slot_waiters.lock().entry(group).or_default() += 1;
        SlotWaiter(jobs, group)
    }
}

impl Drop for SlotWaiter<'_> {
    fn drop(&mut self) {
        let mut outside = self.0.slot_waiters.lock();
        if let Entry::Occupied(mut callers) = outside.entry(self.1) {
            *callers.get_mut() -= 1;
            if *callers.get() == 0 {
                callers.remove();
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::pin::pin;

    use futures::poll;

    use super::*;

    fn forget() -> StoreTask {
        StoreTask::Forget(oneshot::channel().0)
    }

    fn load() -> StoreTask {
        StoreTask::Load(MachineKind::Queue, Box::new(|_| true), oneshot::channel().0)
    }

    #[tokio::test]
    async fn loads_that_keep_coming_do_not_starve_other_jobs() {
        let jobs = JobQueue::default();
        jobs.add(GroupId(0), forget()).await.unwrap();
        for group in 1..=LOADS_MAX as u64 + 1 {
            jobs.add(GroupId(group), load()).await.unwrap();
            let expected = if group > LOADS_MAX as u64 { 0 } else { group };
            assert_eq!(jobs.take_next().unwrap().group, GroupId(expected));
        }
    }

    #[tokio::test]
    async fn a_load_passes_a_full_queue_but_not_a_caller_of_its_own_group() {
        let jobs = JobQueue::default();
        for group in 0..QUEUE_MAX as u64 {
            jobs.add(GroupId(group), forget()).await.unwrap();
        }
        let (late, other) = (GroupId(100), GroupId(101));
        let mut earlier = pin!(jobs.add(late, forget()));
        assert!(poll!(&mut earlier).is_pending());
        assert!(poll!(pin!(jobs.add(late, load()))).is_pending());
        assert!(poll!(pin!(jobs.add(other, load()))).is_ready());
        assert_eq!(jobs.take_next().unwrap().group, other);

        drop(jobs.take_next());
        earlier.await.unwrap();
        assert!(jobs.slot_waiters.lock().is_empty());
        jobs.add(late, load()).await.unwrap();
        let order: Vec<StoreJob> = std::iter::from_fn(|| jobs.take_next()).collect();
        assert!(matches!(order.last().unwrap().task, StoreTask::Load(..)));
    }
}
