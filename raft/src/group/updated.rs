//! Tracks which replicas changed, began a snapshot, or were opened, closed or broken. Workers skip
//! the others (`groups/updates.rs`).

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};

use parking_lot::Mutex;

use crate::types::GroupId;

/// The updated replicas that one worker has yet to look at.
pub(crate) type Unseen = Mutex<BTreeSet<GroupId>>;

/// The updated replicas of a node. Clones share it.
#[derive(Clone, Default)]
pub(crate) struct Updated(Arc<Shared>);

#[derive(Default)]
struct Shared {
    raised: Mutex<Vec<Arc<Flag>>>,
    workers: Mutex<Vec<Weak<Unseen>>>,
}

/// Says that a replica was updated. A busy replica finds it raised, and takes no lock.
pub(super) struct Flag {
    group: GroupId,
    is_raised: AtomicBool,
    node: Weak<Shared>,
}

impl Updated {
    /// The flag for a replica of `group`.
    pub(super) fn flag(&self, group: GroupId) -> Arc<Flag> {
        Arc::new(Flag { group, is_raised: AtomicBool::new(false), node: Arc::downgrade(&self.0) })
    }

    /// Notes a change of a group that has no open replica.
    pub(crate) fn note_closed(&self, group: GroupId) {
        self.flag(group).raise();
    }

    /// A set that gets all further updates, until it is dropped.
    pub(crate) fn subscribe(&self) -> Arc<Unseen> {
        let unseen = Arc::default();
        self.0.workers.lock().push(Arc::downgrade(&unseen));
        unseen
    }

    /// Lowers the flags, and adds their groups to each worker's set.
    pub(crate) fn distribute(&self) {
        let mut workers = self.0.workers.lock();
        let raised = std::mem::take(&mut *self.0.raised.lock());
        for flag in &raised {
            // Not a store: reading the flag makes each update visible that found it raised.
            flag.is_raised.swap(false, Ordering::AcqRel);
        }
        workers.retain(|unseen| {
            let groups = raised.iter().map(|flag| flag.group);
            unseen.upgrade().map(|unseen| unseen.lock().extend(groups)).is_some()
        });
    }
}

impl Flag {
    /// To be called after the update.
    pub(super) fn raise(self: &Arc<Self>) {
        if !self.is_raised.swap(true, Ordering::AcqRel)
            && let Some(node) = self.node.upgrade()
        {
            node.raised.lock().push(self.clone());
        }
    }
}
