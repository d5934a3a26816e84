//! A group's chunks, and which of their messages are still live.
//!
//! A chunk is a range of neighbouring messages whose payloads were written to a file together,
//! followed by a *list* that locates them. One checkpoint row describes each chunk. Deleting a
//! message only clears a bit in that row, so a payload file is never changed in place.

use std::collections::BTreeMap;

use bytes::Bytes;
use prost::Message as _;

use crate::env::DiskFile;
use crate::machine::row::{number_in_key, numbered_key};
use crate::machine::{BitSet, StateRow, tables};

/// The location of a chunk's list, and the state of its messages.
#[derive(Clone, Debug, Default)]
pub(super) struct ChunkEntry {
    /// The number of its file.
    pub(super) file: u64,
    /// The offset, length and CRC-32C of its list.
    pub(super) list_at: u64,
    pub(super) list_bytes: u32,
    pub(super) list_checksum: u32,
    /// The offset of the list's second copy.
    pub(super) copy_at: u64,
    /// How many payloads it was written with.
    pub(super) payloads: u64,
    /// A bitmap of the live messages, by their offset from the chunk's first sequence number.
    pub(super) live: BitSet,
    /// The live messages that have their own row, with their delivery history.
    pub(super) with_row: BitSet,
    /// Whether it is a run of blocks (`runs.rs`).
    pub(super) is_run: bool,
    /// The encoded summary of the list. It is set only while the row is written or loaded.
    pub(super) summary: Bytes,
    /// Whether its row has to be written again.
    pub(super) changed: bool,
}

#[derive(Clone, PartialEq, prost::Message)]
struct ChunkRecord {
    #[prost(uint64, tag = "1")]
    file: u64,
    #[prost(uint64, tag = "2")]
    list_at: u64,
    #[prost(uint32, tag = "3")]
    list_bytes: u32,
    #[prost(fixed32, tag = "4")]
    list_checksum: u32,
    #[prost(uint64, tag = "15")]
    copy_at: u64,
    #[prost(uint64, tag = "5")]
    payloads: u64,
    #[prost(bytes = "bytes", tag = "6")]
    live: Bytes,
    #[prost(bytes = "bytes", tag = "7")]
    with_row: Bytes,
    #[prost(bool, tag = "8")]
    is_run: bool,
    #[prost(bytes = "bytes", tag = "12")]
    summary: Bytes,
}

/// All chunks of a group, by their first sequence. They do not overlap.
#[derive(Default)]
pub(super) struct ChunkTable {
    by_first: BTreeMap<u64, ChunkEntry>,
}

impl ChunkTable {
    pub(super) fn iter(&self) -> impl Iterator<Item = (u64, &ChunkEntry)> {
        self.by_first.iter().map(|(first, entry)| (*first, entry))
    }

    pub(super) fn len(&self) -> usize {
        self.by_first.len()
    }

    pub(super) fn iter_mut(&mut self) -> impl Iterator<Item = (u64, &mut ChunkEntry)> {
        self.by_first.iter_mut().map(|(first, entry)| (*first, entry))
    }

    pub(super) fn insert(&mut self, first: u64, entry: ChunkEntry) {
        self.by_first.insert(first, entry);
    }

    pub(super) fn remove(&mut self, first: u64) -> Option<ChunkEntry> {
        self.by_first.remove(&first)
    }

    /// Returns the chunk of a live message, with the chunk's first sequence number.
    pub(super) fn find_live(&mut self, sequence: u64) -> Option<(u64, &mut ChunkEntry)> {
        let (first, entry) = self.by_first.range_mut(..=sequence).next_back()?;
        let number = sequence - first;
        entry.live.contains(number).then_some((*first, entry))
    }

    /// The chunks whose rows have to be written again.
    pub(super) fn changed(&mut self) -> impl Iterator<Item = &mut ChunkEntry> {
        self.by_first.values_mut().filter(|entry| entry.changed)
    }

    /// Removes empty chunks. Returns the keys of their rows, and the rows of changed chunks.
    ///
    /// With `by_file`, an empty chunk stays until its file is empty. [`ChunkTable::files`] then
    /// counts all dead payloads.
    pub(super) fn take_changes(&mut self, by_file: bool) -> (Vec<Bytes>, Vec<StateRow>) {
        let files = by_file.then(|| self.files());
        let (mut deletes, mut puts) = (Vec::new(), Vec::new());
        self.by_first.retain(|first, entry| {
            let is_live = match &files {
                Some(files) => files[&entry.file].1 > 0,
                None => entry.live.count() > 0,
            };
            if !is_live {
                deletes.push(key(*first));
            } else if std::mem::take(&mut entry.changed) {
                puts.push(entry.row(*first));
            }
            is_live
        });
        (deletes, puts)
    }

    /// Maps each file to the number of its chunks' payloads, and how many of those are live.
    pub(super) fn files(&self) -> BTreeMap<u64, (u64, u64)> {
        let mut files = BTreeMap::new();
        for entry in self.by_first.values() {
            let (payloads, live): &mut (u64, u64) = files.entry(entry.file).or_default();
            *payloads += entry.payloads;
            *live += entry.live.count();
        }
        files
    }
}

/// The key of a chunk's row.
pub(super) fn key(first: u64) -> Bytes {
    numbered_key(tables::CHUNKS, first)
}

impl ChunkEntry {
    /// The numbers of its live payloads, if it begins at `first`.
    pub(super) fn numbers(&self, first: u64) -> Vec<u64> {
        self.live.iter().map(|offset| first + offset).collect()
    }

    /// The offsets of its list's copies.
    pub(super) fn lists(&self) -> impl Iterator<Item = u64> {
        [self.list_at, self.copy_at].into_iter()
    }

    /// Reads and verifies the copy of the list at offset `at`.
    pub(super) fn read_list_at(&self, file: &dyn DiskFile, at: u64) -> std::io::Result<Vec<u8>> {
        let is_valid = |list: &[u8]| crc32c::crc32c(list) == self.list_checksum;
        file.read_valid(at, self.list_bytes as usize, &is_valid)
    }

    /// Creates a chunk whose row is not written yet. The caller must set its live payloads.
    pub(super) fn new(
        file: u64,
        [list_at, copy_at]: [u64; 2],
        list: &[u8],
        payloads: u64,
    ) -> ChunkEntry {
        ChunkEntry {
            file,
            list_at,
            copy_at,
            list_bytes: u32::try_from(list.len()).expect("a list is far smaller than 4 GiB"),
            list_checksum: crc32c::crc32c(list),
            payloads,
            changed: true,
            ..ChunkEntry::default()
        }
    }

    fn row(&mut self, first: u64) -> StateRow {
        let record = ChunkRecord {
            file: self.file,
            list_at: self.list_at,
            list_bytes: self.list_bytes,
            list_checksum: self.list_checksum,
            copy_at: self.copy_at,
            payloads: self.payloads,
            live: Bytes::copy_from_slice(self.live.as_bytes()),
            with_row: Bytes::copy_from_slice(self.with_row.as_bytes()),
            is_run: self.is_run,
            summary: std::mem::take(&mut self.summary),
        };
        StateRow::from((key(first), Bytes::from(record.encode_to_vec())))
    }

    /// The chunk that a row's value describes.
    pub(super) fn decode(value: Bytes) -> Result<ChunkEntry, String> {
        let record = ChunkRecord::decode(value).map_err(|error| error.to_string())?;
        Ok(ChunkEntry {
            file: record.file,
            list_at: record.list_at,
            list_bytes: record.list_bytes,
            list_checksum: record.list_checksum,
            copy_at: record.copy_at,
            payloads: record.payloads,
            live: BitSet::from_bytes(&record.live),
            with_row: BitSet::from_bytes(&record.with_row),
            is_run: record.is_run,
            summary: record.summary,
            changed: false,
        })
    }
}

/// The chunks that a checkpoint's rows describe, by their first sequence.
pub(super) fn in_rows(rows: &[(Bytes, Bytes)]) -> impl Iterator<Item = (u64, ChunkEntry)> {
    let rows = rows.iter().filter(|(key, _)| key.first() == Some(&tables::CHUNKS));
    rows.filter_map(|(key, row)| {
        Some((number_in_key(key).ok()?, ChunkEntry::decode(row.clone()).ok()?))
    })
}
