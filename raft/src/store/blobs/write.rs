//! Appends payloads to a group's active file, and compacts files that are nearly empty.
//!
//! Payloads are written in chunks: the records of neighbouring messages, then two copies of the
//! list that locates them. A file can be removed only when none of its messages is live. So the
//! last few live payloads of an old file are moved to the active one.

use std::collections::BTreeMap;
use std::sync::Arc;

use prost::Message as _;

use super::chunks::ChunkEntry;
use super::files::{self, failed};
use super::index::{BlobIndex, PayloadLocations, read_list};
use super::remains;
use super::segments::ClaimedExtents;
use crate::env::DiskFile;
use crate::machine::row::numbered_key;
use crate::machine::{
    BitSet, ChunkSummary, ChunkWriter, Delta, MessageRow, PayloadChunk, StateRow, StoredPayload,
    tables,
};
use crate::store::CheckpointError;

/// A chunk ends with the payload that reaches this size, because it is assembled in memory.
pub(super) const CHUNK_BYTES_MAX: u64 = 4 << 20;
/// A file is compacted when less than one in this many of its payloads is live.
const SPARSE_SHARE: u64 = 8;
/// The share for blocks of time series, whose last live blocks may stay for a year.
const SPARSE_SHARE_OF_POINTS: u64 = 2;
/// A file with more live payloads than this is not compacted.
const MOVED_MAX: u64 = 16 * 1024;
/// The limit on unsynced bytes. More would delay the WAL's syncs.
const UNSYNCED_BYTES_MAX: u64 = 2 << 20;
/// A larger summary is left out of the row. Many message group names can make it that large.
const SUMMARY_BYTES_MAX: usize = 8 << 10;

impl BlobIndex {
    /// Writes new messages in chunks, in the order of their sequences.
    pub(super) fn add(
        &mut self,
        messages: Vec<(u64, MessageRow)>,
        rows: &mut Delta,
    ) -> Result<PayloadLocations, CheckpointError> {
        let mut placed = PayloadLocations::new();
        let traced = messages.iter().filter(|(_, message)| !message.origins().is_empty());
        let traced: Vec<_> = traced.cloned().collect();
        let claimed = self.claim(&traced)?;
        let mut messages = messages.into_iter().peekable();
        while let Some((first, _)) = messages.peek() {
            let (first, span) = (*first, self.options.chunk_span);
            let mut chunk = Vec::new();
            let mut with_row = BitSet::default();
            let mut bytes = 0;
            while let Some((sequence, message)) =
                messages.next_if(|(sequence, _)| sequence - first < span && bytes < CHUNK_BYTES_MAX)
            {
                bytes += message.approximate_bytes();
                if let Some(history) = message.encode_history() {
                    with_row.set(sequence - first, true);
                    let key = numbered_key(tables::MESSAGES, sequence);
                    rows.puts.push(StateRow::from((key, history)));
                }
                chunk.push((sequence, message));
            }
            placed.extend(self.add_chunk(first, &chunk, with_row, &claimed)?);
        }
        if let Some(last) = &mut self.active_file {
            last.claimed_bytes += claimed.bytes();
        }
        Ok(placed)
    }

    pub(super) fn add_chunk(
        &mut self,
        first: u64,
        messages: &[(u64, MessageRow)],
        with_row: BitSet,
        claimed: &ClaimedExtents,
    ) -> Result<PayloadLocations, CheckpointError> {
        // The claim is valid only for this file, so let the file grow further.
        let factor = if claimed.is_empty() { 1 } else { 2 };
        let mut last = self.take_active_file(self.options.file_bytes * factor)?;
        let start = u32::try_from(last.end).expect("a file is far smaller than 4 GiB");
        let mut chunk = ChunkWriter::default();
        let mut live = BitSet::default();
        for message @ (sequence, _) in messages {
            let added = claimed.add(&mut chunk, message, &last, start);
            added.map_err(files::copy_error)?;
            live.set(sequence - first, true);
        }
        let (records, list, placed) = chunk.finish();
        last.append(&records)?;
        let entry =
            ChunkEntry { live, with_row, ..last.append_list(&list, messages.len() as u64)? };
        self.chunks.insert(first, entry);
        self.active_file = Some(last);
        Ok(placed)
    }

    /// Adds summaries to the rows of untouched chunks, so that a load need not read their lists.
    pub(super) fn summarise(&mut self) {
        if self.has_blocks || self.has_points {
            return;
        }
        for entry in self.chunks.changed() {
            if entry.live.count() == entry.payloads
                && entry.with_row.count() == 0
                && let Ok(list) = read_list(&*self.handles[&entry.file], entry)
                && let Ok(summary) = ChunkSummary::of_list(&list)
                && summary.encoded_len() <= SUMMARY_BYTES_MAX
            {
                entry.summary = summary.encode_to_vec().into();
            }
        }
    }

    /// Moves the live payloads out of nearly empty files. Chunks are not merged, because they could
    /// overlap others.
    ///
    /// Blocks of stream records are not moved. They expire in order, so their file is soon empty.
    pub(super) fn compact_sparse_files(&mut self) -> Result<PayloadLocations, CheckpointError> {
        if self.has_blocks && !self.has_points {
            return Ok(PayloadLocations::new());
        }
        let last = self.active_file.as_ref().map(|last| last.number);
        let files = self.chunks.files();
        let share = if self.has_points { SPARSE_SHARE_OF_POINTS } else { SPARSE_SHARE };
        let sparse = |file: u64| {
            let (payloads, live) = files[&file];
            Some(file) != last && live > 0 && live * share < payloads && live <= MOVED_MAX
        };
        let remains = self.chunks.iter().filter(|(_, entry)| sparse(entry.file));
        let remains: Vec<(u64, ChunkEntry)> =
            remains.map(|(first, entry)| (first, entry.clone())).collect();
        let mut placed = PayloadLocations::new();
        for (first, entry) in remains.into_iter().filter(|(_, entry)| entry.live.count() > 0) {
            let file = self.handles[&entry.file].clone();
            // A damaged chunk stays until it is repaired.
            let Ok(list) = read_list(&*file, &entry) else {
                continue;
            };
            let chunk = PayloadChunk {
                list,
                run: None,
                summary: None,
                file,
                first,
                live: entry.live,
                histories: BTreeMap::new(),
            };
            let messages: Result<Vec<_>, _> = chunk.rows().collect();
            let messages =
                messages.map_err(|error| CheckpointError::Unreadable(error.to_string()))?;
            let stored = messages.iter().filter_map(|(_, message)| message.stored().cloned());
            if StoredPayload::check(&stored.collect::<Vec<_>>()).is_err() {
                continue;
            }
            // Keep `first` even if that message is gone, so that the chunk's order and key stay.
            self.chunks.remove(first);
            placed.extend(self.add_chunk(
                first,
                &messages,
                entry.with_row,
                &ClaimedExtents::default(),
            )?);
        }
        Ok(placed)
    }

    /// The file that the next chunk goes to. A new one is started at `file_bytes`.
    pub(super) fn take_active_file(
        &mut self,
        file_bytes: u64,
    ) -> Result<ActiveFile, CheckpointError> {
        if self.active_file.as_ref().is_some_and(|last| last.end + last.claimed_bytes >= file_bytes)
        {
            self.sync()?;
            self.active_file = None;
        }
        if let Some(last) = self.active_file.take() {
            return Ok(last);
        }
        let (number, file) = loop {
            let number = self.next_file;
            self.next_file += 1;
            if let Some(file) = files::create(&self.files, &self.cipher, &self.directory, number)? {
                break (number, file);
            }
        };
        self.handles.insert(number, file.clone());
        let alignment = self.cipher.write_alignment();
        Ok(ActiveFile {
            number,
            file,
            end: files::START.next_multiple_of(alignment),
            claimed_bytes: 0,
            alignment,
            unsynced: 0,
        })
    }

    pub(super) fn sync(&mut self) -> Result<(), CheckpointError> {
        match &mut self.active_file {
            Some(last) => last.sync(),
            None => Ok(()),
        }
    }
}

/// The file that chunks are added to.
#[derive(Clone)]
pub(super) struct ActiveFile {
    pub(super) number: u64,
    pub(super) file: Arc<dyn DiskFile>,
    pub(super) end: u64,
    /// The bytes that its recipes keep in log segments. They count towards its size.
    claimed_bytes: u64,
    /// Writes start at multiples of this.
    alignment: u64,
    pub(super) unsynced: u64,
}

impl ActiveFile {
    pub(super) fn append(&mut self, bytes: &[u8]) -> Result<(), CheckpointError> {
        let written = self.file.write_all_at(bytes, self.end);
        written.map_err(failed)?;
        self.end += (bytes.len() as u64).next_multiple_of(self.alignment);
        self.unsynced += bytes.len() as u64;
        if self.unsynced >= UNSYNCED_BYTES_MAX {
            self.sync()?;
        }
        Ok(())
    }

    /// Appends a chunk's list twice, because no other replica has it.
    pub(super) fn append_list(
        &mut self,
        list: &[u8],
        payloads: u64,
    ) -> Result<ChunkEntry, CheckpointError> {
        let list_at = self.end + remains::FRAME_BYTES as u64;
        self.append(&[&remains::frame(list_at, list)[..], list].concat())?;
        // The second copy replaces a damaged first one. An encrypted file has padding before it.
        let copy_at = self.end;
        self.append(list)?;
        Ok(ChunkEntry::new(self.number, [list_at, copy_at], list, payloads))
    }

    /// Frees what a failed write has appended after `end`. That write may have taken the disk's
    /// last free bytes, which the next checkpoint needs.
    pub(super) fn truncate(self) -> Result<(), CheckpointError> {
        self.file.allocate(self.end).map_err(failed)?;
        self.file.sync_data().map_err(failed)
    }

    pub(super) fn sync(&mut self) -> Result<(), CheckpointError> {
        if std::mem::take(&mut self.unsynced) > 0 {
            let synced = self.file.sync_data();
            // After any failure, the disk's contents are unknown.
            synced.map_err(|error| CheckpointError::Failed(format!("a payload file: {error}")))?;
        }
        Ok(())
    }
}
