//! A run describes many consecutive blocks in a payload file, in constant memory.
//!
//! A chunk (`chunk.rs`) has a list with the offset of each payload. A video stream has too many
//! blocks to keep those lists in memory. A run keeps only the list's location and checksum. In
//! return, each read of a block fetches the list first.

use std::io;
use std::ops::Range;
use std::sync::Arc;

use bytes::Bytes;
use raft_types::{DiskFile, Millis};

use super::chunk::{ENTRY_BYTES, damaged, read_list_entry};
use super::payload::{PayloadLabel, StoredPayload};
use super::ring::NUMBERS_END;
use super::row::LoadError;

/// Consecutive blocks in one file.
pub struct BlockRun {
    file: Arc<dyn DiskFile>,
    pub(super) list_at: u64,
    list_checksum: u32,
    /// The numbers of all blocks in the file's list. The oldest may have been dropped since.
    pub(super) numbers: Range<u64>,
    /// The total size of the blocks' records.
    pub(super) bytes: u64,
    record_bytes_max: u32,
}

impl BlockRun {
    /// Describes the chunk whose `list` is in `file` at `list_at`.
    ///
    /// # Errors
    /// If the list does not have consecutive blocks from `first` on.
    pub fn new(
        file: Arc<dyn DiskFile>,
        first: u64,
        list_at: u64,
        mut list: Bytes,
    ) -> Result<Arc<BlockRun>, LoadError> {
        let mut run = BlockRun {
            file,
            list_at,
            list_checksum: crc32c::crc32c(&list),
            numbers: first..first,
            bytes: 0,
            record_bytes_max: 0,
        };
        while run.numbers.is_empty() || !list.is_empty() {
            let (number, _, _, length, group) = read_list_entry(&mut list)?;
            if number != run.numbers.end || number >= NUMBERS_END || group != 0 {
                return Err(damaged());
            }
            run.numbers.end += 1;
            run.bytes += u64::from(length);
            run.record_bytes_max = run.record_bytes_max.max(length);
        }
        Ok(Arc::new(run))
    }

    /// Returns a handle for reading one block.
    ///
    /// # Panics
    /// If the run has no such block.
    pub fn block(self: &Arc<BlockRun>, number: u64) -> StoredPayload {
        assert!(self.numbers.contains(&number), "the run lacks block {number}");
        StoredPayload {
            file: self.file.clone(),
            at: u32::try_from(number - self.numbers.start).expect("a list is smaller than 4 GiB"),
            length: self.record_bytes_max,
            sent: Millis(0),
            label: PayloadLabel::Run(Some(self.clone())),
        }
    }

    /// Reads the list from the file, and returns the location of the block at `index`.
    pub(super) fn locate(&self, index: u32) -> io::Result<StoredPayload> {
        let invalid = || io::Error::new(io::ErrorKind::InvalidData, damaged().to_string());
        let bytes = (self.numbers.end - self.numbers.start) as usize * ENTRY_BYTES;
        let is_valid = |list: &[u8]| crc32c::crc32c(list) == self.list_checksum;
        let list = self.file.read_valid(self.list_at, bytes, &is_valid)?;
        let mut rest = Bytes::from(list).slice(index as usize * ENTRY_BYTES..);
        let (_, sent, at, length, _) = read_list_entry(&mut rest).map_err(|_| invalid())?;
        Ok(StoredPayload {
            file: self.file.clone(),
            at,
            length,
            sent,
            label: PayloadLabel::of_group(""),
        })
    }
}
