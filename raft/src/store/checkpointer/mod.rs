//! The worker that reads and writes checkpoints, and the handle to it.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use self::jobs::{Answer, Jobs, Task};
use self::worker::Worker;
use bytes::Bytes;
use tokio::sync::oneshot;

use super::{BlobStore, Budget, PutAside, StoreError};
use crate::env::{Env, Waker};
use crate::histogram::{Counted, Histogram};
use crate::machine::{Delta, Machine, MachineKind, Stored};
use crate::types::GroupId;

mod jobs;
mod worker;

/// A handle to the store's worker; clones share it. The worker ends with the last one.
#[derive(Clone)]
pub struct Checkpointer {
    jobs: Arc<Jobs>,
    waker: Waker,
    counters: Arc<Counters>,
    store: Arc<BlobStore>,
}

/// What was written, for metrics.
#[derive(Clone, Debug, Default)]
pub struct CheckpointStats {
    /// Nanoseconds that each checkpoint took which was written.
    pub written_ns: Counted,
    /// Checkpoints that could not be written.
    pub failed: u64,
    /// Whole states of other nodes among those written.
    pub installed: u64,
    /// Jobs that wait for the worker, or are its present one.
    pub waiting: usize,
    /// Damaged checkpoints that were put aside and have not been replaced yet.
    pub put_aside: usize,
}

/// From 1 ms to 65 s.
type WriteTimes = Histogram<1_000_000, 18>;

#[derive(Default)]
struct Counters {
    written_ns: WriteTimes,
    failed: AtomicU64,
    installed: AtomicU64,
}

impl Checkpointer {
    /// Starts the worker.
    pub fn start(env: &Env, store: BlobStore) -> Checkpointer {
        let (jobs, counters) = (Arc::<Jobs>::default(), Arc::<Counters>::default());
        let store = Arc::new(store);
        let mut worker = Worker::new(jobs.clone(), store.clone(), counters.clone());
        Checkpointer {
            jobs,
            waker: env.workers.run("checkpoints", Box::new(move || worker.work())),
            counters,
            store,
        }
    }

    /// How much memory payloads may take.
    pub(crate) fn budget(&self) -> &Budget {
        &self.store.budget
    }

    /// What was written so far.
    pub fn stats(&self) -> CheckpointStats {
        CheckpointStats {
            written_ns: self.counters.written_ns.counted(),
            failed: self.counters.failed.load(Ordering::Relaxed),
            installed: self.counters.installed.load(Ordering::Relaxed),
            waiting: self.jobs.count(),
            put_aside: self.store.aside().len(),
        }
    }

    /// See [`BlobStore::load_machine`].
    pub async fn load(
        &self,
        group: GroupId,
        kind: MachineKind,
    ) -> Result<Option<(Bytes, Machine)>, StoreError> {
        self.ask(group, |answer| Task::Load(kind, answer)).await
    }

    /// See [`BlobStore::write`]. Rows are encoded on the worker.
    pub async fn write(
        &self,
        group: GroupId,
        header: Bytes,
        delta: Delta,
    ) -> Result<Vec<(u64, Stored)>, StoreError> {
        self.ask(group, |answer| Task::Write(header, delta, answer)).await
    }

    /// See [`BlobStore::stage`].
    pub async fn stage(&self, group: GroupId, part: Delta) -> Result<(), StoreError> {
        self.ask(group, |answer| Task::Stage(part, answer)).await
    }

    /// See [`BlobStore::commit`].
    pub async fn commit(
        &self,
        group: GroupId,
        header: Bytes,
        kind: MachineKind,
    ) -> Result<Machine, StoreError> {
        let commit = |answer| Task::Commit(header, kind, answer);
        let machine = self.ask(group, commit).await?;
        self.counters.installed.fetch_add(1, Ordering::Relaxed);
        Ok(machine)
    }

    /// See [`BlobStore::unstage`].
    pub async fn unstage(&self, group: GroupId) -> Result<(), StoreError> {
        self.ask(group, Task::Unstage).await
    }

    /// See [`BlobStore::forget`].
    pub async fn forget(&self, group: GroupId) -> Result<(), StoreError> {
        self.ask(group, Task::Forget).await
    }

    /// See [`BlobStore::put_aside`].
    pub async fn put_aside(&self, group: GroupId, reason: String) -> Result<(), StoreError> {
        self.ask(group, |answer| Task::PutAside(reason, answer)).await
    }

    /// What was put aside and is still there.
    pub fn aside(&self) -> Vec<PutAside> {
        self.store.aside()
    }

    /// See [`BlobStore::groups`].
    pub async fn groups(&self) -> Result<Vec<GroupId>, StoreError> {
        self.ask(GroupId::CATALOG, Task::Groups).await
    }

    async fn ask<T>(
        &self,
        group: GroupId,
        task: impl FnOnce(Answer<T>) -> Task,
    ) -> Result<T, StoreError> {
        let (sender, receiver) = oneshot::channel();
        self.jobs.add(group, task(sender)).await?;
        self.waker.wake();
        receiver.await.unwrap_or(Err(StoreError::Stopped))
    }
}
