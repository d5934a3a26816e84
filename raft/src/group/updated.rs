//! Tracks which replicas were updated, so that the node's periodic workers can skip all others.
//!
//! An update is a change of state, the start of a snapshot transfer, or the opening, closing or
//! failure of a replica. The replica raises its flag, which costs one atomic operation if it is
//! raised already. Before a worker's pass, the raised flags are copied into the set of every
//! worker. `groups/updates.rs` has the workers' side.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};

use parking_lot::Mutex;

use crate::types::GroupId;

/// The updated replicas that one worker has not checked yet.
pub(crate) type PendingUpdates = Mutex<BTreeSet<GroupId>>;

/// The updated replicas of a node. Clones share it.
#[derive(Clone, Default)]
pub(crate) struct UpdatedGroups(Arc<UpdateRegistry>);

#[derive(Default)]
struct UpdateRegistry {
    raised: Mutex<Vec<Arc<UpdateFlag>>>,
    workers: Mutex<Vec<Weak<PendingUpdates>>>,
}

/// Marks one replica as updated. A busy replica usually finds it raised, and then takes no lock.
pub(super) struct UpdateFlag {
    group: GroupId,
    is_raised: AtomicBool,
    node: Weak<UpdateRegistry>,
}

impl UpdatedGroups {
    /// The flag for a replica of `group`.
    pub(super) fn flag(&self, group: GroupId) -> Arc<UpdateFlag> {
        Arc::new(UpdateFlag {
            group,
            is_raised: AtomicBool::new(false),
            node: Arc::downgrade(&self.0),
        })
    }

    /// Notes a change of a group that has no open replica.
    pub(crate) fn note_closed(&self, group: GroupId) {
        self.flag(group).raise();
    }

    /// Returns a set that receives all further updates, until it is dropped.
    pub(crate) fn subscribe(&self) -> Arc<PendingUpdates> {
        let unseen = Arc::default();
        self.0.workers.lock().push(Arc::downgrade(&unseen));
        unseen
    }

    /// Lowers the flags, and adds their groups to each worker's set.
    pub(crate) fn distribute(&self) {
        let mut workers = self.0.workers.lock();
        let raised = std::mem::take(&mut *self.0.raised.lock());
        for flag in &raised {
            // A swap also reads the flag, and so makes every update visible that found it raised. A
            // store would not.
            flag.is_raised.swap(false, Ordering::AcqRel);
        }
        workers.retain(|unseen| {
            let groups = raised.iter().map(|flag| flag.group);
            unseen.upgrade().map(|unseen| unseen.lock().extend(groups)).is_some()
        });
    }
}

impl UpdateFlag {
    /// Marks the replica as updated. Call it after the update.
    pub(super) fn raise(self: &Arc<Self>) {
        if !self.is_raised.swap(true, Ordering::AcqRel)
            && let Some(node) = self.node.upgrade()
        {
            node.raised.lock().push(self.clone());
        }
    }
}
