//! Who has received from each queue through this node, for diagnoses. It is kept only in memory.
//!
//! A queue has an entry from its first receive until some time after its deletion. A receive by a
//! known consumer allocates nothing.

use std::collections::BTreeMap;
use std::net::IpAddr;
use std::sync::Arc;

use node_core::access::{Principal, Requester};
use node_core::routing::catalog::CatalogView;
use parking_lot::{Mutex, RwLock};
use raft::types::GroupId;
use tokio::time::Instant;

use crate::view::QueueView;

/// The consumers that are kept for each queue.
const CONSUMERS_MAX: usize = 10;
/// Entries of deleted queues are dropped whenever the entries have doubled, from this number on.
const SWEPT_MIN: usize = 1_024;

/// The activity of all queues on this node.
pub struct QueueConsumers {
    /// Nothing is known about the time before this.
    pub since: Instant,
    catalog: Arc<CatalogView>,
    queues: RwLock<ActivityByQueue>,
}

#[derive(Default)]
struct ActivityByQueue {
    /// By the first partition, which a new queue of the same name does not share.
    all: BTreeMap<GroupId, Arc<Mutex<ConsumerActivity>>>,
    after_sweep: usize,
}

/// The activity of one queue on this node.
#[derive(Clone, Default)]
pub struct ConsumerActivity {
    /// The latest consumers, with their addresses and the start of their last receive.
    pub consumers: Vec<(Principal, Option<IpAddr>, Instant)>,
    /// The receives that have not returned yet.
    pub waiting: u64,
    /// When a receive last returned a message that had been received before.
    pub redelivered: Option<Instant>,
    /// When a message was last deleted.
    pub deleted: Option<Instant>,
}

/// Counts a receive as waiting until it is dropped.
pub struct ReceiveGuard(Arc<Mutex<ConsumerActivity>>);

impl QueueConsumers {
    /// Starts without any activity.
    pub(crate) fn new(catalog: Arc<CatalogView>) -> QueueConsumers {
        QueueConsumers { since: Instant::now(), catalog, queues: RwLock::default() }
    }

    /// Notes the start of a receive.
    pub fn receiving(&self, queue: &QueueView, who: &Requester) -> ReceiveGuard {
        let (principal, address, now) = (&who.identity.principal, who.address(), Instant::now());
        let entry = self.entry(queue.partition(0).group);
        let mut activity = entry.lock();
        activity.waiting += 1;
        let all = &mut activity.consumers;
        if let Some((.., at)) = all.iter_mut().find(|(p, a, _)| *a == address && p == principal) {
            *at = now;
        } else if all.len() < CONSUMERS_MAX {
            all.reserve_exact(1);
            all.push((principal.clone(), address, now));
        } else if let Some(oldest) = all.iter_mut().min_by_key(|(.., at)| *at) {
            *oldest = (principal.clone(), address, now);
        }
        drop(activity);
        ReceiveGuard(entry)
    }

    /// Notes that a consumer has deleted a message.
    pub(crate) fn note_delete(&self, queue: &QueueView) {
        self.entry(queue.partition(0).group).lock().deleted = Some(Instant::now());
    }

    /// The activity of a queue.
    pub fn of(&self, queue: &QueueView) -> ConsumerActivity {
        let entry = self.queues.read().all.get(&queue.partition(0).group).cloned();
        entry.map(|entry| entry.lock().clone()).unwrap_or_default()
    }

    fn entry(&self, group: GroupId) -> Arc<Mutex<ConsumerActivity>> {
        if let Some(entry) = self.queues.read().all.get(&group) {
            return entry.clone();
        }
        let mut queues = self.queues.write();
        if queues.all.len() >= SWEPT_MIN.max(2 * queues.after_sweep) {
            queues.all.retain(|id, _| !self.catalog.read(|c| c.was_deleted(*id)));
            queues.after_sweep = queues.all.len();
        }
        queues.all.entry(group).or_default().clone()
    }
}

impl ReceiveGuard {
    /// Notes that the receive returned a message that had been received before.
    pub(crate) fn note_redelivery(&self) {
        self.0.lock().redelivered = Some(Instant::now());
    }
}

impl Drop for ReceiveGuard {
    fn drop(&mut self) {
        self.0.lock().waiting -= 1;
    }
}
