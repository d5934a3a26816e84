//! Compacts a checkpoint file that has more dead bytes than live ones.
//!
//! Deltas are only appended, so overwritten and deleted rows pile up and slow down each load.
//! Compaction copies the live rows to a new file, the group's next generation.

use std::sync::Arc;

use super::CheckpointDirectory;
use super::draft::{CheckpointDraft, OpenCheckpoint};
use super::format::CheckpointRecord;
use super::read::CheckpointReadError;
use super::records::{CheckpointScanner, NextRecord};
use crate::store::{CheckpointError, files};
use crate::types::GroupId;

/// A file is compacted at this multiple of its live bytes.
const BYTES_PER_LIVE_BYTE_MAX: u64 = 2;

impl OpenCheckpoint {
    /// Whether compaction is worthwhile. Over a file's life it costs at most a second write of each
    /// row.
    pub(super) fn is_mostly_dead(&self, dir: &CheckpointDirectory) -> bool {
        let bytes = self.tail.record_bytes();
        let overhead = self.index.rows() * dir.cipher.overhead_bytes() as u64;
        bytes > dir.options.compact_bytes_min
            && bytes > BYTES_PER_LIVE_BYTE_MAX.saturating_mul(self.index.live_bytes() + overhead)
    }
}

impl CheckpointDirectory {
    /// Copies the live rows into a new file. It streams them, so their values are never all in
    /// memory.
    pub(super) fn rewrite(
        &self,
        group: GroupId,
        old: &OpenCheckpoint,
        generation: u64,
    ) -> Result<OpenCheckpoint, CheckpointError> {
        let path = files::rows(&self.directory, group, old.commit.generation);
        let mut draft = CheckpointDraft::begin(self, group)?;
        let copied = (|| {
            let mut records =
                CheckpointScanner::open(&path, Arc::clone(old.tail.file()), &self.cipher, group)?;
            while records.position() < old.tail.end() {
                match records.next()? {
                    NextRecord::Record(position, CheckpointRecord::Put { key, value }) => {
                        if old.index.is_live(self.fingerprints.of(key), position) {
                            draft.put(self, key, value)?;
                        }
                    }
                    NextRecord::Record(..) => {}
                    NextRecord::Nothing { position } => {
                        let reason = format!("{} at byte {position}", path.display());
                        return Err(CheckpointReadError::Damaged(reason));
                    }
                }
            }
            Ok(())
        })();
        match copied {
            Ok(()) => draft.finish(self, generation, &old.commit.header),
            Err(CheckpointReadError::Rejected(error)) => Err(draft.abandon_after(self, error)),
            // Data that was just written is missing, so the disk cannot be trusted.
            Err(CheckpointReadError::Damaged(reason)) => Err(CheckpointError::Failed(reason)),
        }
    }
}
