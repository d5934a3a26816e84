//! Handles damage while the log is open: scrubs the segments, and rewrites damaged entries.
//!
//! A damaged segment is *retired*. It gets no further batch, its groups are asked to purge
//! ([`Wal::groups_pinning_damage`]), and its file is then removed instead of reused.
//!
//! A log is *in doubt* if recovery found that its end may be lost. Each group must then learn from
//! its peers what it may have acknowledged. This file records when a group has done so.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;

use bytes::Bytes;
use raft_types::GroupId;

use super::error::WalError;
use super::format::{RecordKind, SEGMENT_HEADER_BYTES, SegmentHeader, encode_record};
use super::scan::{ScannedBatch, SegmentScanner};
use super::segment::LogSegment;
use super::shared::WriteAction;
use super::{GroupLog, Wal, outline};

/// About how much one call of [`Wal::scrub`] reads.
const SCRUB_BYTES: u64 = 1 << 20;

/// The progress of a scrub pass over the log. A pass starts from the default value.
#[derive(Clone, Copy, Debug, Default)]
pub struct ScrubPosition {
    segment: u64,
    offset: u64,
    /// The last segment of the pass. A busy log grows faster than it is scrubbed.
    last: Option<u64>,
}

impl Wal {
    /// Whether the end of the log may be lost, with votes and entries of which no trace is left.
    /// The doubt lasts across restarts, until [`Wal::end_doubt`].
    pub fn is_in_doubt(&self) -> bool {
        self.shared.doubt.load(Ordering::Acquire) != 0
    }

    /// Declares that every group has recovered what it may have lost. The declaration becomes
    /// durable after all operations that are queued now.
    ///
    /// # Errors
    /// If the log has ended.
    pub fn end_doubt(&self) -> Result<(), WalError> {
        self.shared.push(self.for_no_group(WriteAction::EndDoubt, None))?;
        self.shared.doubt.store(0, Ordering::Release);
        self.waker.wake();
        Ok(())
    }

    /// The groups that keep a damaged segment in the log. The caller should checkpoint and purge
    /// them.
    pub fn groups_pinning_damage(&self) -> Vec<GroupId> {
        let newest = {
            let segments = self.shared.segments.read();
            segments.values().filter(|it| it.is_damaged()).map(|it| it.sequence()).max()
        };
        newest.map_or_else(Vec::new, |newest| self.groups_pinning(newest))
    }

    /// Verifies the next part of the log, and blocks on the disk. Returns the bytes that it has
    /// read and the next position, or `None` at the end of the pass.
    pub fn scrub(&self, from: ScrubPosition) -> Option<(u64, ScrubPosition)> {
        let (segment, last) = {
            let segments = self.shared.segments.read();
            let last = from.last.or_else(|| segments.keys().max().copied())?;
            let left = segments.keys().filter(|it| (from.segment..=last).contains(*it));
            (segments[left.min()?].clone(), Some(last))
        };
        let sequence = segment.sequence();
        let offset = if sequence == from.segment { from.offset } else { 0 };
        let next = self.verify(&segment, offset).unwrap_or_else(|error| {
            // A freed segment's file may have been reused, so an error in it is not damage.
            if self.shared.segments.read().contains_key(&sequence) {
                self.shared.note_damage(&segment, &error);
            }
            offset
        });
        let (segment, at) = if next > offset { (sequence, next) } else { (sequence + 1, 0) };
        Some((next - offset, ScrubPosition { segment, offset: at, last }))
    }

    /// Verifies some batches from `offset` on, and returns where they end.
    fn verify(&self, segment: &LogSegment, offset: u64) -> Result<u64, WalError> {
        let written = segment.written_bytes.load(Ordering::Acquire);
        if segment.is_damaged() {
            return Ok(offset);
        }
        if offset == 0 {
            return self.verify_files(segment).map(|()| SEGMENT_HEADER_BYTES);
        }
        let (mut scanner, mut at) = (SegmentScanner::new(segment)?, offset);
        let end = written.min(offset + SCRUB_BYTES);
        segment.file.uncache(offset..end);
        while at < end {
            at = match scanner.batch(at, &self.shared.cipher)? {
                ScannedBatch::Batch { end, .. } => end,
                ScannedBatch::Invalid { offset, reason } => {
                    return Err(WalError::damaged(&segment.path, offset, reason));
                }
                ScannedBatch::EndOfSegment => break,
            };
        }
        segment.file.uncache(offset..at);
        Ok(at)
    }

    /// Verifies what a restart needs beside the batches: the name, the header and the outline.
    fn verify_files(&self, segment: &LogSegment) -> Result<(), WalError> {
        let (disk, path) = (&*self.shared.outlines.disk, &segment.path);
        let mut header = vec![0; SEGMENT_HEADER_BYTES as usize];
        let read = disk.open(path, false).and_then(|file| {
            file.read_exact_at(&mut header, 0)?;
            file.len()
        });
        let bytes = read.map_err(|error| WalError::io("read", path, error))?;
        if SegmentHeader::decode(&header) != Ok(segment.header) || bytes < segment.capacity() {
            return Err(WalError::damaged(path, 0, "its header or its length has changed"));
        }
        let expected = segment.outline_bytes.load(Ordering::Acquire);
        let (_, valid) = outline::read(disk, &self.shared.cipher, segment);
        if valid < expected {
            return Err(WalError::damaged(&outline::path(path), valid, "it ends early"));
        }
        Ok(())
    }
}

impl GroupLog {
    /// Whether the log is in doubt, and [`GroupLog::end_doubt`] was not called since.
    pub fn is_in_doubt(&self) -> bool {
        ![0, self.group.state.lock().ended_doubt]
            .contains(&self.shared.doubt.load(Ordering::Acquire))
    }

    /// Like [`Wal::end_doubt`], for this group alone.
    ///
    /// # Errors
    /// If the log has ended.
    pub fn end_doubt(&self) -> Result<(), WalError> {
        if self.is_in_doubt() {
            let (mut state, index) = (self.lock()?, self.shared.doubt.load(Ordering::Acquire));
            let (kind, body, dead) = (RecordKind::DoubtEnded, Bytes::new(), Vec::new());
            self.push(&mut state, WriteAction::Mark { kind, index, body, dead }, None)?;
            state.ended_doubt = index;
            self.waker.wake();
        }
        Ok(())
    }

    /// The indexes of the entries that are known to be unreadable, in order.
    pub fn damaged(&self) -> Vec<u64> {
        self.group.state.lock().entries.damaged().collect()
    }

    /// Overwrites damaged entries with good copies, and blocks on the disk. Returns the indexes
    /// whose bodies were rejected, because the log has no entry of that length and fingerprint
    /// there. The group must not purge or truncate during the call.
    ///
    /// # Errors
    /// If a write fails. The entries stay damaged.
    pub fn repair(&self, entries: &[(u64, Bytes)]) -> Result<Vec<u64>, WalError> {
        let (mut written, mut repaired, mut rejected) = (BTreeMap::new(), Vec::new(), Vec::new());
        for (index, body) in entries {
            let at =
                self.group.state.lock().entries.location(*index).filter(|at| at.matches_body(body));
            let segment = at.and_then(|at| self.shared.segments.read().get(&at.segment).cloned());
            let (Some(at), Some(segment)) = (at, segment) else {
                rejected.push(*index);
                continue;
            };
            let (mut record, cipher, group) = (Vec::new(), &self.shared.cipher, self.id().0);
            encode_record(
                &mut record,
                cipher,
                segment.salt,
                RecordKind::Entry,
                group,
                *index,
                body,
            );
            segment.write_unsynced(&record, at.offset.into())?;
            written.insert(at.segment, segment);
            repaired.push(*index);
        }
        written.values().try_for_each(|segment| segment.sync())?;
        let mut state = self.group.state.lock();
        for index in repaired {
            state.entries.set_damaged(index, false);
        }
        Ok(rejected)
    }
}
