//! One open segment file of the log, with its reads, writes and syncs.
//!
//! The writer appends batches through this type, and groups read single entries back.
//! `LogSegment::write` contains the sync that makes an entry or a vote durable.

use std::ops::Range;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};

use bytes::Bytes;
use raft_env::DiskFile;
use raft_env::encryption::Cipher;
use raft_types::planted::{PlantedBug, planted};

use super::entries::WalLocation;
use super::error::WalError;
use super::format::{
    BATCH_HEADER_BYTES, RECORD_HEADER_BYTES, RecordError, RecordKind, SegmentHeader, decode_record,
    salt,
};
use super::retention::SegmentUsage;

/// A segment in use.
pub(super) struct LogSegment {
    pub(super) header: SegmentHeader,
    pub(super) salt: u32,
    pub(super) path: PathBuf,
    pub(super) file: Arc<dyn DiskFile>,
    /// Whether the file is known to have held another segment. It then needs no zeros.
    pub(super) is_recycled: bool,
    pub(super) usage: SegmentUsage,
    /// Where its durable batches end.
    pub(super) written_bytes: AtomicU64,
    /// The valid bytes of its outline.
    pub(super) outline_bytes: AtomicU64,
    is_damaged: AtomicBool,
}

impl LogSegment {
    pub(super) fn new(header: SegmentHeader, path: PathBuf, file: Arc<dyn DiskFile>) -> LogSegment {
        LogSegment {
            header,
            salt: salt(header.log, header.sequence),
            path,
            file,
            is_recycled: false,
            usage: SegmentUsage::default(),
            written_bytes: AtomicU64::new(0),
            outline_bytes: AtomicU64::new(0),
            is_damaged: AtomicBool::new(false),
        }
    }

    pub(super) fn sequence(&self) -> u64 {
        self.header.sequence
    }

    pub(super) fn capacity(&self) -> u64 {
        self.header.capacity
    }

    pub(super) fn is_damaged(&self) -> bool {
        self.is_damaged.load(Ordering::Relaxed)
    }

    /// Retires the segment (`damage.rs`). Returns whether this is its first known damage.
    pub(super) fn note_damage(&self, error: &WalError) -> bool {
        let is_first_damage = !self.is_damaged.swap(true, Ordering::Relaxed);
        if is_first_damage {
            tracing::error!(%error, "retiring a damaged segment of the log; check the disk");
        }
        is_first_damage
    }

    /// Reads the entry at `location`, and verifies its checksum, group, index and fingerprint.
    pub(super) fn read_entry(
        &self,
        cipher: &Cipher,
        [group, index]: [u64; 2],
        location: WalLocation,
    ) -> Result<Bytes, WalError> {
        let end = RECORD_HEADER_BYTES + location.body_bytes as usize;
        let mut record = vec![0; end + cipher.overhead_bytes()];
        let offset = u64::from(location.offset);
        self.read(&mut record, offset)?;
        let header =
            decode_record(&mut record, cipher, self.salt).map_err(|error| match error {
                RecordError::Decrypt => WalError::Decrypt { path: self.path.clone(), offset },
                RecordError::Invalid(reason) => WalError::damaged(&self.path, offset, reason),
                RecordError::Kind(kind) => {
                    WalError::damaged(&self.path, offset, format!("kind {kind}"))
                }
            })?;
        let body = Bytes::from(record).slice(RECORD_HEADER_BYTES..end);
        if (header.kind, header.group, header.index) != (RecordKind::Entry, group, index)
            || !location.matches_body(&body)
        {
            let reason = format!("entry {index} of group {group} was here");
            return Err(WalError::damaged(&self.path, offset, reason));
        }
        Ok(body)
    }

    pub(super) fn read(&self, buffer: &mut [u8], offset: u64) -> Result<(), WalError> {
        self.file
            .read_exact_at(buffer, offset)
            .map_err(|error| WalError::io("read", &self.path, error))
    }

    /// Writes `bytes` and syncs the file.
    pub(super) fn write(&self, bytes: &[u8], offset: u64) -> Result<(), WalError> {
        if planted(PlantedBug::AckBeforeSync) {
            self.sync()?;
            return self.write_unsynced(bytes, offset);
        }
        self.write_unsynced(bytes, offset)?;
        self.sync()
    }

    pub(super) fn write_unsynced(&self, bytes: &[u8], offset: u64) -> Result<(), WalError> {
        self.file
            .write_all_at(bytes, offset)
            .map_err(|error| WalError::io("write", &self.path, error))
    }

    /// Rewrites the header and `batch` in place. After a failed sync, the page cache may hold clean
    /// pages that the disk lacks.
    pub(super) fn rewrite(&self, batch: Range<u64>) -> Result<(), WalError> {
        self.write_unsynced(&self.header.encode(), 0)?;
        let length = self.file.len().map_err(|error| WalError::io("measure", &self.path, error))?;
        // A batch's padding may be beyond the end of a file that was cut off.
        let mut bytes = vec![0; batch.end.min(length).saturating_sub(batch.start) as usize];
        self.read(&mut bytes, batch.start)?;
        self.write_unsynced(&bytes, batch.start)
    }

    pub(super) fn sync(&self) -> Result<(), WalError> {
        self.file.sync_data().map_err(|error| WalError::io("sync", &self.path, error))
    }

    /// Durably erases the batch header at `offset`, so that no later recovery finds a batch there.
    pub(super) fn wipe_batch(&self, offset: u64) -> Result<(), WalError> {
        self.write(&[0; BATCH_HEADER_BYTES], offset)
    }
}
