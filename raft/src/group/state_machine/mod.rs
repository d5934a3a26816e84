//! Implements openraft's state machine trait on top of a [`LocalReplica`].
//!
//! It decodes each committed entry, applies its batch to the group's machine, and returns the
//! replies to the proposer. An entry that cannot be applied stops only this replica. When openraft
//! builds a snapshot, this module writes an incremental checkpoint (`checkpoint.rs`). A snapshot
//! for a peer is read from the live state instead (`snapshot/sender`).

use std::io;
use std::sync::Arc;

use futures::{Stream, StreamExt};
use openraft::storage::{EntryResponder, RaftStateMachine, Snapshot};
use openraft::{EntryPayload, OptionalSend};
use prost::Message;
use tokio::sync::Mutex;

use super::entry::encode_entry;
use super::epoch;
use super::log::{BadEntry, mark};
use super::replica::{CheckpointGuard, LocalReplica, LocalState};
use super::snapshot::FetchGuard;
use super::types::{
    BatchPayload, BatchReplies, LogId, RaftLogEntry, SnapshotMeta, StoredMembership, TypeConfig,
};
use super::verify::VerifyMark;
use super::wakes::WakeDispatcher;
use super::wire;
use crate::command::CommandBatch;
use crate::command::without_newer;
use crate::env::IoPool;
use crate::feature_level::{FeatureLevel, LevelError};
use crate::machine::{DeferredRows, Delta, Machine, MachineKind, TracedEntry, WorkerWake};
use crate::probe::ReplicaProbe;
use crate::quarantine::QuarantineCause;
use crate::store::{CheckpointError, Checkpointer};
use crate::types::{GroupId, LogIndex};
use crate::wal::{EntryRetention, GroupLog};

mod checkpoint;

/// The handle through which openraft changes a [`LocalReplica`].
pub(super) struct StateMachineAdapter {
    pub(super) group: GroupId,
    pub(super) replica: Arc<LocalReplica>,
    pub(super) checkpointer: Checkpointer,
    pub(super) io: IoPool,
    pub(super) installed: InstallCounter,
    /// The group's log, if its machine may leave payloads there instead of copying them to files.
    pub(super) payload_log: Option<GroupLog>,
    pub(super) front: u64,
    pub(super) kind: MachineKind,
    /// The highest level that this node knows.
    pub(super) level: FeatureLevel,
    pub(super) probe: Option<Arc<dyn ReplicaProbe>>,
    pub(super) wakes: WakeDispatcher,
}

/// Counts installed snapshots. Every writer to the store locks it, so that a delta from before an
/// installation is never written on top of the new state.
pub(super) type InstallCounter = Arc<Mutex<u64>>;

impl Drop for StateMachineAdapter {
    /// Runs when openraft's tasks end, even by a panic.
    fn drop(&mut self) {
        self.replica.end();
    }
}

/// A snapshot's data. openraft requests one at every start and retry, so the rows are read only
/// when they are sent.
pub(super) enum SnapshotRows {
    /// This replica's state at the time of sending, which is at least what openraft was told.
    Live(Arc<LocalReplica>),
    /// A leader's snapshot, staged in the store, and its level.
    Staged(FetchGuard, FeatureLevel),
}

impl StateMachineAdapter {
    /// Decodes the batch of an entry. If this version cannot apply the entry, the replica stops
    /// before it.
    fn decode(&self, index: u64, payload: &BatchPayload) -> io::Result<CommandBatch> {
        let known = LevelError::check(payload.level, self.level, || {
            format!("entry {index} of the log of {}", self.group)
        });
        known.inspect_err(|error| {
            self.replica.stop_with_fault(QuarantineCause::Level, Some(index), &error.to_string());
        })?;
        let batch = CommandBatch::decode(payload.batch()).map_err(|error| {
            let reason = format!("log entry {index} cannot be decoded: {error}");
            self.replica.stop_with_fault(QuarantineCause::Entry, Some(index), &reason);
            io::Error::new(io::ErrorKind::InvalidData, reason)
        })?;
        Ok(without_newer(self.kind, batch, self.level))
    }

    /// Returns the entry's bytes as they are in the log, if its payloads may stay there
    /// (`store/blobs/segments`).
    fn source(&self, entry: &RaftLogEntry, leads: bool) -> Option<TracedEntry> {
        let EntryPayload::Normal(payload) = &entry.payload else {
            return None;
        };
        let log = self.payload_log.as_ref()?;
        log.set_retention(if leads { EntryRetention::Read } else { EntryRetention::Kept });
        Some(TracedEntry {
            index: LogIndex(entry.log_id.index),
            bytes: payload.entry(&entry.log_id)?,
        })
    }

    /// Handles an unreadable entry. If the entry is at fault and not the disk, this replica stops
    /// before it.
    fn reject(&self, error: &io::Error) {
        if let Some(BadEntry { index, .. }) = BadEntry::of(error) {
            self.replica.stop_with_fault(QuarantineCause::Entry, Some(*index), &error.to_string());
        }
    }
}

impl RaftStateMachine<TypeConfig> for StateMachineAdapter {
    type SnapshotData = SnapshotRows;
    type SnapshotBuilder = CheckpointBuilder;

    async fn applied_state(&mut self) -> Result<(Option<LogId>, StoredMembership), io::Error> {
        Ok(self.replica.view(|s| (s.applied, s.membership.clone())))
    }

    async fn apply<S>(&mut self, mut entries: S) -> Result<(), io::Error>
    where
        S: Stream<Item = Result<EntryResponder<TypeConfig>, io::Error>> + Unpin + OptionalSend,
    {
        while let Some(item) = entries.next().await {
            let (entry, responder) = item.inspect_err(|error| self.reject(error))?;
            let log_id = entry.log_id;
            let mark = self.probe.as_ref().map(|_| mark(&log_id, &encode_entry(&entry)));
            let (batch, marked) = match &entry.payload {
                EntryPayload::Normal(payload) => {
                    let marked = VerifyMark::in_batch(payload.batch());
                    (Some(self.decode(log_id.index, payload)?), marked)
                }
                EntryPayload::Blank | EntryPayload::Membership(_) => (None, None),
            };
            let source = self.source(&entry, responder.is_some());
            let (replies, cut, garbage, wakes) = self.replica.update(Some(log_id.index), |s| {
                if let EntryPayload::Membership(membership) = entry.payload {
                    s.membership = StoredMembership::new(Some(log_id), membership);
                }
                let before = s.applied.replace(log_id);
                epoch::skip_numbers(&mut s.machine, before, log_id);
                if let Some(source) = source {
                    s.machine.set_current_entry(source);
                }
                let replies = batch.map_or_else(Vec::new, |batch| s.machine.apply(&batch));
                let cut = marked.and_then(|mark| self.replica.apply_mark(self.group, &mark, s));
                let mut wakes = s.machine.take_wakes();
                // Leaders begin their terms with an entry.
                if before.is_none_or(|before| before.leader_id != log_id.leader_id) {
                    wakes.insert(WorkerWake::NewLeader);
                }
                (BatchReplies(replies), cut, s.machine.take_garbage(), wakes)
            })?;
            if !wakes.is_empty() {
                self.wakes.notify(self.group, &wakes);
            }
            if let Some(cut) = cut {
                tokio::spawn(cut.compute_digest(self.group, self.replica.clone(), self.io.clone()));
            }
            if let Some(garbage) = garbage {
                drop_in_background(&self.io, garbage);
            }
            if let (Some(probe), Some(mark)) = (&self.probe, mark) {
                probe.applied(self.group, mark, &|| self.replica.read(Machine::digest));
            }
            if let Some(responder) = responder {
                responder.send(replies);
            }
        }
        self.replica.publish_applied();
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> CheckpointBuilder {
        let installed_before = *self.installed.lock().await;
        let requested = self.replica.view(LocalState::meta);
        CheckpointBuilder {
            group: self.group,
            requested,
            replica: self.replica.clone(),
            checkpointer: self.checkpointer.clone(),
            io: self.io.clone(),
            installed: self.installed.clone(),
            installed_before,
            front: self.front,
            _checkpointing: CheckpointGuard::begin(&self.replica),
        }
    }

    async fn install_snapshot(
        &mut self,
        meta: &SnapshotMeta,
        snapshot: SnapshotRows,
    ) -> Result<(), io::Error> {
        let SnapshotRows::Staged(mut hold, level) = snapshot else {
            // openraft does this only to a state machine that starts empty, which this one never
            // does.
            return Err(io::Error::new(
                io::ErrorKind::InvalidInput,
                "cannot install a replica's own state as a snapshot",
            ));
        };
        let borrows = hold.borrows;
        hold.drop_payloads();
        let mut installed = self.installed.lock().await;
        let machine =
            self.checkpointer.commit(self.group, wire::encode_header(meta, level), self.kind).await;
        let machine = machine.map_err(|error| {
            let reason = format!("the leader's state cannot be loaded: {error}");
            let index = meta.last_log_id.map(|id| id.index);
            if borrows
                && matches!(error, CheckpointError::Unreadable(_) | CheckpointError::Unrepaired(_))
            {
                // This replica's own files may be the cause. It gets a whole copy next.
                self.replica.stop_with_fault(QuarantineCause::Files, index, &reason);
            } else if error.affects_one_group() {
                self.replica.stop_with_fault(QuarantineCause::Entry, index, &reason);
            } else if let CheckpointError::Full(_) = error {
                // The state is asked for again when the replica is opened anew.
                self.replica.stop_with_fault(QuarantineCause::Files, index, &reason);
            }
            io::Error::other(error)
        })?;
        *installed += 1;
        let replaced = self.replica.update(None, |s| {
            self.replica.senders().fail_all();
            let replaced = std::mem::replace(&mut s.machine, machine);
            s.applied = meta.last_log_id;
            s.membership = meta.last_membership.clone();
            replaced
        })?;
        drop_in_background(&self.io, replaced);
        if let Some(probe) = &self.probe {
            let applied = meta.last_log_id.map_or(0, |id| id.index + 1);
            probe.installed(self.group, applied, &|| self.replica.read(Machine::digest));
        }
        if self.kind == MachineKind::Catalog {
            self.wakes.notify_all();
        }
        self.replica.set_checkpointed(meta);
        self.replica.publish_applied();
        let entries = meta.last_log_id.map_or(0, |id| id.index + 1);
        tracing::info!(group = %self.group, entries, "installed a snapshot of the leader's state");
        Ok(())
    }

    async fn get_current_snapshot(
        &mut self,
    ) -> Result<Option<Snapshot<TermOf, NodeIdOf, NodeOf, SnapshotRows>>, io::Error> {
        Ok(self.replica.view(|s| {
            s.applied.as_ref()?;
            // A snapshot that a follower was already sent is sufficient.
            let sent = self.replica.senders().oldest();
            Some(Snapshot {
                meta: sent.unwrap_or_else(|| s.meta()),
                snapshot: SnapshotRows::Live(self.replica.clone()),
            })
        }))
    }
}

/// Drops a large value on the I/O pool, so that freeing it does not block a runtime thread.
pub(super) fn drop_in_background(io: &IoPool, large: impl Send + 'static) {
    let io = io.clone();
    tokio::spawn(async move { io.run(move || drop(large)).await });
}

/// Takes the rows that changed since the last delta, and passes them to running snapshot transfers.
pub(super) fn cut(
    replica: &LocalReplica,
    state: &mut LocalState,
) -> (SnapshotMeta, Delta, DeferredRows) {
    let (meta, (delta, later)) = (state.meta(), state.machine.take_delta_deferred());
    replica.senders().add_delta(&meta, &delta);
    (meta, delta, later)
}

type TermOf = openraft::alias::CommittedLeaderIdOf<TypeConfig>;
type NodeIdOf = crate::types::NodeId;
type NodeOf = openraft::EmptyNode;

/// Writes one checkpoint, while openraft goes on applying entries.
pub(super) struct CheckpointBuilder {
    group: GroupId,
    replica: Arc<LocalReplica>,
    checkpointer: Checkpointer,
    io: IoPool,
    /// The metadata at the time of the request.
    requested: SnapshotMeta,
    installed: InstallCounter,
    installed_before: u64,
    front: u64,
    _checkpointing: CheckpointGuard,
}

#[cfg(test)]
mod tests;
