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
//! A [`Wake`] reports an event in a group, such as a new leader. If the [`Worker`] wakes on that
//! event, the group is scheduled for a cheap check. If the check finds work, the group gets a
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

use raft::group::Group;
use raft::groups::Groups;
use raft::machine::Wake;
use raft::types::GroupId;
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use crate::metrics::Panics;

mod budget;
mod guard;
pub mod lanes;
mod schedule;

pub use budget::{Budget, Held};
pub use guard::Guard;
use schedule::Schedule;

/// The pause before rechecking a group whose new leader is not known yet.
const LEADER_PAUSE: Duration = Duration::from_millis(500);
/// The length of a turn while other groups may be waiting.
const TURN: Duration = Duration::from_millis(100);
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
    fn hears(wake: Wake) -> bool;

    /// All groups of this node.
    fn groups(&self) -> &Arc<Groups>;

    /// Checks what a group led by this node needs. Must be cheap.
    fn look(&self, group: &Group) -> Need;

    /// Works until nothing is left or the turn is over. Returns the pause before the next check, or
    /// `None` to wait for a wake.
    fn work(&self, turn: &Turn) -> impl Future<Output = Option<Duration>> + Send;
}

/// Background work that runs on its own schedule, not in response to wakes.
pub trait Sweep: Send + Sync + 'static {
    /// The worker's name in logs and metrics.
    const NAME: &'static str;

    /// Runs until it is dropped. Work on a single group goes through [`Guard::run`].
    fn sweep(&self, guard: &Guard) -> impl Future<Output = ()> + Send;
}

/// The result of checking a group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Need {
    /// The group has work, and needs a turn.
    Turn,
    /// The group needs another check after this time.
    Look(Duration),
    /// The group needs nothing until the next wake.
    Nothing,
}

/// One run of [`Worker::work`] for one group.
pub struct Turn {
    pub group: GroupId,
    began: Instant,
    shared: Arc<Shared>,
}

/// State shared by all turns of a worker.
struct Shared {
    guard: Guard,
    budget: Budget,
    /// Whether the worker is at its limit of turns.
    is_full: AtomicBool,
}

impl Turn {
    /// Whether the group must make way for others. The worker then returns a pause of zero.
    pub fn is_over(&self) -> bool {
        self.shared.is_full.load(Ordering::Relaxed) && self.began.elapsed() >= TURN
    }

    /// The worker's budget of bytes.
    pub fn budget(&self) -> &Budget {
        &self.shared.budget
    }

    /// The worker's guard, to catch a panic in one part of a turn without ending the turn.
    pub fn guard(&self) -> &Guard {
        &self.shared.guard
    }

    fn new(group: GroupId, shared: Arc<Shared>) -> Turn {
        Turn { group, began: Instant::now(), shared }
    }

    /// Creates a turn without a running worker loop.
    #[cfg(test)]
    pub fn alone<W: Worker>(group: GroupId) -> Turn {
        Turn::new(group, Shared::of::<W>(&Panics::default()))
    }
}

impl Shared {
    fn of<W: Worker>(panics: &Panics) -> Arc<Shared> {
        Arc::new(Shared {
            guard: Guard::new(W::NAME, panics),
            budget: Budget::new(W::BYTES_MAX),
            is_full: AtomicBool::new(false),
        })
    }
}

/// Runs the workers of a node.
#[derive(Clone, Default)]
pub struct Frame {
    /// Counts the workers' panics.
    pub panics: Arc<Panics>,
    /// Stops all workers when it is cancelled.
    pub stop: CancellationToken,
}

impl Frame {
    /// Runs a worker until `stop`.
    pub async fn run<W: Worker>(self, worker: W) {
        let (worker, shared) = (Arc::new(worker), Shared::of::<W>(&self.panics));
        let mut listener = worker.groups().listen(W::hears);
        let mut agenda = Schedule::default();
        let mut turns = JoinSet::new();
        loop {
            let is_full = turns.len() >= W::TURNS_MAX;
            shared.is_full.store(is_full, Ordering::Relaxed);
            tokio::select! {
                // Shutdown takes priority.
                biased;
                () = self.stop.cancelled() => return,
                Some(ended) = turns.join_next() => {
                    // Turns catch their panics, so a join fails only when the runtime shuts down.
                    let Ok((id, pause)) = ended else { return };
                    agenda.end(id, Option::map(pause, |pause| after(Instant::now(), pause)));
                }
                woken = listener.next() => {
                    let now = Instant::now();
                    woken.into_iter().for_each(|id| agenda.look_at(id, now));
                }
                () = sleep_until(agenda.next().filter(|_| !is_full)) => {}
            }
            let now = Instant::now();
            while turns.len() < W::TURNS_MAX
                && let Some(id) = agenda.take(now)
            {
                match need(&*worker, &shared.guard, id) {
                    Need::Turn => {
                        agenda.begin(id);
                        turns.spawn(take_turn(worker.clone(), Turn::new(id, shared.clone())));
                    }
                    Need::Look(pause) => agenda.look_at(id, after(now, pause)),
                    Need::Nothing => {}
                }
            }
        }
    }

    /// Runs a sweep until `stop`.
    pub async fn sweep<S: Sweep>(self, sweep: S) {
        let guard = Guard::new(S::NAME, &self.panics);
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

async fn take_turn<W: Worker>(worker: Arc<W>, turn: Turn) -> (GroupId, Option<Duration>) {
    let pause = turn.guard().catch(Some(turn.group), worker.work(&turn)).await;
    // After a panic, the next check finds the group paused.
    (turn.group, pause.unwrap_or(Some(Duration::ZERO)))
}

fn need<W: Worker>(worker: &W, guard: &Guard, id: GroupId) -> Need {
    let Some(group) = worker.groups().get(id) else {
        return Need::Nothing;
    };
    if let Some(pause) = guard.pause(id) {
        return Need::Look(pause);
    }
    match group.is_leader_now() {
        Some(true) => {
            let need = guard.catch_now(id, || worker.look(&group));
            need.unwrap_or(Need::Look(Duration::ZERO))
        }
        Some(false) => Need::Nothing,
        None => Need::Look(LEADER_PAUSE),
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
