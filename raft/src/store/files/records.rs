//! Reads a checkpoint file's records in order, with a bounded buffer.
//!
//! It verifies each checksum and corrects single flipped bits (`correct.rs`). After an invalid
//! record it can search for later commits, which `read.rs` needs to tell damage from a torn write.

use std::path::Path;
use std::sync::Arc;

use super::correct;
use super::format::{self, CheckpointRecord, FileId, HEAD_BYTES, MARK, RECORD_HEAD_BYTES};
use super::read::CheckpointReadError;
use crate::env::DiskFile;
use crate::env::encryption::Cipher;
use crate::types::GroupId;

/// The read size, unless a record is longer.
const READ_BYTES: usize = 1 << 20;

/// A file that is read from its beginning.
pub(super) struct CheckpointScanner<'a> {
    path: &'a Path,
    file: Arc<dyn DiskFile>,
    cipher: &'a Cipher,
    id: FileId,
    length: u64,
    /// Where the next record begins.
    position: u64,
    buffer: Vec<u8>,
    /// Where the buffer begins in the file.
    buffer_at: u64,
    /// The offsets and correct values of the bytes in which a bit was corrected.
    pub(super) corrected: Vec<(u64, u8)>,
}

/// The result of reading a record.
pub(super) enum NextRecord<'a> {
    /// A valid record and its offset.
    Record(u64, CheckpointRecord<'a>),
    /// No whole record is there: the end, a torn write, or damage.
    Nothing { position: u64 },
}

impl<'a> CheckpointScanner<'a> {
    /// Reads the head of a group's file.
    pub(super) fn open(
        path: &'a Path,
        file: Arc<dyn DiskFile>,
        cipher: &'a Cipher,
        group: GroupId,
    ) -> Result<CheckpointScanner<'a>, CheckpointReadError> {
        let length = file.len().map_err(|error| CheckpointReadError::reading(&error, path))?;
        let mut head = [0; HEAD_BYTES];
        let read = file.read_exact_at(&mut head, 0);
        read.map_err(|error| CheckpointReadError::reading(&error, path))?;
        let corrected = Vec::from_iter(correct::head(&mut head).map(|at| (at as u64, head[at])));
        let id =
            format::read_head(&head).map_err(|error| CheckpointReadError::of(error, path, 0))?;
        if id.group != group {
            return Err(CheckpointReadError::Damaged(format!(
                "{} belongs to {}",
                path.display(),
                id.group
            )));
        }
        Ok(CheckpointScanner {
            path,
            file,
            cipher,
            id,
            length,
            position: HEAD_BYTES as u64,
            buffer: Vec::new(),
            buffer_at: HEAD_BYTES as u64,
            corrected,
        })
    }

    pub(super) fn id(&self) -> FileId {
        self.id
    }

    pub(super) fn length(&self) -> u64 {
        self.length
    }

    /// Where the next record begins.
    pub(super) fn position(&self) -> u64 {
        self.position
    }

    pub(super) fn next(&mut self) -> Result<NextRecord<'_>, CheckpointReadError> {
        let position = self.position;
        let Some(length) = self.next_corrected()? else {
            return Ok(NextRecord::Nothing { position });
        };
        self.position += length as u64;
        let at = (position - self.buffer_at) as usize;
        match format::read(&mut self.buffer[at..at + length], self.cipher, self.id, position) {
            Ok(record) => Ok(NextRecord::Record(position, record)),
            Err(format::FormatError::Damaged) => Ok(NextRecord::Nothing { position }),
            Err(error) => Err(CheckpointReadError::of(error, self.path, position)),
        }
    }

    /// Searches the rest of the file from `position`, and returns the number of its last commit.
    pub(super) fn last_commit_after(
        &mut self,
        position: u64,
    ) -> Result<Option<u64>, CheckpointReadError> {
        /// The length of a record's head and a commit mark.
        const LEAST: usize = RECORD_HEAD_BYTES + MARK.len();
        let mut last = None;
        self.position = position;
        loop {
            if self.length - self.position < LEAST as u64 {
                return Ok(last);
            }
            self.fill(LEAST)?;
            let window = &self.buffer[(self.position - self.buffer_at) as usize..];
            let marks = window.windows(MARK.len()).enumerate().skip(RECORD_HEAD_BYTES);
            let mark = marks.filter(|(_, bytes)| *bytes == MARK).map(|(at, _)| at).next();
            let Some(mark) = mark else {
                // The window's last bytes may begin a mark, so the next window includes them.
                self.position += (window.len() - LEAST + 1) as u64;
                continue;
            };
            let start = self.position + (mark - RECORD_HEAD_BYTES) as u64;
            self.position = start;
            if let Some(length) = self.next_bytes()? {
                let at = (start - self.buffer_at) as usize;
                let record =
                    format::read(&mut self.buffer[at..at + length], self.cipher, self.id, start);
                if let Ok(CheckpointRecord::Commit(commit)) = record {
                    last = Some(commit.number);
                }
            }
            self.position = start + 1;
        }
    }

    /// Like [`CheckpointScanner::next_bytes`], but only for a record with a valid checksum. It
    /// corrects one flipped bit.
    fn next_corrected(&mut self) -> Result<Option<usize>, CheckpointReadError> {
        let length = self.next_bytes()?;
        let (id, position) = (self.id, self.position);
        let start = position.saturating_sub(self.buffer_at) as usize;
        if length
            .is_some_and(|n| format::syndrome(&self.buffer[start..start + n], id, position) == 0)
        {
            return Ok(length);
        }
        let longest = (RECORD_HEAD_BYTES + format::BODY_BYTES_MAX) as u64;
        let bytes = (self.length - position).min(longest) as usize;
        self.fill(bytes)?;
        let rest = &mut self.buffer[(position - self.buffer_at) as usize..][..bytes];
        let Some((at, length)) = correct::record(rest, id, position) else {
            return Ok(None);
        };
        self.corrected.push((position + at as u64, rest[at]));
        Ok(Some(length))
    }

    /// Buffers the next record and returns its length. Returns `None` if the file is too short.
    fn next_bytes(&mut self) -> Result<Option<usize>, CheckpointReadError> {
        let left = self.length - self.position;
        if left < RECORD_HEAD_BYTES as u64 {
            return Ok(None);
        }
        self.fill(RECORD_HEAD_BYTES)?;
        let at = (self.position - self.buffer_at) as usize;
        let head = self.buffer[at..].first_chunk().expect("the buffer has a head");
        match format::record_bytes(head) {
            Some(length) if length as u64 <= left => {
                self.fill(length)?;
                Ok(Some(length))
            }
            _ => Ok(None),
        }
    }

    /// Buffers `bytes` from the current position. The file must have them.
    fn fill(&mut self, bytes: usize) -> Result<(), CheckpointReadError> {
        let end = self.buffer_at + self.buffer.len() as u64;
        let is_inside = self.buffer_at <= self.position && self.position + bytes as u64 <= end;
        if is_inside {
            return Ok(());
        }
        let left = self.length - self.position;
        let wanted = (bytes.max(READ_BYTES) as u64).min(left) as usize;
        self.buffer.resize(wanted, 0);
        self.buffer_at = self.position;
        let read = self.file.read_exact_at(&mut self.buffer, self.position);
        read.map_err(|error| CheckpointReadError::reading(&error, self.path))
    }
}
