//! Delivers the wakes of all state machines to the node's background workers.
//!
//! A state machine does no I/O. When an entry creates work, such as a message in the outbox, the
//! machine emits a [`WorkerWake`]. Each worker subscribes to the kinds that it handles, and gets
//! the set of groups to check. So no worker has to poll thousands of groups. `groups/listener.rs`
//! has the workers' side.

use std::collections::BTreeSet;
use std::sync::{Arc, Weak};

use parking_lot::Mutex;
use tokio::sync::Notify;

use crate::machine::WorkerWake;
use crate::types::GroupId;

/// The limit on the groups that are listed for one worker. Beyond it, the worker checks all groups.
const WOKEN_MAX: usize = 10_000;

/// The listeners of all workers. Clones share the list.
#[derive(Clone, Default)]
pub(crate) struct WakeDispatcher(Arc<Mutex<Vec<Weak<WakeListener>>>>);

/// One worker's pending wakes.
pub(crate) struct WakeListener {
    wakes_on: fn(WorkerWake) -> bool,
    woken: Mutex<WokenGroups>,
    changed: Notify,
}

/// The groups that a worker must check.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum WokenGroups {
    These(BTreeSet<GroupId>),
    All,
}

impl WakeDispatcher {
    /// Subscribes to the wakes that `wakes_on` selects, until the listener is dropped.
    pub(crate) fn listen(&self, wakes_on: fn(WorkerWake) -> bool) -> Arc<WakeListener> {
        let listener = Arc::new(WakeListener {
            wakes_on,
            woken: Mutex::new(WokenGroups::These(BTreeSet::new())),
            changed: Notify::new(),
        });
        self.0.lock().push(Arc::downgrade(&listener));
        listener
    }

    /// Forwards the wakes that an entry of the group `own` has emitted.
    pub(crate) fn notify(&self, own: GroupId, wakes: &BTreeSet<WorkerWake>) {
        self.each(|listener| {
            let heard = wakes.iter().filter(|wake| (listener.wakes_on)(**wake));
            heard.for_each(|wake| listener.wake(wake.group(own)));
        });
    }

    /// Wakes all workers for all groups. An installed snapshot skips entries, and so their wakes.
    pub(super) fn notify_all(&self) {
        self.each(WakeListener::wake_all);
    }

    fn each(&self, notify: impl Fn(&WakeListener)) {
        self.0
            .lock()
            .retain(|listener| listener.upgrade().inspect(|listener| notify(listener)).is_some());
    }
}

impl WakeListener {
    fn wake(&self, group: GroupId) {
        if let WokenGroups::These(groups) = &mut *self.woken.lock() {
            groups.insert(group);
            if groups.len() <= WOKEN_MAX {
                return self.changed.notify_one();
            }
        }
        self.wake_all();
    }

    fn wake_all(&self) {
        *self.woken.lock() = WokenGroups::All;
        self.changed.notify_one();
    }

    /// Waits for woken groups, and takes them. Safe to cancel.
    pub(crate) async fn next(&self) -> WokenGroups {
        let nothing = WokenGroups::These(BTreeSet::new());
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

    fn notify(wakes: &WakeDispatcher, group: u64, wake: WorkerWake) {
        wakes.notify(GroupId(group), &BTreeSet::from([wake]));
    }

    fn these(groups: impl IntoIterator<Item = u64>) -> Option<WokenGroups> {
        Some(WokenGroups::These(groups.into_iter().map(GroupId).collect()))
    }

    #[test]
    fn each_worker_gets_its_own_wakes_and_none_is_lost_while_it_is_busy() {
        let wakes = WakeDispatcher::default();
        let courier =
            wakes.listen(|wake| matches!(wake, WorkerWake::Outbox | WorkerWake::NewLeader));
        let moves =
            wakes.listen(|wake| matches!(wake, WorkerWake::Placement(_) | WorkerWake::NewLeader));
        assert_eq!(courier.next().now_or_never(), None);
        notify(&wakes, 7, WorkerWake::Outbox);
        notify(&wakes, 8, WorkerWake::Outbox);
        notify(&wakes, 0, WorkerWake::Placement(GroupId(9)));
        notify(&wakes, 5, WorkerWake::NewLeader);
        assert_eq!(courier.next().now_or_never(), these([5, 7, 8]));
        assert_eq!(courier.next().now_or_never(), None);
        notify(&wakes, 7, WorkerWake::Outbox);
        assert_eq!(courier.next().now_or_never(), these([7]));
        assert_eq!(moves.next().now_or_never(), these([5, 9]));
    }

    #[test]
    fn a_worker_with_too_many_woken_groups_checks_all() {
        let wakes = WakeDispatcher::default();
        let listener = wakes.listen(|_| true);
        let many = 0..WOKEN_MAX as u64;
        many.clone().for_each(|group| notify(&wakes, group, WorkerWake::Outbox));
        assert_eq!(listener.next().now_or_never(), these(many));
        (0..=WOKEN_MAX as u64 + 1).for_each(|group| notify(&wakes, group, WorkerWake::Outbox));
        assert_eq!(listener.next().now_or_never(), Some(WokenGroups::All));
        assert_eq!(listener.next().now_or_never(), None);
    }

    #[test]
    fn a_worker_that_has_ended_leaves_nothing_behind() {
        let wakes = WakeDispatcher::default();
        let (ended, other) = (wakes.listen(|_| true), wakes.listen(|_| true));
        let left = Arc::downgrade(&ended);
        drop(ended);
        notify(&wakes, 7, WorkerWake::Outbox);
        assert_eq!((left.strong_count(), left.weak_count()), (0, 0));
        assert_eq!(wakes.0.lock().len(), 1);
        assert_eq!(other.next().now_or_never(), these([7]));
    }
}
