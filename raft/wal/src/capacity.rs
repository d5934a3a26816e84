//! Decides whether queued operations fit into the log, and which go first when the disk is full.
//!
//! On a full disk, entries wait in the queue. The purges that would free space may be queued behind
//! them, so strict order would deadlock. The writer therefore lets votes and purges overtake
//! waiting entries, and reserves a margin for them at the end of the last segment.

use std::io;

use rustc_hash::FxHashSet;

use super::directory::SegmentUrgency;
use super::error::WalError;
use super::format::{BATCH_HEADER_BYTES, RecordKind, SEGMENT_HEADER_BYTES};
use super::shared::{WriteAction, WriteOp};
use super::writer::{LogWriter, aligned};

/// The space that entries leave free in a segment without a successor.
const MARGIN_BYTES_MAX: u64 = 64 * 1024;

impl LogWriter {
    /// Whether the whole operation fits. Entries must leave a margin at the end of the last
    /// segment, for votes and purges.
    pub(super) fn has_room_for(&mut self, op: &WriteOp) -> Result<bool, WalError> {
        let margin = match op.action {
            WriteAction::Append { .. } => MARGIN_BYTES_MAX.min(self.live.active().capacity() / 8),
            _ => 0,
        };
        self.has_room(op.record_bytes(&self.shared.cipher), margin)
    }

    /// Whether `record_bytes` fit. Prepares or enlarges the next segment if that is necessary.
    pub(super) fn has_room(&mut self, record_bytes: usize, margin: u64) -> Result<bool, WalError> {
        if self.fits(record_bytes, margin) {
            return Ok(true);
        }
        // A new segment is created only after all earlier records are written.
        self.flush()?;
        // Prepare a segment of the default size first. If the disk has no space for a larger one,
        // purges can still be written to it.
        self.prepare(SegmentUrgency::Now)?;
        if !self.fits(record_bytes, margin) {
            let bytes = capacity_for(record_bytes) + margin;
            self.enlarge_next(bytes.next_multiple_of(SEGMENT_HEADER_BYTES))?;
        }
        Ok(self.fits(record_bytes, margin))
    }

    /// Whether `record_bytes` fit into the active segment or the prepared one.
    fn fits(&self, record_bytes: usize, margin: u64) -> bool {
        let end = self.tail.position + aligned(self.buffer.len() + record_bytes) as u64;
        let next = self.tail.next.as_ref();
        end + margin <= self.live.active().capacity()
            || next.is_some_and(|next| capacity_for(record_bytes) <= next.capacity())
    }

    /// Writes votes, purges and other operations that free space ahead of entries that do not fit.
    /// Returns their size in the queue.
    ///
    /// Votes and purges may overtake their own group's entries: those are unacknowledged, and
    /// recovery skips purged entries. Nothing overtakes a truncation of its group. A truncation or
    /// deletion overtakes nothing of its group.
    pub(super) fn overtake(&mut self) -> Result<usize, WalError> {
        let mut bytes = 0;
        let mut passed = FxHashSet::default();
        let mut truncated = FxHashSet::default();
        for op in std::mem::take(&mut self.waiting) {
            let group = op.group.id;
            let may_overtake = match &op.action {
                // This record declares the entries before it restored, so it must follow them.
                WriteAction::Mark { kind: RecordKind::DoubtEnded, .. } => !passed.contains(&group),
                WriteAction::Mark { .. } => !truncated.contains(&group),
                WriteAction::Truncate { .. } | WriteAction::Forget { .. } => {
                    !passed.contains(&group)
                }
                WriteAction::Append { .. } | WriteAction::Seal | WriteAction::EndDoubt => false,
                WriteAction::Close => {
                    let full = io::Error::from(io::ErrorKind::StorageFull);
                    let path = &self.live.active().path;
                    return Err(WalError::io("continue after", path, full));
                }
            };
            if may_overtake && self.fits(op.record_bytes(&self.shared.cipher), 0) {
                if passed.contains(&group) {
                    op.group.state.lock().hints.on_overtake();
                }
                bytes += self.take(op)?;
                continue;
            }
            passed.insert(group);
            if matches!(op.action, WriteAction::Truncate { .. } | WriteAction::Forget { .. }) {
                truncated.insert(group);
            }
            self.waiting.push_back(op);
        }
        Ok(bytes)
    }
}

/// The smallest segment capacity that holds `record_bytes`.
fn capacity_for(record_bytes: usize) -> u64 {
    SEGMENT_HEADER_BYTES + aligned(BATCH_HEADER_BYTES + record_bytes) as u64
}
