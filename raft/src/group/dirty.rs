//! Dirty flags that tell the node's heartbeat task which replicas to check.
//!
//! One task sends Raft heartbeats and starts elections for all groups (`groups/heartbeats.rs`). A
//! replica is *dirty* if it may need either, for example after a message or an election. The task
//! usually visits only dirty replicas, so thousands of quiet ones cost almost nothing.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use parking_lot::Mutex;

use crate::types::GroupId;

/// The dirty replicas of a node. Clones share the list.
#[derive(Clone, Default)]
pub(crate) struct DirtyGroups(Arc<Mutex<Vec<GroupId>>>);

impl DirtyGroups {
    /// Adds a replica that is dirty, or that was opened or closed.
    pub(crate) fn add(&self, group: GroupId) {
        self.0.lock().push(group);
    }

    /// Takes the replicas marked since the last call.
    pub(crate) fn take(&self) -> Vec<GroupId> {
        std::mem::take(&mut *self.0.lock())
    }

    /// Lists the dirty replicas, and leaves them marked.
    pub(crate) fn list(&self) -> Vec<GroupId> {
        self.0.lock().clone()
    }
}

/// The dirty flag of one replica.
pub(crate) struct DirtyFlag {
    group: GroupId,
    is_marked: AtomicBool,
    all: DirtyGroups,
}

impl DirtyFlag {
    pub(super) fn new(group: GroupId, all: DirtyGroups) -> Arc<DirtyFlag> {
        let is_marked = AtomicBool::new(false);
        Arc::new(DirtyFlag { group, is_marked, all })
    }

    /// Sets the flag. Call it after the change.
    pub(crate) fn mark(&self) {
        if !self.is_marked.swap(true, Ordering::AcqRel) {
            self.all.add(self.group);
        }
    }

    /// Clears the flag. Call it before checking the replica, so that concurrent changes set it
    /// again.
    pub(crate) fn clear(&self) {
        self.is_marked.store(false, Ordering::Release);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_replica_is_listed_once_until_its_flag_is_cleared() {
        let all = DirtyGroups::default();
        let dirty_flag = DirtyFlag::new(GroupId(7), all.clone());
        dirty_flag.mark();
        dirty_flag.mark();
        assert_eq!(all.list(), [GroupId(7)]);
        assert_eq!(all.take(), [GroupId(7)]);
        dirty_flag.mark();
        assert_eq!(all.take(), [], "nobody has looked yet");
        dirty_flag.clear();
        dirty_flag.mark();
        assert_eq!(all.take(), [GroupId(7)]);
    }
}
