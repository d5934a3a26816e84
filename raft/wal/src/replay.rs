//! Recovery: replays the records of all segments to rebuild each group's in-memory index.
//!
//! Recovery must tell a torn write, which is safe to drop, from the loss of acknowledged data. For
//! a batch that cannot be read, there are four cases:
//! - The segment's outline has a copy. The batch is replayed from there, and only the bodies of
//!   entries may be lost.
//! - The batch is the last one, and the manifest has not *sealed* it as durable. It is a torn
//!   write, which was never acknowledged.
//! - The batch is too new for the outline, and its file is short or missing. The log ends there and
//!   is *in doubt*: each group must ask its peers what it may have lost.
//! - Otherwise the batch's contents are unknown, and the log is rejected.

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use bytes::Bytes;
use raft_env::encryption::Cipher;
use raft_types::planted::{PlantedBug, planted};
use raft_types::{GroupId, LogIndex};

use super::directory::LogDirectory;
use super::error::WalError;
use super::format::{BATCH_HEADER_BYTES, SEGMENT_HEADER_BYTES};
use super::group_index::GroupIndexState;
use super::live_segments::LiveSegments;
use super::outline::{self, OutlineItem, OutlineWriter, OutlinedBatch, Outlines};
use super::scan::{CUT_SHORT, ScannedBatch, SegmentScanner};
use super::segment::LogSegment;
use super::writer::LogTail;
use crate::entries::WalLocation;
use crate::format::{RecordHeader, RecordKind};
use crate::scan::ScannedRecord;

/// The result of recovery.
pub(super) struct RecoveredLog {
    pub(super) groups: BTreeMap<GroupId, GroupIndexState>,
    pub(super) segments: Vec<Arc<LogSegment>>,
    pub(super) live: LiveSegments,
    pub(super) tail: LogTail,
}

/// Replays all segments, and leaves the last one ready for writing. With `may_truncate`, damage in
/// the last segment that no outline covers truncates the log, instead of being an error.
pub(super) fn replay(
    directory: &mut LogDirectory,
    mut segments: Vec<LogSegment>,
    cipher: &Cipher,
    may_truncate: bool,
) -> Result<RecoveredLog, WalError> {
    let newest = segments.last().map_or(0, LogSegment::sequence);
    let mut is_in_doubt = newest < directory.manifest.begun();
    ensure_first(directory, &mut segments, cipher, is_in_doubt)?;
    let mut segments = segments.into_iter().map(Arc::new);
    let first = segments.next().expect("one was prepared if there was none");
    let (outlines, live) = (directory.outlines.clone(), LiveSegments::new(first.clone()));
    let mut replay = Replay { cipher, outlines: &outlines, groups: BTreeMap::new(), live };
    let (mut used, mut next) = replay.segments(first, segments)?;
    let (active, end) = used.last().expect("the first segment is used");
    let lost = reject_lost_batches(directory, end);
    let is_cut_off = (lost.is_err() && may_truncate)
        || lost.and_then(|()| end.may_hide_loss(active, may_truncate))?;
    let next_may_hide_loss = match &next {
        Some((next, at)) if next.sequence() <= directory.manifest.begun() => {
            at.may_hide_loss(next, may_truncate)?
        }
        _ => false,
    };
    is_in_doubt |= is_cut_off || next_may_hide_loss;
    if !is_in_doubt && directory.manifest.doubt() == 0 {
        replay.reject_gaps(&used[0].0)?;
    }
    if is_in_doubt {
        tracing::error!(path = %end.path.display(),
            "the end of the log may be lost; each replica first asks the others what it had");
        directory.begin_doubt()?;
    }
    if may_truncate && is_cut_off {
        directory.keep_aside(active);
    }
    if let Some((next, _)) = next.as_ref().filter(|_| may_truncate && next_may_hide_loss) {
        directory.keep_aside(next);
    }
    if is_cut_off {
        // Retire the segment, so that its old batches never seem to follow a new batch.
        active.note_damage(&end.error("batches may follow"));
    }
    let is_unfit = |next: &LogSegment| next.is_damaged() || !directory.has_current_size(next);
    if let Some((unfit, _)) = next.take_if(|(next, _)| next_may_hide_loss || is_unfit(next)) {
        directory.discard(&unfit)?;
    }
    let next = next.and_then(|(next, _)| Arc::into_inner(next));
    clean_tail(active, next.as_ref(), end)?;
    match &next {
        Some(next) => directory.manifest.prepare(next.sequence())?,
        None => directory.manifest.begin(active.sequence())?,
    }
    let (position, next_batch) = (end.position, end.next_batch.unwrap_or(1));
    for (segment, end) in &mut used {
        end.outline.write(&outlines, segment)?;
    }
    outlines.sync()?;
    directory.manifest.seal(next_batch - 1)?;
    let (segments, mut ends): (Vec<_>, Vec<_>) = used.into_iter().unzip();
    let outline = ends.pop().unwrap_or_default().outline;
    let tail = LogTail { next, position, next_batch, outline };
    Ok(RecoveredLog { groups: replay.groups, segments, live: replay.live, tail })
}

/// Prepares a segment if there is none, or only an unused one of another size.
fn ensure_first(
    directory: &mut LogDirectory,
    segments: &mut Vec<LogSegment>,
    cipher: &Cipher,
    is_in_doubt: bool,
) -> Result<(), WalError> {
    if let [only] = segments.as_slice()
        && directory.manifest.sealed() == 0
        && !directory.has_current_size(only)
        && !is_in_doubt
        && is_empty(only, cipher)?
    {
        directory.discard(only)?;
        *segments = vec![directory.prepare_first(only.sequence())?];
    }
    if segments.is_empty() {
        reject_lost_batches(
            directory,
            &SegmentEnd { path: directory.path.clone(), ..SegmentEnd::default() },
        )?;
        if is_in_doubt {
            directory.begin_doubt()?;
        }
        segments.push(directory.prepare_first(directory.manifest.prepared() + 1)?);
    }
    Ok(())
}

fn is_empty(segment: &LogSegment, cipher: &Cipher) -> Result<bool, WalError> {
    let mut scanner = SegmentScanner::new(segment)?;
    let first = scanner.batch(SEGMENT_HEADER_BYTES, cipher)?;
    Ok(!matches!(first, ScannedBatch::Batch { .. })
        && !scanner.is_short()
        && scanner.later_batch(SEGMENT_HEADER_BYTES)?.is_none())
}

/// Rejects a log that ends before its sealed batch. Both copies of a durable batch are then lost.
fn reject_lost_batches(directory: &LogDirectory, end: &SegmentEnd) -> Result<(), WalError> {
    let (sealed, next) = (directory.manifest.sealed(), end.next_batch.unwrap_or(1));
    if next > sealed || planted(PlantedBug::RotAsTornTail) {
        return Ok(());
    }
    Err(end.error(&format!("batch {next} should follow: batches up to {sealed} were durable")))
}

/// Wipes a torn batch, so that no later recovery accepts it. Also rewrites the last batch and the
/// headers: after a failed sync they may be only in the page cache. All earlier batches were
/// synced.
fn clean_tail(
    active: &LogSegment,
    next: Option<&LogSegment>,
    end: &SegmentEnd,
) -> Result<(), WalError> {
    let is_trusted = planted(PlantedBug::CacheTrusted);
    if !is_trusted {
        active.rewrite(end.last_batch.clone())?;
    }
    if end.position + BATCH_HEADER_BYTES as u64 <= active.capacity() {
        active.wipe_batch(end.position)?;
    }
    if let Some(next) = next {
        if !is_trusted {
            next.rewrite(0..0)?;
        }
        next.wipe_batch(SEGMENT_HEADER_BYTES)?;
    }
    active.file.sync_data().map_err(|error| WalError::io("sync", &active.path, error))
}

/// Where a segment ends.
#[derive(Default)]
struct SegmentEnd {
    path: PathBuf,
    position: u64,
    /// Unknown before the log's first batch.
    next_batch: Option<u64>,
    /// The byte range of the last batch, unless it is damaged.
    last_batch: Range<u64>,
    /// The offset and description of invalid bytes at the end.
    torn: Option<(u64, &'static str)>,
    /// Collects the batches that the outline's file lacks.
    outline: OutlineWriter,
}

/// A segment that was read.
type Replayed = (Arc<LogSegment>, SegmentEnd);

impl SegmentEnd {
    /// Whether more than a torn write may be lost after this end. Later batches are an error unless
    /// `may_truncate` is set, because they may be the only copy of acknowledged data.
    fn may_hide_loss(&self, segment: &LogSegment, may_truncate: bool) -> Result<bool, WalError> {
        Ok(match self.torn {
            _ if planted(PlantedBug::RotAsTornTail) => false,
            Some((_, CUT_SHORT)) => true,
            Some(_) => match SegmentScanner::new(segment)?.later_batch(self.position)? {
                Some(later) if !may_truncate => {
                    return Err(self.error(&format!("batch {later} follows")));
                }
                later => later.is_some(),
            },
            None => false,
        })
    }

    fn error(&self, evidence: &str) -> WalError {
        let (offset, what) = self.torn.unwrap_or((self.position, "it ends"));
        WalError::damaged(&self.path, offset, format!("{what}, but {evidence}"))
    }
}

struct Replay<'a> {
    cipher: &'a Cipher,
    outlines: &'a Outlines,
    groups: BTreeMap<GroupId, GroupIndexState>,
    live: LiveSegments,
}

impl Replay<'_> {
    /// Returns the segments with batches, which include the first, and the prepared one.
    fn segments(
        &mut self,
        first: Arc<LogSegment>,
        others: impl Iterator<Item = Arc<LogSegment>>,
    ) -> Result<(Vec<Replayed>, Option<Replayed>), WalError> {
        let mut end = self.segment(&first, &SegmentEnd::default())?;
        end.next_batch.get_or_insert(1);
        let (mut used, mut next) = (vec![(first, end)], None::<Replayed>);
        for segment in others {
            if let Some((_, empty)) = next {
                return Err(empty.error("another segment follows"));
            }
            self.live.advance(segment.clone());
            let end = self.segment(&segment, &used[used.len() - 1].1)?;
            if end.position > SEGMENT_HEADER_BYTES {
                used.push((segment, end));
            } else {
                self.live.remove_last();
                next = Some((segment, end));
            }
        }
        Ok((used, next))
    }

    /// Reads a segment's batches. Those that are damaged come from its outline.
    fn segment(
        &mut self,
        segment: &LogSegment,
        before: &SegmentEnd,
    ) -> Result<SegmentEnd, WalError> {
        let mut scanner = SegmentScanner::new(segment)?;
        let (mut outlined, bytes) = outline::read(&*self.outlines.disk, self.cipher, segment);
        segment.outline_bytes.store(bytes, Ordering::Relaxed);
        let mut end = SegmentEnd {
            path: segment.path.clone(),
            position: SEGMENT_HEADER_BYTES,
            next_batch: before.next_batch,
            outline: OutlineWriter::after(outlined.len()),
            ..SegmentEnd::default()
        };
        outlined.retain(|_| !planted(PlantedBug::RotAsTornTail));
        let mut outlined = outlined.into_iter();
        loop {
            let (start, copy) = (end.position, outlined.next());
            let number = match (scanner.batch(start, self.cipher), copy) {
                (Ok(ScannedBatch::Batch { number, records, end: at }), copy)
                    if copy.as_ref().is_none_or(|copy| copy.end == at) =>
                {
                    check_number(before, &end, number)?;
                    let outline = copy.is_none().then_some(&mut end.outline);
                    self.batch(segment, &scanner, &records, outline)?;
                    if copy.is_none() {
                        end.outline.end_batch(number, at);
                    }
                    (end.last_batch, end.position) = (start..at.min(segment.capacity()), at);
                    number
                }
                (Ok(_) | Err(WalError::Io { .. }), Some(copy)) => {
                    let number = copy.number;
                    check_number(before, &end, number)?;
                    let reason = format!("batch {number} is not as it was written");
                    segment.note_damage(&WalError::damaged(&segment.path, start, reason));
                    (end.last_batch, end.position) = (0..0, copy.end);
                    self.outlined_batch(segment, copy)?;
                    number
                }
                (Ok(ScannedBatch::Invalid { offset, reason }), None) => {
                    end.torn = Some((offset, reason));
                    break;
                }
                (Ok(_), None) => break,
                (Err(error), _) => return Err(error),
            };
            end.next_batch = Some(number + 1);
        }
        if scanner.is_short() {
            segment.note_damage(&WalError::damaged(&segment.path, end.position, CUT_SHORT));
        }
        segment.written_bytes.store(end.position, Ordering::Relaxed);
        Ok(end)
    }

    /// Replays the batch that was read last, and adds it to an outline that lacks it.
    fn batch(
        &mut self,
        segment: &LogSegment,
        scanner: &SegmentScanner,
        records: &[ScannedRecord],
        mut outline: Option<&mut OutlineWriter>,
    ) -> Result<(), WalError> {
        for record in records {
            let (RecordHeader { kind, group, index, .. }, body) =
                (record.header, scanner.body(record));
            let location = WalLocation::of(segment.sequence(), record.offset, body);
            if let Some(outline) = &mut outline {
                outline.add(kind, [group, index], location, body);
            }
            let body = Bytes::copy_from_slice(if kind == RecordKind::Entry { &[] } else { body });
            self.record(segment, OutlineItem { kind, group, index, location, body })?;
        }
        Ok(())
    }

    /// Replays a damaged batch, and finds out which of its entries are still readable.
    fn outlined_batch(
        &mut self,
        segment: &LogSegment,
        batch: OutlinedBatch,
    ) -> Result<(), WalError> {
        for item in batch.items(segment.sequence()) {
            let OutlineItem { kind, group, index, location, .. } = item;
            self.record(segment, item)?;
            if kind == RecordKind::Entry
                && segment.read_entry(self.cipher, [group, index], location).is_err()
                && let Some(state) = self.groups.get_mut(&GroupId(group))
            {
                state.entries.set_damaged(index, true);
            }
        }
        Ok(())
    }

    fn record(&mut self, segment: &LogSegment, item: OutlineItem) -> Result<(), WalError> {
        let (OutlineItem { kind, index, location, body, .. }, group) = (&item, GroupId(item.group));
        if *kind == RecordKind::Forget {
            if let Some(mut state) = self.groups.remove(&group) {
                let end = state.entries.end();
                self.live.remove_entries(&state.entries.purge(end));
            }
            self.live.forget(group);
            return Ok(());
        }
        let state = self.groups.entry(group).or_default();
        match kind {
            RecordKind::Entry => {
                if state.purged.as_ref().is_some_and(|(last, _)| *index <= last.0) {
                    return Ok(());
                }
                let end = state.entries.end();
                if !state.entries.recover(*index, *location) {
                    let reason = format!("entry {index} of group {group} is not entry {end}");
                    return Err(WalError::damaged(&segment.path, location.offset.into(), reason));
                }
                self.live.add_entry(segment.sequence());
                return Ok(());
            }
            RecordKind::Truncate => {
                self.live.remove_entries(&state.entries.truncate_recovered(*index));
                return Ok(());
            }
            RecordKind::Purge => {
                state.purged = Some((LogIndex(*index), body.clone()));
                self.live.remove_entries(&state.entries.purge(index + 1));
            }
            RecordKind::Vote => state.vote = Some(body.clone()),
            RecordKind::Committed => state.committed = Some(body.clone()),
            RecordKind::DoubtEnded => state.ended_doubt = *index,
            RecordKind::Forget | RecordKind::Outline => return Ok(()),
        }
        self.live.set_mark(group, *kind, *index, body.clone(), segment.sequence());
        Ok(())
    }

    /// Detects the loss of the oldest segment. A group's entries must start right after its purge
    /// mark, which outlives its segment. The check is not valid in doubt, when a later mark may be
    /// lost.
    fn reject_gaps(&self, oldest: &LogSegment) -> Result<(), WalError> {
        for (group, state) in &self.groups {
            let (Some((purged, _)), false) = (&state.purged, state.entries.is_empty()) else {
                continue;
            };
            let first = state.entries.first();
            if first != purged.0 + 1 {
                let reason = format!(
                    "group {group} is purged up to entry {purged} and goes on with entry {first}: an older segment is missing"
                );
                return Err(WalError::damaged(&oldest.path, 0, reason));
            }
        }
        Ok(())
    }
}

/// Rejects a batch that is not the next one. `before` is the end of the segment before its own.
fn check_number(before: &SegmentEnd, own: &SegmentEnd, number: u64) -> Result<(), WalError> {
    match own.next_batch.filter(|expected| *expected != number) {
        Some(expected) => {
            let end = if own.position == SEGMENT_HEADER_BYTES { before } else { own };
            Err(end.error(&format!("batch {number} follows in place of batch {expected}")))
        }
        None => Ok(()),
    }
}
