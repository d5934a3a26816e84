//! Reads blocks from one object in a bucket, without doing any I/O itself.
//!
//! The node asks a [`RemoteRead`] which bytes it needs, fetches them, and supplies them. That
//! happens twice: first for the object's index, and then for one range of blocks. Both are verified
//! against checksums that derive from the replicated state.

use std::io;
use std::ops::Range;

use bytes::Bytes;
use prost::Message as _;

use super::{ObjectIndex, ObjectIndexEntry, ObjectRef, TierObjects};
use crate::base::payload::PackedPayload;
use crate::command::tier::{TierExtent, TierObject};

/// A read fetches no further block once it has this many bytes.
const READ_BYTES_MAX: u64 = 10 << 20;

/// The part of a read that is in a bucket. It yields at least one block.
#[derive(Clone)]
pub struct RemoteRead {
    object: TierObject,
    name: ObjectRef,
    limits: TierReadLimits,
    step: ReadStep,
    /// The object's next block after those that are read.
    rest: Option<TierExtent>,
}

/// Where a read starts. It ends with the block that reaches `count` numbers or `bytes`.
#[derive(Clone, Copy, Default)]
pub(crate) struct TierReadLimits {
    pub(crate) from: u64,
    pub(crate) since_ms: u64,
    pub(crate) count: u64,
    pub(crate) bytes: u64,
}

#[derive(Clone)]
enum ReadStep {
    Index,
    Blocks(Range<u64>, Vec<ObjectIndexEntry>),
    Done(Vec<(u64, PackedPayload)>),
}

impl TierObjects {
    /// Begins a read, unless all objects lie before its start or are lost.
    pub(crate) fn read(&self, mut limits: TierReadLimits) -> Option<Box<RemoteRead>> {
        limits.since_ms = limits.since_ms.max(self.kept_since_ms());
        let object = *self.find(limits.from, limits.since_ms).find(|it| !it.is_lost)?;
        limits.from = limits.from.max(object.extent.first);
        Some(Box::new(RemoteRead {
            object,
            name: self.refer_to(&object),
            limits,
            step: ReadStep::Index,
            rest: None,
        }))
    }
}

impl RemoteRead {
    /// The object and byte range to fetch next, or `None` when done. Offsets are before encryption.
    pub fn next_range(&self) -> Option<(ObjectRef, Range<u64>)> {
        match &self.step {
            ReadStep::Index => Some((self.name, self.object.index_at.into()..self.name.bytes)),
            ReadStep::Blocks(range, _) => Some((self.name, range.clone())),
            ReadStep::Done(_) => None,
        }
    }

    /// Accepts the bytes that were fetched for [`RemoteRead::next_range`].
    ///
    /// # Errors
    /// If they are not the bytes that were uploaded. The caller may then fetch them again.
    pub fn supply(&mut self, bytes: Bytes) -> io::Result<()> {
        let next = match &self.step {
            ReadStep::Index => self.choose(&bytes),
            ReadStep::Blocks(_, entries) => unpack(entries, &bytes).map(ReadStep::Done),
            ReadStep::Done(_) => return Ok(()),
        };
        self.step = next.ok_or_else(|| {
            let reason = format!("object {} is damaged", self.name.id);
            io::Error::new(io::ErrorKind::InvalidData, reason)
        })?;
        Ok(())
    }

    fn choose(&mut self, index: &[u8]) -> Option<ReadStep> {
        if crc32c::crc32c(index) != self.object.index_checksum {
            return None;
        }
        let TierReadLimits { from, since_ms, .. } = self.limits;
        let bytes_max = self.limits.bytes.min(READ_BYTES_MAX);
        let (mut chosen, mut at, mut bytes, mut count) = (Vec::new(), 0, 0, 0);
        for entry in ObjectIndex::decode(index).ok()?.entries {
            let block = entry.extent;
            if block.is_before(from, since_ms) {
                at += u64::from(entry.bytes);
            } else if chosen.is_empty() || count < self.limits.count && bytes < bytes_max {
                count += if block.oldest_ms < since_ms {
                    1
                } else {
                    block.end.saturating_sub(block.first.max(from))
                };
                bytes += u64::from(entry.bytes);
                chosen.push(entry);
            } else {
                self.rest = Some(block);
                break;
            }
        }
        (!chosen.is_empty()).then_some(ReadStep::Blocks(at..at + bytes, chosen))
    }

    /// The object's first number.
    pub(crate) fn object_first(&self) -> u64 {
        self.object.extent.first
    }

    /// One more than the object's last number.
    pub(crate) fn object_end(&self) -> u64 {
        self.object.extent.end
    }

    /// The object's next block after those that were read.
    pub(crate) fn rest(&self) -> Option<TierExtent> {
        self.rest
    }

    /// The blocks, each with its first number.
    pub(crate) fn blocks(&self) -> io::Result<&[(u64, PackedPayload)]> {
        match &self.step {
            ReadStep::Done(blocks) => Ok(blocks),
            _ => Err(io::Error::other("the blocks are in a bucket")),
        }
    }
}

impl ObjectRef {
    /// Whether these are the object's bytes before encryption.
    pub fn is_intact(&self, bytes: &[u8]) -> bool {
        let check = |(blocks, index): (&[u8], &[u8])| {
            crc32c::crc32c(index) == self.index_checksum
                && ObjectIndex::decode(index).is_ok_and(|it| unpack(&it.entries, blocks).is_some())
        };
        bytes.len() as u64 == self.bytes
            && bytes.split_at_checked(self.index_at as usize).is_some_and(check)
    }
}

fn unpack(entries: &[ObjectIndexEntry], mut bytes: &[u8]) -> Option<Vec<(u64, PackedPayload)>> {
    let blocks = entries.iter().map(|entry| {
        let record = bytes.split_off(..entry.bytes as usize);
        let record = record.filter(|record| record.starts_with(&entry.checksum.to_le_bytes()));
        Some((entry.extent.first, PackedPayload::from_record(record?)?))
    });
    blocks.collect()
}
