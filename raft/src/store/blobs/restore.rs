//! Rewrites the lost chunks of a closed replica, with payloads fetched from other replicas.
//!
//! A chunk is a range of messages whose payloads were written together, with a list that locates
//! them. It is lost with its file, or with both copies of its list. Its row still says which
//! payloads it had. Each chunk goes to a new file and is committed alone, so an interruption loses
//! little.

use bytes::Bytes;

use super::BlobStore;
use super::chunks::{self, ChunkEntry, ChunkTable};
use super::index::{BlobIndex, read_list};
use super::segments::ClaimedExtents;
use super::write::ActiveFile;
use crate::machine::{Delta, MessageRow};
use crate::store::CheckpointError;
use crate::types::GroupId;

/// The lost chunks of a checkpoint, and the one that is being written. Calls block.
pub(crate) struct ChunkRestorer {
    group: GroupId,
    pub(crate) header: Bytes,
    /// The lost chunks, newest first. The last element is the current chunk.
    lost: Vec<(u64, ChunkEntry)>,
    /// An index that holds only the written part of the current chunk.
    index: BlobIndex,
    /// The current chunk's payloads that are not written yet.
    waiting: Vec<(u64, MessageRow)>,
    /// The next file number and the active file before the current chunk, for a rollback.
    before: (u64, Option<ActiveFile>),
}

impl BlobStore {
    /// Reads every list of a closed replica's checkpoint. `None` if no chunk is lost.
    pub(crate) fn lost_chunks(
        &self,
        group: GroupId,
    ) -> Result<Option<ChunkRestorer>, CheckpointError> {
        self.indexes.lock().remove(&group);
        let Some(checkpoint) = self.rows.load(group)? else {
            return Ok(None);
        };
        let (mut index, mut lost, mut open) = (self.new_index(group)?, Vec::new(), (0, None));
        for (first, entry) in chunks::in_rows(&checkpoint.rows) {
            // An absent file may be put back, so its number must not be reused.
            index.next_file = index.next_file.max(entry.file.saturating_add(1));
            if open.0 != entry.file {
                open = (entry.file, self.open_unreported(group, entry.file));
            }
            if open.1.as_ref().is_none_or(|file| read_list(&**file, &entry).is_err()) {
                lost.push((first, entry));
            }
        }
        lost.reverse();
        let (header, before) = (checkpoint.header, (index.next_file, None));
        let restoring = ChunkRestorer { group, header, lost, index, waiting: Vec::new(), before };
        Ok(Some(restoring).filter(|restoring| !restoring.lost.is_empty()))
    }
}

impl ChunkRestorer {
    /// The payloads that the next chunk needs, in order, and whether it is a run.
    pub(crate) fn next(&self) -> Option<(Vec<u64>, bool)> {
        self.lost.last().map(|(first, entry)| (entry.numbers(*first), entry.is_run))
    }

    /// Whether a message of the current chunk has its own row, to which other rows may refer.
    pub(crate) fn has_row(&self, number: u64) -> bool {
        self.lost.last().is_some_and(|(first, entry)| entry.with_row.contains(number - first))
    }

    /// Adds payloads to the current chunk. A run may be large, so its payloads are written at once.
    pub(crate) fn add(&mut self, payloads: Vec<(u64, MessageRow)>) -> Result<(), CheckpointError> {
        if self.lost.last().is_some_and(|(_, entry)| entry.is_run) {
            self.index.add_runs(&payloads)?;
        } else {
            self.waiting.extend(payloads);
        }
        Ok(())
    }

    /// Durably replaces the chunk by the payloads that were added.
    pub(crate) fn commit(&mut self, store: &BlobStore) -> Result<(), CheckpointError> {
        let Some((first, entry)) = self.lost.pop() else {
            return Ok(());
        };
        let payloads = std::mem::take(&mut self.waiting);
        if !payloads.is_empty() {
            self.index.add_chunk(first, &payloads, entry.with_row, &ClaimedExtents::default())?;
        }
        self.index.sync()?;
        let (_, puts) = std::mem::take(&mut self.index.chunks).take_changes(false);
        let rows = Delta { clear: false, deletes: vec![chunks::key(first)], puts };
        store.rows.write(self.group, self.header.clone(), rows)?;
        self.before = (self.index.next_file, self.index.active_file.clone());
        Ok(())
    }

    /// Gives up the current chunk, and frees what was written of it.
    pub(crate) fn skip(&mut self) -> Result<(), CheckpointError> {
        self.lost.pop();
        self.waiting.clear();
        self.index.chunks = ChunkTable::default();
        let (first_new, last) = self.before.clone();
        self.index.remove_from(first_new)?;
        self.index.active_file.clone_from(&last);
        last.map_or(Ok(()), ActiveFile::truncate)
    }
}
