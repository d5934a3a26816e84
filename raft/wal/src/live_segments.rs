//! Tracks which segments are still needed. The writer owns this state, and recovery rebuilds it.
//!
//! A segment holds *entries* and *marks*. A mark is a group's latest vote, purge or commit hint.
//! Segments are freed oldest first. Marks never pin a segment, because they are rewritten at the
//! end of the log. So only entries pin space, and purging frees it.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use bytes::Bytes;
use raft_types::GroupId;
use rustc_hash::{FxHashMap, FxHashSet};

use super::entries::DeadEntries;
use super::format::RecordKind;
use super::segment::LogSegment;

/// The kinds of records of which only the latest counts.
const MARK_KINDS: [RecordKind; 4] =
    [RecordKind::Vote, RecordKind::Purge, RecordKind::Committed, RecordKind::DoubtEnded];

type MarkKey = (GroupId, RecordKind);

struct Mark {
    segment: u64,
    index: u64,
    body: Bytes,
}

struct SegmentUse {
    segment: Arc<LogSegment>,
    entries: u64,
    /// Marks written here; some may have been superseded since.
    marks: FxHashSet<MarkKey>,
}

/// The segments in use, oldest first; the last one is being written.
pub(super) struct LiveSegments {
    uses: VecDeque<SegmentUse>,
    /// The latest durable marks, and their segments.
    marks: FxHashMap<MarkKey, Mark>,
    /// Marks to write with the next batch. The map is ordered to keep the simulation deterministic.
    pending_marks: BTreeMap<MarkKey, (u64, Bytes)>,
}

impl LiveSegments {
    pub(super) fn new(first: Arc<LogSegment>) -> LiveSegments {
        let mut live = LiveSegments {
            uses: VecDeque::new(),
            marks: FxHashMap::default(),
            pending_marks: BTreeMap::new(),
        };
        live.advance(first);
        live
    }

    pub(super) fn active(&self) -> &Arc<LogSegment> {
        let last = self.uses.back();
        &last.expect("the active segment is never recycled").segment
    }

    pub(super) fn segments(&self) -> usize {
        self.uses.len()
    }

    /// Makes `segment` the active segment.
    pub(super) fn advance(&mut self, segment: Arc<LogSegment>) {
        self.uses.push_back(SegmentUse { segment, entries: 0, marks: FxHashSet::default() });
    }

    /// Removes the last segment, which recovery found empty.
    pub(super) fn remove_last(&mut self) {
        self.uses.pop_back();
    }

    pub(super) fn add_entry(&mut self, segment: u64) {
        self.used(segment).entries += 1;
    }

    pub(super) fn remove_entries(&mut self, dead: &DeadEntries) {
        for &(segment, count) in dead {
            self.used(segment).entries -= count;
        }
    }

    /// Records that a mark became durable in `segment`.
    pub(super) fn set_mark(
        &mut self,
        group: GroupId,
        kind: RecordKind,
        index: u64,
        body: Bytes,
        segment: u64,
    ) {
        self.used(segment).marks.insert((group, kind));
        let mark = Mark { segment, index, body };
        self.marks.insert((group, kind), mark);
    }

    /// Drops a group's marks, once its deletion is durable.
    pub(super) fn forget(&mut self, group: GroupId) {
        for kind in MARK_KINDS {
            self.marks.remove(&(group, kind));
            self.pending_marks.remove(&(group, kind));
        }
    }

    /// Adds a commit hint to the next batch, without causing a batch.
    pub(super) fn hint_committed(&mut self, group: GroupId, body: Bytes) {
        self.pending_marks.insert((group, RecordKind::Committed), (0, body));
    }

    /// The body bytes and the number of records that [`LiveSegments::take_pending_marks`] would
    /// return.
    pub(super) fn pending_marks_size(&self) -> (usize, usize) {
        let bodies = self.pending_marks.values().map(|(_, body)| body.len());
        (bodies.sum(), self.pending_marks.len())
    }

    /// The marks to write first in the next batch.
    pub(super) fn take_pending_marks(&mut self) -> Vec<(GroupId, RecordKind, u64, Bytes)> {
        std::mem::take(&mut self.pending_marks)
            .into_iter()
            .map(|((group, kind), (index, body))| (group, kind, index, body))
            .collect()
    }

    /// Removes and returns the oldest segment if nothing needs it. If only marks need it, they are
    /// scheduled to be written again, and a later call returns the segment.
    pub(super) fn take_unneeded(&mut self) -> Option<Arc<LogSegment>> {
        let oldest = self.uses.front()?;
        if self.uses.len() == 1 || oldest.entries > 0 {
            return None;
        }
        let sequence = oldest.segment.sequence();
        let mut is_needed = false;
        for key in &oldest.marks {
            if let Some(mark) = self.marks.get(key)
                && mark.segment == sequence
            {
                is_needed = true;
                // A newer commit hint may already be pending, and must not be replaced.
                let value = (mark.index, mark.body.clone());
                self.pending_marks.entry(*key).or_insert(value);
            }
        }
        if is_needed {
            return None;
        }
        self.uses.pop_front().map(|unneeded| unneeded.segment)
    }

    /// Whether the oldest segment has no needed entries, and marks are waiting to be written.
    pub(super) fn is_held_by_marks(&self) -> bool {
        let oldest = self.uses.front();
        self.uses.len() > 1
            && !self.pending_marks.is_empty()
            && oldest.is_some_and(|oldest| oldest.entries == 0)
    }

    fn used(&mut self, segment: u64) -> &mut SegmentUse {
        let oldest = self.uses.front().map_or(0, |oldest| oldest.segment.sequence());
        let at = segment.checked_sub(oldest).and_then(|at| usize::try_from(at).ok());
        at.and_then(|at| self.uses.get_mut(at))
            .expect("a segment is not recycled while something in it is needed")
    }
}
