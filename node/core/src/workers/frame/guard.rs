//! Catches a worker's panics, so that one bad group cannot stop the node.
//!
//! The cause of a panic is usually in a group's replicated state. A crash would therefore repeat on
//! the next leader's node. Instead, the panic is counted and the worker skips that group for a
//! growing pause. Workers change replicated state only through commands, so a panic leaves none of
//! it half changed.

use std::any::Any;
use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures::FutureExt;
use node_journal::{Journal, JournalKind};
use parking_lot::Mutex;
use raft::env::Backoff;
use raft::types::GroupId;
use tokio::time::Instant;

use super::after;
use crate::metrics::WorkerPanics;

/// The pauses after a group's panics.
const PAUSES: Backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(60));
/// A group that has not panicked for this long starts again with the shortest pause.
const BACKOFF_RESET_AFTER: Duration = Duration::from_secs(600);

/// The panics of one worker, and the groups that they have paused.
pub struct PanicGuard {
    worker: &'static str,
    count: Arc<AtomicU64>,
    journal: Journal,
    /// The end and the length of each group's last pause.
    paused: Mutex<BTreeMap<GroupId, (Instant, Duration)>>,
}

impl PanicGuard {
    pub(super) fn new(worker: &'static str, panics: &WorkerPanics) -> PanicGuard {
        PanicGuard {
            worker,
            count: panics.of(worker),
            journal: panics.journal.clone(),
            paused: Mutex::default(),
        }
    }

    /// The rest of a group's pause, if it is paused.
    pub fn pause(&self, group: GroupId) -> Option<Duration> {
        let (until, _) = *self.paused.lock().get(&group)?;
        Some(until.duration_since(Instant::now())).filter(|rest| !rest.is_zero())
    }

    /// Runs work for a group. Returns `None` if the group is paused or the work panics.
    pub async fn run<T>(&self, group: GroupId, work: impl Future<Output = T>) -> Option<T> {
        match self.pause(group) {
            Some(_) => None,
            None => self.catch(Some(group), work).await,
        }
    }

    /// Runs work even during a pause. If the work panics, pauses `group` and returns `None`.
    pub async fn catch<T>(
        &self,
        group: Option<GroupId>,
        work: impl Future<Output = T>,
    ) -> Option<T> {
        let done = AssertUnwindSafe(work).catch_unwind().await;
        done.map_err(|panic| self.caught(group, panic)).ok()
    }

    /// Like [`PanicGuard::catch`], for synchronous work.
    pub(super) fn catch_now<T>(&self, group: GroupId, work: impl FnOnce() -> T) -> Option<T> {
        let done = catch_unwind(AssertUnwindSafe(work));
        done.map_err(|panic| self.caught(Some(group), panic)).ok()
    }

    fn caught(&self, group: Option<GroupId>, panic: Box<dyn Any + Send>) {
        self.count.fetch_add(1, Ordering::Relaxed);
        let pause_seconds = group.map(|group| self.begin_pause(group).as_secs());
        let reason = panic.downcast_ref::<String>().map(String::as_str);
        let reason = reason.or_else(|| panic.downcast_ref::<&str>().copied());
        // The journal omits the reason, because a panic's message may quote a client's data.
        self.journal.record(JournalKind::Worker, |event| match group.zip(pause_seconds) {
            Some((group, seconds)) => {
                event.of("paused", group).with("worker", self.worker).with("seconds", seconds)
            }
            None => event.of("panicked", "").with("worker", self.worker),
        });
        let (worker, group) = (self.worker, group.map(|group| group.0));
        tracing::error!(worker, group, pause_seconds, reason, "a worker panicked and is paused");
        // The panic resumes in a detached task. A node's runtime ignores that, but the simulation's
        // runtime shuts down, so a simulated run still fails.
        tokio::spawn(async move { resume_unwind(panic) });
    }

    fn begin_pause(&self, group: GroupId) -> Duration {
        let (mut paused, now) = (self.paused.lock(), Instant::now());
        paused.retain(|_, (until, _)| now.duration_since(*until) < BACKOFF_RESET_AFTER);
        let (until, pause) = paused.entry(group).or_insert((now, Duration::ZERO));
        // Work that was already under way does not lengthen a pause.
        if *until <= now {
            *pause = PAUSES.next(*pause);
            *until = after(now, *pause);
        }
        *pause
    }
}

#[cfg(test)]
mod tests {
    use tokio::runtime::{Builder, UnhandledPanic};

    use super::*;

    #[test]
    #[should_panic(expected = "a spawned task panicked")]
    fn the_runtime_of_the_simulation_notices_a_contained_panic() {
        let mut builder = Builder::new_current_thread();
        builder.enable_time().unhandled_panic(UnhandledPanic::ShutdownRuntime);
        builder.build().unwrap().block_on(async {
            let guard = PanicGuard::new("test", &WorkerPanics::default());
            guard.catch_now(GroupId(1), || panic!("on purpose"));
            tokio::time::sleep(Duration::from_secs(20)).await;
        });
    }
}
