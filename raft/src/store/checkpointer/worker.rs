//! Does the jobs. Writes that follow each other are a *round*: they become durable together.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use bytes::Bytes;
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::Instant;

use super::Counters;
use super::jobs::{Answer, Job, Jobs, Task};
use crate::machine::{Delta, Stored};
use crate::store::blobs::Begun;
use crate::store::{BlobStore, StoreError};
use crate::types::GroupId;

/// A round that is older takes no further write. A large checkpoint gains nothing from waiting for
/// the next one, and its payloads stay in memory meanwhile.
const ROUND_MAX: Duration = Duration::from_millis(20);

pub(super) struct Worker {
    jobs: Arc<Jobs>,
    store: Arc<BlobStore>,
    counters: Arc<Counters>,
    round: Vec<(Begun, Caller)>,
}

/// The caller of a write.
struct Caller {
    answer: Answer<Vec<(u64, Stored)>>,
    since: Instant,
    _slot: OwnedSemaphorePermit,
}

impl Worker {
    pub(super) fn new(jobs: Arc<Jobs>, store: Arc<BlobStore>, counters: Arc<Counters>) -> Worker {
        Worker {
            jobs,
            store,
            counters,
            round: Vec::new(),
        }
    }

    /// Works until no job waits.
    pub(super) fn work(&mut self) {
        while let Some(job) = self.jobs.take_next() {
            if !self.round_may_wait_for(&job) {
                self.end_round();
            }
            self.run(job);
        }
        self.end_round();
    }

    fn round_may_wait_for(&self, job: &Job) -> bool {
        let allows = |(begun, caller): &(Begun, Caller)| {
            begun.group != job.group && caller.since.elapsed() < ROUND_MAX
        };
        matches!(job.task, Task::Write(..) | Task::Load(..)) && self.round.iter().all(allows)
    }

    fn run(&mut self, Job { group, task, slot }: Job) {
        let (store, since) = (&*self.store, Instant::now());
        match task {
            Task::Load(kind, answer) => reply(answer, || store.load_machine(group, kind)),
            Task::Write(header, delta, answer) => {
                let caller = Caller {
                    answer,
                    since,
                    _slot: slot,
                };
                self.begin_write(group, header, delta, caller);
            }
            Task::Stage(part, answer) => reply(answer, || store.stage(group, part)),
            Task::Commit(header, kind, answer) => {
                let outcome = StoreError::guard(|| store.commit(group, header, kind));
                self.count(&outcome, since);
                drop(answer.send(outcome));
            }
            Task::Unstage(answer) => reply(answer, || store.unstage(group)),
            Task::Forget(answer) => reply(answer, || store.forget(group)),
            Task::PutAside(reason, answer) => reply(answer, || store.put_aside(group, &reason)),
            Task::Groups(answer) => reply(answer, || store.groups()),
        }
    }

    fn begin_write(&mut self, group: GroupId, header: Bytes, delta: Delta, caller: Caller) {
        match StoreError::guard(|| self.store.begin_write(group, header, delta)) {
            Ok(begun) => self.round.push((begun, caller)),
            Err(error) => self.answer(caller, Err(error)),
        }
    }

    fn end_round(&mut self) {
        if self.round.is_empty() {
            return;
        }
        let (begun, callers): (Vec<_>, Vec<_>) = self.round.drain(..).unzip();
        let outcomes = StoreError::guard(|| Ok(self.store.make_durable(begun)));
        let outcomes = outcomes.unwrap_or_else(|error| vec![Err(error); callers.len()]);
        for (caller, outcome) in callers.into_iter().zip(outcomes) {
            self.answer(caller, outcome);
        }
    }

    fn answer(&self, caller: Caller, outcome: Result<Vec<(u64, Stored)>, StoreError>) {
        self.count(&outcome, caller.since);
        drop(caller.answer.send(outcome));
    }

    fn count<T>(&self, outcome: &Result<T, StoreError>, since: Instant) {
        match outcome {
            Ok(_) => self.counters.written_ns.count_time(since.elapsed()),
            // The caller gives the whole state instead, which counts.
            Err(StoreError::NoBase(_)) => {}
            Err(_) => drop(self.counters.failed.fetch_add(1, Ordering::Relaxed)),
        }
    }
}

fn reply<T>(answer: Answer<T>, body: impl FnOnce() -> Result<T, StoreError>) {
    // The caller may have been cancelled.
    drop(answer.send(StoreError::guard(body)));
}
