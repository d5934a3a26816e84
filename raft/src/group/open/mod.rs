//! Opens a replica from its checkpoint and log, and returns the running [`Group`].
//!
//! A replica must not vote or serve while it lacks anything that it has acknowledged. So opening
//! first repairs damage with the help of the other replicas (`repair.rs`, `payloads.rs`). A replica
//! that joins a group first fetches a snapshot. Then `start.rs` starts openraft. If no copy of some
//! data is left, an operator can accept the loss (`accept.rs`).

use std::io;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use openraft::RaftLogReader;
use openraft::storage::RaftLogStorage;

use super::log::LogStore;
use super::log_reversion::ReversionCounter;
use super::members::{self, InitialMembers, ReplicaOrigin};
use super::proposer::NodeBatchCounters;
use super::replica::LocalReplica;
use super::shortages::NodeShortages;
use super::snapshot::SnapshotFetches;
use super::types::LogId;
use super::updated::UpdatedGroups;
use super::wakes::WakeDispatcher;
use super::{BatchPrelude, DirtyGroups, Group, LogDoubts, ReplicaDamage, epoch};
use crate::cadence::Cadence;
use crate::env::Env;
use crate::group::snapshot::{SnapshotDownload, SnapshotRequirement};
use crate::group::wire;
use crate::machine::MachineKind;
use crate::node_liveness::NodeLiveness;
use crate::peers::snapshot::SnapshotOptions;
use crate::peers::{ByteThrottle, Peers};
use crate::probe::RecoveredState;
use crate::quarantine::{Quarantine, QuarantineCause, ReplicaFailure};
use crate::store::{CheckpointError, Checkpointer};
use crate::types::{GroupId, NodeId};
use crate::wal::Wal;

mod accept;
mod payloads;
mod repair;
mod start;

pub(super) use accept::accept_losses;
pub(crate) use accept::assess_losses;
use repair::RepairedReplica;

/// Raft's timeouts, in milliseconds. The node staggers elections by the heartbeat interval, and
/// uses no random timeout (`groups/elections.rs`).
#[derive(Clone, Copy, Debug)]
pub struct RaftTiming {
    /// The interval between heartbeats.
    pub heartbeat_ms: u64,
    /// How long followers wait for a silent leader, and so the length of a lease. It must be at
    /// least four heartbeat intervals.
    pub election_timeout_ms: u64,
}

impl Default for RaftTiming {
    fn default() -> RaftTiming {
        RaftTiming { heartbeat_ms: 150, election_timeout_ms: 600 }
    }
}

/// Why a replica cannot be opened.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// The checkpoint store failed.
    #[error(transparent)]
    Store(#[from] CheckpointError),
    /// The checkpoint is of another version, or the log cannot be read.
    #[error("cannot use the replica's files: {0}")]
    Files(#[from] io::Error),
    /// The checkpoint is lost, and no peer has provided a snapshot yet. The replica must neither
    /// serve nor vote, so it stays closed. Retry later.
    #[error("the state of {0} is lost on this node, and no other replica has provided it yet")]
    NoState(GroupId),
    /// The replica has lost data that no peer has provided yet. [`crate::groups::Groups::open`]
    /// quarantines it, and returns [`OpenError::NoState`].
    #[error("the replica is damaged")]
    Damaged(ReplicaDamage),
    /// The replica's state machine or files failed while it opened.
    #[error("{}", .0.reason)]
    Broken(ReplicaFailure),
    /// The replica is out of service. See [`crate::groups::Groups::retry`].
    #[error(transparent)]
    Quarantined(#[from] Quarantine),
    /// The log and the checkpoint are inconsistent.
    #[error("raft: {0}")]
    Raft(String),
}

/// The dependencies that all groups of a node share.
#[derive(Clone)]
pub(crate) struct GroupDeps {
    pub(crate) env: Env,
    pub(crate) wal: Wal,
    pub(crate) doubts: LogDoubts,
    pub(crate) checkpointer: Checkpointer,
    pub(crate) peers: Arc<Peers>,
    pub(crate) timing: RaftTiming,
    /// When the node sends heartbeats.
    pub(crate) cadence: Cadence,
    /// How much of a backlog's front stays in memory. See [`crate::store::BlobOptions`].
    pub(crate) front: u64,
    /// Counts the batches of all groups.
    pub(crate) in_flight: NodeBatchCounters,
    /// Counts followers that lost entries.
    pub(crate) reversions: ReversionCounter,
    /// The workers that listen for wakes.
    pub(crate) wakes: WakeDispatcher,
    /// The snapshots that this node is fetching.
    pub(crate) fetches: SnapshotFetches,
    /// The replicas that the heartbeat task must check.
    pub(crate) dirty_groups: DirtyGroups,
    /// The replicas that workers must check.
    pub(crate) updated: UpdatedGroups,
    /// The nodes that are short of disk or memory.
    pub(crate) shortages: NodeShortages,
    /// Reads tiered blocks, once the node's services have started.
    pub(crate) bucket: Arc<std::sync::OnceLock<Box<dyn super::TierReader>>>,
    /// The leases between nodes.
    pub(crate) liveness: Arc<NodeLiveness>,
    /// The settings for snapshot transfers.
    pub(crate) snapshots: SnapshotOptions,
    /// The rate limit on outgoing snapshots.
    pub(crate) throttle: Arc<ByteThrottle>,
}

/// The reason why a replica was last closed, which determines how it is opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CloseReason {
    /// The reason is unknown, as after a restart. The files on disk are used as they are.
    Unknown,
    /// The replica was parked at this uptime.
    Parked(Duration),
    /// The checkpoint is unreadable. It is ignored, and kept until a snapshot replaces it.
    Unreadable,
    /// The replica has lost some data, and keeps the rest.
    Damaged,
}

/// The inputs of one attempt to open a replica.
struct ReplicaOpener<'a> {
    deps: &'a GroupDeps,
    id: GroupId,
    kind: MachineKind,
    /// The nodes that may be asked for a snapshot.
    replicas: &'a [NodeId],
    closed: CloseReason,
}

/// Opens this node's replica of group `id`. Each of `replicas` is asked once for a snapshot if the
/// checkpoint is lost, or if this node has no data and joins the group.
pub(crate) async fn open(
    deps: &GroupDeps,
    id: GroupId,
    kind: MachineKind,
    replicas: &[NodeId],
    prelude: Option<Arc<BatchPrelude>>,
    origin: &ReplicaOrigin,
    closed: CloseReason,
) -> Result<Arc<Group>, OpenError> {
    let mut log =
        LogStore::new(deps.wal.group(id), deps.env.io.clone()).with_probe(deps.env.probe.clone());
    let opening = ReplicaOpener { deps, id, kind, replicas, closed };
    let RepairedReplica { mut replica, floor } = opening.load_and_repair(&mut log).await?;
    let last = log.get_log_state().await?.last_log_id;
    let mut vote = log.read_vote().await?;
    if epoch::finish(&mut log, last.as_ref(), vote.as_ref(), deps.peers.node_id()).await? {
        vote = log.read_vote().await?;
    }
    let term = vote.map_or(0, |vote| vote.leader_id.term);
    let own = epoch::of_term(last.as_ref().map_or(term, |last| term.max(*last.leader_id)));
    if last.is_none() && replica.is_none() && matches!(origin, ReplicaOrigin::Joins) {
        let fetched = opening.fetch_from_any(SnapshotRequirement::Latest, own).await?;
        replica = Some(fetched.ok_or(OpenError::NoState(id))?);
    }
    let is_new = last.is_none() && replica.is_none();
    if let Some(applied) = replica.as_ref().and_then(|r| r.view(|s| s.applied)) {
        truncate_conflicting_tail(&mut log, &applied).await?;
    }
    // The epoch is kept separately, because openraft's metrics lag just after its start.
    let opened_in = (last.is_some() || vote.is_some()).then_some(own);
    let new_group: Option<&InitialMembers> = match origin {
        ReplicaOrigin::Bootstrap(initial) if is_new => Some(initial),
        _ => None,
    };
    let replica = Arc::new(replica.unwrap_or_else(|| LocalReplica::empty(kind)));
    if let Some(probe) = &deps.env.probe {
        let last = log.get_log_state().await?.last_log_id;
        let end = last.map_or(0, |last| last.index + 1);
        let kept = RecoveredState { applied: *replica.applied().borrow(), end, term };
        probe.opened(id, kept);
    }
    if let Some(initial) = new_group {
        members::append_first_entry(&mut log, &initial.members).await?;
    }
    let group = Arc::new(opening.start(log, replica, vote, opened_in, floor, prelude).await?);
    if let Some(initial) = new_group.filter(|initial| initial.first) {
        members::campaign_when_connected(&group, initial.members.clone());
    }
    Ok(group)
}

/// Truncates the log if its entry at `applied` contradicts the state. That tail is from a deposed
/// leader and was never committed. Entries that continue the state stay, because this replica
/// acknowledged them.
pub(super) async fn truncate_conflicting_tail(
    log: &mut LogStore,
    applied: &LogId,
) -> Result<(), OpenError> {
    let entries = log.try_get_log_entries(applied.index..applied.index + 1).await?;
    if entries.first().is_some_and(|entry| entry.log_id != *applied) {
        let purged = log.wal().purged().map(|(last, _)| last);
        tracing::warn!(group = %log.wal().id(), %applied, "truncating the end of the log, which contradicts the state");
        log.truncate(purged)?;
    }
    Ok(())
}

impl ReplicaOpener<'_> {
    /// Asks each replica once for a snapshot of `epoch` or later. The sender of an interrupted
    /// transfer is asked first, so that the transfer can resume.
    async fn fetch_from_any(
        &self,
        wanted: SnapshotRequirement,
        epoch: u64,
    ) -> Result<Option<LocalReplica>, OpenError> {
        let ReplicaOpener { deps, id, kind, replicas, .. } = *self;
        let begun_with = deps.fetches.resumable_sender(id);
        let first = replicas.iter().filter(|node| Some(**node) == begun_with);
        let others = replicas.iter().filter(|node| Some(**node) != begun_with);
        for node in first.chain(others).filter(|n| **n != deps.peers.node_id()) {
            let download = SnapshotDownload {
                deps,
                group: id,
                from: *node,
                wanted,
                own: None,
                // Only the latest state must come from the leader.
                replicas: if matches!(wanted, SnapshotRequirement::Latest) {
                    replicas
                } else {
                    &[]
                },
            };
            let mut fetched = match download.run().await {
                Ok(fetched) => fetched,
                Err(status) => {
                    tracing::debug!(group = %id, %node, %status, "no snapshot from this peer yet");
                    continue;
                }
            };
            fetched.hold.drop_payloads();
            let (meta, level) = wire::decode_header(&fetched.header, deps.env.level)?;
            let term = meta.last_log_id.map_or(0, |last| *last.leader_id);
            if epoch::of_term(term) < epoch {
                tracing::debug!(group = %id, %node, "this peer's snapshot is from an earlier epoch");
                continue;
            }
            match deps.checkpointer.commit(id, wire::encode_header(&meta, level), kind).await {
                Ok(machine) => {
                    tracing::info!(group = %id, %node, "the state was fetched");
                    return Ok(Some(LocalReplica::with(machine, meta)));
                }
                Err(
                    error @ (CheckpointError::Unreadable(_)
                    | CheckpointError::Unrepaired(_)
                    | CheckpointError::Panicked(_)
                    | CheckpointError::NotStaged(_)
                    | CheckpointError::Full(_)),
                ) => {
                    tracing::warn!(group = %id, %node, %error, "this peer's snapshot cannot be used");
                }
                Err(error) => return Err(error.into()),
            }
        }
        Ok(None)
    }
}

/// Loads a replica's state from its checkpoint. Returns `None` if it has no checkpoint.
pub(in crate::group) async fn load(
    deps: &GroupDeps,
    id: GroupId,
    kind: MachineKind,
) -> Result<Option<LocalReplica>, OpenError> {
    let (start, level) = (repair::start(&deps.wal.group(id)), deps.env.level);
    let is_in_doubt = deps.doubts.is_in_doubt(id);
    let suffices = move |header: Option<&Bytes>| {
        let applied = header.and_then(|it| wire::decode_header(it, level).ok()?.0.last_log_id);
        applied.map_or(!is_in_doubt && start == 0, |applied| applied.index + 1 >= start)
    };
    let loaded = deps.checkpointer.load_checked(id, kind, suffices).await;
    let loaded = loaded.map_err(|error| match quarantine_cause(&error) {
        Some(cause) => OpenError::Broken(ReplicaFailure {
            cause,
            index: None,
            reason: format!("the checkpoint cannot be loaded: {error}"),
        }),
        None => OpenError::Store(error),
    })?;
    let Some((header, machine)) = loaded else {
        return Ok(None);
    };
    let (meta, _) = wire::decode_header(&header, deps.env.level)?;
    Ok(Some(LocalReplica::with(machine, meta)))
}

/// Returns the quarantine cause if a checkpoint error affects only this group. An unreadable disk
/// block may really mean that the whole store has failed. Writing the replacement then fails, which
/// stops the node.
fn quarantine_cause(error: &CheckpointError) -> Option<QuarantineCause> {
    match error {
        CheckpointError::Panicked(_) => Some(QuarantineCause::Entry),
        CheckpointError::Unreadable(_)
        | CheckpointError::Failed(_)
        | CheckpointError::Unrepaired(_) => Some(QuarantineCause::Files),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use openraft::EntryPayload;
    use openraft::entry::RaftEntry;
    use openraft::storage::RaftLogStorageExt;

    use super::super::types::{RaftLogEntry, log_id};
    use super::*;
    use crate::wal::WalOptions;

    /// Creates a log whose entries from index 1 on have these `terms`, and purges it up to
    /// `purged`.
    async fn log(dir: &std::path::Path, terms: &[u64], purged: u64) -> LogStore {
        let env = Env::real().unwrap();
        let wal = Wal::open(&env, dir, WalOptions::default()).unwrap();
        let mut log = LogStore::new(wal.group(GroupId(1)), env.io);
        let entries = (1..)
            .zip(terms)
            .map(|(index, term)| RaftLogEntry::new(log_id(*term, index), EntryPayload::Blank));
        log.blocking_append(entries.collect::<Vec<_>>()).await.unwrap();
        let last = log_id(terms[purged as usize - 1], purged);
        RaftLogStorage::purge(&mut log, last).await.unwrap();
        log
    }

    #[tokio::test]
    async fn only_a_tail_that_contradicts_the_state_is_truncated() {
        let kept = [(log_id(1, 4), 3..7), (log_id(1, 6), 3..7), (log_id(3, 9), 3..7)];
        for (applied, range) in kept {
            let dir = tempfile::tempdir().unwrap();
            let mut log = log(dir.path(), &[1, 1, 1, 1, 1, 1], 2).await;
            truncate_conflicting_tail(&mut log, &applied).await.unwrap();
            assert_eq!(log.wal().range(), range, "{applied}");
        }
        let dir = tempfile::tempdir().unwrap();
        let mut log = log(dir.path(), &[1, 1, 1, 2, 2, 2], 2).await;
        truncate_conflicting_tail(&mut log, &log_id(3, 5)).await.unwrap();
        assert!(log.wal().range().is_empty());
        assert_eq!(log.last_purged_index(), Some(2));
    }
}
