//! The worker thread that reads and writes the checkpoints of all groups, and its async handle.
//!
//! The store's calls block on the disk, so they must not run on the async runtime. Callers queue a
//! job (`jobs.rs`) and await its result. Consecutive writes of different groups form a *round*,
//! which is synced together, so that many small checkpoints share the cost.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use bytes::Bytes;
use tokio::sync::{OwnedSemaphorePermit, oneshot};
use tokio::time::Instant;

use super::{BlobStore, CheckpointError, DamageReports, DamagedCheckpoint, PayloadBudget};
use crate::env::{Env, WorkerWaker};
use crate::histogram::{Histogram, HistogramSnapshot};
use crate::machine::{Delta, Machine, MachineKind, StoredPayload};
use crate::store::blobs::PendingCheckpoint;
use crate::types::GroupId;

use jobs::{JobQueue, ResultSender, StoreJob, StoreTask};

mod jobs;

/// A round that is older takes no further write. A large checkpoint gains nothing from waiting for
/// the next one, and its payloads stay in memory meanwhile.
const ROUND_MAX: Duration = Duration::from_millis(20);

/// A handle to the store's worker; clones share it. The worker ends with the last one.
#[derive(Clone)]
pub struct Checkpointer {
    jobs: Arc<JobQueue>,
    waker: WorkerWaker,
    counters: Arc<CheckpointCounters>,
    store: Arc<BlobStore>,
}

/// Metrics of checkpoint writes.
#[derive(Clone, Debug, Default)]
pub struct CheckpointStats {
    /// The duration of each successful checkpoint, in nanoseconds.
    pub written_ns: HistogramSnapshot,
    /// Checkpoints that could not be written.
    pub failed: u64,
    /// The number of snapshots that were installed as checkpoints.
    pub installed: u64,
    /// The number of jobs that are queued or running.
    pub waiting: usize,
    /// Damaged checkpoints that were set aside and not replaced yet.
    pub damaged: usize,
}

/// From 1 ms to 65 s.
type WriteTimes = Histogram<1_000_000, 18>;

#[derive(Default)]
struct CheckpointCounters {
    written_ns: WriteTimes,
    failed: AtomicU64,
    installed: AtomicU64,
}

impl Checkpointer {
    /// Starts the worker.
    pub fn start(env: &Env, store: BlobStore) -> Checkpointer {
        let (jobs, counters) = (Arc::<JobQueue>::default(), Arc::<CheckpointCounters>::default());
        let store = Arc::new(store);
        let mut worker = CheckpointWorker::new(jobs.clone(), store.clone(), counters.clone());
        Checkpointer {
            jobs,
            waker: env.workers.run("checkpoints", Box::new(move || worker.work())),
            counters,
            store,
        }
    }

    /// The memory budget for payloads.
    pub(crate) fn budget(&self) -> &PayloadBudget {
        &self.store.budget
    }

    /// See [`BlobStore::trim_segments`]. It runs on an I/O thread, not on the worker.
    pub(crate) async fn trim_segments(&self, env: &Env) -> std::io::Result<()> {
        let store = self.store.clone();
        if store.should_trim_segments() {
            env.io.run(move || store.trim_segments()).await?
        } else {
            Ok(())
        }
    }

    /// The metrics so far.
    pub fn stats(&self) -> CheckpointStats {
        CheckpointStats {
            written_ns: self.counters.written_ns.snapshot(),
            failed: self.counters.failed.load(Ordering::Relaxed),
            installed: self.counters.installed.load(Ordering::Relaxed),
            waiting: self.jobs.count(),
            damaged: self.store.damaged_checkpoints().len(),
        }
    }

    /// See [`BlobStore::load_machine`].
    pub async fn load(
        &self,
        group: GroupId,
        kind: MachineKind,
    ) -> Result<Option<(Bytes, Machine)>, CheckpointError> {
        self.load_checked(group, kind, |_| true).await
    }

    /// See [`BlobStore::load_checked`].
    pub(crate) async fn load_checked(
        &self,
        group: GroupId,
        kind: MachineKind,
        log_continues: impl Fn(Option<&Bytes>) -> bool + Send + 'static,
    ) -> Result<Option<(Bytes, Machine)>, CheckpointError> {
        self.request(group, |answer| StoreTask::Load(kind, Box::new(log_continues), answer)).await
    }

    /// See [`BlobStore::read_surviving_payloads`]. It may read all files, so it runs on an I/O
    /// thread.
    pub(crate) async fn read_surviving_payloads(
        &self,
        env: &Env,
        group: GroupId,
        numbers: Vec<u64>,
    ) -> std::io::Result<(Option<Bytes>, Vec<Bytes>)> {
        let store = self.store.clone();
        env.io.run(move || store.read_surviving_payloads(group, &numbers)).await
    }

    /// The values of one table's rows in a group's checkpoint.
    pub(crate) async fn peek(&self, group: GroupId, table: u8) -> Option<Vec<Bytes>> {
        self.request(group, |answer| StoreTask::Peek(table, answer)).await.ok()?
    }

    /// See [`BlobStore::write`]. Rows are encoded on the worker.
    pub async fn write(
        &self,
        group: GroupId,
        header: Bytes,
        delta: Delta,
    ) -> Result<Vec<(u64, StoredPayload)>, CheckpointError> {
        self.request(group, |answer| StoreTask::Write(header, delta, answer)).await
    }

    /// See [`BlobStore::stage`].
    pub async fn stage(&self, group: GroupId, part: Delta) -> Result<(), CheckpointError> {
        self.request(group, |answer| StoreTask::Stage(part, answer)).await
    }

    /// See [`BlobStore::commit`].
    pub async fn commit(
        &self,
        group: GroupId,
        header: Bytes,
        kind: MachineKind,
    ) -> Result<Machine, CheckpointError> {
        let commit = |answer| StoreTask::Commit(header, kind, answer);
        let machine = self.request(group, commit).await?;
        self.counters.installed.fetch_add(1, Ordering::Relaxed);
        Ok(machine)
    }

    /// See [`BlobStore::unstage`].
    pub async fn unstage(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.request(group, StoreTask::Unstage).await
    }

    /// See [`BlobStore::forget`].
    pub async fn forget(&self, group: GroupId) -> Result<(), CheckpointError> {
        self.request(group, StoreTask::Forget).await
    }

    /// See [`BlobStore::set_aside`].
    pub async fn set_aside(&self, group: GroupId, reason: String) -> Result<(), CheckpointError> {
        self.request(group, |answer| StoreTask::SetAside(reason, answer)).await
    }

    /// The damaged checkpoints that are still kept.
    pub fn damaged_checkpoints(&self) -> Vec<DamagedCheckpoint> {
        self.store.damaged_checkpoints()
    }

    /// See [`BlobStore::groups`].
    pub async fn groups(&self) -> Result<Vec<GroupId>, CheckpointError> {
        self.request(GroupId::CATALOG, StoreTask::Groups).await
    }

    /// The damage in payload files that waits for repair.
    pub(crate) fn damage(&self) -> &DamageReports {
        self.store.damage()
    }

    /// Runs a short job while no write is under way.
    pub(crate) async fn run<T: Send + 'static>(
        &self,
        group: GroupId,
        job: impl FnOnce(&BlobStore) -> Result<T, CheckpointError> + Send + 'static,
    ) -> Result<T, CheckpointError> {
        let task = |answer| StoreTask::Run(Box::new(move |store| reply(answer, || job(store))));
        self.request(group, task).await
    }

    async fn request<T>(
        &self,
        group: GroupId,
        task: impl FnOnce(ResultSender<T>) -> StoreTask,
    ) -> Result<T, CheckpointError> {
        let (sender, receiver) = oneshot::channel();
        self.jobs.add(group, task(sender)).await?;
        self.waker.wake();
        receiver.await.unwrap_or(Err(CheckpointError::Stopped))
    }
}

struct CheckpointWorker {
    jobs: Arc<JobQueue>,
    store: Arc<BlobStore>,
    counters: Arc<CheckpointCounters>,
    round: Vec<(PendingCheckpoint, WriteCaller)>,
}

/// The caller of a write.
struct WriteCaller {
    answer: ResultSender<Vec<(u64, StoredPayload)>>,
    since: Instant,
    _slot: OwnedSemaphorePermit,
}

impl CheckpointWorker {
    fn new(
        jobs: Arc<JobQueue>,
        store: Arc<BlobStore>,
        counters: Arc<CheckpointCounters>,
    ) -> CheckpointWorker {
        CheckpointWorker { jobs, store, counters, round: Vec::new() }
    }

    /// Works until no job waits.
    fn work(&mut self) {
        while let Some(job) = self.jobs.take_next() {
            if !self.round_may_wait_for(&job) {
                self.end_round();
            }
            self.run(job);
        }
        self.end_round();
    }

    fn round_may_wait_for(&self, job: &StoreJob) -> bool {
        let allows = |(begun, caller): &(PendingCheckpoint, WriteCaller)| {
            begun.group != job.group && caller.since.elapsed() < ROUND_MAX
        };
        matches!(job.task, StoreTask::Write(..) | StoreTask::Load(..))
            && self.round.iter().all(allows)
    }

    fn run(&mut self, StoreJob { group, task, slot }: StoreJob) {
        let (store, since) = (&*self.store, Instant::now());
        match task {
            StoreTask::Load(kind, log_continues, answer) => {
                reply(answer, || store.load_checked(group, kind, &log_continues));
            }
            StoreTask::Peek(table, answer) => reply(answer, || Ok(store.peek(group, table))),
            StoreTask::Write(header, delta, answer) => {
                let caller = WriteCaller { answer, since, _slot: slot };
                self.begin_write(group, header, delta, caller);
            }
            StoreTask::Stage(part, answer) => reply(answer, || store.stage(group, part)),
            StoreTask::Commit(header, kind, answer) => {
                let outcome = CheckpointError::catch_panic(|| store.commit(group, header, kind));
                self.count(&outcome, since);
                drop(answer.send(outcome));
            }
            StoreTask::Unstage(answer) => reply(answer, || store.unstage(group)),
            StoreTask::Forget(answer) => reply(answer, || store.forget(group)),
            StoreTask::SetAside(reason, answer) => {
                reply(answer, || store.set_aside(group, &reason))
            }
            StoreTask::Groups(answer) => reply(answer, || store.groups()),
            StoreTask::Run(job) => job(store),
        }
    }

    fn begin_write(&mut self, group: GroupId, header: Bytes, delta: Delta, caller: WriteCaller) {
        match CheckpointError::catch_panic(|| self.store.begin_write(group, header, delta)) {
            Ok(begun) => self.round.push((begun, caller)),
            Err(error) => self.answer(caller, Err(error)),
        }
    }

    fn end_round(&mut self) {
        if self.round.is_empty() {
            return;
        }
        let (begun, callers): (Vec<_>, Vec<_>) = self.round.drain(..).unzip();
        let outcomes = CheckpointError::catch_panic(|| Ok(self.store.make_durable(begun)));
        let outcomes = outcomes.unwrap_or_else(|error| vec![Err(error); callers.len()]);
        for (caller, outcome) in callers.into_iter().zip(outcomes) {
            self.answer(caller, outcome);
        }
    }

    fn answer(
        &self,
        caller: WriteCaller,
        outcome: Result<Vec<(u64, StoredPayload)>, CheckpointError>,
    ) {
        self.count(&outcome, caller.since);
        drop(caller.answer.send(outcome));
    }

    fn count<T>(&self, outcome: &Result<T, CheckpointError>, since: Instant) {
        match outcome {
            Ok(_) => self.counters.written_ns.count_time(since.elapsed()),
            // The caller then writes the whole state, which is counted.
            Err(CheckpointError::NoBase(_)) => {}
            Err(_) => drop(self.counters.failed.fetch_add(1, Ordering::Relaxed)),
        }
    }
}

fn reply<T>(answer: ResultSender<T>, body: impl FnOnce() -> Result<T, CheckpointError>) {
    // The caller may have been cancelled.
    drop(answer.send(CheckpointError::catch_panic(body)));
}
