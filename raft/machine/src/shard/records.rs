//! The byte format of a shard's records within a block, and the summary of a block.
//!
//! Records are packed back to back, so that a block is one payload. Each has a 14-byte header:
//! arrival time (8), data length (4) and partition key length (2), all little-endian. The key and
//! the data follow. The highest bit of the data length marks an *envelope*, which is encrypted
//! data.
//!
//! A `BlockSummary` stays in memory, so that a read finds its block without touching the disk.

use std::ops::Range;

use bytes::{Bytes, BytesMut};
use raft_types::Millis;

use crate::command::envelope;
use crate::command::shard::{RecordEntry, ShardLoad, StoredRecord};
use crate::command::tier::{TierExtent, TierObject};

pub(super) const HEADER_BYTES: usize = 14;

/// The longest partition key that can be written, in bytes. Callers may use 256 characters.
pub(super) const KEY_BYTES_MAX: usize = u16::MAX as usize;

/// The bit of the data length that marks an envelope.
const ENVELOPE: u32 = 1 << 31;

/// Whether the records of a command hold plain data or envelopes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RecordDataKind {
    Plain,
    Envelopes,
}

/// A decoded header, with the byte ranges of the record's key and data.
pub(super) struct RecordLocation {
    pub(super) arrived: Millis,
    key: Range<usize>,
    data: Range<usize>,
    is_envelope: bool,
}

impl RecordLocation {
    /// Returns the size of the data and the partition key.
    pub(super) fn bytes(&self) -> u64 {
        (self.key.len() + self.data.len()) as u64
    }
}

/// The bytes are not valid records.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct DamagedRecords;

/// Decodes records in order, without copying their keys or data.
pub(super) struct RecordReader {
    bytes: Bytes,
    at: usize,
}

impl RecordReader {
    pub(super) fn new(bytes: Bytes) -> RecordReader {
        RecordReader { bytes, at: 0 }
    }

    /// Locates the next record. Returns `None` after the last one.
    pub(super) fn next(&mut self) -> Result<Option<RecordLocation>, DamagedRecords> {
        if self.at == self.bytes.len() {
            return Ok(None);
        }
        let location = self.location().ok_or(DamagedRecords)?;
        self.at = location.data.end;
        Ok(Some(location))
    }

    fn location(&self) -> Option<RecordLocation> {
        let (arrived, rest) = self.bytes[self.at..].split_first_chunk()?;
        let (data, rest) = rest.split_first_chunk()?;
        let (key, rest) = rest.split_first_chunk()?;
        let length = u32::from_le_bytes(*data);
        let data = usize::try_from(length & !ENVELOPE).ok()?;
        let key = usize::from(u16::from_le_bytes(*key));
        let is_whole = key.checked_add(data)? <= rest.len();
        let start = self.at + HEADER_BYTES;
        is_whole.then(|| RecordLocation {
            arrived: Millis(u64::from_le_bytes(*arrived)),
            key: start..start + key,
            data: start + key..start + key + data,
            is_envelope: length & ENVELOPE != 0,
        })
    }

    /// Builds a record that shares the block's memory.
    pub(super) fn record(
        &self,
        index: u64,
        location: RecordLocation,
    ) -> Result<StoredRecord, DamagedRecords> {
        std::str::from_utf8(&self.bytes[location.key.clone()]).map_err(|_| DamagedRecords)?;
        Ok(StoredRecord {
            index,
            arrived_ms: location.arrived.0,
            partition_key: self.bytes.slice(location.key),
            data: self.bytes.slice(location.data),
            is_envelope: location.is_envelope,
        })
    }
}

/// Returns the size of a record's data and partition key.
pub(super) fn size(entry: &RecordEntry) -> u64 {
    (entry.partition_key.len() + entry.data.len()) as u64
}

/// Like `size`, but as the client sent it.
pub(super) fn plain_size(entry: &RecordEntry, data: RecordDataKind) -> u64 {
    (entry.partition_key.len()
        + envelope::plain_bytes(&entry.data, data == RecordDataKind::Envelopes)) as u64
}

/// Returns the size of these records, including their headers.
pub(super) fn encoded_bytes(records: &BlockSummary) -> u64 {
    records.bytes.saturating_add(u64::from(records.count) * HEADER_BYTES as u64)
}

/// Appends records that arrived together.
pub(super) fn encode(
    arrived: Millis,
    entries: &[&RecordEntry],
    data: RecordDataKind,
    bytes: &mut BytesMut,
) {
    let mark = if data == RecordDataKind::Envelopes { ENVELOPE } else { 0 };
    for entry in entries {
        let data = u32::try_from(entry.data.len()).expect("a record is far smaller than 2 GiB");
        let key = u16::try_from(entry.partition_key.len()).expect("longer keys are rejected");
        bytes.extend_from_slice(&arrived.0.to_le_bytes());
        bytes.extend_from_slice(&(data | mark).to_le_bytes());
        bytes.extend_from_slice(&key.to_le_bytes());
        bytes.extend_from_slice(entry.partition_key.as_bytes());
        bytes.extend_from_slice(&entry.data);
    }
}

/// Summarises the records that begin at index `first`. Reads all of them.
pub(super) fn summarize(first: u64, bytes: &Bytes) -> Result<BlockSummary, DamagedRecords> {
    let mut summary = BlockSummary::before(first);
    let mut reader = RecordReader::new(bytes.clone());
    while let Some(location) = reader.next()? {
        let is_key = std::str::from_utf8(&bytes[location.key.clone()]).is_ok();
        if !is_key || location.arrived < summary.newest() {
            return Err(DamagedRecords);
        }
        summary.add(location.arrived, location.bytes());
    }
    Ok(summary)
}

/// Describes consecutive records. It is also the summary row of a sealed block.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct BlockSummary {
    /// The index of the first record, or of the next one if there are none.
    #[prost(uint64, tag = "1")]
    pub(super) first: u64,
    #[prost(uint32, tag = "2")]
    pub(super) count: u32,
    /// When the first record arrived.
    #[prost(uint64, tag = "3")]
    oldest_ms: u64,
    /// When the last record arrived.
    #[prost(uint64, tag = "4")]
    newest_ms: u64,
    /// The total size of the records' data and partition keys.
    #[prost(uint64, tag = "5")]
    pub(super) bytes: u64,
}

impl BlockSummary {
    /// Creates an empty summary that starts at the index `next`.
    pub(super) fn before(next: u64) -> BlockSummary {
        BlockSummary { first: next, ..BlockSummary::default() }
    }

    /// Describes the records of an object. Their bytes are an estimate.
    pub(super) fn of_object(object: &TierObject) -> BlockSummary {
        let count = u32::try_from(object.extent.end - object.extent.first).unwrap_or(u32::MAX);
        BlockSummary {
            first: object.extent.first,
            count,
            oldest_ms: object.extent.oldest_ms,
            newest_ms: object.extent.newest_ms,
            bytes: object.bytes().saturating_sub(u64::from(count) * HEADER_BYTES as u64),
        }
    }

    pub(super) fn extent(&self) -> TierExtent {
        TierExtent {
            first: self.first,
            end: self.end(),
            oldest_ms: self.oldest_ms,
            newest_ms: self.newest_ms,
        }
    }

    /// Returns the index after the last record.
    pub(super) fn end(&self) -> u64 {
        self.first.saturating_add(u64::from(self.count))
    }

    pub(super) fn oldest(&self) -> Millis {
        Millis(self.oldest_ms)
    }

    pub(super) fn newest(&self) -> Millis {
        Millis(self.newest_ms)
    }

    /// Counts one more record at the end.
    pub(super) fn add(&mut self, arrived: Millis, bytes: u64) {
        *self = self.followed_by(BlockSummary {
            first: self.end(),
            count: 1,
            oldest_ms: arrived.0,
            newest_ms: arrived.0,
            bytes,
        });
    }

    /// Adds the records that arrived from `since` on to `load`, assuming an even rate.
    pub(super) fn add_load(&self, since: Millis, load: ShardLoad) -> ShardLoad {
        let took = self.newest_ms - self.oldest_ms.min(self.newest_ms);
        let part = match self.newest_ms.checked_sub(since.0) {
            None => 0.0,
            Some(late) if late < took => late as f64 / took as f64,
            Some(_) => 1.0,
        };
        let part_of = |all: u64| (all as f64 * part).round() as u64;
        ShardLoad {
            records: load.records.saturating_add(part_of(u64::from(self.count))),
            bytes: load.bytes.saturating_add(part_of(self.bytes)),
        }
    }

    /// Combines this summary with that of the records that follow.
    pub(super) fn followed_by(self, next: BlockSummary) -> BlockSummary {
        match (self.count, next.count) {
            (_, 0) => self,
            (0, _) => next,
            _ => BlockSummary {
                first: self.first,
                count: self.count.saturating_add(next.count),
                oldest_ms: self.oldest_ms,
                newest_ms: next.newest_ms,
                bytes: self.bytes.saturating_add(next.bytes),
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn encoded(arrived: Millis, entries: &[&RecordEntry]) -> Bytes {
        let mut bytes = BytesMut::new();
        encode(arrived, entries, RecordDataKind::Plain, &mut bytes);
        bytes.freeze()
    }

    fn entry(key: &str, data: &'static [u8]) -> RecordEntry {
        RecordEntry { number: 0, partition_key: key.to_owned(), data: Bytes::from_static(data) }
    }

    #[test]
    fn records_are_read_as_they_were_written() {
        let entries = [entry("a", b"first"), entry("", b""), entry("\u{fc}", b"third")];
        let bytes = encoded(Millis(7), &entries.each_ref());
        let summary = summarize(5, &bytes).unwrap();
        assert_eq!((summary.first, summary.count, summary.end()), (5, 3, 8));
        assert_eq!((summary.oldest(), summary.newest()), (Millis(7), Millis(7)));
        assert_eq!(summary.bytes, entries.iter().map(size).sum::<u64>());
        assert_eq!(encoded_bytes(&summary), bytes.len() as u64);
        let mut reader = RecordReader::new(bytes);
        for entry in entries {
            let location = reader.next().unwrap().unwrap();
            let record = reader.record(1, location).unwrap();
            let expected = (Bytes::from(entry.partition_key), entry.data, 7);
            assert_eq!((record.partition_key, record.data, record.arrived_ms), expected);
        }
        assert!(reader.next().unwrap().is_none());
    }

    #[test]
    fn a_record_shares_the_memory_of_its_block_or_message() {
        let is_within = |record: &StoredRecord, whole: &Bytes| {
            let parts = [&record.partition_key, &record.data];
            parts.iter().all(|part| whole.as_ptr_range().contains(&part.as_ptr()))
        };
        let block = encoded(Millis(7), &[&entry("key", b"data")]);
        let mut reader = RecordReader::new(block.clone());
        let location = reader.next().unwrap().unwrap();
        let record = reader.record(0, location).unwrap();
        assert!(is_within(&record, &block));
        let message = Bytes::from(prost::Message::encode_to_vec(&record));
        let forwarded = <StoredRecord as prost::Message>::decode(message.clone()).unwrap();
        assert!(is_within(&forwarded, &message));
    }

    #[test]
    fn invalid_records_are_rejected() {
        let bytes = encoded(Millis(7), &[&entry("key", b"data"), &entry("key", b"data")]);
        let one = bytes.len() / 2;
        for end in (1..bytes.len()).filter(|end| *end != one) {
            assert_eq!(summarize(0, &bytes.slice(..end)), Err(DamagedRecords), "{end} bytes");
        }
        let changed = |at: usize, byte: u8| {
            let mut bytes = bytes.to_vec();
            bytes[at] = byte;
            summarize(0, &bytes.into())
        };
        // The damage: a length beyond the end, a key that is not UTF-8, and a time that goes back.
        assert_eq!(changed(11, 255), Err(DamagedRecords));
        assert_eq!(changed(HEADER_BYTES, 255), Err(DamagedRecords));
        assert_eq!(changed(one, 6), Err(DamagedRecords));
        assert!(changed(one, 8).is_ok());
    }
}
