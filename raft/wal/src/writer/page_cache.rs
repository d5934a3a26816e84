//! Keeps the log out of the page cache.
//!
//! Recent entries are in the log's own cache. Only a restart or a lagging follower reads older
//! ones. Otherwise the kernel would cache the whole log, and each write would take fresh pages,
//! which are expensive in a virtual machine.
//!
//! Entries that clients will read from their segment stay cached (`links.rs`).

use std::collections::VecDeque;
use std::ops::Range;

use crate::segment::Segment;

/// Durable parts of a segment leave the cache in stretches of this size.
const STRETCH_BYTES: u64 = 1 << 20;
/// A block of the file system.
const BLOCK_BYTES: u64 = 4 << 10;

/// Returns the end of a batch's write, padded with zeros to a whole block. To write part of a block
/// that is not cached, the kernel would first read the block from the disk.
pub(super) fn padded_end(segment: &Segment, batch_end: u64) -> u64 {
    match segment.capacity() > STRETCH_BYTES {
        true => batch_end.next_multiple_of(BLOCK_BYTES).min(segment.capacity()),
        false => batch_end,
    }
}

/// Tracks how much of the active segment was dropped from the page cache.
#[derive(Default)]
pub(super) struct Uncached {
    sequence: u64,
    offset: u64,
    /// The ranges after `offset` that must stay cached, in order.
    spared: VecDeque<Range<u64>>,
}

impl Uncached {
    /// Leaves a range of the active segment in the cache.
    pub(super) fn spare(&mut self, segment: &Segment, range: Range<u64>) {
        self.enter(segment);
        self.spared.push_back(range);
    }

    /// Drops the whole stretches before `durable`. The last stretch of a segment may stay.
    pub(super) fn advance(&mut self, segment: &Segment, durable: u64) {
        self.enter(segment);
        let end = durable - durable % STRETCH_BYTES;
        while self.offset < end {
            let spared = self.spared.pop_front().unwrap_or(end..end);
            if spared.start - self.offset >= BLOCK_BYTES {
                segment.file.uncache(self.offset..spared.start);
            }
            self.offset = spared.end;
        }
    }

    fn enter(&mut self, segment: &Segment) {
        if self.sequence != segment.sequence() {
            (self.sequence, self.offset) = (segment.sequence(), 0);
            self.spared.clear();
        }
    }
}
