//! Tests that the watchdog reports a task that blocks its runtime thread, and nothing else.
//!
//! Some tests block a real runtime. The others advance a thread's poll counter by hand and run each
//! check themselves, so that they do not depend on timing.

use std::sync::mpsc::{Receiver, Sender, channel};
use std::sync::{Arc, Weak};
use std::time::Duration;

use super::*;

/// A failed test ends instead of waiting forever.
const TIMEOUT: Duration = Duration::from_secs(30);

/// Returns a runtime with one thread, its watchdog, and the channel of its reports.
fn runtime() -> (tokio::runtime::Runtime, Arc<Watchdog>, Receiver<Stall>) {
    let mut builder = Builder::new_multi_thread();
    let watchdog = Watchdog::install(builder.worker_threads(1).thread_name("only one"));
    let (tell, told) = channel();
    let telling = move |standstill| drop(tell.send(standstill));
    watchdog.start(telling).unwrap();
    (builder.build().unwrap(), watchdog, told)
}

/// Spawns a task that blocks until it is released. Also returns the line of the spawn.
fn block(runtime: &tokio::runtime::Runtime) -> (Sender<()>, u32) {
    let (release, go_on) = channel::<()>();
    let line = line!() + 1;
    runtime.spawn(async move { go_on.recv().unwrap() });
    (release, line)
}

#[test]
fn a_thread_is_told_of_while_it_stands_still_and_when_it_goes_on() {
    let (runtime, watchdog, told) = runtime();
    let (release, line) = block(&runtime);
    let still = told.recv_timeout(TIMEOUT).unwrap();
    assert!(!still.over && still.lasted >= STALL_MIN, "{still:?}");
    assert_eq!(still.thread, "only one");
    let place = still.spawned_at.unwrap();
    assert!(place.file().ends_with("watchdog/tests.rs"), "{place}");
    assert_eq!(place.line(), line);
    // The same stall is reported again at ten times its length.
    let later = told.recv_timeout(TIMEOUT).unwrap();
    assert!(!later.over && later.lasted >= 10 * STALL_MIN, "{later:?}");
    assert_eq!(watchdog.stats().now, 1);
    assert_eq!(watchdog.stats().lasted_ns.count(), 0);
    assert!(watchdog.stats().longest >= 10 * STALL_MIN);

    release.send(()).unwrap();
    let over = told.recv_timeout(TIMEOUT).unwrap();
    assert!(over.over && over.lasted >= later.lasted, "{over:?}");
    assert_eq!(watchdog.stats().lasted_ns.count(), 1);
}

#[test]
fn one_long_step_is_told_of_and_many_short_ones_are_not() {
    let watchdog = Watchdog::default();
    let beat = watchdog.register();
    let told = std::cell::RefCell::new(Vec::new());
    let mut watcher =
        Watcher::new(|still: Stall| told.borrow_mut().push((still.lasted, still.over)));
    let mut look = |steps: usize| {
        (0..steps).for_each(|_| step(&beat));
        watcher.look(&watchdog, LOOK);
        told.take()
    };
    // The thread is idle.
    assert!((0..20).all(|_| look(0).is_empty()));
    // Each check finds the thread in a different poll.
    assert!((0..20).all(|round| look(if round == 0 { 1 } else { 2 }).is_empty()));
    // From now on the thread stays in the same poll.
    let at = |looks: u32, over| vec![(looks * LOOK, over)];
    assert!(look(0).is_empty());
    assert_eq!(look(0), at(2, false));
    assert!((3..20).all(|_| look(0).is_empty()));
    assert_eq!(look(0), at(20, false));
    assert_eq!(watchdog.stats().now, 1);
    // The next poll ends the stall.
    assert_eq!(look(2), at(20, true));
    assert_eq!(watchdog.stats().now, 0);
    assert_eq!(watchdog.stats().longest, 20 * LOOK);
    assert_eq!(watchdog.stats().lasted_ns.count(), 1);
    assert!(look(1).is_empty());
}

#[test]
fn an_idle_runtime_is_checked_seldom_until_a_thread_is_found_within_a_step() {
    let watchdog = Watchdog::default();
    let beat = watchdog.register();
    let mut watcher = Watcher::new(|_| ());
    for _ in 0..IDLE_LOOKS {
        assert_eq!(watcher.pause(), LOOK);
        watcher.look(&watchdog, LOOK);
    }
    assert_eq!(watcher.pause(), LOOK_IDLE);
    step(&beat);
    watcher.look(&watchdog, LOOK);
    assert_eq!(watcher.pause(), LOOK);
}

#[test]
fn threads_that_have_ended_are_forgotten() {
    let watchdog = Watchdog::default();
    let mut watcher = Watcher::new(|_| ());
    let (first, second) = (watchdog.register(), watchdog.register());
    watcher.look(&watchdog, LOOK);
    drop(first);
    let third = watchdog.register();
    drop(third);
    watcher.look(&watchdog, LOOK);
    assert_eq!(watchdog.threads.lock().len(), 1);
    drop(second);
    watcher.look(&watchdog, LOOK);
    assert!(watchdog.threads.lock().is_empty());
}

#[test]
fn the_watchdog_ends_with_its_runtime() {
    let (runtime, watchdog, told) = runtime();
    runtime.block_on(async { tokio::spawn(async {}).await.unwrap() });
    let watched: Weak<Watchdog> = Arc::downgrade(&watchdog);
    drop((runtime, watchdog));
    // The watchdog's thread drops the sender when it ends.
    assert!(matches!(
        told.recv_timeout(TIMEOUT),
        Err(std::sync::mpsc::RecvTimeoutError::Disconnected)
    ));
    assert!(watched.upgrade().is_none());
}
