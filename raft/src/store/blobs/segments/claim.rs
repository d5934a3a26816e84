//! A claim is a small file that lists the byte ranges (*extents*) of log segments that one
//! checkpoint refers to. It keeps `trim.rs` from freeing them.
//!
//! Each extent has a segment (8 bytes), an offset (4) and a length (4). A CRC-32C of them all
//! follows. Numbers are little-endian. The name has the range of segments, so a start reads no
//! claim, and a damaged one still protects its segments.
//!
//! Space that no claim lists is freed, so a lost claim would lose data. Each claim therefore has a
//! second name beside the payload files, and startup restores either name from the other.

use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};

use bytes::{Buf, BufMut};

use super::files;
use crate::env::Disk;
use crate::wal::SegmentExtent;

const EXTENT_BYTES: usize = 16;
/// A longer file is damaged.
const BYTES_MAX: u64 = 16 << 20;

/// The name of a claim: `<group>-<file>-<number>-<first>-<last>.claim`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct SegmentClaim {
    /// The group and the number of the payload file that has the recipes.
    pub(super) owner: [u64; 2],
    /// A number that is unique among this node's claims.
    pub(super) number: u64,
    pub(super) first: u64,
    pub(super) last: u64,
}

impl SegmentClaim {
    pub(super) fn parse(name: &str) -> Option<SegmentClaim> {
        let numbers = name.strip_suffix(".claim")?.split('-');
        let numbers: Option<Vec<u64>> = numbers.map(|number| number.parse().ok()).collect();
        let [group, file, number, first, last] = numbers?.try_into().ok()?;
        (first <= last).then_some(SegmentClaim { owner: [group, file], number, first, last })
    }

    /// The range of all names that belong to a payload file.
    pub(super) fn all_of(file: &Path) -> RangeInclusive<SegmentClaim> {
        let numbers = [file.parent().and_then(files::number), files::number(file)];
        let owner = numbers.map(|number| number.unwrap_or(u64::MAX));
        let bound = |number| SegmentClaim { owner, number, first: number, last: number };
        bound(0)..=bound(u64::MAX)
    }

    /// The range of all names that belong to a group.
    pub(super) fn all_of_group(group: u64) -> RangeInclusive<SegmentClaim> {
        let bound =
            |number| SegmentClaim { owner: [group, number], number, first: number, last: number };
        bound(0)..=bound(u64::MAX)
    }

    pub(super) fn segments(&self) -> RangeInclusive<u64> {
        self.first..=self.last
    }

    pub(super) fn path(&self, directory: &Path) -> PathBuf {
        let ([group, file], number) = (self.owner, self.number);
        directory.join(format!("{group}-{file}-{number}-{}-{}.claim", self.first, self.last))
    }

    /// Reads the claim's extents. Returns `None` if it is unreadable or damaged.
    pub(super) fn read(&self, disk: &dyn Disk, directory: &Path) -> Option<Vec<SegmentExtent>> {
        let file = disk.open(&self.path(directory), false).ok()?;
        let mut bytes = vec![0; file.len().ok().filter(|bytes| *bytes <= BYTES_MAX)? as usize];
        file.read_exact_at(&mut bytes, 0).ok()?;
        let (list, checksum) = bytes.split_last_chunk()?;
        let is_valid = !list.is_empty() && crc32c::crc32c(list) == u32::from_le_bytes(*checksum);
        let extents = list.as_chunks::<EXTENT_BYTES>().0.iter().map(|extent| {
            let mut fields = &extent[..];
            SegmentExtent {
                segment: fields.get_u64_le(),
                offset: fields.get_u32_le(),
                bytes: fields.get_u32_le(),
            }
        });
        is_valid.then(|| extents.collect())
    }
}

/// Encodes the contents of a claim.
pub(super) fn encode(extents: &[SegmentExtent]) -> Vec<u8> {
    let mut bytes = Vec::new();
    for extent in extents {
        bytes.put_u64_le(extent.segment);
        bytes.put_u32_le(extent.offset);
        bytes.put_u32_le(extent.bytes);
    }
    bytes.put_u32_le(crc32c::crc32c(&bytes));
    bytes
}
