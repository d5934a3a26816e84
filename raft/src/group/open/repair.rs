//! Repairs a replica's log and checkpoint before it opens, with data from its peers.
//!
//! A replica that lacks anything it has acknowledged stays closed. Otherwise its vote could elect a
//! leader that lacks committed entries. The rules follow "Protocol-Aware Recovery for
//! Consensus-Based Storage" (FAST 2018), section 3.4:
//! - A damaged entry that the checkpoint covers is purged.
//! - Any other damaged entry is copied from a replica that has it, or replaced by a snapshot.
//! - If no other replica ever had the entry, it was never committed, and is truncated.
//! - If the log is *in doubt*, its end may be lost. The peers then report their highest term and
//!   last entry. At least one of them must not be in doubt itself. Otherwise a loss could go
//!   unnoticed, and the numbers of the lost messages would be issued again.

use std::collections::BTreeSet;
use std::io;

use openraft::storage::RaftLogStorage;
use openraft::{EntryPayload, RaftLogReader};

use super::{CloseReason, OpenError, ReplicaOpener, load, truncate_conflicting_tail};
use crate::group::log::LogStore;
use crate::group::peer_logs::{self, PeerReplicas, REQUESTED_MAX};
use crate::group::replica::LocalReplica;
use crate::group::snapshot::SnapshotRequirement;
use crate::group::types::{LeaderId, LogId, Vote};
use crate::group::{ReplicaDamage, ReplicaLoss, epoch, wire};
use crate::machine::MachineKind;
use crate::planted::{PlantedBug, planted};
use crate::store::CheckpointError;
use crate::types::{GroupId, LogIndex, NodeId};
use crate::wal::GroupLog;

/// A replica's state after the repair. The log continues this state without a gap.
pub(super) struct RepairedReplica {
    pub(super) replica: Option<LocalReplica>,
    /// See [`Group::floor`](crate::group::Group::floor).
    pub(super) floor: Option<LogId>,
}

impl ReplicaOpener<'_> {
    /// Loads the state, and repairs both the state and the log.
    pub(super) async fn load_and_repair(
        &self,
        log: &mut LogStore,
    ) -> Result<RepairedReplica, OpenError> {
        let mut others = PeerReplicas::new(self.deps, self.id);
        let (mut replica, mut lost) = self.checkpoint(&mut others).await?;
        // A shard's blocks may refer to the bytes of covered entries, so those are repaired too.
        let covered = applied_count(replica.as_ref());
        if self.kind == MachineKind::Shard
            && log.wal().damaged().first().is_some_and(|first| *first < covered)
        {
            for node in self.replicas {
                self.copy_entries(log.wal(), *node, &mut others).await?;
            }
        }
        purge_covered(log, replica.as_ref()).await?;
        if !log.wal().damaged().is_empty() {
            self.repair_entries(log, replica.as_ref(), &mut others).await?;
        }
        let needed = log.wal().damaged().pop().or(gap(log.wal(), replica.as_ref()).next_back());
        if let Some(index) = needed {
            tracing::info!(group = %self.id, index, "requesting a snapshot in place of what is lost");
            let epoch = epoch::of_term(self.end(log).await?.0);
            let Some(fetched) =
                self.fetch_from_any(SnapshotRequirement::Covering(index), epoch).await?
            else {
                if !lost.is_empty() && self.closed != CloseReason::Damaged {
                    // Only the first lost chunk was tried.
                    let thorough = ReplicaOpener { closed: CloseReason::Damaged, ..*self };
                    return Box::pin(thorough.load_and_repair(log)).await;
                }
                let gap = Some(gap(log.wal(), replica.as_ref())).filter(|gap| !gap.is_empty());
                lost.extend(gap.filter(|_| lost.is_empty()).map(ReplicaLoss::Checkpoint));
                lost.extend(ReplicaLoss::runs(&log.wal().damaged(), ReplicaLoss::Entries));
                return Err(self.damaged(log, lost, others).await);
            };
            purge_covered(log, Some(&*replica.insert(fetched))).await?;
        }
        if !self.deps.doubts.is_in_doubt(self.id) {
            // A group that was created after the loss must not count as in doubt after a restart.
            log.wal().end_doubt().map_err(io::Error::from)?;
            return Ok(RepairedReplica { replica, floor: None });
        }
        match self.resolve_doubt(log, replica, &mut others).await? {
            Some(whole) => Ok(whole),
            None => Err(self.damaged(log, vec![ReplicaLoss::End], others).await),
        }
    }

    /// Loads the checkpoint. If it lacks payloads that no replica provides, returns those instead.
    async fn checkpoint(
        &self,
        others: &mut PeerReplicas<'_>,
    ) -> Result<(Option<LocalReplica>, Vec<ReplicaLoss>), OpenError> {
        match self.closed {
            CloseReason::Unreadable => return Ok((None, Vec::new())),
            // Loading does not read every list of payloads, so it could miss the damage.
            CloseReason::Damaged => {}
            CloseReason::Unknown | CloseReason::Parked(_) => {
                match load(self.deps, self.id, self.kind).await {
                    Err(OpenError::Store(error @ CheckpointError::Incomplete(_))) => {
                        tracing::error!(group = %self.id, %error, "fetching lost payloads");
                    }
                    loaded => return Ok((loaded?, Vec::new())),
                }
            }
        }
        let lost = self.restore_payloads(others, false).await?;
        if !lost.is_empty() {
            return Ok((None, lost));
        }
        Ok((load(self.deps, self.id, self.kind).await?, lost))
    }

    /// Fetches the damaged entries, and truncates those that were never committed.
    pub(super) async fn repair_entries(
        &self,
        log: &mut LogStore,
        replica: Option<&LocalReplica>,
        others: &mut PeerReplicas<'_>,
    ) -> Result<(), OpenError> {
        let (node_id, before) = (self.deps.peers.node_id(), log.wal().damaged());
        if planted(PlantedBug::LostEntryDropped) {
            return Ok(log.wal().truncate_after(previous(before[0])).map_err(io::Error::from)?);
        }
        let needed = self.required_peers(log, replica).await?;
        // If set, no other replica has this log's entries from this index on.
        let mut unshared = (!needed.is_empty()).then_some(0);
        let queried: BTreeSet<NodeId> = needed.iter().chain(self.replicas).copied().collect();
        // This node comes first, because a read may have failed only once.
        for node in [node_id].into_iter().chain(queried.into_iter().filter(|node| *node != node_id))
        {
            if log.wal().damaged().is_empty() {
                break;
            }
            let lacks_from = self.copy_entries(log.wal(), node, others).await?;
            if needed.contains(&node) {
                unshared = unshared.zip(lacks_from).map(|(one, other)| one.max(other));
            }
        }
        let left = log.wal().damaged();
        if left.len() < before.len() {
            let entries = before.len() - left.len();
            tracing::warn!(group = %self.id, entries, "repaired damaged log entries");
        }
        if let Some(&index) = left.iter().find(|index| unshared.is_some_and(|from| **index >= from))
        {
            tracing::warn!(group = %self.id, index, "truncating a damaged entry that was never committed");
            log.truncate(previous(index))?;
        }
        Ok(())
    }

    /// Copies the damaged entries that `node` has. Returns the index from which that node certainly
    /// lacks this log's entries.
    async fn copy_entries(
        &self,
        log: &GroupLog,
        node: NodeId,
        others: &mut PeerReplicas<'_>,
    ) -> io::Result<Option<u64>> {
        let (damaged, mut lacks_from) = (log.damaged(), None::<u64>);
        let mut wanted = &damaged[..];
        while !wanted.is_empty() {
            let reply = others.log(node, &wanted[..wanted.len().min(REQUESTED_MAX)]).await;
            let Some(reply) = reply.filter(|it| (1..=wanted.len()).contains(&it.entries.len()))
            else {
                return Ok(None);
            };
            let answered = wanted.split_off(..reply.entries.len()).unwrap_or_default();
            let entries = answered.iter().copied().zip(reply.entries);
            let entries: Vec<_> = entries.filter(|(_, entry)| !entry.is_empty()).collect();
            let log = log.clone();
            let differing = match self.deps.env.io.run(move || log.repair(&entries)).await? {
                Ok(differing) => differing,
                // The disk may be full. The next attempt writes them again.
                Err(error) => {
                    tracing::error!(group = %self.id, %error, "cannot repair log entries");
                    return Ok(None);
                }
            };
            let end = reply.last.map_or(0, |last| last.index + 1);
            let known = differing.into_iter().chain([end]).filter(|_| !reply.is_in_doubt);
            lacks_from = known.chain(lacks_from).min();
        }
        Ok(lacks_from)
    }

    /// The other replicas that may have what this one has acknowledged: the voters of its latest
    /// membership, and the nodes that the catalog names.
    async fn required_peers(
        &self,
        log: &mut LogStore,
        replica: Option<&LocalReplica>,
    ) -> io::Result<BTreeSet<NodeId>> {
        let of_state = |it: &LocalReplica| it.view(|state| state.membership.voter_ids().collect());
        let mut voters: BTreeSet<NodeId> = replica.map(of_state).unwrap_or_default();
        let (range, damaged) = (log.wal().range(), log.wal().damaged());
        let mut next = range.start.max(applied_count(replica));
        for end in damaged.into_iter().chain([range.end]) {
            while next < end {
                for entry in log.limited_get_log_entries(next, end).await? {
                    if let EntryPayload::Membership(membership) = entry.payload {
                        voters = membership.voter_ids().collect();
                    }
                    next += 1;
                }
            }
            next = next.max(end + 1);
        }
        // For the catalog, `replicas` lists every node that this one has ever heard of.
        if voters.is_empty() || self.id != GroupId::CATALOG {
            voters.extend(self.replicas);
        }
        voters.remove(&self.deps.peers.node_id());
        Ok(voters)
    }

    /// Asks the peers which term and last entry the lost end of the log can have had. Returns
    /// `None` if too few of them answer.
    async fn resolve_doubt(
        &self,
        log: &mut LogStore,
        mut replica: Option<LocalReplica>,
        others: &mut PeerReplicas<'_>,
    ) -> Result<Option<RepairedReplica>, OpenError> {
        let applied = |replica: Option<&LocalReplica>| replica?.view(|state| state.applied);
        let (voted, last) = self.end(log).await?;
        let mut floor = last.max(applied(replica.as_ref()));
        let mut term = voted.max(floor.map_or(0, |id| *id.leader_id));
        let own = (term > 0).then_some(epoch::of_term(term));
        let needed = self.required_peers(log, replica.as_ref()).await?;
        let (mut has_all, mut has_certain) = (true, false);
        let queried: BTreeSet<NodeId> = needed.iter().chain(self.replicas).copied().collect();
        for node in queried {
            let is_usable = |term| own.is_none_or(|own| epoch::of_term(term) <= own);
            match others.log(node, &[]).await {
                Some(reply) if !reply.is_last_damaged && is_usable(reply.term) => {
                    has_certain |= needed.contains(&node) && !reply.is_in_doubt;
                    term = term.max(reply.term);
                    floor = floor.max(reply.last.map(wire::log_id_from_pb));
                }
                _ => has_all &= !needed.contains(&node),
            }
        }
        if !has_all || !has_certain {
            // A confirmed leader's snapshot has every committed entry, so it can replace the
            // answers.
            let Some(latest) =
                self.fetch_from_any(SnapshotRequirement::Latest, own.unwrap_or(0)).await?
            else {
                return Ok(None);
            };
            floor = applied(Some(&*replica.insert(latest)));
            term = term.max(floor.map_or(0, |id| *id.leader_id));
        }
        if let Some(probe) = &self.deps.env.probe {
            probe.left(self.id);
        }
        if term > voted {
            // This replica may have voted in that term, so it must grant no other vote in it.
            let leader_id = LeaderId { term, voted_for: self.deps.peers.node_id() };
            log.save_vote(&Vote { leader_id, committed: false }).await?;
        }
        Ok(Some(RepairedReplica { replica, floor }))
    }

    /// Reads the term of the log's vote, and the id of its last entry.
    pub(super) async fn end(&self, log: &LogStore) -> io::Result<(u64, Option<LogId>)> {
        let log = log.wal().clone();
        let (term, last, _) = self.deps.env.io.run(move || peer_logs::end(&log)).await??;
        Ok((term, last))
    }

    async fn damaged(
        &self,
        log: &LogStore,
        losses: Vec<ReplicaLoss>,
        mut others: PeerReplicas<'_>,
    ) -> OpenError {
        if self.closed == CloseReason::Unreadable {
            return OpenError::NoState(self.id);
        }
        for node in self.replicas {
            others.log(*node, &[]).await;
        }
        let last = self.end(log).await.ok().and_then(|(_, last)| last);
        let last = last.map_or((0, 0), |last| (last.index, *last.leader_id));
        OpenError::Damaged(ReplicaDamage {
            last,
            losses,
            silent: others.silent.into_iter().collect(),
        })
    }
}

/// Returns the indexes that are missing between a state and the start of its log.
pub(super) fn gap(log: &GroupLog, replica: Option<&LocalReplica>) -> std::ops::Range<u64> {
    applied_count(replica)..start(log)
}

/// The first index that a log can provide.
pub(super) fn start(log: &GroupLog) -> u64 {
    let range = Some(log.range()).filter(|range| !range.is_empty());
    range.map_or_else(|| log.purged().map_or(0, |(last, _)| last.0 + 1), |range| range.start)
}

fn applied_count(replica: Option<&LocalReplica>) -> u64 {
    replica.map_or(0, |replica| *replica.applied().borrow())
}

fn previous(index: u64) -> Option<LogIndex> {
    index.checked_sub(1).map(LogIndex)
}

/// Purges the log up to the state's last entry, if that removes damaged entries or restores a lost
/// purge mark.
pub(super) async fn purge_covered(
    log: &mut LogStore,
    replica: Option<&LocalReplica>,
) -> Result<(), OpenError> {
    let Some(applied) = replica.and_then(|replica| replica.view(|state| state.applied)) else {
        return Ok(());
    };
    let (damaged, start) = (log.wal().damaged(), start(log.wal()));
    let lacks_purge = start > log.last_purged_index().map_or(0, |last| last + 1);
    if damaged.first().is_some_and(|first| *first <= applied.index)
        || lacks_purge && start <= applied.index + 1
    {
        if !damaged.contains(&applied.index) {
            truncate_conflicting_tail(log, &applied).await?;
        }
        log.purge(applied).await?;
        let next = applied.index + 1;
        if !damaged.contains(&next)
            && log.try_get_log_entries(next..=next).await?.iter().any(|it| it.log_id < applied)
        {
            log.truncate(Some(LogIndex(applied.index)))?;
        }
    }
    Ok(())
}
