//! Reads one segment batch by batch, and verifies the checksums.
//!
//! Recovery and the scrubber both use it. After an invalid batch it can search for a later valid
//! one, which distinguishes corruption from a torn last write.

use std::ops::Range;

use raft_env::encryption::Cipher;

use super::error::WalError;
use super::format::{
    BATCH_ALIGNMENT, BATCH_HEADER_BYTES, BatchHeader, RECORD_HEADER_BYTES, RecordError,
    RecordHeader, decode_record,
};
use super::segment::LogSegment;

/// The bytes read at a time when searching for a batch after a bad one.
const WINDOW_BYTES: usize = 1024 * 1024;

/// The reason in [`ScannedBatch::Invalid`] when the file ends before the batch does.
pub(super) const CUT_SHORT: &str = "the file ends";

/// A valid record.
pub(super) struct ScannedRecord {
    pub(super) header: RecordHeader,
    /// From the start of the file.
    pub(super) offset: u64,
    /// The body's range in the scanner's buffer. See [`SegmentScanner::body`].
    pub(super) body: Range<usize>,
}

/// The contents at a position.
pub(super) enum ScannedBatch {
    /// A batch, all of it valid.
    Batch {
        number: u64,
        records: Vec<ScannedRecord>,
        /// Where the next batch would be.
        end: u64,
    },
    /// No batch starts here, or the batch is incomplete or corrupt.
    Invalid { offset: u64, reason: &'static str },
    /// The end of the segment.
    EndOfSegment,
}

pub(super) struct SegmentScanner<'a> {
    segment: &'a LogSegment,
    /// How far the file can be read.
    end: u64,
    buffer: Vec<u8>,
}

impl<'a> SegmentScanner<'a> {
    pub(super) fn new(segment: &'a LogSegment) -> Result<SegmentScanner<'a>, WalError> {
        let bytes =
            segment.file.len().map_err(|error| WalError::io("measure", &segment.path, error))?;
        Ok(SegmentScanner { segment, end: bytes.min(segment.capacity()), buffer: Vec::new() })
    }

    /// Whether the file is shorter than its segment.
    pub(super) fn is_short(&self) -> bool {
        self.end < self.segment.capacity()
    }

    /// Reads the batch at `position`.
    pub(super) fn batch(
        &mut self,
        position: u64,
        cipher: &Cipher,
    ) -> Result<ScannedBatch, WalError> {
        let nothing = |offset, reason| Ok(ScannedBatch::Invalid { offset, reason });
        if position + BATCH_HEADER_BYTES as u64 > self.end {
            return if self.end == self.segment.capacity() {
                Ok(ScannedBatch::EndOfSegment)
            } else {
                nothing(position, CUT_SHORT)
            };
        }
        let mut header = [0; BATCH_HEADER_BYTES];
        self.segment.read(&mut header, position)?;
        let Some(header) = BatchHeader::decode(&header, self.segment.salt) else {
            return nothing(position, "there is no batch");
        };
        let body_at = position + BATCH_HEADER_BYTES as u64;
        let body_end = body_at + u64::from(header.body_bytes);
        if body_end > self.end {
            return nothing(position, CUT_SHORT);
        }
        self.buffer.resize(header.body_bytes as usize, 0);
        self.segment.read(&mut self.buffer, body_at)?;

        let mut records = Vec::with_capacity(header.records as usize);
        let mut at = 0;
        for _ in 0..header.records {
            let offset = body_at + at as u64;
            let record = match decode_record(&mut self.buffer[at..], cipher, self.segment.salt) {
                Ok(record) => record,
                Err(RecordError::Invalid(reason)) => return nothing(offset, reason),
                Err(RecordError::Decrypt) => {
                    let path = self.segment.path.clone();
                    return Err(WalError::Decrypt { path, offset });
                }
                // A valid checksum proves that a newer version wrote it, so it is no torn write.
                Err(RecordError::Kind(kind)) => {
                    let path = self.segment.path.clone();
                    return Err(WalError::UnknownRecord { path, offset, kind });
                }
            };
            let start = at + RECORD_HEADER_BYTES;
            let end = start + record.body_bytes as usize;
            at = end + cipher.overhead_bytes();
            records.push(ScannedRecord { header: record, offset, body: start..end });
        }
        if at != self.buffer.len() {
            return nothing(body_at + at as u64, "a batch is longer than its records");
        }
        Ok(ScannedBatch::Batch {
            number: header.number,
            records,
            end: body_end.next_multiple_of(BATCH_ALIGNMENT as u64),
        })
    }

    /// The body of a record of the batch that was read last.
    pub(super) fn body(&self, record: &ScannedRecord) -> &[u8] {
        &self.buffer[record.body.clone()]
    }

    /// The number of the first batch that begins after `position`.
    pub(super) fn later_batch(&mut self, position: u64) -> Result<Option<u64>, WalError> {
        let mut at = position + BATCH_ALIGNMENT as u64;
        while at + BATCH_HEADER_BYTES as u64 <= self.end {
            let bytes = WINDOW_BYTES.min((self.end - at) as usize);
            self.buffer.resize(bytes, 0);
            self.segment.read(&mut self.buffer, at)?;
            let last = bytes - BATCH_HEADER_BYTES;
            for offset in (0..=last).step_by(BATCH_ALIGNMENT) {
                let header = BatchHeader::decode(&self.buffer[offset..], self.segment.salt);
                if let Some(header) = header {
                    return Ok(Some(header.number));
                }
            }
            // Windows overlap, so that a header across their border is found.
            at += (last / BATCH_ALIGNMENT * BATCH_ALIGNMENT + BATCH_ALIGNMENT) as u64;
        }
        Ok(None)
    }
}
