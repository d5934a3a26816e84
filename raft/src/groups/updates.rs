//! Tells a worker which replicas changed since its last pass, so that quiet ones cost it nothing.

use std::collections::BTreeSet;
use std::sync::Arc;

use tokio::time::Instant;

use super::Groups;
use super::listener::ALL_INTERVAL;
use crate::group::{Group, Unseen};
use crate::types::GroupId;

/// One worker's view of updates. It is for workers with a tick; a [`super::Listener`] wakes others.
pub struct Updates {
    unseen: Arc<Unseen>,
    next_all: Instant,
}

/// The updates between two passes, in group order.
#[derive(Default)]
pub struct UpdateBatch {
    /// Open replicas that were updated or included. Others may be among them.
    pub open: Vec<Arc<Group>>,
    /// Updated or included groups whose replica is closed, parked or quarantined.
    pub closed: Vec<GroupId>,
}

impl Groups {
    /// Follows the updates of replicas from now on.
    pub fn updates(&self) -> Updates {
        Updates { unseen: self.deps.updated.subscribe(), next_all: Instant::now() }
    }
}

impl Updates {
    /// The updates since the last call. The first call returns all open replicas, and so does one
    /// every 30 seconds.
    pub fn look(&mut self, groups: &Groups) -> UpdateBatch {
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
        // Its first entry is applied, but the new leader is not named yet.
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
