//! Keeps the log out of the page cache.
//!
//! Recent entries are in the log's own cache. Only a restart or a lagging follower reads older
//! ones. Otherwise the kernel would cache the whole log, and each write would take fresh pages,
//! which are expensive in a virtual machine.
//!
//! Entries that clients will read from their segment stay cached (`links.rs`).

use std::collections::VecDeque;
use std::ops::Range;

use crate::segment::LogSegment;

/// Durable parts of a segment leave the cache in stretches of this size.
const STRETCH_BYTES: u64 = 1 << 20;
/// A block of the file system.
const BLOCK_BYTES: u64 = 4 << 10;

/// Returns the end of a batch's write, padded with zeros to a whole block. To write part of a block
/// that is not cached, the kernel would first read the block from the disk.
pub(super) fn padded_end(segment: &LogSegment, batch_end: u64) -> u64 {
    if segment.capacity() > STRETCH_BYTES {
        batch_end.next_multiple_of(BLOCK_BYTES).min(segment.capacity())
    } else {
        batch_end
    }
}

/// Tracks how much of the active segment was dropped from the page cache.
#[derive(Default)]
pub(super) struct PageCacheEvictor {
    sequence: u64,
    offset: u64,
    /// The ranges after `offset` that must stay cached, in order.
    kept: VecDeque<Range<u64>>,
}

impl PageCacheEvictor {
    /// Leaves a range of the active segment in the cache.
    pub(super) fn keep_cached(&mut self, segment: &LogSegment, range: Range<u64>) {
        self.enter(segment);
        self.kept.push_back(range);
    }

    /// Drops the whole stretches before `durable`. The last stretch of a segment may stay.
    pub(super) fn advance(&mut self, segment: &LogSegment, durable: u64) {
        self.enter(segment);
        let end = durable - durable % STRETCH_BYTES;
        while self.offset < end {
            let kept = self.kept.pop_front().unwrap_or(end..end);
            if kept.start - self.offset >= BLOCK_BYTES {
                segment.file.uncache(self.offset..kept.start);
            }
            self.offset = kept.end;
        }
    }

    fn enter(&mut self, segment: &LogSegment) {
        if self.sequence != segment.sequence() {
            (self.sequence, self.offset) = (segment.sequence(), 0);
            self.kept.clear();
        }
    }
}
