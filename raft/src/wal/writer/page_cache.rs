//! Keeps the log out of the page cache.
//!
//! Recent entries are in the log's own cache, and older ones are read only by a restart or for a
//! follower that is far behind. Left alone, the kernel would hold up to the log's whole budget.
//! Each write would also take pages that are new, and a virtual machine pays dearly for those.

use std::ops::Range;

use crate::wal::segment::Segment;

/// Durable parts of a segment leave the cache in stretches of this size.
const STRETCH_BYTES: u64 = 1 << 20;
/// A block of the file system.
const BLOCK_BYTES: u64 = 4 << 10;

/// Where the write of a batch should end, with zeros after it. To write part of a block that is not
/// cached, the kernel would first read the block from the disk.
pub(super) fn padded_end(segment: &Segment, batch_end: u64) -> u64 {
    match segment.capacity > STRETCH_BYTES {
        true => batch_end.next_multiple_of(BLOCK_BYTES).min(segment.capacity),
        false => batch_end,
    }
}

/// Drops the stretches that a durable batch has completed.
pub(super) fn drop_behind(segment: &Segment, batch: Range<u64>) {
    let stretch_of = |offset: u64| offset - offset % STRETCH_BYTES;
    segment
        .file
        .uncache(stretch_of(batch.start)..stretch_of(batch.end));
}
