//! Dirty flags for the node's heartbeat task (`groups/heartbeats.rs`). It visits only flagged
//! replicas, so thousands of quiet ones cost nothing.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use parking_lot::Mutex;

use crate::types::GroupId;

/// The replicas of a node at which something has happened. Clones share it.
#[derive(Clone, Default)]
pub(crate) struct DirtyGroups(Arc<Mutex<Vec<GroupId>>>);

impl DirtyGroups {
    /// Something has happened at a replica, or it is there no more.
    pub(crate) fn add(&self, group: GroupId) {
        self.0.lock().push(group);
    }

    /// The replicas that were added since the last look.
    pub(crate) fn take(&self) -> Vec<GroupId> {
        std::mem::take(&mut *self.0.lock())
    }

    /// The same, which the next look finds nevertheless.
    pub(crate) fn list(&self) -> Vec<GroupId> {
        self.0.lock().clone()
    }
}

/// Notes what happens at one replica.
pub(crate) struct DirtyFlag {
    group: GroupId,
    is_noted: AtomicBool,
    all: DirtyGroups,
}

impl DirtyFlag {
    pub(super) fn new(group: GroupId, all: DirtyGroups) -> Arc<DirtyFlag> {
        let is_noted = AtomicBool::new(false);
        Arc::new(DirtyFlag {
            group,
            is_noted,
            all,
        })
    }

    /// To be called after something has happened.
    pub(crate) fn note(&self) {
        if !self.is_noted.swap(true, Ordering::AcqRel) {
            self.all.add(self.group);
        }
    }

    /// To be called before the replica is looked at. What happens meanwhile is noted again.
    pub(crate) fn clear(&self) {
        self.is_noted.store(false, Ordering::Release);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replica_is_looked_at_once_for_all_that_has_happened_and_again_for_what_happens_then() {
        let all = DirtyGroups::default();
        let dirty_flag = DirtyFlag::new(GroupId(7), all.clone());
        dirty_flag.note();
        dirty_flag.note();
        assert_eq!(all.list(), [GroupId(7)]);
        assert_eq!(all.take(), [GroupId(7)]);
        dirty_flag.note();
        assert_eq!(all.take(), [], "nobody has looked yet");
        dirty_flag.clear();
        dirty_flag.note();
        assert_eq!(all.take(), [GroupId(7)]);
    }
}
