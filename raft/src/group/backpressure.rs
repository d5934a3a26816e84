//! Decides what a leader does when a node of its group is short of disk or memory.
//!
//! Nodes report their shortages (`shortages.rs`). A node is *full* if none of its replicas may
//! grow. The aim is that a full node harms a group no more than a dead node does.
//!
//! - The group accepts new data while a majority of its voters keeps up and has space.
//! - The leader then withholds entries and snapshots from a full follower. Heartbeats continue, so
//!   the follower knows where to forward requests.
//! - A full follower may still catch up if that shrinks its replica. If only a snapshot fits on its
//!   disk, the leader purges its log, which makes openraft send one.
//! - A follower that lacks only memory gets the last entries of an unused group, which can then be
//!   parked. It also catches up when many of its cached replies have expired, because only applying
//!   entries drops them.
//! - Without such a majority, the group rejects new data. Full followers then get entries again,
//!   because deletes need their acknowledgements to commit.
//! - A leader cannot fall behind, so a full leader gives up its leadership.
//! - A group of bulk data stops growing as soon as one voter has no space for it. That voter would
//!   otherwise keep receiving the data until its node is full.
//!
//! The catalog is never held back, because it is small and is needed to delete resources. These
//! rules only delay messages, so a wrong report cannot harm Raft's safety.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use openraft::LogIdOptionExt;
use openraft::async_runtime::WatchReceiver;
use parking_lot::Mutex;
use tokio::time::Instant;

use super::replica::LocalReplica;
use super::shortages::{FreeSpace, NodeShortages};
use super::{Group, GroupDeps, MetricsReceiver, RaftHandle};
use crate::machine::Machine;
use crate::node_liveness::NodeLiveness;
use crate::peers::{Peers, pb};
use crate::types::{GroupId, LogIndex, NodeId};
use crate::wal::{GroupLog, LogSpace};

/// A follower that lacks only memory still accepts this many bytes, if the group can then be
/// parked.
const BEFORE_PARKING_BYTES_MAX: u64 = 64 << 10;
/// Such a follower also catches up to drop this many bytes of expired replies, or an eighth of its
/// cached replies if that is more.
const EXPIRED_BYTES_MIN: u64 = 64 << 10;
/// A snapshot for a full follower is assumed to add at least this many bytes, unless the whole
/// state is smaller.
const UNCHECKED_BYTES: u64 = 8 << 20;
/// A follower that lacks an entry for longer counts as lagging. The limit is far above a sync on a
/// busy disk, and above the delay of thrifty replication.
const LAG_MAX: Duration = Duration::from_secs(3);

/// Whether a leader may propose a command that adds bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GrowthDecision {
    /// A majority of the voters has space.
    Allowed,
    /// This node is full, but a majority has space. One of those nodes is about to take over.
    UnderAnotherLeader,
    /// The group must not grow now, usually because no majority has space.
    Throttled,
}

/// The bytes of a replica's stored data and of its cached replies.
#[derive(Clone, Copy)]
pub(super) struct ReplicaSize {
    pub(super) stored_bytes: u64,
    pub(super) reply_bytes: u64,
}

impl ReplicaSize {
    fn of(machine: &Machine) -> ReplicaSize {
        ReplicaSize {
            stored_bytes: machine.stored_bytes(),
            reply_bytes: machine.reply_cache_stats().bytes,
        }
    }

    /// Whether this replica would drop many cached replies by catching up with `leader`. A steady
    /// load does not reach the margin, so it cannot make a full follower grow.
    fn has_expired_replies(self, leader: ReplicaSize) -> bool {
        let expired = self.reply_bytes.saturating_sub(leader.reply_bytes);
        expired >= EXPIRED_BYTES_MIN.max(self.reply_bytes / 8)
    }
}

/// Applies the nodes' shortages to the replication of one group.
pub(super) struct Backpressure {
    group: GroupId,
    shortages: NodeShortages,
    peers: Arc<Peers>,
    liveness: Arc<NodeLiveness>,
    pub(super) replica: Arc<LocalReplica>,
    log: GroupLog,
    /// Set once openraft has started.
    metrics: OnceLock<MetricsReceiver>,
    /// The size of each full follower's replica and the end of its log, from its last reply.
    followers: Mutex<BTreeMap<NodeId, (ReplicaSize, LogIndex)>>,
    laggards: Mutex<LagTracker>,
    /// Set if a full follower needs a snapshot, which openraft sends only in place of purged
    /// entries.
    wants_purge: AtomicBool,
    /// The end of the log at the last attempt to park the group.
    parking_end: AtomicU64,
}

impl Backpressure {
    pub(super) fn new(
        deps: &GroupDeps,
        replica: &Arc<LocalReplica>,
        log: &GroupLog,
    ) -> Arc<Backpressure> {
        Arc::new(Backpressure {
            group: log.id(),
            shortages: deps.shortages.clone(),
            peers: deps.peers.clone(),
            liveness: deps.liveness.clone(),
            replica: replica.clone(),
            log: log.clone(),
            metrics: OnceLock::new(),
            followers: Mutex::default(),
            laggards: Mutex::default(),
            wants_purge: AtomicBool::new(false),
            parking_end: AtomicU64::new(0),
        })
    }

    pub(super) fn open(&self, raft: &RaftHandle) {
        self.metrics.get_or_init(|| raft.metrics());
    }

    /// Whether this node's WAL has space for `bytes` of this group's entries.
    pub(super) fn log_has_space_for(&self, bytes: usize) -> bool {
        self.group == GroupId::CATALOG || self.log.has_space_for(bytes as u64)
    }

    /// The size of this replica, if its node is full. Replies to the leader carry it.
    pub(super) fn size_if_full(&self) -> Option<ReplicaSize> {
        let is_full = self.shortages.is_full(self.peers.node_id());
        is_full.then(|| self.replica.read(ReplicaSize::of))
    }

    /// Records the size that a full follower reports in its reply, or that it is no longer full.
    pub(super) fn note_reply(&self, follower: NodeId, reply: &pb::AppendReply) {
        let mut known = self.followers.lock();
        match reply.bytes_if_full {
            Some(stored_bytes) => {
                let size = ReplicaSize { stored_bytes, reply_bytes: reply.reply_bytes };
                known.insert(follower, (size, LogIndex(reply.log_end)))
            }
            None => known.remove(&follower),
        };
    }

    /// Whether the entries from `first` on must be withheld from a follower for now.
    pub(super) fn withholds_entries(&self, follower: NodeId, first: LogIndex) -> bool {
        let Some(mut catch_up) = self.catch_up(follower) else {
            return false;
        };
        // A new leader probes from the middle of its log, which the follower may have already.
        let first = self.followers.lock().get(&follower).map_or(first, |(_, end)| first.max(*end));
        let all = self.log.bytes_since_purge();
        catch_up.bytes = all.saturating_sub(self.log.bytes_before(first));
        if catch_up.needs_snapshot() {
            self.wants_purge.store(true, Ordering::Relaxed);
            self.replica.note_update();
        }
        catch_up.must_wait()
    }

    /// Whether a snapshot must be withheld from a follower for now.
    pub(super) fn withholds_snapshot(&self, follower: NodeId) -> bool {
        self.catch_up(follower).is_some_and(|catch_up| catch_up.by_minimal_snapshot().must_wait())
    }

    /// Whether a full follower has needed a snapshot since the last call.
    pub(super) fn take_purge_request(&self) -> bool {
        self.wants_purge.swap(false, Ordering::Relaxed)
    }

    /// Records that the group is unused, and will be parked unless its log grows.
    pub(super) fn note_parking(&self) {
        self.parking_end.store(self.log.range().end, Ordering::Relaxed);
    }

    /// Describes a follower's catch-up by snapshot. Returns `None` if the follower is not full, or
    /// if the group is the catalog.
    fn catch_up(&self, follower: NodeId) -> Option<CatchUp> {
        let free_bytes = self.shortages.free_bytes_if_full(follower);
        let free_bytes = free_bytes.filter(|_| self.group != GroupId::CATALOG)?;
        let leader = self.replica.read(ReplicaSize::of);
        let size = self.followers.lock().get(&follower).map(|(size, _)| *size);
        let lacks_only_memory = self.shortages.lacks_only_memory(follower);
        let is_parking = self.parking_end.load(Ordering::Relaxed) == self.log.range().end;
        Some(CatchUp {
            bytes: leader.stored_bytes,
            free_bytes,
            leader_bytes: leader.stored_bytes,
            follower_bytes: size.map(|size| size.stored_bytes),
            has_majority_without_full: self.has_majority_without_full(),
            frees_memory: is_parking && lacks_only_memory,
            drops_replies: lacks_only_memory
                && size.is_some_and(|it| it.has_expired_replies(leader)),
        })
    }

    fn has_majority_without_full(&self) -> bool {
        self.has_majority(|node| !self.shortages.is_full(node))
    }

    /// Whether the reachable voters that keep up and have space are a majority, in both halves of a
    /// joint configuration.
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
            Some(matched) if node != self.peers.node_id() => {
                self.laggards.lock().keeps_up(node, term, matched.next_index(), end)
            }
            _ => true,
        };
        let counts = |node: &&NodeId| {
            let is_reachable = self.peers.is_connected(**node) && !self.liveness.is_silent(**node);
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
    pub fn growth(&self) -> GrowthDecision {
        if self.deps.env.clock.is_held() {
            // The clock is held after a restore. New data would get the backup's time, and expire
            // early.
            return GrowthDecision::Throttled;
        }
        let shortages = &self.deps.shortages;
        let stops = |node| shortages.blocks_growth(node, self.id);
        // A full node is not counted here, because entries are withheld from it.
        let stops_bulk = |node| stops(node) && !shortages.is_full(node);
        if !shortages.are_any() || !self.raft.voter_ids().any(stops) {
            GrowthDecision::Allowed
        } else if !self.backpressure.has_majority(|node| !stops(node))
            || (self.log_policy().is_bulk && self.raft.voter_ids().any(stops_bulk))
        {
            GrowthDecision::Throttled
        } else if shortages.is_full(self.node_id) {
            GrowthDecision::UnderAnotherLeader
        } else {
            GrowthDecision::Allowed
        }
    }

    /// Whether a node is full, and so must not be given the leadership.
    pub fn is_full_on(&self, node: NodeId) -> bool {
        self.deps.shortages.is_full(node)
    }

    /// A node's free space at its last report.
    pub fn free_space_on(&self, node: NodeId) -> FreeSpace {
        self.deps.shortages.free(node)
    }

    /// Whether this node is full, and the group could accept more commands if `other` led it.
    pub fn has_more_room_on(&self, other: NodeId) -> bool {
        let free_bytes = |node| self.deps.shortages.free_bytes_if_full(node);
        match (free_bytes(self.node_id), free_bytes(other)) {
            (None, _) => false,
            (Some(own), None) => own == 0 || self.backpressure.has_majority_without_full(),
            (Some(own), Some(others)) => own == 0 && others > 0,
        }
    }

    /// Whether this node's WAL accepts no entry at all, not even the catalog's.
    pub fn is_log_stalled(&self) -> bool {
        self.deps.wal.space() == LogSpace::Full
    }
}

/// The inputs to the decision whether a full follower may catch up. Sizes are in bytes.
#[derive(Clone, Copy)]
pub(super) struct CatchUp {
    /// The bytes of the entries or the snapshot that the follower would be sent.
    pub(super) bytes: u64,
    pub(super) free_bytes: u64,
    pub(super) leader_bytes: u64,
    pub(super) follower_bytes: Option<u64>,
    /// Whether the group has a majority without full nodes.
    pub(super) has_majority_without_full: bool,
    /// Whether the group waits to be parked, and the follower is short of memory only.
    pub(super) frees_memory: bool,
    /// Whether the follower is short of memory only, and holds many replies that have expired.
    pub(super) drops_replies: bool,
}

impl CatchUp {
    /// Whether the catch-up must wait.
    pub(super) fn must_wait(self) -> bool {
        // Entries are written twice: to the log, and to a checkpoint. A catch-up that stopped
        // halfway would leave no room for the checkpoint that frees space.
        let fits = self.bytes.saturating_mul(2) <= self.free_bytes;
        // An unknown size counts as shrinking, because only a reply can report the size.
        let shrinks = self.follower_bytes.is_none_or(|bytes| self.leader_bytes < bytes);
        // An empty group can be parked, which frees memory, once all replicas have caught up.
        let is_empty = self.leader_bytes == 0;
        let parks = self.frees_memory && self.bytes <= BEFORE_PARKING_BYTES_MAX;
        !fits
            || (self.has_majority_without_full
                && !shrinks
                && !is_empty
                && !parks
                && !self.drops_replies)
    }

    /// The same catch-up with a snapshot in place of entries.
    fn by_snapshot(self) -> CatchUp {
        CatchUp { bytes: self.leader_bytes, ..self }
    }

    /// The smallest catch-up by snapshot, in which the follower keeps its payloads. The follower
    /// learns the real size during the transfer, and checks it (`snapshot/room.rs`).
    fn by_minimal_snapshot(self) -> CatchUp {
        let grown = self.leader_bytes.saturating_sub(self.follower_bytes.unwrap_or(0));
        CatchUp { bytes: grown.max(UNCHECKED_BYTES).min(self.leader_bytes), ..self }
    }

    /// Whether the entries have to wait, but a snapshot would not.
    fn needs_snapshot(self) -> bool {
        // Even an empty snapshot takes some space.
        self.must_wait() && self.free_bytes > 0 && !self.by_snapshot().must_wait()
    }
}

/// The followers that were behind at the last check. Only entries count, not heartbeats, so a
/// follower of a quiet group keeps up.
#[derive(Default)]
pub(super) struct LagTracker(BTreeMap<NodeId, LagStart>);

/// The end of the leader's log when a follower was found behind.
struct LagStart {
    term: u64,
    end: u64,
    since: Instant,
}

impl LagTracker {
    /// Whether a follower that has `matched` of the leader's `end` entries keeps up. Its lag is
    /// timed from the first check that finds it behind.
    fn keeps_up(&mut self, node: NodeId, term: u64, matched: u64, end: u64) -> bool {
        if matched >= end {
            self.0.remove(&node);
            return true;
        }
        let since = Instant::now();
        match self.0.get(&node) {
            Some(awaited) if awaited.term == term && matched < awaited.end => {
                since.duration_since(awaited.since) < LAG_MAX
            }
            _ => {
                self.0.insert(node, LagStart { term, end, since });
                true
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const BEHIND: CatchUp = CatchUp {
        bytes: 50,
        free_bytes: 100,
        leader_bytes: 1_000,
        follower_bytes: Some(1_000),
        has_majority_without_full: true,
        frees_memory: false,
        drops_replies: false,
    };

    #[test]
    fn a_small_state_replaces_entries_that_do_not_fit() {
        let purged = CatchUp { bytes: 5_000, leader_bytes: 50, ..BEHIND };
        assert!(purged.needs_snapshot());
        let fits = CatchUp { bytes: 50, ..purged };
        let large = CatchUp { leader_bytes: 51, ..purged };
        let grows = CatchUp { follower_bytes: Some(10), ..purged };
        let no_space = CatchUp { leader_bytes: 0, free_bytes: 0, ..purged };
        for other in [fits, large, grows, no_space] {
            assert!(!other.needs_snapshot());
        }
    }

    #[test]
    fn a_node_without_memory_gets_a_little_so_that_the_group_parks() {
        let idle = CatchUp {
            bytes: BEFORE_PARKING_BYTES_MAX,
            free_bytes: u64::MAX,
            frees_memory: true,
            ..BEHIND
        };
        assert!(!idle.must_wait());
        let far = CatchUp { bytes: idle.bytes + 1, ..idle };
        assert!(far.must_wait() && far.needs_snapshot());
    }

    #[test]
    fn a_node_without_memory_catches_up_to_drop_expired_replies() {
        let size = |reply_bytes| ReplicaSize { stored_bytes: 0, reply_bytes };
        assert!(size(80 << 20).has_expired_replies(size(70 << 20)));
        assert!(!size(80 << 20).has_expired_replies(size(71 << 20)), "a steady load");
        assert!(!size(1_000).has_expired_replies(size(0)), "too little to matter");
        // Even if the backlog has grown meanwhile.
        let grown = CatchUp { leader_bytes: 2_000, ..BEHIND };
        assert!(grown.must_wait() && !CatchUp { drops_replies: true, ..grown }.must_wait());
    }

    #[test]
    fn a_full_follower_gets_what_fits_if_it_is_needed_or_shrinks() {
        assert!(BEHIND.must_wait());
        let needed = CatchUp { has_majority_without_full: false, ..BEHIND };
        let shrinks = CatchUp { leader_bytes: 999, ..BEHIND };
        let unknown = CatchUp { follower_bytes: None, ..BEHIND };
        let empty = CatchUp { leader_bytes: 0, follower_bytes: Some(0), ..BEHIND };
        for sent in [needed, shrinks, unknown, empty] {
            assert!(!sent.must_wait());
            assert!(CatchUp { bytes: 51, ..sent }.must_wait());
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_follower_keeps_up_unless_it_lacks_the_same_entry_for_long() {
        let mut laggards = LagTracker::default();
        let [quiet, busy, stuck] = [1, 2, 3].map(NodeId);
        for round in 0..3 {
            let end = 10 + round;
            assert!(laggards.keeps_up(quiet, 1, 10, 10));
            assert!(laggards.keeps_up(busy, 1, end - 1, end));
            assert_eq!(laggards.keeps_up(stuck, 1, 9, end), round == 0);
            tokio::time::advance(LAG_MAX).await;
        }
        assert!(laggards.keeps_up(busy, 2, 0, 13), "a new term starts afresh");
        assert!(laggards.keeps_up(stuck, 1, 12, 12));
    }
}
