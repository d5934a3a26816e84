//! Compacts a checkpoint file that has more dead bytes than live ones.
//!
//! Deltas are only appended, so overwritten and deleted rows pile up and slow down each load.
//! Compaction copies the live rows to a new file, the group's next generation.

use std::sync::Arc;

use super::Place;
use super::draft::{Draft, Open};
use super::format::Record;
use super::read::ReadError;
use super::records::{Next, Records};
use crate::store::{StoreError, files};
use crate::types::GroupId;

/// A file is compacted at this multiple of its live bytes.
const BYTES_PER_LIVE_BYTE_MAX: u64 = 2;

impl Open {
    /// Whether compaction is worthwhile. Over a file's life it costs at most a second write of each
    /// row.
    pub(super) fn is_mostly_dead(&self, place: &Place) -> bool {
        let bytes = self.tail.record_bytes();
        let overhead = self.index.rows() * place.cipher.overhead_bytes() as u64;
        bytes > place.options.compact_bytes_min
            && bytes > BYTES_PER_LIVE_BYTE_MAX.saturating_mul(self.index.live_bytes() + overhead)
    }
}

impl Place {
    /// Copies the live rows into a new file. It streams them, so their values are never all in
    /// memory.
    pub(super) fn rewrite(
        &self,
        group: GroupId,
        old: &Open,
        generation: u64,
    ) -> Result<Open, StoreError> {
        let path = files::rows(&self.directory, group, old.commit.generation);
        let mut draft = Draft::begin(self, group)?;
        let copied = (|| {
            let mut records =
                Records::open(&path, Arc::clone(old.tail.file()), &self.cipher, group)?;
            while records.position() < old.tail.end() {
                match records.next()? {
                    Next::Record(position, Record::Put { key, value }) => {
                        if old.index.is_live(self.fingerprints.of(key), position) {
                            draft.put(self, key, value)?;
                        }
                    }
                    Next::Record(..) => {}
                    Next::Nothing { position } => {
                        let reason = format!("{} at byte {position}", path.display());
                        return Err(ReadError::Damaged(reason));
                    }
                }
            }
            Ok(())
        })();
        match copied {
            Ok(()) => draft.finish(self, generation, &old.commit.header),
            Err(ReadError::Rejected(error)) => Err(draft.given_up(self, error)),
            // Data that was just written is missing, so the disk cannot be trusted.
            Err(ReadError::Damaged(reason)) => Err(StoreError::Failed(reason)),
        }
    }
}
