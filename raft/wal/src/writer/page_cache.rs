//! Keeps the log out of the page cache.
//!
//! Recent entries are in the log's own cache. Only a restart or a lagging follower reads older
//! ones. Otherwise the kernel would cache the whole log, and each write would take fresh pages,
//! which are expensive in a virtual machine.

use crate::segment::Segment;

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

/// How far the active segment has left the cache: its sequence number, and an offset in it.
#[derive(Default)]
pub(super) struct Uncached(u64, u64);

impl Uncached {
    /// Drops the whole stretches before `durable`. The last stretch of a segment may stay.
    pub(super) fn advance(&mut self, segment: &Segment, durable: u64) {
        let start = if self.0 == segment.sequence { self.1 } else { 0 };
        let end = durable - durable % STRETCH_BYTES;
        *self = Uncached(segment.sequence, end);
        segment.file.uncache(start..end);
    }
}
