//! Lets the long polls of one node share the work of watching a queue's partitions.
//!
//! Two polls are **watchers**: they wait at every partition. Later polls are **followers**, which
//! wait here and ask no partition. A single message goes to one watcher, while the other goes on
//! watching. If that one is notified too, all followers wake and act on their own. A watcher that
//! ends for another reason hands its role to the follower with the most time left.
//!
//! A watcher's silence does not prove that the queue is empty: its leaders may be cut off. Only a
//! **sweep** does, which asks every partition. It counts for all polls that began before it.
//! A new follower that no sweep has covered within a second makes one.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use parking_lot::Mutex;
use raft::types::GroupId;
use tokio::sync::{OwnedMutexGuard, oneshot};
use tokio::time::Instant;

/// A poll follows if its queue has this many watchers.
const WATCHERS: usize = 2;
/// How long a new follower relies on the watchers alone.
const WATCHER_TRUST_PERIOD: Duration = Duration::from_secs(1);
/// How long a poll waits for the sweep of another.
const SWEEP_LOCK_TIMEOUT: Duration = Duration::from_millis(250);

/// The long polls in progress on this node. The edge bounds their number.
#[derive(Default)]
pub(crate) struct PollWatches(Mutex<BTreeMap<WatchKey, Watch>>);

/// Polls with the same key can receive the same messages.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct WatchKey {
    pub(crate) first_partition: GroupId,
    pub(crate) partitions: usize,
    /// The in-flight limit does not apply to a receive that leaves its messages visible.
    pub(crate) leaves_visible: bool,
}

#[derive(Default)]
struct Watch {
    polls: usize,
    /// Polls and sweeps are numbered together, in the order in which they begin.
    last_number: u64,
    /// The latest sweep that found every partition empty.
    empty_sweep: u64,
    /// It is empty only if there are no followers.
    watchers: BTreeSet<u64>,
    /// By deadline. Removing a follower wakes it.
    followers: BTreeMap<(Instant, u64), oneshot::Sender<()>>,
    sweeping: Arc<tokio::sync::Mutex<()>>,
}

/// One poll's part in its queue's watch.
pub(crate) struct LongPoll<'a> {
    watches: &'a PollWatches,
    key: WatchKey,
    number: u64,
    deadline: Instant,
    /// A poll that was woken does not follow again, so it never costs much more than alone.
    has_followed: bool,
}

/// A sweep in progress.
pub(crate) struct SweepNumber(u64);

/// Holds back the sweeps of other polls. `None` if the previous sweep took too long.
pub(crate) type SweepGuard = Option<OwnedMutexGuard<()>>;

impl PollWatches {
    /// Adds a poll that neither watches nor follows yet.
    pub(crate) fn join(&self, key: WatchKey, deadline: Instant) -> LongPoll<'_> {
        let mut watches = self.0.lock();
        let watch = watches.entry(key).or_default();
        watch.polls += 1;
        LongPoll { watches: self, key, number: watch.next_number(), deadline, has_followed: false }
    }
}

impl LongPoll<'_> {
    /// Becomes a follower if it can. The result ends when the poll has to act.
    pub(crate) fn follow(&mut self) -> Option<oneshot::Receiver<()>> {
        let woken = self.with(|watch| {
            let follows = !self.has_followed && watch.watchers.len() >= WATCHERS;
            follows.then(|| {
                let (wake, woken) = oneshot::channel();
                watch.followers.insert((self.deadline, self.number), wake);
                woken
            })
        });
        self.has_followed |= woken.is_some();
        woken
    }

    /// Becomes a watcher. The caller must wait at every partition next.
    pub(crate) fn watch(&self) {
        self.with(|watch| watch.watchers.insert(self.number));
    }

    pub(crate) fn is_watcher(&self) -> bool {
        self.with(|watch| watch.watchers.contains(&self.number))
    }

    /// Stops watching, because a partition has a message, has failed, or knows of more partitions.
    pub(crate) fn alert(&self) {
        self.with(|watch| {
            watch.watchers.remove(&self.number);
            if watch.watchers.is_empty() {
                watch.followers.clear();
            }
        });
    }

    /// Stops watching or following, without news of the queue.
    pub(crate) fn retire(&self) {
        self.with(|watch| {
            watch.followers.remove(&(self.deadline, self.number));
            if watch.watchers.remove(&self.number)
                && watch.watchers.len() < WATCHERS
                && let Some(((_, successor), _wake)) = watch.followers.pop_last()
            {
                watch.watchers.insert(successor);
            }
        });
    }

    /// Call it before the first partition is asked.
    pub(crate) fn begin_sweep(&self) -> SweepNumber {
        SweepNumber(self.with(Watch::next_number))
    }

    /// Records that every partition has answered a sweep, and was empty.
    pub(crate) fn note_empty(&self, sweep: SweepNumber) {
        self.with(|watch| watch.empty_sweep = watch.empty_sweep.max(sweep.0));
    }

    /// Whether each partition is known to have been empty at some time since this poll began.
    pub(crate) fn was_empty(&self) -> bool {
        self.with(|watch| watch.empty_sweep > self.number)
    }

    /// Polls that need a sweep together take turns, so that the first sweep serves them all.
    pub(crate) async fn lock_sweep(&self) -> SweepGuard {
        let lock = self.with(|watch| watch.sweeping.clone());
        tokio::time::timeout(SWEEP_LOCK_TIMEOUT, lock.lock_owned()).await.ok()
    }

    /// Ends when a new follower has to sweep. Never ends if another poll's sweep covers it.
    pub(crate) async fn until_in_doubt(&self) -> SweepGuard {
        tokio::time::sleep(WATCHER_TRUST_PERIOD).await;
        let turn = self.lock_sweep().await;
        if !self.was_empty() {
            return turn;
        }
        drop(turn);
        std::future::pending().await
    }

    /// Stops following for the time of a sweep.
    pub(crate) fn step_out(&mut self) {
        self.retire();
        self.has_followed = false;
    }

    fn with<T>(&self, act: impl FnOnce(&mut Watch) -> T) -> T {
        let mut watches = self.watches.0.lock();
        act(watches.get_mut(&self.key).expect("a watch lasts as long as its polls"))
    }
}

impl Drop for LongPoll<'_> {
    fn drop(&mut self) {
        self.retire();
        let mut watches = self.watches.0.lock();
        if let Some(watch) = watches.get_mut(&self.key) {
            watch.polls -= 1;
            if watch.polls == 0 {
                watches.remove(&self.key);
            }
        }
    }
}

impl Watch {
    fn next_number(&mut self) -> u64 {
        self.last_number += 1;
        self.last_number
    }
}

#[cfg(test)]
mod tests {
    use tokio::sync::oneshot::error::TryRecvError;

    use super::*;

    const KEY: WatchKey =
        WatchKey { first_partition: GroupId(7), partitions: 4, leaves_visible: false };

    fn join(watches: &PollWatches, seconds: u64) -> LongPoll<'_> {
        watches.join(KEY, Instant::now() + Duration::from_secs(seconds))
    }

    fn watcher(watches: &PollWatches) -> LongPoll<'_> {
        let mut poll = join(watches, 20);
        assert!(poll.follow().is_none());
        poll.watch();
        poll
    }

    fn is_woken(follower: &mut oneshot::Receiver<()>) -> bool {
        follower.try_recv() == Err(TryRecvError::Closed)
    }

    #[test]
    fn followers_wake_when_no_watcher_is_left() {
        let watches = PollWatches::default();
        let (first, second) = (watcher(&watches), watcher(&watches));
        let mut polls = [join(&watches, 5), join(&watches, 10)];
        let mut woken = polls.each_mut().map(|poll| poll.follow().unwrap());
        let grown = WatchKey { partitions: 8, ..KEY };
        assert!(watches.join(grown, Instant::now()).follow().is_none());
        first.alert();
        assert!(!woken.iter_mut().any(is_woken));
        second.alert();
        assert!(woken.iter_mut().all(is_woken));
        assert!(!polls.iter().any(LongPoll::is_watcher));
        first.watch();
        second.watch();
        assert!(polls[0].follow().is_none(), "it has followed before");
    }

    #[test]
    fn a_watcher_that_ends_hands_over_to_the_longest_poll() {
        let watches = PollWatches::default();
        let (first, second) = (watcher(&watches), watcher(&watches));
        let (mut long, mut short) = (join(&watches, 100), join(&watches, 5));
        let mut woken = [long.follow().unwrap(), short.follow().unwrap()];
        drop(first);
        assert_eq!(woken.each_mut().map(is_woken), [true, false]);
        assert!(long.is_watcher());
        // Its client hangs up before it has asked any partition.
        drop(long);
        assert!(is_woken(&mut woken[1]) && short.is_watcher());
        drop((second, short));
        assert!(watches.0.lock().is_empty());
    }

    /// The watchers may wait at a parked replica that has missed its wake.
    #[tokio::test(start_paused = true)]
    async fn one_of_the_new_followers_sweeps_although_the_watchers_are_silent() {
        let watches = PollWatches::default();
        let _watchers = (watcher(&watches), watcher(&watches));
        let (mut first, mut second) = (join(&watches, 20), join(&watches, 20));
        let _woken = [first.follow().unwrap(), second.follow().unwrap()];
        let turn =
            tokio::time::timeout(WATCHER_TRUST_PERIOD * 2, first.until_in_doubt()).await.unwrap();
        first.step_out();
        first.note_empty(first.begin_sweep());
        drop(turn);
        assert!(first.follow().is_some());
        assert!(
            tokio::time::timeout(WATCHER_TRUST_PERIOD * 10, second.until_in_doubt()).await.is_err()
        );
        assert!(first.lock_sweep().await.is_some());
    }

    #[test]
    fn a_sweep_counts_only_for_polls_that_began_before_it() {
        let watches = PollWatches::default();
        let (sweeper, earlier) = (join(&watches, 20), join(&watches, 20));
        let sweep = sweeper.begin_sweep();
        let later = join(&watches, 20);
        assert!(!earlier.was_empty());
        sweeper.note_empty(sweep);
        assert_eq!([&sweeper, &earlier, &later].map(LongPoll::was_empty), [true, true, false]);
    }
}
