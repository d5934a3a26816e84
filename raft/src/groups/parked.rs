//! Parked groups: unused groups whose replicas are closed on all nodes, until their next use.
//!
//! # The problem
//!
//! A cluster may have many thousands of queues, most of them idle. An open replica takes at least
//! 160 KiB of memory even if it is empty, and up to 1.5 MiB more after some use. So an idle group
//! is *parked*: each replica writes a checkpoint and closes. It then has no task, timer or state
//! machine in memory, and the group has no leader. Nothing is lost, because to Raft this is only a
//! restart. The price is that the next command waits for a load and an election.
//!
//! # What remains of a parked replica
//!
//! ```text
//!   OPEN  --- unused for 30 s, and all members agree (parking.rs) --->  PARKED
//!         <-- a command, a peer's message, or a message that is due ---
//!
//!   on disk     checkpoint      the whole state
//!               log             the vote, and a purge mark that says "parked"
//!   in memory   ParkedReplica   the last entry, and a summary of the messages
//! ```
//!
//! The purge mark (`group/park.rs`) keeps the replica parked across restarts. A new group starts
//! parked, and has nothing on disk until its first use.
//!
//! A parked queue may still hold messages, such as dead letters. Their summary ([`ParkedMessages`])
//! answers queries for counts without opening the group. It also says when a message expires or
//! becomes visible, and [`Groups::overdue`] lists the groups that must be opened for that.
//!
//! One task of the node opens and closes all replicas, so that these steps never overlap. This file
//! sends it a [`ReplicaRequest`] for each.
//!
//! # An example
//!
//! A queue has replicas on nodes 1, 2 and 3. It holds two messages, and its log ends at index 57.
//!
//! 1. No client has used it for 30 seconds (`--park-after-seconds`). Its leader, node 1, checks
//!    that all three replicas have applied and checkpointed entry 57.
//! 2. Nodes 2 and 3 close their replicas, and then node 1. Each purges its log up to entry 57, and
//!    keeps a summary that counts two messages.
//! 3. An hour later, a send is routed to node 2. [`Groups::wake`] has the replica loaded
//!    from its checkpoint, and node 2 campaigns.
//! 4. Its vote requests wake the replicas on nodes 1 and 3 (`closed_replica.rs`). Node 2 wins, and
//!    starts its term with entry 58. The send becomes entry 59.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Bound, RangeInclusive};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bytes::Bytes;
use parking_lot::{Mutex, RwLock};
use tokio::sync::{Notify, mpsc, oneshot};

use super::{Groups, StartError};
use crate::group::entry::decode_locks;
use crate::group::{Group, LastEntry, last_parked};
use crate::machine::ParkedMessages;
use crate::machine::queue::GroupLock;
use crate::types::{GroupId, Millis};

/// A request to the task that opens and closes replicas.
#[derive(Debug)]
pub enum ReplicaRequest {
    /// Open a parked group.
    Wake(GroupId),
    /// Park a group that is idle on all its nodes.
    Park {
        id: GroupId,
        /// The end of the group's log when it was found idle.
        last: LastEntry,
        /// Receives whether the replica was parked.
        done: oneshot::Sender<bool>,
    },
}

impl Groups {
    /// Takes the stream of requests. Only the first caller gets it.
    pub fn replica_requests(&self) -> Option<mpsc::UnboundedReceiver<ReplicaRequest>> {
        self.parked.unclaimed_receiver.lock().take()
    }

    /// Whether this node's replica of a group is parked.
    pub fn is_parked(&self, id: GroupId) -> bool {
        self.parked.table.read().by_group.contains_key(&id)
    }

    /// The number of parked replicas on this node.
    pub fn parked_count(&self) -> usize {
        self.parked.table.read().by_group.len()
    }

    /// The parked groups with ids in a range.
    pub fn parked_in(&self, ids: RangeInclusive<GroupId>) -> Vec<GroupId> {
        let table = self.parked.table.read();
        table.by_group.range(ids).map(|(id, _)| *id).collect()
    }

    /// Returns the next `count` parked groups with ids above `after`, each with its summary of
    /// messages.
    pub fn parked_after(&self, after: GroupId, count: usize) -> Vec<(GroupId, ParkedMessages)> {
        let now = self.deps.env.clock.now();
        let table = self.parked.table.read();
        let page = table.by_group.range((Bound::Excluded(after), Bound::Unbounded)).take(count);
        page.map(|(id, entry)| (*id, entry.messages.at(now))).collect()
    }

    /// Returns the summary of a group's messages as of now, or `None` if the group is not parked
    /// here.
    pub fn parked_messages(&self, id: GroupId) -> Option<ParkedMessages> {
        let now = self.deps.env.clock.now();
        self.parked.entry(id).map(|entry| entry.messages.at(now))
    }

    /// The oldest locks that a parked FIFO partition had when it was parked.
    pub fn parked_locks(&self, id: GroupId) -> Vec<GroupLock> {
        let entry = self.parked.entry(id).filter(|entry| entry.messages.in_flight > 0);
        let log = entry.map(|_| self.deps.wal.group(id));
        let mark = log.filter(|log| log.range().is_empty()).and_then(|log| log.purged());
        mark.map(|(_, mark)| decode_locks(mark)).unwrap_or_default()
    }

    /// Whether a delay or a visibility timeout of a parked group has ended. Returns `None` if the
    /// group has such a timer, but this node does not know the time yet.
    pub fn has_due(&self, id: GroupId) -> Option<bool> {
        match self.parked_messages(id).and_then(|messages| messages.due()) {
            Some(due) => Some(due <= self.deps.env.clock.stamp()?),
            None => Some(false),
        }
    }

    /// Lists the parked groups that have an expired or due message at `now`, each with the time
    /// since which it should be open.
    pub fn overdue(&self, now: Millis) -> Vec<(Millis, GroupId)> {
        let table = self.parked.table.read();
        let overdue = table.to_open.iter().take_while(|(since, _)| *since <= now);
        overdue.copied().collect()
    }

    /// Returns the last entry of a parked group, or `None` if it is not parked or was never used.
    pub fn last_parked(&self, id: GroupId) -> Option<LastEntry> {
        self.parked.entry(id)?.last
    }

    /// Like `last_parked`, but returns index and term 0 for a group that was never used. Returns
    /// `None` until the replica is completely parked.
    pub fn parked_at(&self, id: GroupId) -> Option<LastEntry> {
        let entry = self.parked.entry(id).filter(|_| self.get(id).is_none())?;
        let last = entry.last.unwrap_or(LastEntry { index: 0, term: 0 });
        // A replica that is being parked may have taken one more entry.
        (entry.last.is_none() || self.deps.wal.group(id).range().is_empty()).then_some(last)
    }

    /// Reads the values of one table from a parked group's checkpoint, without opening the group.
    pub async fn parked_rows(&self, id: GroupId, table: u8) -> Option<Vec<Bytes>> {
        match self.parked.entry(id)?.last {
            Some(_) => self.deps.checkpointer.peek(id, table).await,
            None => Some(Vec::new()),
        }
    }

    /// Notes that a parked group answered a query without being opened.
    pub fn note_parked_read(&self, id: GroupId) {
        if let Some(entry) = self.parked.entry(id) {
            entry.was_read.store(true, Ordering::Relaxed);
        }
    }

    /// The index of a parked group's last entry (0 if it has none), and whether the group was read
    /// since the last call. `None` if it is not parked here.
    pub fn take_parked_use(&self, id: GroupId) -> Option<(u64, bool)> {
        let entry = self.parked.entry(id)?;
        let was_read = entry.was_read.swap(false, Ordering::Relaxed);
        Some((entry.last.map_or(0, |last| last.index), was_read))
    }

    /// Registers a group that was never used as parked. It needs no files until its first use.
    pub fn park_unused(&self, id: GroupId) {
        self.parked.insert(id, Duration::ZERO, None, ParkedMessages::default());
    }

    /// Registers the replicas whose logs say that they were parked before this node restarted.
    pub fn restore_parked(&self) {
        let now = self.deps.env.uptime.uptime();
        for id in self.deps.wal.groups() {
            if let Some((last, messages)) = last_parked(&self.deps.wal.group(id))
                && self.quarantine_of(id).is_none()
            {
                self.parked.insert(id, now, Some(last), messages);
                if messages.bytes > 0 {
                    self.deps.updated.note_closed(id);
                }
            }
        }
    }

    /// Removes a group from the parked ones, because it was deleted, has moved away, or is opened
    /// another way.
    pub fn unpark(&self, id: GroupId) {
        self.parked.remove(id);
    }

    /// Returns a group's replica, and first opens it if it is parked. Returns `None` if this node
    /// has no replica that can be opened now.
    pub async fn wake(&self, id: GroupId) -> Option<Arc<Group>> {
        loop {
            if let Some(group) = self.get(id) {
                return Some(group);
            }
            if !self.parked.wait_until_unparked(id, || self.request_wake(id)).await {
                // The replica may have been opened since the lookup above.
                return self.get(id);
            }
        }
    }

    /// Waits until the replica is not parked, without waking it.
    pub async fn until_woken(&self, id: GroupId) {
        while self.parked.wait_until_unparked(id, || {}).await {}
    }

    /// Requests that a parked group be opened, without waiting.
    pub fn request_wake(&self, id: GroupId) {
        let entry = self.parked.entry(id);
        if entry.is_some_and(|entry| !entry.is_wake_requested.swap(true, Ordering::AcqRel)) {
            // The receiver is gone only while the node stops.
            let _ = self.parked.replica_requests.send(ReplicaRequest::Wake(id));
        }
    }

    /// Requests that a group whose log ends at `last` be parked. Returns whether it was.
    pub(super) async fn request_park(&self, id: GroupId, last: LastEntry) -> bool {
        let (done, parked) = oneshot::channel();
        let request = ReplicaRequest::Park { id, last, done };
        self.parked.replica_requests.send(request).is_ok() && parked.await.unwrap_or(false)
    }

    /// Parks a replica, unless its log has advanced past `last`. Called by the task that handles
    /// the requests.
    ///
    /// # Errors
    /// If the log fails.
    pub async fn park_here(&self, id: GroupId, last: LastEntry) -> Result<bool, StartError> {
        let Some(group) = self.get(id) else {
            return Ok(self.is_parked(id));
        };
        if group.ready_to_park() != Some(last) {
            return Ok(false);
        }
        // If an entry is applied from here on, `Group::park` notices and returns false.
        let Some(messages) = group.messages_to_park() else {
            return Ok(false);
        };
        // The replica is added here before it leaves the open ones, so that a lookup always finds
        // it.
        let now = self.deps.env.uptime.uptime();
        self.parked.insert(id, now, Some(last), messages);
        self.open.write().remove(&id);
        group.replica().note_update();
        let is_parked = group.park(last, messages).await?;
        if !is_parked {
            self.parked.remove(id);
        }
        Ok(is_parked)
    }
}

/// The parked replicas of a node.
pub(super) struct ParkedReplicas {
    pub(super) table: RwLock<ParkedTable>,
    pub(super) replica_requests: mpsc::UnboundedSender<ReplicaRequest>,
    /// The receiver, until a task takes it.
    pub(super) unclaimed_receiver: Mutex<Option<mpsc::UnboundedReceiver<ReplicaRequest>>>,
}

#[derive(Default)]
pub(super) struct ParkedTable {
    pub(super) by_group: BTreeMap<GroupId, Arc<ParkedReplica>>,
    /// The times at which groups must be opened, earliest first.
    pub(super) to_open: BTreeSet<(Millis, GroupId)>,
}

/// All that stays in memory of one parked replica.
pub(super) struct ParkedReplica {
    /// When the replica was closed, by uptime.
    since: Duration,
    /// The last entry of the log, or `None` if the group was never used.
    pub(super) last: Option<LastEntry>,
    pub(super) messages: ParkedMessages,
    /// Whether a request to open the replica was sent, so that only one is.
    pub(super) is_wake_requested: AtomicBool,
    was_read: AtomicBool,
    /// Notified when the group is opened or removed.
    unparked: Notify,
}

impl Default for ParkedReplicas {
    fn default() -> ParkedReplicas {
        let (replica_requests, unclaimed_receiver) = mpsc::unbounded_channel();
        ParkedReplicas {
            table: RwLock::default(),
            replica_requests,
            unclaimed_receiver: Mutex::new(Some(unclaimed_receiver)),
        }
    }
}

impl ParkedReplicas {
    pub(super) fn insert(
        &self,
        id: GroupId,
        since: Duration,
        last: Option<LastEntry>,
        messages: ParkedMessages,
    ) {
        let entry = ParkedReplica {
            since,
            last,
            messages,
            is_wake_requested: AtomicBool::new(false),
            was_read: AtomicBool::new(false),
            unparked: Notify::new(),
        };
        self.table.write().insert(id, entry);
    }

    /// Removes all entries and wakes their waiters, when the node stops.
    pub(super) fn clear(&self) {
        let table = std::mem::take(&mut *self.table.write());
        for entry in table.by_group.values() {
            entry.unparked.notify_waiters();
        }
    }

    /// Removes an entry and wakes its waiters, once the replica is open or deleted.
    pub(super) fn remove(&self, id: GroupId) {
        let entry = self.table.write().remove(id);
        if let Some(entry) = entry {
            entry.unparked.notify_waiters();
        }
    }

    pub(super) fn entry(&self, id: GroupId) -> Option<Arc<ParkedReplica>> {
        self.table.read().by_group.get(&id).cloned()
    }

    /// Waits until the replica is no longer parked, and returns false if it was not parked. Calls
    /// `then` once the wait is registered, so that no notification is missed.
    pub(super) async fn wait_until_unparked(&self, id: GroupId, then: impl FnOnce()) -> bool {
        let Some(entry) = self.entry(id) else {
            return false;
        };
        let mut left = std::pin::pin!(entry.unparked.notified());
        left.as_mut().enable();
        // The replica may have been opened and parked again before the wait was registered.
        if self.entry(id).is_some_and(|now| Arc::ptr_eq(&now, &entry)) {
            then();
            left.await;
        }
        true
    }

    /// When the replica was closed, if it is parked.
    pub(super) fn since(&self, id: GroupId) -> Option<Duration> {
        self.entry(id).map(|entry| entry.since)
    }
}

impl ParkedTable {
    fn insert(&mut self, id: GroupId, entry: ParkedReplica) {
        self.remove(id);
        self.to_open.extend(entry.messages.opens_at().map(|opens_at| (opens_at, id)));
        self.by_group.insert(id, Arc::new(entry));
    }

    fn remove(&mut self, id: GroupId) -> Option<Arc<ParkedReplica>> {
        let entry = self.by_group.remove(&id)?;
        if let Some(opens_at) = entry.messages.opens_at() {
            self.to_open.remove(&(opens_at, id));
        }
        Some(entry)
    }
}
