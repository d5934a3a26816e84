//! Delivers the wakes of all state machines to the node's background workers.
//!
//! A state machine does no I/O. When an entry creates work, such as a message in the outbox, the
//! machine emits a [`Wake`]. Each worker subscribes to the kinds that it handles, and gets the set
//! of groups to check. So no worker has to poll thousands of groups. `groups/listener.rs` has the
//! workers' side.

use std::collections::BTreeSet;
use std::sync::{Arc, Weak};

use parking_lot::Mutex;
use tokio::sync::Notify;

use crate::machine::Wake;
use crate::types::GroupId;

/// The limit on the groups that are listed for one worker. Beyond it, the worker checks all groups.
const WOKEN_MAX: usize = 10_000;

/// The listeners of all workers. Clones share the list.
#[derive(Clone, Default)]
pub(crate) struct Wakes(Arc<Mutex<Vec<Weak<WakeListener>>>>);

/// One worker's pending wakes.
pub(crate) struct WakeListener {
    hears: fn(Wake) -> bool,
    woken: Mutex<Woken>,
    changed: Notify,
}

/// The groups that a worker must check.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Woken {
    These(BTreeSet<GroupId>),
    All,
}

impl Wakes {
    /// Subscribes to the wakes that `wakes_on` selects, until the listener is dropped.
    pub(crate) fn listen(&self, hears: fn(Wake) -> bool) -> Arc<WakeListener> {
        let listener = Arc::new(WakeListener {
            hears,
            woken: Mutex::new(Woken::These(BTreeSet::new())),
            changed: Notify::new(),
        });
        self.0.lock().push(Arc::downgrade(&listener));
        listener
    }

    /// Forwards the wakes that an entry of the group `own` has emitted.
    pub(crate) fn tell(&self, own: GroupId, wakes: &BTreeSet<Wake>) {
        self.each(|listener| {
            let heard = wakes.iter().filter(|wake| (listener.hears)(**wake));
            heard.for_each(|wake| listener.wake(wake.group(own)));
        });
    }

    /// Wakes all workers for all groups. An installed snapshot skips entries, and so their wakes.
    pub(super) fn tell_all(&self) {
        self.each(WakeListener::wake_all);
    }

    fn each(&self, tell: impl Fn(&WakeListener)) {
        self.0
            .lock()
            .retain(|listener| listener.upgrade().inspect(|listener| tell(listener)).is_some());
    }
}

impl WakeListener {
    fn wake(&self, group: GroupId) {
        if let Woken::These(groups) = &mut *self.woken.lock() {
            groups.insert(group);
            if groups.len() <= WOKEN_MAX {
                return self.changed.notify_one();
            }
        }
        self.wake_all();
    }

    fn wake_all(&self) {
        *self.woken.lock() = Woken::All;
        self.changed.notify_one();
    }

    /// Waits for woken groups, and takes them. Safe to cancel.
    pub(crate) async fn next(&self) -> Woken {
        let nothing = Woken::These(BTreeSet::new());
        loop {
            {
                let mut woken = self.woken.lock();
                if *woken != nothing {
                    return std::mem::replace(&mut woken, nothing);
                }
            }
            self.changed.notified().await;
        }
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    fn tell(wakes: &Wakes, group: u64, wake: Wake) {
        wakes.tell(GroupId(group), &BTreeSet::from([wake]));
    }

    fn these(groups: impl IntoIterator<Item = u64>) -> Option<Woken> {
        Some(Woken::These(groups.into_iter().map(GroupId).collect()))
    }

    #[test]
    fn each_worker_hears_its_own_wakes_and_none_is_lost_while_it_is_busy() {
        let wakes = Wakes::default();
        let courier = wakes.listen(|wake| matches!(wake, Wake::Outbox | Wake::NewLeader));
        let moves = wakes.listen(|wake| matches!(wake, Wake::Placement(_) | Wake::NewLeader));
        assert_eq!(courier.next().now_or_never(), None);
        tell(&wakes, 7, Wake::Outbox);
        tell(&wakes, 8, Wake::Outbox);
        tell(&wakes, 0, Wake::Placement(GroupId(9)));
        tell(&wakes, 5, Wake::NewLeader);
        assert_eq!(courier.next().now_or_never(), these([5, 7, 8]));
        assert_eq!(courier.next().now_or_never(), None);
        tell(&wakes, 7, Wake::Outbox);
        assert_eq!(courier.next().now_or_never(), these([7]));
        assert_eq!(moves.next().now_or_never(), these([5, 9]));
    }

    #[test]
    fn a_worker_that_hears_of_too_many_groups_looks_at_all() {
        let wakes = Wakes::default();
        let listener = wakes.listen(|_| true);
        let many = 0..WOKEN_MAX as u64;
        many.clone().for_each(|group| tell(&wakes, group, Wake::Outbox));
        assert_eq!(listener.next().now_or_never(), these(many));
        (0..=WOKEN_MAX as u64 + 1).for_each(|group| tell(&wakes, group, Wake::Outbox));
        assert_eq!(listener.next().now_or_never(), Some(Woken::All));
        assert_eq!(listener.next().now_or_never(), None);
    }

    #[test]
    fn a_worker_that_has_ended_leaves_nothing_behind() {
        let wakes = Wakes::default();
        let (ended, other) = (wakes.listen(|_| true), wakes.listen(|_| true));
        let left = Arc::downgrade(&ended);
        drop(ended);
        tell(&wakes, 7, Wake::Outbox);
        assert_eq!((left.strong_count(), left.weak_count()), (0, 0));
        assert_eq!(wakes.0.lock().len(), 1);
        assert_eq!(other.next().now_or_never(), these([7]));
    }
}
