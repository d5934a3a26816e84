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
fn runtime() -> (tokio::runtime::Runtime, Arc<Watchdog>, Receiver<ThreadStall>) {
    let mut builder = Builder::new_multi_thread();
    let watchdog = Watchdog::install(builder.worker_threads(1).thread_name("only one"));
    let (sender, reports) = channel();
    let report = move |stall| drop(sender.send(stall));
    watchdog.start(report).unwrap();
    (builder.build().unwrap(), watchdog, reports)
}

/// Spawns a task that blocks until it is released. Also returns the line of the spawn.
fn block(runtime: &tokio::runtime::Runtime) -> (Sender<()>, u32) {
    let (release, released) = channel::<()>();
    let line = line!() + 1;
    runtime.spawn(async move { released.recv().unwrap() });
    (release, line)
}

#[test]
fn a_stall_is_reported_while_it_lasts_and_when_it_ends() {
    let (runtime, watchdog, reports) = runtime();
    let (release, line) = block(&runtime);
    let still = reports.recv_timeout(TIMEOUT).unwrap();
    assert!(!still.over && still.lasted >= STALL_MIN, "{still:?}");
    assert_eq!(still.thread, "only one");
    let place = still.spawned_at.unwrap();
    assert!(place.file().ends_with("watchdog/tests.rs"), "{place}");
    assert_eq!(place.line(), line);
    // The same stall is reported again at ten times its length.
    let later = reports.recv_timeout(TIMEOUT).unwrap();
    assert!(!later.over && later.lasted >= 10 * STALL_MIN, "{later:?}");
    assert_eq!(watchdog.stats().now, 1);
    assert_eq!(watchdog.stats().lasted_ns.count(), 0);
    assert!(watchdog.stats().longest >= 10 * STALL_MIN);

    release.send(()).unwrap();
    let over = reports.recv_timeout(TIMEOUT).unwrap();
    assert!(over.over && over.lasted >= later.lasted, "{over:?}");
    assert_eq!(watchdog.stats().lasted_ns.count(), 1);
}

#[test]
fn one_long_poll_is_reported_and_many_short_ones_are_not() {
    let watchdog = Watchdog::default();
    let counter = watchdog.register();
    let reports = std::cell::RefCell::new(Vec::new());
    let mut watcher =
        Watcher::new(|still: ThreadStall| reports.borrow_mut().push((still.lasted, still.over)));
    let mut check = |steps: usize| {
        (0..steps).for_each(|_| step(&counter));
        watcher.check(&watchdog, CHECK_INTERVAL);
        reports.take()
    };
    // The thread is idle.
    assert!((0..20).all(|_| check(0).is_empty()));
    // Each check finds the thread in a different poll.
    assert!((0..20).all(|round| check(if round == 0 { 1 } else { 2 }).is_empty()));
    // From now on the thread stays in the same poll.
    let at = |looks: u32, over| vec![(looks * CHECK_INTERVAL, over)];
    assert!(check(0).is_empty());
    assert_eq!(check(0), at(2, false));
    assert!((3..20).all(|_| check(0).is_empty()));
    assert_eq!(check(0), at(20, false));
    assert_eq!(watchdog.stats().now, 1);
    // The next poll ends the stall.
    assert_eq!(check(2), at(20, true));
    assert_eq!(watchdog.stats().now, 0);
    assert_eq!(watchdog.stats().longest, 20 * CHECK_INTERVAL);
    assert_eq!(watchdog.stats().lasted_ns.count(), 1);
    assert!(check(1).is_empty());
}

#[test]
fn an_idle_runtime_is_checked_seldom_until_a_thread_is_found_within_a_step() {
    let watchdog = Watchdog::default();
    let counter = watchdog.register();
    let mut watcher = Watcher::new(|_| ());
    for _ in 0..CHECKS_UNTIL_IDLE {
        assert_eq!(watcher.pause(), CHECK_INTERVAL);
        watcher.check(&watchdog, CHECK_INTERVAL);
    }
    assert_eq!(watcher.pause(), IDLE_CHECK_INTERVAL);
    step(&counter);
    watcher.check(&watchdog, CHECK_INTERVAL);
    assert_eq!(watcher.pause(), CHECK_INTERVAL);
}

#[test]
fn threads_that_have_ended_are_forgotten() {
    let watchdog = Watchdog::default();
    let mut watcher = Watcher::new(|_| ());
    let (first, second) = (watchdog.register(), watchdog.register());
    watcher.check(&watchdog, CHECK_INTERVAL);
    drop(first);
    let third = watchdog.register();
    drop(third);
    watcher.check(&watchdog, CHECK_INTERVAL);
    assert_eq!(watchdog.threads.lock().len(), 1);
    drop(second);
    watcher.check(&watchdog, CHECK_INTERVAL);
    assert!(watchdog.threads.lock().is_empty());
}

#[test]
fn the_watchdog_ends_with_its_runtime() {
    let (runtime, watchdog, reports) = runtime();
    runtime.block_on(async { tokio::spawn(async {}).await.unwrap() });
    let watched: Weak<Watchdog> = Arc::downgrade(&watchdog);
    drop((runtime, watchdog));
    // The watchdog's thread drops the sender when it ends.
    assert!(matches!(
        reports.recv_timeout(TIMEOUT),
        Err(std::sync::mpsc::RecvTimeoutError::Disconnected)
    ));
    assert!(watched.upgrade().is_none());
}
