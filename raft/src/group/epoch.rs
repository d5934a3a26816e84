//! Epochs let a group continue after it has permanently lost its majority.
//!
//! An operator chooses a surviving replica. Its log gets an entry that makes it the only member, in
//! the first term of a new epoch. It then elects itself, and other replicas join as usual. Entries
//! that only the lost replicas had are gone.
//!
//! The epoch is the upper 32 bits of the Raft term, so logs, votes, states and messages all carry
//! it. Ordinary elections count up the lower 32 bits.
//!
//! Replicas of the old epoch may come back. So a replica rejects messages of other epochs, and does
//! not reveal its term. An old replica would otherwise adopt that term, and could win an election.
//! The catalog tells old replicas to stop. An old replica of the catalog itself stops at its first
//! contact with the new epoch: see [`Group::superseded`].

use std::collections::BTreeSet;
use std::io;

use bytes::Bytes;
use openraft::EntryPayload;
use openraft::async_runtime::WatchReceiver;
use openraft::entry::RaftEntry;
use openraft::storage::{RaftLogStorage, RaftLogStorageExt};
use tokio::sync::watch;

use super::log::LogStore;
use super::open::{OpenError, accept_losses, load, truncate_conflicting_tail};
use super::types::{LeaderId, LogId, Membership, RaftLogEntry, Vote, log_id};
use super::{Group, GroupDeps, members, peer_logs, wire};
use crate::machine::{Machine, MachineKind, RecoverySkip};
use crate::planted::{PlantedBug, planted};
use crate::types::{GroupId, NodeId};

/// The bit at which the epoch begins in a term.
const SHIFT: u32 = 32;

/// The epoch of a term. Groups begin with epoch 0.
pub fn of_term(term: u64) -> u64 {
    term >> SHIFT
}

fn first_term(epoch: u64) -> u64 {
    epoch << SHIFT
}

/// Raises the machine's counters if `entry` is the first of a new epoch. Lost entries may have
/// issued numbers, such as message sequences, that must not be issued again.
///
/// Only the log decides this, so all replicas skip at the same index. No read or write of the new
/// epoch can come earlier, because the epoch's first entry is the membership change.
pub(super) fn skip_numbers(machine: &mut Machine, before: Option<LogId>, entry: LogId) {
    let before = before.map_or(0, |id| of_term(*id.leader_id));
    let after = of_term(*entry.leader_id);
    if let Some(skip) =
        RecoverySkip::between(before, after).filter(|_| !planted(PlantedBug::NumbersReused))
    {
        machine.skip_numbers(skip);
    }
}

/// The error for a message of another epoch.
#[derive(Debug, thiserror::Error)]
#[error("the replica of {group} is in epoch {own}, but the message is from epoch {theirs}")]
struct OtherEpoch {
    group: GroupId,
    own: u64,
    theirs: u64,
}

/// Returns this replica's epoch if `error` rejected a message of an earlier epoch.
pub(crate) fn superseding(error: &io::Error) -> Option<u64> {
    let other: &OtherEpoch = error.get_ref()?.downcast_ref()?;
    (other.own > other.theirs).then_some(other.own)
}

/// Publishes a later epoch to [`Group::superseded`].
pub(super) fn note_superseded(superseded: &watch::Sender<u64>, epoch: u64) {
    superseded.send_if_modified(|known| {
        let is_later = epoch > *known;
        *known = epoch.max(*known);
        is_later
    });
}

impl Group {
    /// Records the group's epoch as another node reports it. A later epoch supersedes this replica.
    pub fn note_epoch(&self, epoch: u64) {
        if self.epoch().is_some_and(|own| own < epoch) {
            note_superseded(&self.superseded, epoch);
        }
    }

    /// Returns this replica's epoch, or `None` while it has no vote, entry or state.
    pub fn epoch(&self) -> Option<u64> {
        let (vote, last) = {
            let metrics = self.metrics.borrow_watched();
            (metrics.vote.leader_id.term, metrics.last_log_index)
        };
        let applied = self.replica.view(|s| s.applied.map(|id| *id.leader_id));
        let is_new = vote == 0 && last.is_none() && applied.is_none();
        let current = (!is_new).then(|| of_term(vote.max(applied.unwrap_or(0))));
        current.max(self.opened_in)
    }

    /// Rejects a term of another epoch. A later epoch also supersedes this replica.
    pub(super) fn check_epoch(&self, term: Option<u64>) -> io::Result<()> {
        let Some(theirs) = term.map(of_term) else {
            return Ok(());
        };
        // This common case avoids the state's lock.
        if of_term(self.current_vote().leader_id.term) == theirs {
            return Ok(());
        }
        let Some(own) = self.epoch().filter(|own| *own != theirs) else {
            return Ok(());
        };
        if theirs > own {
            note_superseded(&self.superseded, theirs);
        }
        let group = self.id;
        Err(io::Error::other(OtherEpoch { group, own, theirs }))
    }

    /// Waits until a peer reports a later epoch, which excludes this replica. Returns that epoch.
    pub async fn superseded(&self) -> u64 {
        let mut superseded = self.superseded.subscribe();
        loop {
            let epoch = *superseded.borrow_and_update();
            if epoch > 0 {
                return epoch;
            }
            // The group owns the sender, so it outlives this future.
            if superseded.changed().await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }
}

/// The end of a replica's log and its vote, as they are on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogOnDisk {
    /// Index of the last entry, and its term.
    pub last: (u64, u64),
    /// The term of the vote.
    pub vote: u64,
}

impl LogOnDisk {
    /// The higher of the last entry's term and the vote's term.
    pub fn term(&self) -> u64 {
        self.last.1.max(self.vote)
    }

    /// The epoch of the replica.
    pub fn epoch(&self) -> u64 {
        of_term(self.term())
    }

    /// Whether both the first entry and the vote of `epoch`, or of a later one, were written.
    pub(crate) fn has_begun(&self, epoch: u64) -> bool {
        of_term(self.last.1) >= epoch && of_term(self.vote) >= epoch
    }
}

/// Reads a group's log from disk; `None` if it has none.
pub(crate) async fn on_disk(deps: &GroupDeps, id: GroupId) -> io::Result<Option<LogOnDisk>> {
    let log = deps.wal.group(id);
    let (vote, last, _) = deps.env.io.run(move || peer_logs::end(&log)).await??;
    Ok(last.map(|last| LogOnDisk { last: (last.index, *last.leader_id), vote }))
}

/// Durably starts an epoch with this closed replica as the only member. The call is safe to retry.
///
/// A damaged replica first accepts its losses (`open/accept.rs`). A replica that was never used
/// first gets the group's initial entry, which lists the `bootstrap_members`.
pub(crate) async fn begin(
    deps: &GroupDeps,
    id: GroupId,
    kind: MachineKind,
    epoch: u64,
    bootstrap_members: &BTreeSet<NodeId>,
) -> io::Result<()> {
    if on_disk(deps, id).await?.is_none() {
        let mut log = LogStore::new(deps.wal.group(id), deps.env.io.clone());
        // The log may have been discarded while the checkpoint remains.
        let replica = load(deps, id, kind).await.ok().flatten();
        if let Some(applied) = replica.and_then(|replica| replica.view(|s| s.applied)) {
            log.purge(applied).await?;
        } else if !bootstrap_members.is_empty() {
            members::append_first_entry(&mut log, bootstrap_members).await?;
        }
    }
    let Some(had) = on_disk(deps, id).await? else {
        return Err(missing_data_error(id, "no log"));
    };
    if had.has_begun(epoch) {
        return Ok(());
    }
    let node_id = deps.peers.node_id();
    let log = LogStore::new(deps.wal.group(id), deps.env.io.clone());
    let mut log = log.with_probe(deps.env.probe.clone());
    if of_term(had.last.1) < epoch {
        accept_losses(deps, kind, &mut log, epoch).await.map_err(|error| match error {
            OpenError::NoState(_) => io::ErrorKind::StorageFull.into(),
            OpenError::Files(error) => error,
            error => io::Error::other(error),
        })?;
        let applied = load(deps, id, kind).await.map_err(io::Error::other)?;
        let applied = applied.and_then(|replica| replica.view(|s| s.applied));
        let mut last = log.get_log_state().await?.last_log_id.map_or(0, |last| last.index);
        if let Some(applied) = applied {
            truncate_conflicting_tail(&mut log, &applied).await.map_err(io::Error::other)?;
            if applied.index > last {
                log.purge(applied).await?;
            }
            last = log.get_log_state().await?.last_log_id.map_or(last, |last| last.index);
            last = last.max(applied.index);
        }
        log.blocking_append([first_entry([node_id].into(), epoch, last + 1)]).await?;
    }
    // The new epoch skips the numbers that a lost end may have issued.
    log.wal().end_doubt()?;
    // The vote comes last, so that a log without the entry never seems to be in the new epoch.
    save_first_vote(&mut log, node_id, epoch).await?;
    tracing::warn!(group = %id, epoch, from = had.last.0 + 1, "this replica continues as the only member in a new epoch");
    Ok(())
}

/// Turns the staged rows of a backup into the checkpoint of a replica that has no log, and starts
/// an epoch with `voters`. If `header` is empty, the group starts with an empty state.
pub(crate) async fn begin_restored(
    deps: &GroupDeps,
    id: GroupId,
    kind: MachineKind,
    header: Bytes,
    epoch: u64,
    voters: BTreeSet<NodeId>,
) -> io::Result<()> {
    let mut log = LogStore::new(deps.wal.group(id), deps.env.io.clone());
    let mut last = 0;
    if header.is_empty() {
        members::append_first_entry(&mut log, &voters).await?;
    } else {
        let applied = wire::decode_header(&header, deps.env.level)?.0.last_log_id;
        let applied = applied.filter(|applied| of_term(*applied.leader_id) < epoch);
        let applied =
            applied.ok_or_else(|| missing_data_error(id, "no state of an earlier epoch"))?;
        let committed = deps.checkpointer.commit(id, header, kind).await;
        committed.map_err(io::Error::other)?;
        log.purge(applied).await?;
        last = applied.index;
    }
    log.blocking_append([first_entry(voters, epoch, last + 1)]).await?;
    save_first_vote(&mut log, deps.peers.node_id(), epoch).await
}

/// Writes the missing vote if a crash interrupted the start of an epoch after its first entry.
/// Returns whether it did.
pub(super) async fn finish(
    log: &mut LogStore,
    last: Option<&LogId>,
    vote: Option<&Vote>,
    node_id: NodeId,
) -> io::Result<bool> {
    let of_log = last.map_or(0, |last| of_term(*last.leader_id));
    let of_vote = vote.map_or(0, |vote| of_term(vote.leader_id.term));
    if of_log > of_vote {
        save_first_vote(log, node_id, of_log).await?;
    }
    Ok(of_log > of_vote)
}

async fn save_first_vote(log: &mut LogStore, node_id: NodeId, epoch: u64) -> io::Result<()> {
    let leader_id = LeaderId { term: first_term(epoch), voted_for: node_id };
    let committed = false;
    log.save_vote(&Vote { leader_id, committed }).await
}

fn missing_data_error(id: GroupId, what: &str) -> io::Error {
    let reason = format!("{id} has {what} here that it could go on from");
    io::Error::new(io::ErrorKind::NotFound, reason)
}

fn first_entry(members: BTreeSet<NodeId>, epoch: u64, index: u64) -> RaftLogEntry {
    let membership = Membership::new_with_defaults(vec![members.clone()], members);
    let id = log_id(first_term(epoch), index);
    RaftLogEntry::new(id, EntryPayload::Membership(membership))
}
