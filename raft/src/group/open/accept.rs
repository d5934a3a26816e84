//! Accepts the loss of data that no replica has any more, so that a damaged replica can start a new
//! epoch (`group/epoch.rs`). Only an operator's command leads here.
//!
//! The entries after a lost one are still applied, but the machine first raises its counters. An
//! old receipt handle or position can then not refer to a different message. So a message may be
//! delivered again, but none is deleted by mistake. The catalog's later entries are dropped
//! instead, because they refer to groups by number.

use std::io;

use openraft::storage::RaftLogStorage;
use openraft::{EntryPayload, RaftLogReader};
use prost::Message as _;

use super::repair::{gap, purge_covered};
use super::{CloseReason, OpenError, ReplicaOpener, load};
use crate::command::{CommandBatch, without_newer};
use crate::group::log::LogStore;
use crate::group::peer_logs::PeerReplicas;
use crate::group::replica::LocalReplica;
use crate::group::types::{RaftLogEntry, StoredMembership};
use crate::group::{GroupDeps, ReplicaLoss, epoch, wire};
use crate::machine::{MachineKind, RecoverySkip};
use crate::store::CheckpointError;
use crate::types::GroupId;

/// Lists what a closed replica has lost. It queries no other replica.
pub(crate) async fn assess_losses(
    deps: &GroupDeps,
    id: GroupId,
    kind: MachineKind,
) -> Result<Vec<ReplicaLoss>, OpenError> {
    let opening = ReplicaOpener { deps, id, kind, replicas: &[], closed: CloseReason::Damaged };
    let mut lost = opening.restore_payloads(&mut PeerReplicas::new(deps, id), false).await?;
    let replica = if lost.is_empty() { load(deps, id, kind).await? } else { None };
    let (log, gap) = (deps.wal.group(id), gap(&deps.wal.group(id), replica.as_ref()));
    let mut damaged = log.damaged();
    damaged.retain(|index| *index >= gap.start);
    lost.extend((!gap.is_empty() && lost.is_empty()).then_some(ReplicaLoss::Checkpoint(gap)));
    lost.extend(ReplicaLoss::runs(&damaged, ReplicaLoss::Entries));
    Ok(lost)
}

/// Rebuilds a closed replica from the data that is left, before it starts `epoch`. The call is safe
/// to retry.
pub(in crate::group) async fn accept_losses(
    deps: &GroupDeps,
    kind: MachineKind,
    log: &mut LogStore,
    epoch: u64,
) -> Result<(), OpenError> {
    let (id, nodes) = (log.wal().id(), deps.peers.known());
    let opening = ReplicaOpener { deps, id, kind, replicas: &nodes, closed: CloseReason::Damaged };
    let mut others = PeerReplicas::new(deps, id);
    let mut lost = opening.restore_payloads(&mut others, true).await?;
    let replica = load(deps, id, kind).await?;
    purge_covered(log, replica.as_ref()).await?;
    if !log.wal().damaged().is_empty() {
        opening.repair_entries(log, replica.as_ref(), &mut others).await?;
    }
    let (gap, damaged) = (gap(log.wal(), replica.as_ref()), log.wal().damaged());
    lost.extend((!gap.is_empty()).then(|| ReplicaLoss::Checkpoint(gap.clone())));
    lost.extend(ReplicaLoss::runs(&damaged, ReplicaLoss::Entries));
    // The new epoch discards the other replicas, so this is the last chance to get their copies.
    let applied = replica.as_ref().and_then(|replica| replica.view(|state| state.applied));
    if let Some(applied) = applied.filter(|_| !lost.is_empty()) {
        lost.extend(opening.patch_payloads(epoch::of_term(*applied.leader_id), &mut others).await?);
    }
    if !gap.is_empty() || !damaged.is_empty() {
        opening.apply_the_rest(log, replica, epoch).await?;
    }
    for loss in lost {
        tracing::error!(group = %id, "accepted the loss of {loss}");
    }
    Ok(())
}

impl ReplicaOpener<'_> {
    /// Applies the readable entries, checkpoints the result as the state at the log's end, and
    /// purges the log.
    async fn apply_the_rest(
        &self,
        log: &mut LogStore,
        replica: Option<LocalReplica>,
        epoch: u64,
    ) -> Result<(), OpenError> {
        let is_new = replica.is_none();
        let gap = gap(log.wal(), replica.as_ref());
        let replica = replica.unwrap_or_else(|| LocalReplica::empty(self.kind));
        let (mut next, mut is_behind_loss) = (gap.start.max(gap.end), !gap.is_empty());
        let mut has_skipped = false;
        for end in log.wal().damaged().into_iter().chain([log.wal().range().end]) {
            if is_behind_loss && self.kind == MachineKind::Catalog {
                break;
            }
            if is_behind_loss && !std::mem::replace(&mut has_skipped, true) {
                replica.update(None, |state| {
                    let before = epoch::of_term(state.applied.map_or(0, |id| *id.leader_id));
                    RecoverySkip::between(before, epoch)
                        .map(|skip| state.machine.skip_numbers(skip))
                })?;
            }
            while next < end {
                for entry in log.limited_get_log_entries(next, end).await? {
                    self.apply(&replica, entry, has_skipped)?;
                    next += 1;
                }
                tokio::task::yield_now().await;
            }
            (next, is_behind_loss) = (next.max(end + 1), true);
        }
        if self.kind == MachineKind::Catalog
            && replica.read(|it| it.as_catalog().is_none_or(|it| it.version() == 0))
        {
            let reason =
                "nothing is left of the catalog here; try another node, or restore a backup";
            return Err(io::Error::new(io::ErrorKind::NotFound, reason).into());
        }
        let (_, last) = self.end(log).await?;
        let (header, mut delta) = replica.update(None, |state| {
            state.applied = last;
            (wire::encode_header(&state.meta(), state.machine.level()), state.machine.take_delta())
        })?;
        delta.clear |= is_new;
        match self.deps.checkpointer.write(self.id, header, delta).await {
            Err(CheckpointError::Full(_)) => return Err(OpenError::NoState(self.id)),
            written => written?,
        };
        if let Some(last) = last {
            log.purge(last).await?;
        }
        Ok(())
    }

    /// Applies an entry as the state machine does. If `has_skipped`, the counters were already
    /// raised for all epochs in between.
    fn apply(
        &self,
        replica: &LocalReplica,
        entry: RaftLogEntry,
        has_skipped: bool,
    ) -> io::Result<()> {
        let batch = match &entry.payload {
            EntryPayload::Normal(payload) => Some(CommandBatch::decode(payload.batch())?),
            EntryPayload::Blank | EntryPayload::Membership(_) => None,
        };
        replica.update(Some(entry.log_id.index), |state| {
            if let EntryPayload::Membership(membership) = entry.payload {
                state.membership = StoredMembership::new(Some(entry.log_id), membership);
            }
            let before = state.applied.replace(entry.log_id);
            if !has_skipped {
                epoch::skip_numbers(&mut state.machine, before, entry.log_id);
            }
            if let Some(batch) = batch {
                state.machine.apply(&without_newer(self.kind, batch, self.deps.env.level));
            }
        })
    }
}
