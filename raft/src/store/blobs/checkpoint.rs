//! Writes a checkpoint in two steps: first the payload files, then the rows that refer to them.
//!
//! With that order, a crash leaves at most unreferenced payloads, and never a row without its data.
//! A write that meets a full disk or a damaged payload is rolled back, so that it can be retried.

use bytes::Bytes;

use super::BlobStore;
use super::index::{BlobIndex, PayloadLocations};
use super::write::ActiveFile;
use crate::machine::Delta;
use crate::store::CheckpointError;
use crate::types::GroupId;

/// While memory is tight, this many payload bytes justify a file. As rows they would stay in
/// memory.
const TIGHT_BYTES_MIN: u64 = 64 << 10;
/// The same threshold applies to a backlog of this many chunks, where new messages will wait long.
const LONG_CHUNKS: usize = 64;

/// A write whose payloads are durable, and whose rows may not be.
pub(in crate::store) struct PendingCheckpoint {
    pub(in crate::store) group: GroupId,
    index: BlobIndex,
    stored: PayloadLocations,
}

impl BlobStore {
    /// See [`CheckpointStore::write`](crate::store::CheckpointStore::write). Returns the payloads
    /// that are in files now.
    ///
    /// # Errors
    /// Any error of the store.
    pub fn write(
        &self,
        group: GroupId,
        header: Bytes,
        delta: Delta,
    ) -> Result<PayloadLocations, CheckpointError> {
        let begun = self.write_with(group, delta, |rows| self.rows.write(group, header, rows))?;
        self.finish_write(begun)
    }

    /// See [`CheckpointStore::begin_write`](crate::store::CheckpointStore::begin_write).
    pub(in crate::store) fn begin_write(
        &self,
        group: GroupId,
        header: Bytes,
        delta: Delta,
    ) -> Result<PendingCheckpoint, CheckpointError> {
        self.write_with(group, delta, |rows| self.rows.begin_write(group, header, rows))
    }

    /// Makes all begun writes durable. Returns the outcome of each, in order.
    pub(in crate::store) fn make_durable(
        &self,
        begun: Vec<PendingCheckpoint>,
    ) -> Vec<Result<PayloadLocations, CheckpointError>> {
        let mut failed = self.rows.make_durable();
        let outcome = |one: PendingCheckpoint| match failed.remove(&one.group) {
            Some(error) => Err(error),
            None => CheckpointError::catch_panic(|| self.finish_write(one)),
        };
        begun.into_iter().map(outcome).collect()
    }

    /// Writes the payloads of a delta, and gives its rows to `write_rows`.
    fn write_with(
        &self,
        group: GroupId,
        delta: Delta,
        write_rows: impl FnOnce(Delta) -> Result<(), CheckpointError>,
    ) -> Result<PendingCheckpoint, CheckpointError> {
        let known = self.indexes.lock().remove(&group);
        let has_base = known.is_some();
        let mut index = match known {
            Some(index) => index,
            // The group has no index until it is loaded or written, so a delta has no base.
            None if !delta.clear => return Err(CheckpointError::NoBase(group)),
            None => self.new_index(group)?,
        };
        index.options.bytes_min = if self.budget.is_tight() || index.chunks.len() >= LONG_CHUNKS {
            self.options.bytes_min.min(TIGHT_BYTES_MIN)
        } else {
            self.options.bytes_min
        };
        let (first_new, last) = (index.next_file, index.active_file.clone());
        let written = index.write_payloads(delta).and_then(|(rows, stored)| {
            write_rows(rows)?;
            Ok(stored)
        });
        let written = written.map_err(|error| match error {
            // Without a checkpoint, the repair task cannot find the damaged payload.
            CheckpointError::Unrepaired(reason) if !has_base => CheckpointError::Unreadable(reason),
            error => error,
        });
        if let Err(CheckpointError::Full(_) | CheckpointError::Unrepaired(_)) = &written {
            index.remove_from(first_new)?;
            self.roll_back(group)?;
            last.map_or(Ok(()), ActiveFile::truncate)?;
        }
        Ok(PendingCheckpoint { group, index, stored: written? })
    }

    /// Finishes a write whose rows are durable.
    fn finish_write(
        &self,
        mut begun: PendingCheckpoint,
    ) -> Result<PayloadLocations, CheckpointError> {
        self.remove_unreferenced(begun.group, &mut begun.index)?;
        self.indexes.lock().insert(begun.group, begun.index);
        Ok(begun.stored)
    }

    /// Rolls back a write that ran out of space or met damage, and frees its payloads.
    fn roll_back(&self, group: GroupId) -> Result<(), CheckpointError> {
        if self.keeps_files(group) {
            return Ok(());
        }
        let others = self.files_of_staged(group);
        let (index, is_base) = match self.rows.load(group)? {
            Some(checkpoint) => (self.new_index(group)?.load(checkpoint)?.0, true),
            None => (self.new_index(group)?, false),
        };
        // The load may have just set the checkpoint aside. Its files are then unknown, and the
        // loaded state may be too old as a base for deltas.
        if self.keeps_files(group) {
            return Ok(());
        }
        index.remove_orphans(&others)?;
        if is_base {
            self.indexes.lock().insert(group, index);
        }
        Ok(())
    }
}
