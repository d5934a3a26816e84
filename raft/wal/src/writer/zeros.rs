//! Writes zeros ahead of small batches.
//!
//! A new file's space is only reserved. The first write to each of its blocks changes the file's
//! metadata, which the next sync has to write, too. On ext4 that nearly doubles the time of a small
//! batch. With zeros ahead, one sync pays this for many batches. Large batches get no zeros:
//! writing their space twice would cost more than it saves.

use std::ops::Range;

use crate::error::WalError;
use crate::segment::LogSegment;

/// Zeros are written up to the next multiple of this. One batch's sync waits for them.
const STRETCH_BYTES: u64 = 256 << 10;
/// Batches are small while their recent mean is below this.
const SMALL_BATCH_BYTES: u64 = 32 << 10;

static ZEROS: [u8; STRETCH_BYTES as usize] = [0; STRETCH_BYTES as usize];

#[derive(Default)]
pub(super) struct ZeroFiller {
    /// Where the last zeros end: a segment's sequence number, and an offset in it.
    end: (u64, u64),
    mean_batch_bytes: u64,
}

impl ZeroFiller {
    /// Writes zeros after the range of the next batch, if they are needed. The batch's sync covers
    /// them. The batch's own write ends at `padded`.
    pub(super) fn write_after(
        &mut self,
        segment: &LogSegment,
        batch: Range<u64>,
        padded: u64,
    ) -> Result<(), WalError> {
        self.mean_batch_bytes = (7 * self.mean_batch_bytes + batch.end - batch.start) / 8;
        let was_written = segment.is_recycled || (segment.sequence(), batch.end) <= self.end;
        if was_written || self.mean_batch_bytes >= SMALL_BATCH_BYTES {
            return Ok(());
        }
        let end = batch.end.next_multiple_of(STRETCH_BYTES).min(segment.capacity());
        self.end = (segment.sequence(), end);
        match end.saturating_sub(padded) as usize {
            0 => Ok(()),
            length => segment.write_unsynced(&ZEROS[..length], padded),
        }
    }
}
