//! Tells a periodic worker which replicas have changed since its last pass.
//!
//! A node may have thousands of quiet replicas, and visiting each on every tick would waste CPU.
//! Each worker has its own [`UpdateTracker`], which collects the flags that replicas raise
//! (`group/updated.rs`). Every 30 seconds it returns all open replicas, for work that becomes due
//! without a change.

use std::collections::BTreeSet;
use std::sync::Arc;

use tokio::time::Instant;

use super::Groups;
use super::listener::ALL_INTERVAL;
use crate::group::{Group, PendingUpdates};
use crate::types::GroupId;

/// One worker's pending updates. It suits a worker with a timer, while a [`super::GroupListener`]
/// wakes a worker that sleeps.
pub struct UpdateTracker {
    unseen: Arc<PendingUpdates>,
    next_all: Instant,
}

/// The updates between two passes, in group order.
#[derive(Default)]
pub struct UpdateBatch {
    /// The open replicas that were updated or included. Unchanged ones may be among them.
    pub open: Vec<Arc<Group>>,
    /// Updated or included groups whose replica is closed, parked or quarantined.
    pub closed: Vec<GroupId>,
}

impl Groups {
    /// Returns a tracker for all updates from now on.
    pub fn updates(&self) -> UpdateTracker {
        UpdateTracker { unseen: self.deps.updated.subscribe(), next_all: Instant::now() }
    }
}

impl UpdateTracker {
    /// The updates since the last call. The first call returns all open replicas, and so does one
    /// every 30 seconds.
    pub fn take_batch(&mut self, groups: &Groups) -> UpdateBatch {
        groups.deps.updated.distribute();
        let mut ids: BTreeSet<GroupId> = std::mem::take(&mut self.unseen.lock());
        let (now, open) = (Instant::now(), groups.open.read());
        if now >= self.next_all {
            self.next_all = now + ALL_INTERVAL;
            ids.extend(open.keys());
        }
        let mut look = UpdateBatch::default();
        for id in ids {
            match open.get(&id) {
                Some(group) => look.open.push(group.clone()),
                None => look.closed.push(id),
            }
        }
        drop(open);
        // A new leader's first entry may be applied before openraft names that leader. Such a
        // replica is returned again in the next pass.
        let unsettled = look.open.iter().filter(|group| group.is_leader_now().is_none());
        unsettled.for_each(|group| self.include(group.id()));
        look
    }

    /// Includes a group in the next pass, updated or not.
    pub fn include(&self, group: GroupId) {
        self.unseen.lock().insert(group);
    }

    /// Includes all open replicas in the next pass.
    pub fn include_all(&mut self) {
        self.next_all = Instant::now();
    }
}
