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
const LOOK: Duration = Duration::from_millis(25);
/// The interval on an idle node, because each check wakes a thread.
const LOOK_IDLE: Duration = Duration::from_millis(250);
/// A node is idle after this many checks in a row have found no thread within a poll.
const IDLE_LOOKS: u32 = 20;

/// Watches the threads of one runtime.
#[derive(Default)]
pub struct Watchdog {
    threads: Mutex<Vec<Arc<Pulse>>>,
    /// The source locations at which tasks were spawned, keyed by the `Location`'s address.
    places: Mutex<FxHashMap<usize, &'static Location<'static>>>,
    /// From 50 ms to 51 s.
    lasted_ns: Histogram<50_000_000, 12>,
    longest_ns: AtomicU64,
    now: AtomicUsize,
}

/// The counter that one runtime thread advances at each poll.
struct Pulse {
    thread: String,
    /// Rises at the start and at the end of each poll, so it is odd during a poll.
    count: AtomicU64,
    /// The address of the `Location` at which the current task was spawned.
    place: AtomicUsize,
}

thread_local! {
    /// This thread's counter. A thread belongs to one runtime for its whole life.
    static BEAT: OnceCell<Arc<Pulse>> = const { OnceCell::new() };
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
    pub fn start(self: &Arc<Self>, tell: impl FnMut(Stall) + Send + 'static) -> io::Result<()> {
        let watchdog = Arc::downgrade(self);
        let look = move || {
            let (mut watcher, mut before) = (Watcher::new(tell), Instant::now());
            while let Some(watchdog) = watchdog.upgrade() {
                let now = Instant::now();
                // If this thread was delayed too, the whole process was paused, and no task is to
                // blame.
                watcher.look(&watchdog, (now - before).min(2 * LOOK));
                before = now;
                drop(watchdog);
                std::thread::sleep(watcher.pause());
            }
        };
        let thread = std::thread::Builder::new().name("watchdog".to_owned());
        thread.spawn(look).map(drop)
    }

    /// The stalls so far.
    pub fn stats(&self) -> StallStats {
        StallStats {
            lasted_ns: self.lasted_ns.counted(),
            longest: Duration::from_nanos(self.longest_ns.load(Ordering::Relaxed)),
            now: self.now.load(Ordering::Relaxed),
        }
    }

    fn spawned(&self, task: &TaskMeta<'_>) {
        let place = task.spawned_at();
        let is_new = KNOWN.with_borrow_mut(|known| known.insert(address(place)));
        if is_new {
            self.places.lock().insert(address(place), place);
        }
    }

    fn begins(&self, task: &TaskMeta<'_>) {
        BEAT.with(|beat| {
            let beat = beat.get_or_init(|| self.register());
            beat.place.store(address(task.spawned_at()), Ordering::Relaxed);
            step(beat);
        });
    }

    fn register(&self) -> Arc<Pulse> {
        let thread = std::thread::current();
        let beat = Arc::new(Pulse {
            thread: thread.name().unwrap_or_default().to_owned(),
            count: AtomicU64::new(0),
            place: AtomicUsize::new(0),
        });
        self.threads.lock().push(beat.clone());
        beat
    }
}

fn ends() {
    BEAT.with(|beat| beat.get().map(|beat| step(beat)));
}

/// Advances the counter. Only its own thread writes it, so no atomic addition is needed.
fn step(beat: &Pulse) {
    let count = beat.count.load(Ordering::Relaxed);
    beat.count.store(count + 1, Ordering::Release);
}

fn address(place: &'static Location<'static>) -> usize {
    std::ptr::from_ref(place).addr()
}

#[cfg(test)]
mod tests;

/// A stall of one thread.
#[derive(Clone, Debug)]
pub struct Stall {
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
    tell: T,
    threads: Vec<Seen>,
    /// The checks since a thread was last found within a poll.
    idle_looks: u32,
}

/// A thread's state at the last check.
struct Seen {
    beat: Arc<Pulse>,
    count: u64,
    still: Duration,
    /// The stall's length at its last report; zero if it was not reported.
    told: Duration,
}

impl<T: FnMut(Stall)> Watcher<T> {
    fn new(tell: T) -> Watcher<T> {
        Watcher { tell, threads: Vec::new(), idle_looks: 0 }
    }

    /// The time until the next check.
    fn pause(&self) -> Duration {
        if self.idle_looks < IDLE_LOOKS { LOOK } else { LOOK_IDLE }
    }

    /// Checks every thread.
    fn look(&mut self, watchdog: &Watchdog, since: Duration) {
        self.meet(watchdog);
        let mut now = 0;
        for seen in &mut self.threads {
            let count = seen.beat.count.load(Ordering::Acquire);
            let is_same_step = count == seen.count && count % 2 == 1;
            if !is_same_step {
                seen.ended(watchdog, &mut self.tell);
                seen.count = count;
                continue;
            }
            seen.still += since;
            if seen.still < STALL_MIN {
                continue;
            }
            now += 1;
            let lasted = u64::try_from(seen.still.as_nanos()).unwrap_or(u64::MAX);
            watchdog.longest_ns.fetch_max(lasted, Ordering::Relaxed);
            if seen.told.is_zero() || seen.still >= 10 * seen.told {
                seen.told = seen.still;
                (self.tell)(seen.standstill(watchdog, false));
            }
        }
        watchdog.now.store(now, Ordering::Relaxed);
        let is_busy = self.threads.iter().any(|seen| seen.count % 2 == 1);
        self.idle_looks = if is_busy { 0 } else { self.idle_looks.saturating_add(1) };
    }

    /// Adds new threads and removes ended ones.
    fn meet(&mut self, watchdog: &Watchdog) {
        let mut threads = watchdog.threads.lock();
        // The watchdog and the watcher hold one reference each, and the thread holds the third.
        threads.retain(|beat| {
            let known = self.threads.iter().any(|seen| Arc::ptr_eq(&seen.beat, beat));
            Arc::strong_count(beat) > 1 + usize::from(known)
        });
        self.threads.retain(|seen| threads.iter().any(|beat| Arc::ptr_eq(beat, &seen.beat)));
        for beat in threads.iter() {
            if !self.threads.iter().any(|seen| Arc::ptr_eq(&seen.beat, beat)) {
                self.threads.push(Seen {
                    beat: beat.clone(),
                    count: 0,
                    still: Duration::ZERO,
                    told: Duration::ZERO,
                });
            }
        }
    }
}

impl Seen {
    /// Ends the thread's current stall, and reports the end if the stall was reported.
    fn ended(&mut self, watchdog: &Watchdog, tell: &mut impl FnMut(Stall)) {
        if !self.told.is_zero() {
            watchdog.lasted_ns.count_time(self.still);
            tell(self.standstill(watchdog, true));
        }
        (self.still, self.told) = (Duration::ZERO, Duration::ZERO);
    }

    fn standstill(&self, watchdog: &Watchdog, over: bool) -> Stall {
        // After the stall has ended, the thread may already run another task.
        let place = (!over).then(|| self.beat.place.load(Ordering::Relaxed));
        Stall {
            thread: self.beat.thread.clone(),
            spawned_at: place.and_then(|place| watchdog.places.lock().get(&place).copied()),
            lasted: self.still,
            over,
        }
    }
}
