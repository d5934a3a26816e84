//! Writes a checkpoint when openraft asks to build a snapshot.
//!
//! A checkpoint is the replica's state on its own disk, and lets the log behind it be purged.
//! Usually only the rows that changed are written (`group/changes.rs`). Payloads that the
//! checkpoint has moved to files then leave memory. A full disk only postpones the checkpoint, and
//! does not stop the replica.

use std::io;

use openraft::RaftSnapshotBuilder;
use openraft::storage::Snapshot;

use super::{CheckpointBuilder, NodeIdOf, NodeOf, SnapshotRows, TermOf, drop_in_background};
use crate::group::changes::{CheckpointChanges, UnwrittenChanges, collect_changes};
use crate::group::snapshot::full_state;
use crate::group::types::{SnapshotMeta, TypeConfig};
use crate::group::wire;
use crate::machine::{Machine, StoredPayload};
use crate::planted::{PlantedBug, planted};
use crate::quarantine::QuarantineCause;
use crate::store::CheckpointError;

/// The number of payloads that are evicted each time the state is locked.
const RELEASED_MAX: usize = 1_024;

/// Returns a log message and the reason if the error is temporary, so that a later checkpoint may
/// succeed.
fn temporary_error(error: &io::Error) -> Option<(&str, &str)> {
    match error.get_ref()?.downcast_ref()? {
        CheckpointError::Full(reason) => Some(("no space for a checkpoint", reason)),
        CheckpointError::Unrepaired(reason) => {
            Some(("a checkpoint needs a damaged payload", reason))
        }
        _ => None,
    }
}

impl CheckpointBuilder {
    /// Writes the changes since the last checkpoint, or the whole state.
    async fn write(&self) -> io::Result<()> {
        let is_first = self.replica.checkpointed() == 0;
        let unwritten = self.replica.unwritten().take();
        let kept = match unwritten {
            UnwrittenChanges::Lost => return self.write_whole().await,
            UnwrittenChanges::Kept(kept) => Some(kept),
            UnwrittenChanges::Nothing => None,
        };
        let CheckpointChanges { meta, level, mut delta, copy } =
            collect_changes(&self.replica, &self.io, kept).await?;
        // A group's first delta has all rows, and has no earlier checkpoint to build on.
        delta.clear |= is_first;
        if planted(PlantedBug::HeaderBehindRows) {
            tokio::time::sleep(std::time::Duration::from_millis(50)).await;
            delta.clear = true;
            delta.puts = self.replica.read(Machine::rows);
        }
        let header = wire::encode_header(&meta, level);
        let stored = match self.checkpointer.write(self.group, header, delta).await {
            // The store lacks the checkpoint that the delta builds on, so it gets the whole state.
            Err(CheckpointError::NoBase(_)) => return self.write_whole().await,
            Err(error) => {
                *self.replica.unwritten() = copy;
                return Err(self.failed(error));
            }
            Ok(stored) => stored,
        };
        // The copy would keep payloads in memory that are in files now.
        drop_in_background(&self.io, copy);
        self.finish(&meta, stored).await
    }

    /// Writes the whole current state.
    async fn write_whole(&self) -> io::Result<()> {
        let (meta, level, delta) = full_state(&self.replica, &self.io).await?;
        let stored = self
            .checkpointer
            .write(self.group, wire::encode_header(&meta, level), delta)
            .await
            .map_err(|error| self.failed(error))?;
        self.finish(&meta, stored).await
    }

    /// Evicts the payloads that a durable checkpoint has written to files, and records the
    /// checkpoint.
    async fn finish(
        &self,
        meta: &SnapshotMeta,
        stored: Vec<(u64, StoredPayload)>,
    ) -> io::Result<()> {
        if !self.replica.reads_payloads() && !stored.is_empty() {
            let spans = StoredPayload::spans(stored.iter().map(|(_, stored)| stored));
            let uncache = move || spans.into_iter().for_each(|(file, span)| file.uncache(span));
            // If this fails, the kernel drops the pages when it needs the memory.
            let _ = self.io.run(uncache).await;
        }
        self.release(stored).await?;
        self.replica.set_checkpointed(meta);
        Ok(())
    }

    /// Evicts payloads in portions, with entries applied in between.
    async fn release(&self, stored: Vec<(u64, StoredPayload)>) -> io::Result<()> {
        if stored.is_empty() {
            return Ok(());
        }
        let bytes = self.replica.read(Machine::memory_bytes);
        let keeps = self.replica.reads_payloads() && self.checkpointer.budget().reserve(bytes);
        let front = if keeps { self.front } else { 0 };
        let mut stored = stored.into_iter();
        loop {
            let part: Vec<_> = stored.by_ref().take(RELEASED_MAX).collect();
            if part.is_empty() {
                return Ok(());
            }
            self.replica.senders().stored(&part);
            self.replica.update(None, |s| s.machine.evict_payloads(part, front))?;
            tokio::task::yield_now().await;
        }
    }

    /// Handles a failed checkpoint. If the error affects only this group, its replica stops,
    /// because its log could otherwise never be purged.
    fn failed(&self, error: CheckpointError) -> io::Error {
        match &error {
            CheckpointError::Unreadable(reason) => {
                self.replica.fail(&io::Error::other(reason.clone()))
            }
            CheckpointError::Panicked(reason) => {
                let reason = format!("writing a checkpoint panicked: {reason}");
                self.replica.stop_with_fault(QuarantineCause::Entry, None, &reason);
            }
            _ => {}
        }
        io::Error::other(error)
    }
}

impl RaftSnapshotBuilder<TypeConfig> for CheckpointBuilder {
    type SnapshotData = SnapshotRows;

    async fn build_snapshot(
        &mut self,
    ) -> Result<Snapshot<TermOf, NodeIdOf, NodeOf, SnapshotRows>, io::Error> {
        let installed = self.installed.lock().await;
        // The checkpoint may cover more entries than openraft requested. That is harmless, because
        // openraft purges only up to the reported entry.
        let mut meta = self.requested.clone();
        // If a state was installed meanwhile, its checkpoint is the newer one, and openraft ignores
        // an older one that is reported.
        let counts = *installed == self.installed_before;
        if counts && let Err(error) = self.write().await {
            let Some((what, reason)) = temporary_error(&error) else {
                return Err(error);
            };
            tracing::warn!(group = %self.group, reason, "{what}; retrying later");
            self.replica.pause_for_space();
            // Nothing has become durable. openraft ignores a snapshot that is older than the one it
            // knows.
            meta = SnapshotMeta::default();
        }
        drop(installed);
        Ok(Snapshot { meta, snapshot: SnapshotRows::Live(self.replica.clone()) })
    }
}
