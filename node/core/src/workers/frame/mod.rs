//! The framework that runs all background workers.
//!
//! Some work has no request behind it, such as expiring messages or delivering them to subscribers.
//! A group's leader does that work. A node may lead thousands of groups, most of them idle, so a
//! worker has neither a task nor a polling loop for each group. It has one loop and one schedule:
//!
//! ```text
//! wake ──► schedule ──► Worker::check ──► WorkNeed::Turn ──► Worker::work
//!             ▲               │                                   │
//!             └─ check later ─┴───────── pause ───────────────────┘
//! ```
//!
//! A [`WorkerWake`] reports an event in a group, such as a new leader. If the [`Worker`] wakes on
//! that event, the group is scheduled for a cheap check. If the check finds work, the group gets a
//! *turn* ([`WorkerTurn`]): a task that runs `Worker::work`. An idle group costs nothing between
//! wakes.
//!
//! For example, take a worker with `TURNS_MAX` of 2 and three busy groups. A and B get turns, and C
//! waits. After 100 ms [`WorkerTurn::is_over`] is true, so A returns a pause of zero. C became due
//! before A did, so C runs next.
//!
//! The framework also keeps one group from harming the others:
//!
//! - Payloads count against the worker's [`WorkerBudget`] before they are read.
//! - A panic pauses the worker for that group only ([`PanicGuard`]).
//! - Calls to servers outside the cluster go through a lane for each target ([`lanes`]).
//!
//! A [`Sweep`] is a worker with its own loop and schedule. The framework only catches its panics.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures::future::BoxFuture;
use raft::group::Group;
use raft::groups::Groups;
use raft::machine::WorkerWake;
use raft::types::GroupId;
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use crate::metrics::WorkerPanics;

mod budget;
mod guard;
pub mod lanes;
mod schedule;

pub use budget::{BudgetReservation, WorkerBudget};
pub use guard::PanicGuard;
use schedule::CheckSchedule;

/// The pause before rechecking a group whose new leader is not known yet.
const LEADER_PAUSE: Duration = Duration::from_millis(500);
/// The length of a turn while other groups may be waiting.
const TURN_LENGTH: Duration = Duration::from_millis(100);
/// The pause before a sweep that panicked starts again.
const RESTART_PAUSE: Duration = Duration::from_secs(10);

/// Background work for the groups that this node leads.
pub trait Worker: Send + Sync + 'static {
    /// The worker's name in logs and metrics.
    const NAME: &'static str;
    /// The most groups that have a turn at once.
    const TURNS_MAX: usize;
    /// The most bytes of payloads that all turns hold together. Zero for a worker that reads none.
    const BYTES_MAX: usize;

    /// Whether this kind of wake should schedule a check of its group.
    fn wakes_on(wake: WorkerWake) -> bool;

    /// All groups of this node.
    fn groups(&self) -> &Arc<Groups>;

    /// Checks what a group led by this node needs. Must be cheap.
    fn check(&self, group: &Group) -> WorkNeed;

    /// Works until nothing is left or the turn is over. Returns the pause before the next check, or
    /// `None` to wait for a wake.
    fn work(&self, turn: &WorkerTurn) -> impl Future<Output = Option<Duration>> + Send;
}

/// A [`Worker`] as a trait object, so that the loop is compiled once for all workers.
trait DynWorker: Send + Sync {
    fn groups(&self) -> &Arc<Groups>;
    fn check(&self, group: &Group) -> WorkNeed;
    fn work<'a>(&'a self, turn: &'a WorkerTurn) -> BoxFuture<'a, Option<Duration>>;
}

impl<W: Worker> DynWorker for W {
    fn groups(&self) -> &Arc<Groups> {
        Worker::groups(self)
    }

    fn check(&self, group: &Group) -> WorkNeed {
        Worker::check(self, group)
    }

    fn work<'a>(&'a self, turn: &'a WorkerTurn) -> BoxFuture<'a, Option<Duration>> {
        Box::pin(Worker::work(self, turn))
    }
}

/// Background work that runs on its own schedule, not in response to wakes.
pub trait Sweep: Send + Sync + 'static {
    /// The worker's name in logs and metrics.
    const NAME: &'static str;

    /// Runs until it is dropped. Work on a single group goes through [`PanicGuard::run`].
    fn sweep(&self, guard: &PanicGuard) -> impl Future<Output = ()> + Send;
}

/// The result of checking a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WorkNeed {
    /// The group has work, and needs a turn.
    Turn,
    /// The group needs another check after this time.
    CheckAfter(Duration),
    /// The group needs nothing until the next wake.
    Nothing,
}

/// One run of [`Worker::work`] for one group.
pub struct WorkerTurn {
    pub group: GroupId,
    began: Instant,
    shared: Arc<Shared>,
}

/// State shared by all turns of a worker.
struct Shared {
    guard: PanicGuard,
    budget: WorkerBudget,
    /// Whether the worker is at its limit of turns.
    is_full: AtomicBool,
}

impl WorkerTurn {
    /// Whether the group must make way for others. The worker then returns a pause of zero.
    pub fn is_over(&self) -> bool {
        self.shared.is_full.load(Ordering::Relaxed) && self.began.elapsed() >= TURN_LENGTH
    }

    /// The worker's budget of bytes.
    pub fn budget(&self) -> &WorkerBudget {
        &self.shared.budget
    }

    /// The worker's guard, to catch a panic in one part of a turn without ending the turn.
    pub fn guard(&self) -> &PanicGuard {
        &self.shared.guard
    }

    fn new(group: GroupId, shared: Arc<Shared>) -> WorkerTurn {
        WorkerTurn { group, began: Instant::now(), shared }
    }

    /// Creates a turn without a running worker loop.
    #[cfg(test)]
    pub fn alone<W: Worker>(group: GroupId) -> WorkerTurn {
        WorkerTurn::new(group, Shared::of::<W>(&WorkerPanics::default()))
    }
}

impl Shared {
    fn of<W: Worker>(panics: &WorkerPanics) -> Arc<Shared> {
        Arc::new(Shared {
            guard: PanicGuard::new(W::NAME, panics),
            budget: WorkerBudget::new(W::BYTES_MAX),
            is_full: AtomicBool::new(false),
        })
    }
}

/// Runs the workers of a node.
#[derive(Clone, Default)]
pub struct WorkerFrame {
    /// Counts the workers' panics.
    pub panics: Arc<WorkerPanics>,
    /// Stops all workers when it is cancelled.
    pub stop: CancellationToken,
}

impl WorkerFrame {
    /// Runs a worker until `stop`.
    pub fn run<W: Worker>(self, worker: W) -> BoxFuture<'static, ()> {
        let shared = Shared::of::<W>(&self.panics);
        self.run_dyn(Arc::new(worker), shared, W::wakes_on, W::TURNS_MAX)
    }

    fn run_dyn(
        self,
        worker: Arc<dyn DynWorker>,
        shared: Arc<Shared>,
        wakes_on: fn(WorkerWake) -> bool,
        turns_max: usize,
    ) -> BoxFuture<'static, ()> {
        Box::pin(async move {
            let mut listener = worker.groups().listen(wakes_on);
            let mut schedule = CheckSchedule::default();
            let mut turns = JoinSet::new();
            loop {
                let is_full = turns.len() >= turns_max;
                shared.is_full.store(is_full, Ordering::Relaxed);
                tokio::select! {
                    // Shutdown takes priority.
                    biased;
                    () = self.stop.cancelled() => return,
                    Some(ended) = turns.join_next() => {
                        // Turns catch their panics, so a join fails only when the runtime shuts
                        // down.
                        let Ok((id, pause)) = ended else { return };
                        schedule.end(id, Option::map(pause, |pause| after(Instant::now(), pause)));
                    }
                    woken = listener.next() => {
                        let now = Instant::now();
                        woken.into_iter().for_each(|id| schedule.check_at(id, now));
                    }
                    () = sleep_until(schedule.next().filter(|_| !is_full)) => {}
                }
                let now = Instant::now();
                while turns.len() < turns_max
                    && let Some(id) = schedule.take(now)
                {
                    match need(&*worker, &shared.guard, id) {
                        WorkNeed::Turn => {
                            schedule.begin(id);
                            turns.spawn(take_turn(
                                worker.clone(),
                                WorkerTurn::new(id, shared.clone()),
                            ));
                        }
                        WorkNeed::CheckAfter(pause) => schedule.check_at(id, after(now, pause)),
                        WorkNeed::Nothing => {}
                    }
                }
            }
        })
    }

    /// Runs a sweep until `stop`.
    pub async fn sweep<S: Sweep>(self, sweep: S) {
        let guard = PanicGuard::new(S::NAME, &self.panics);
        let sweeping = async {
            loop {
                guard.catch(None, sweep.sweep(&guard)).await;
                tokio::time::sleep(RESTART_PAUSE).await;
            }
        };
        self.stop.run_until_cancelled(sweeping).await;
    }
}

/// The time `span` after `start`, but at most a year after it. `Instant + Duration` panics on
/// overflow, so a lint forbids it in workers.
pub fn after(start: Instant, span: Duration) -> Instant {
    const YEAR: Duration = Duration::from_secs(365 * 24 * 60 * 60);
    start.checked_add(span.min(YEAR)).unwrap_or(start)
}

async fn take_turn(worker: Arc<dyn DynWorker>, turn: WorkerTurn) -> (GroupId, Option<Duration>) {
    let pause = turn.guard().catch(Some(turn.group), worker.work(&turn)).await;
    // After a panic, the next check finds the group paused.
    (turn.group, pause.unwrap_or(Some(Duration::ZERO)))
}

fn need(worker: &dyn DynWorker, guard: &PanicGuard, id: GroupId) -> WorkNeed {
    let Some(group) = worker.groups().get(id) else {
        return WorkNeed::Nothing;
    };
    if let Some(pause) = guard.pause(id) {
        return WorkNeed::CheckAfter(pause);
    }
    match group.is_leader_now() {
        Some(true) => {
            let need = guard.catch_now(id, || worker.check(&group));
            need.unwrap_or(WorkNeed::CheckAfter(Duration::ZERO))
        }
        Some(false) => WorkNeed::Nothing,
        None => WorkNeed::CheckAfter(LEADER_PAUSE),
    }
}

async fn sleep_until(next: Option<Instant>) {
    match next {
        Some(next) => tokio::time::sleep_until(next).await,
        None => std::future::pending().await,
    }
}

#[cfg(test)]
mod tests;
