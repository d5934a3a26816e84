//! Appends records to a checkpoint file through a buffer.
//!
//! A large checkpoint is synced every 2 MiB, so that it never delays the log's syncs for long. A
//! failed write may mean only a full disk, but a failed sync always fails the store.

use std::io;
use std::sync::Arc;

use super::format::{self, CheckpointRecord, FileId, HEAD_BYTES};
use super::index::FILE_BYTES_MAX;
use crate::env::DiskFile;
use crate::env::encryption::Cipher;
use crate::store::CheckpointError;

/// The buffer is written at this size.
const BUFFER_BYTES: usize = 256 << 10;
/// The limit on unsynced bytes. More would delay the WAL's syncs.
const UNSYNCED_BYTES_MAX: u64 = 2 << 20;

/// The writer at the end of a checkpoint file.
pub(super) struct RecordAppender {
    file: Arc<dyn DiskFile>,
    cipher: Cipher,
    id: FileId,
    /// The bytes written; the buffer follows them.
    written: u64,
    unsynced: u64,
    buffer: Vec<u8>,
}

impl RecordAppender {
    /// Starts an empty file, with its head in the buffer.
    pub(super) fn begin(file: Arc<dyn DiskFile>, cipher: Cipher, id: FileId) -> RecordAppender {
        RecordAppender {
            buffer: format::head(id).to_vec(),
            ..RecordAppender::at(file, cipher, id, 0)
        }
    }

    /// Continues an existing file at offset `end`.
    pub(super) fn at(
        file: Arc<dyn DiskFile>,
        cipher: Cipher,
        id: FileId,
        end: u64,
    ) -> RecordAppender {
        RecordAppender { file, cipher, id, written: end, unsynced: 0, buffer: Vec::new() }
    }

    pub(super) fn file(&self) -> &Arc<dyn DiskFile> {
        &self.file
    }

    /// Where the next record goes.
    pub(super) fn end(&self) -> u64 {
        self.written + self.buffer.len() as u64
    }

    /// The approximate bytes of all records.
    pub(super) fn record_bytes(&self) -> u64 {
        self.end().saturating_sub(HEAD_BYTES as u64)
    }

    /// Truncates an incomplete write.
    pub(super) fn truncate(&self) -> io::Result<()> {
        self.file.allocate(self.written)?;
        self.file.sync_data()
    }

    /// Appends a record, and returns its offset.
    pub(super) fn append(&mut self, record: &CheckpointRecord<'_>) -> Result<u64, CheckpointError> {
        let position = self.end();
        format::append(&mut self.buffer, &self.cipher, self.id, position, record)?;
        if self.end() >= FILE_BYTES_MAX {
            return Err(CheckpointError::Failed(format!("a checkpoint of {position} bytes")));
        }
        if self.buffer.len() >= BUFFER_BYTES {
            self.flush()?;
        }
        Ok(position)
    }

    /// Writes the buffer, and syncs if too many bytes are unsynced.
    pub(super) fn flush(&mut self) -> Result<(), CheckpointError> {
        let written = self.write_buffer();
        written.map_err(|error| {
            CheckpointError::from_write_error("a checkpoint cannot be written", &error)
        })?;
        if self.unsynced >= UNSYNCED_BYTES_MAX { self.sync_data() } else { Ok(()) }
    }

    fn sync_data(&mut self) -> Result<(), CheckpointError> {
        let synced = self.file.sync_data();
        // After any failure, the disk's contents are unknown.
        synced.map_err(|error| {
            CheckpointError::Failed(format!("a checkpoint cannot be synced: {error}"))
        })?;
        self.unsynced = 0;
        Ok(())
    }

    fn write_buffer(&mut self) -> io::Result<()> {
        if self.buffer.is_empty() {
            return Ok(());
        }
        self.file.write_all_at(&self.buffer, self.written)?;
        self.written += self.buffer.len() as u64;
        self.unsynced += self.buffer.len() as u64;
        self.buffer.clear();
        Ok(())
    }

    /// Starts the writeback of the unsynced bytes, without waiting for it.
    pub(super) fn begin_sync(&self) {
        self.file.begin_sync(self.written - self.unsynced..self.written);
    }

    /// Makes everything durable. Frees the buffer, because most groups seldom write.
    pub(super) fn sync(&mut self) -> Result<(), CheckpointError> {
        self.flush()?;
        self.sync_data()?;
        self.buffer = Vec::new();
        Ok(())
    }
}
