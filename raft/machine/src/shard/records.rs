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
use crate::command::shard::{Load, Record, RecordEntry};
use crate::command::tier::{Extent, Object};

pub(super) const HEADER_BYTES: usize = 14;

/// The longest partition key that can be written, in bytes. Callers may use 256 characters.
pub(super) const KEY_BYTES_MAX: usize = u16::MAX as usize;

/// The bit of the data length that marks an envelope.
const ENVELOPE: u32 = 1 << 31;

/// Whether the records of a command hold plain data or envelopes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Data {
    Plain,
    Envelopes,
}

/// A decoded header, with the byte ranges of the record's key and data.
pub(super) struct Place {
    pub(super) arrived: Millis,
    key: Range<usize>,
    data: Range<usize>,
    is_envelope: bool,
}

impl Place {
    /// Returns the size of the data and the partition key.
    pub(super) fn bytes(&self) -> u64 {
        (self.key.len() + self.data.len()) as u64
    }
}

/// The bytes are not valid records.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Damaged;

/// Decodes records in order, without copying their keys or data.
pub(super) struct Reader {
    bytes: Bytes,
    at: usize,
}

impl Reader {
    pub(super) fn new(bytes: Bytes) -> Reader {
        Reader { bytes, at: 0 }
    }

    /// Locates the next record. Returns `None` after the last one.
    pub(super) fn next(&mut self) -> Result<Option<Place>, Damaged> {
        if self.at == self.bytes.len() {
            return Ok(None);
        }
        let place = self.place().ok_or(Damaged)?;
        self.at = place.data.end;
        Ok(Some(place))
    }

    fn place(&self) -> Option<Place> {
        let (arrived, rest) = self.bytes[self.at..].split_first_chunk()?;
        let (data, rest) = rest.split_first_chunk()?;
        let (key, rest) = rest.split_first_chunk()?;
        let length = u32::from_le_bytes(*data);
        let data = usize::try_from(length & !ENVELOPE).ok()?;
        let key = usize::from(u16::from_le_bytes(*key));
        let is_whole = key.checked_add(data)? <= rest.len();
        let start = self.at + HEADER_BYTES;
        is_whole.then(|| Place {
            arrived: Millis(u64::from_le_bytes(*arrived)),
            key: start..start + key,
            data: start + key..start + key + data,
            is_envelope: length & ENVELOPE != 0,
        })
    }

    /// Builds a record that shares the block's memory.
    pub(super) fn record(&self, index: u64, place: Place) -> Result<Record, Damaged> {
        std::str::from_utf8(&self.bytes[place.key.clone()]).map_err(|_| Damaged)?;
        Ok(Record {
            index,
            arrived_ms: place.arrived.0,
            partition_key: self.bytes.slice(place.key),
            data: self.bytes.slice(place.data),
            is_envelope: place.is_envelope,
        })
    }
}

/// Returns the size of a record's data and partition key.
pub(super) fn size(entry: &RecordEntry) -> u64 {
    (entry.partition_key.len() + entry.data.len()) as u64
}

/// Like `size`, but as the client sent it.
pub(super) fn plain_size(entry: &RecordEntry, data: Data) -> u64 {
    (entry.partition_key.len() + envelope::plain_bytes(&entry.data, data == Data::Envelopes)) as u64
}

/// Returns the size of these records, including their headers.
pub(super) fn encoded_bytes(records: &Summary) -> u64 {
    records.bytes.saturating_add(u64::from(records.count) * HEADER_BYTES as u64)
}

/// Appends records that arrived together.
pub(super) fn encode(arrived: Millis, entries: &[&RecordEntry], data: Data, bytes: &mut BytesMut) {
    let mark = if data == Data::Envelopes { ENVELOPE } else { 0 };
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
pub(super) fn summarize(first: u64, bytes: &Bytes) -> Result<Summary, Damaged> {
    let mut summary = Summary::before(first);
    let mut reader = Reader::new(bytes.clone());
    while let Some(place) = reader.next()? {
        let is_key = std::str::from_utf8(&bytes[place.key.clone()]).is_ok();
        if !is_key || place.arrived < summary.newest() {
            return Err(Damaged);
        }
        summary.add(place.arrived, place.bytes());
    }
    Ok(summary)
}

/// Describes consecutive records. It is also the summary row of a sealed block.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct Summary {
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

impl Summary {
    /// Creates an empty summary that starts at the index `next`.
    pub(super) fn before(next: u64) -> Summary {
        Summary { first: next, ..Summary::default() }
    }

    /// Describes the records of an object. Their bytes are an estimate.
    pub(super) fn of_object(object: &Object) -> Summary {
        let count = u32::try_from(object.extent.end - object.extent.first).unwrap_or(u32::MAX);
        Summary {
            first: object.extent.first,
            count,
            oldest_ms: object.extent.oldest_ms,
            newest_ms: object.extent.newest_ms,
            bytes: object.bytes().saturating_sub(u64::from(count) * HEADER_BYTES as u64),
        }
    }

    pub(super) fn extent(&self) -> Extent {
        Extent {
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
        *self = self.with(Summary {
            first: self.end(),
            count: 1,
            oldest_ms: arrived.0,
            newest_ms: arrived.0,
            bytes,
        });
    }

    /// Adds the records that arrived from `since` on to `load`, assuming an even rate.
    pub(super) fn add_load(&self, since: Millis, load: Load) -> Load {
        let took = self.newest_ms - self.oldest_ms.min(self.newest_ms);
        let part = match self.newest_ms.checked_sub(since.0) {
            None => 0.0,
            Some(late) if late < took => late as f64 / took as f64,
            Some(_) => 1.0,
        };
        let part_of = |all: u64| (all as f64 * part).round() as u64;
        Load {
            records: load.records.saturating_add(part_of(u64::from(self.count))),
            bytes: load.bytes.saturating_add(part_of(self.bytes)),
        }
    }

    /// Combines this summary with that of the records that follow.
    pub(super) fn with(self, next: Summary) -> Summary {
        match (self.count, next.count) {
            (_, 0) => self,
            (0, _) => next,
            _ => Summary {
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
        encode(arrived, entries, Data::Plain, &mut bytes);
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
        let mut reader = Reader::new(bytes);
        for entry in entries {
            let place = reader.next().unwrap().unwrap();
            let record = reader.record(1, place).unwrap();
            let expected = (Bytes::from(entry.partition_key), entry.data, 7);
            assert_eq!((record.partition_key, record.data, record.arrived_ms), expected);
        }
        assert!(reader.next().unwrap().is_none());
    }

    #[test]
    fn a_record_shares_the_memory_of_its_block_or_message() {
        let is_within = |record: &Record, whole: &Bytes| {
            let parts = [&record.partition_key, &record.data];
            parts.iter().all(|part| whole.as_ptr_range().contains(&part.as_ptr()))
        };
        let block = encoded(Millis(7), &[&entry("key", b"data")]);
        let mut reader = Reader::new(block.clone());
        let place = reader.next().unwrap().unwrap();
        let record = reader.record(0, place).unwrap();
        assert!(is_within(&record, &block));
        let message = Bytes::from(prost::Message::encode_to_vec(&record));
        let forwarded = <Record as prost::Message>::decode(message.clone()).unwrap();
        assert!(is_within(&forwarded, &message));
    }

    #[test]
    fn what_is_no_record_is_rejected() {
        let bytes = encoded(Millis(7), &[&entry("key", b"data"), &entry("key", b"data")]);
        let one = bytes.len() / 2;
        for end in (1..bytes.len()).filter(|end| *end != one) {
            assert_eq!(summarize(0, &bytes.slice(..end)), Err(Damaged), "{end} bytes");
        }
        let changed = |at: usize, byte: u8| {
            let mut bytes = bytes.to_vec();
            bytes[at] = byte;
            summarize(0, &bytes.into())
        };
        // The damage: a length beyond the end, a key that is not UTF-8, and a time that goes back.
        assert_eq!(changed(11, 255), Err(Damaged));
        assert_eq!(changed(HEADER_BYTES, 255), Err(Damaged));
        assert_eq!(changed(one, 6), Err(Damaged));
        assert!(changed(one, 8).is_ok());
    }
}
