//! What a group does while nodes are short of room (`shortages.rs`). A full node costs it no more
//! than a dead one.
//!
//! - The group grows while a majority of its voters keeps up and has room for it.
//! - Its leader then holds entries and snapshots back from a full follower, which falls behind.
//!   Heartbeats go on, so the follower knows where to forward requests.
//! - A full follower is sent what makes its replica smaller. Otherwise it would never see the
//!   deletes that give it room. If only a snapshot fits, the leader purges its log.
//! - A follower that is short of memory is sent the rest of an unused group, which can then park.
//! - Without such a majority the group does not grow. Full followers then get its entries again,
//!   because deletes need them.
//! - A leader cannot fall behind, so a full one gives up its leadership.
//!
//! The catalog is never held back: it is small, and deletes whole resources. All of this only
//! delays messages, so Raft's safety does not depend on the reports being right.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};

use openraft::LogIdOptionExt;
use openraft::async_runtime::WatchReceiver;
use parking_lot::Mutex;

use super::catch_up::CatchUp;
use super::laggards::Laggards;
use super::replica::Replica;
use super::shortages::Shortages;
use super::{Group, GroupDeps, Metrics, RaftHandle};
use crate::machine::Machine;
use crate::peers::Peers;
use crate::support::Support;
use crate::types::{GroupId, LogIndex, NodeId};
use crate::wal::{GroupLog, LogSpace};

/// Whether a leader may propose a command that adds bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Growth {
    /// It may.
    Allowed,
    /// This node is full, but a majority has room. One of those nodes is about to lead.
    UnderAnotherLeader,
    /// No majority has room.
    Throttled,
}

/// One group's view of the shortages.
pub(super) struct Room {
    group: GroupId,
    shortages: Shortages,
    peers: Arc<Peers>,
    support: Arc<Support>,
    pub(super) replica: Arc<Replica>,
    log: GroupLog,
    /// Set once openraft has started.
    metrics: OnceLock<Metrics>,
    /// The size of each full follower's replica, from its last reply.
    follower_bytes: Mutex<BTreeMap<NodeId, u64>>,
    laggards: Mutex<Laggards>,
    /// A full follower needs a snapshot, which openraft sends only in place of purged entries.
    wants_purge: AtomicBool,
    /// The end of the log at the last attempt to park the group.
    parking_end: AtomicU64,
}

impl Room {
    pub(super) fn new(deps: &GroupDeps, replica: &Arc<Replica>, log: &GroupLog) -> Arc<Room> {
        Arc::new(Room {
            group: log.id(),
            shortages: deps.shortages.clone(),
            peers: deps.peers.clone(),
            support: deps.support.clone(),
            replica: replica.clone(),
            log: log.clone(),
            metrics: OnceLock::new(),
            follower_bytes: Mutex::default(),
            laggards: Mutex::default(),
            wants_purge: AtomicBool::new(false),
            parking_end: AtomicU64::new(0),
        })
    }

    pub(super) fn open(&self, raft: &RaftHandle) {
        self.metrics.get_or_init(|| raft.metrics());
    }

    /// Whether this node's log takes entries of `bytes` for this group.
    pub(super) fn log_takes(&self, bytes: usize) -> bool {
        self.group == GroupId::CATALOG || self.log.has_space_for(bytes as u64)
    }

    /// The size of this replica in bytes, if its node is full. Replies to the leader carry it.
    pub(super) fn bytes_if_full(&self) -> Option<u64> {
        let is_full = self.shortages.is_full(self.peers.me());
        is_full.then(|| self.replica.read(Machine::stored_bytes))
    }

    /// Records what [`Room::bytes_if_full`] gave on a follower.
    pub(super) fn note_reply(&self, follower: NodeId, bytes: Option<u64>) {
        let mut known = self.follower_bytes.lock();
        match bytes {
            Some(bytes) => known.insert(follower, bytes),
            None => known.remove(&follower),
        };
    }

    /// Whether a follower must not be sent the entries from `first` on now.
    pub(super) fn holds_back_entries(&self, follower: NodeId, first: LogIndex) -> bool {
        let Some(mut catch_up) = self.catch_up(follower) else {
            return false;
        };
        let all = self.log.bytes_since_purge();
        catch_up.bytes = all.saturating_sub(self.log.bytes_before(first));
        if catch_up.needs_snapshot() {
            self.wants_purge.store(true, Ordering::Relaxed);
            self.replica.note_update();
        }
        catch_up.waits()
    }

    /// Whether a follower must not be sent a snapshot now.
    pub(super) fn holds_back_snapshot(&self, follower: NodeId) -> bool {
        self.catch_up(follower).is_some_and(CatchUp::waits)
    }

    /// Whether a full follower has needed a snapshot since the last call.
    pub(super) fn take_purge_request(&self) -> bool {
        self.wants_purge.swap(false, Ordering::Relaxed)
    }

    /// Notes that the group is unused, and is to be parked unless its log grows.
    pub(super) fn note_parking(&self) {
        self.parking_end.store(self.log.range().end, Ordering::Relaxed);
    }

    /// A follower's catch-up by snapshot, or `None` if nothing is held back from it.
    fn catch_up(&self, follower: NodeId) -> Option<CatchUp> {
        let free_bytes = self.shortages.free_bytes_if_full(follower);
        let free_bytes = free_bytes.filter(|_| self.group != GroupId::CATALOG)?;
        let leader_bytes = self.replica.read(Machine::stored_bytes);
        let follower_bytes = self.follower_bytes.lock().get(&follower).copied();
        let is_parking = self.parking_end.load(Ordering::Relaxed) == self.log.range().end;
        Some(CatchUp {
            bytes: leader_bytes,
            free_bytes,
            leader_bytes,
            follower_bytes,
            is_spared: self.spares_full_nodes(),
            frees_memory: is_parking && self.shortages.lacks_only_memory(follower),
        })
    }

    fn spares_full_nodes(&self) -> bool {
        self.has_majority(|node| !self.shortages.is_full(node))
    }

    /// Whether the voters that keep up and have room are a majority, in both halves of a joint
    /// configuration.
    fn has_majority(&self, has_room: impl Fn(NodeId) -> bool) -> bool {
        let Some(metrics) = self.metrics.get() else {
            return false;
        };
        let (members, replication, term, end) = {
            let metrics = metrics.borrow_watched();
            let end = metrics.last_log_index.map_or(0, |index| index + 1);
            let members = metrics.membership_config.clone();
            (members, metrics.replication.clone(), metrics.current_term, end)
        };
        let keeps_up = |node: NodeId| match replication.as_ref().and_then(|all| all.get(&node)) {
            Some(matched) if node != self.peers.me() => {
                self.laggards
                    .lock()
                    .keeps_up(node, term, matched.next_index(), end)
            }
            _ => true,
        };
        let counts = |node: &&NodeId| {
            let is_reachable = self.peers.is_connected(**node) && !self.support.is_silent(**node);
            has_room(**node) && is_reachable && keeps_up(**node)
        };
        let is_majority =
            |voters: &BTreeSet<NodeId>| voters.iter().filter(counts).count() > voters.len() / 2;
        let sets = members.membership().get_joint_config();
        !sets.is_empty() && sets.iter().all(is_majority)
    }
}

impl Group {
    /// Whether this leader may propose commands that [add bytes](Machine::adds_bytes).
    pub fn growth(&self) -> Growth {
        let shortages = &self.deps.shortages;
        let stops = |node| shortages.stops(node, self.id);
        if !shortages.are_any() || !self.raft.voter_ids().any(stops) {
            Growth::Allowed
        } else if !self.room.has_majority(|node| !stops(node)) {
            Growth::Throttled
        } else if shortages.is_full(self.me) {
            Growth::UnderAnotherLeader
        } else {
            Growth::Allowed
        }
    }

    /// Whether a node is too full to be given the leadership.
    pub fn is_full_on(&self, node: NodeId) -> bool {
        self.deps.shortages.is_full(node)
    }

    /// Whether this node is full, and the group would get further if `other` led it.
    pub fn has_more_room_on(&self, other: NodeId) -> bool {
        let free_bytes = |node| self.deps.shortages.free_bytes_if_full(node);
        match (free_bytes(self.me), free_bytes(other)) {
            (None, _) => false,
            (Some(own), None) => own == 0 || self.room.spares_full_nodes(),
            (Some(own), Some(others)) => own == 0 && others > 0,
        }
    }

    /// Whether this node's log takes no entry at all, not even the catalog's.
    pub fn is_log_stalled(&self) -> bool {
        self.deps.wal.space() == LogSpace::Full
    }
}
