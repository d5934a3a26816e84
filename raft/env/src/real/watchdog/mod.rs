//! Reports stalled runtime threads.
//!
//! A task that blocks or computes for long delays all sockets, timers and heartbeats on its thread.
//! tokio calls a hook before and after each poll, and ours only increment a counter. A separate
//! thread checks the counters, so it reports a stall while it lasts, even on a runtime with one
//! thread.
//!
//! The watchdog sees spawned tasks, not the future that the main thread runs.

use std::cell::{OnceCell, RefCell};
use std::io;
use std::panic::Location;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::time::{Duration, Instant};

use parking_lot::Mutex;
use rustc_hash::{FxHashMap, FxHashSet};
use tokio::runtime::{Builder, TaskMeta};

use crate::StallStats;
use crate::histogram::Histogram;

/// A poll that lasts this long is reported as a stall.
const STALL_MIN: Duration = Duration::from_millis(50);
/// The interval between checks, and so their precision.
const CHECK_INTERVAL: Duration = Duration::from_millis(25);
/// The interval on an idle node, because each check wakes a thread.
const IDLE_CHECK_INTERVAL: Duration = Duration::from_millis(250);
/// A node is idle after this many checks in a row have found no thread within a poll.
const CHECKS_UNTIL_IDLE: u32 = 20;

/// Watches the threads of one runtime.
#[derive(Default)]
pub struct Watchdog {
    threads: Mutex<Vec<Arc<PollCounter>>>,
    /// The source locations at which tasks were spawned, keyed by the `Location`'s address.
    locations: Mutex<FxHashMap<usize, &'static Location<'static>>>,
    /// From 50 ms to 51 s.
    lasted_ns: Histogram<50_000_000, 12>,
    longest_ns: AtomicU64,
    now: AtomicUsize,
}

/// The counter that one runtime thread advances at each poll.
struct PollCounter {
    thread: String,
    /// Rises at the start and at the end of each poll, so it is odd during a poll.
    count: AtomicU64,
    /// The address of the `Location` at which the current task was spawned.
    location: AtomicUsize,
}

thread_local! {
    /// This thread's counter. A thread belongs to one runtime for its whole life.
    static COUNTER: OnceCell<Arc<PollCounter>> = const { OnceCell::new() };
    /// The spawn locations that this thread has registered, so that most spawns take no lock.
    static KNOWN: RefCell<FxHashSet<usize>> = RefCell::default();
}

impl Watchdog {
    /// Watches the threads of the runtime that is being built. They must serve no other runtime.
    pub fn install(builder: &mut Builder) -> Arc<Watchdog> {
        let watchdog = Arc::<Watchdog>::default();
        let (spawning, beginning) = (watchdog.clone(), watchdog.clone());
        builder
            .on_task_spawn(move |task| spawning.spawned(task))
            .on_before_task_poll(move |task| beginning.begins(task))
            .on_after_task_poll(|_| ends());
        watchdog
    }

    /// Starts the watchdog's thread, which ends with the runtime. It reports a stall when it is
    /// detected, each time its length grows tenfold, and when it ends.
    ///
    /// # Errors
    /// If the thread cannot be started.
    pub fn start(
        self: &Arc<Self>,
        report: impl FnMut(ThreadStall) + Send + 'static,
    ) -> io::Result<()> {
        let watchdog = Arc::downgrade(self);
        let check = move || {
            let (mut watcher, mut before) = (Watcher::new(report), Instant::now());
            while let Some(watchdog) = watchdog.upgrade() {
                let now = Instant::now();
                // If this thread was delayed too, the whole process was paused, and no task is to
                // blame.
                watcher.check(&watchdog, (now - before).min(2 * CHECK_INTERVAL));
                before = now;
                drop(watchdog);
                std::thread::sleep(watcher.pause());
            }
        };
        let thread = std::thread::Builder::new().name("watchdog".to_owned());
        thread.spawn(check).map(drop)
    }

    /// The stalls so far.
    pub fn stats(&self) -> StallStats {
        StallStats {
            lasted_ns: self.lasted_ns.snapshot(),
            longest: Duration::from_nanos(self.longest_ns.load(Ordering::Relaxed)),
            now: self.now.load(Ordering::Relaxed),
        }
    }

    fn spawned(&self, task: &TaskMeta<'_>) {
        let location = task.spawned_at();
        let is_new = KNOWN.with_borrow_mut(|known| known.insert(address(location)));
        if is_new {
            self.locations.lock().insert(address(location), location);
        }
    }

    fn begins(&self, task: &TaskMeta<'_>) {
        COUNTER.with(|counter| {
            let counter = counter.get_or_init(|| self.register());
            counter.location.store(address(task.spawned_at()), Ordering::Relaxed);
            step(counter);
        });
    }

    fn register(&self) -> Arc<PollCounter> {
        let thread = std::thread::current();
        let counter = Arc::new(PollCounter {
            thread: thread.name().unwrap_or_default().to_owned(),
            count: AtomicU64::new(0),
            location: AtomicUsize::new(0),
        });
        self.threads.lock().push(counter.clone());
        counter
    }
}

fn ends() {
    COUNTER.with(|counter| counter.get().map(|counter| step(counter)));
}

/// Advances the counter. Only its own thread writes it, so no atomic addition is needed.
fn step(counter: &PollCounter) {
    let count = counter.count.load(Ordering::Relaxed);
    counter.count.store(count + 1, Ordering::Release);
}

fn address(location: &'static Location<'static>) -> usize {
    std::ptr::from_ref(location).addr()
}

#[cfg(test)]
mod tests;

/// A stall of one thread.
#[derive(Clone, Debug)]
pub struct ThreadStall {
    /// The thread's name.
    pub thread: String,
    /// Where the stalling task was spawned.
    pub spawned_at: Option<&'static Location<'static>>,
    /// The duration so far, to within 25 ms, or 250 ms if the node was idle before.
    pub lasted: Duration,
    /// Whether the stall has ended.
    pub over: bool,
}

struct Watcher<T> {
    report: T,
    threads: Vec<WatchedThread>,
    /// The checks since a thread was last found within a poll.
    idle_checks: u32,
}

/// A thread's state at the last check.
struct WatchedThread {
    counter: Arc<PollCounter>,
    count: u64,
    stalled_for: Duration,
    /// The stall's length at its last report; zero if it was not reported.
    reported: Duration,
}

impl<T: FnMut(ThreadStall)> Watcher<T> {
    fn new(report: T) -> Watcher<T> {
        Watcher { report, threads: Vec::new(), idle_checks: 0 }
    }

    /// The time until the next check.
    fn pause(&self) -> Duration {
        if self.idle_checks < CHECKS_UNTIL_IDLE { CHECK_INTERVAL } else { IDLE_CHECK_INTERVAL }
    }

    /// Checks every thread.
    fn check(&mut self, watchdog: &Watchdog, since: Duration) {
        self.update_threads(watchdog);
        let mut now = 0;
        for seen in &mut self.threads {
            let count = seen.counter.count.load(Ordering::Acquire);
            let is_same_step = count == seen.count && count % 2 == 1;
            if !is_same_step {
                seen.ended(watchdog, &mut self.report);
                seen.count = count;
                continue;
            }
            seen.stalled_for += since;
            if seen.stalled_for < STALL_MIN {
                continue;
            }
            now += 1;
            let lasted = u64::try_from(seen.stalled_for.as_nanos()).unwrap_or(u64::MAX);
            watchdog.longest_ns.fetch_max(lasted, Ordering::Relaxed);
            if seen.reported.is_zero() || seen.stalled_for >= 10 * seen.reported {
                seen.reported = seen.stalled_for;
                (self.report)(seen.to_stall(watchdog, false));
            }
        }
        watchdog.now.store(now, Ordering::Relaxed);
        let is_busy = self.threads.iter().any(|seen| seen.count % 2 == 1);
        self.idle_checks = if is_busy { 0 } else { self.idle_checks.saturating_add(1) };
    }

    /// Adds new threads and removes ended ones.
    fn update_threads(&mut self, watchdog: &Watchdog) {
        let mut threads = watchdog.threads.lock();
        // The watchdog and the watcher hold one reference each, and the thread holds the third.
        threads.retain(|counter| {
            let known = self.threads.iter().any(|seen| Arc::ptr_eq(&seen.counter, counter));
            Arc::strong_count(counter) > 1 + usize::from(known)
        });
        self.threads
            .retain(|seen| threads.iter().any(|counter| Arc::ptr_eq(counter, &seen.counter)));
        for counter in threads.iter() {
            if !self.threads.iter().any(|seen| Arc::ptr_eq(&seen.counter, counter)) {
                self.threads.push(WatchedThread {
                    counter: counter.clone(),
                    count: 0,
                    stalled_for: Duration::ZERO,
                    reported: Duration::ZERO,
                });
            }
        }
    }
}

impl WatchedThread {
    /// Ends the thread's current stall, and reports the end if the stall was reported.
    fn ended(&mut self, watchdog: &Watchdog, report: &mut impl FnMut(ThreadStall)) {
        if !self.reported.is_zero() {
            watchdog.lasted_ns.count_time(self.stalled_for);
            report(self.to_stall(watchdog, true));
        }
        (self.stalled_for, self.reported) = (Duration::ZERO, Duration::ZERO);
    }

    fn to_stall(&self, watchdog: &Watchdog, over: bool) -> ThreadStall {
        // After the stall has ended, the thread may already run another task.
        let location = (!over).then(|| self.counter.location.load(Ordering::Relaxed));
        ThreadStall {
            thread: self.counter.thread.clone(),
            spawned_at: location
                .and_then(|location| watchdog.locations.lock().get(&location).copied()),
            lasted: self.stalled_for,
            over,
        }
    }
}
