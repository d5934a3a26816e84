//! Applies the records of the segments, one after the other.

use std::collections::BTreeMap;

use bytes::Bytes;
use raft_types::planted::{Bug, planted};
use raft_types::{GroupId, LogIndex};

use super::End;
use crate::entries::{Dead, Location};
use crate::error::WalError;
use crate::format::{RecordKind, SEGMENT_HEADER_BYTES};
use crate::group_index::GroupIndexState;
use crate::live::Live;
use crate::scan::{Found, Record, Scanner};
use crate::segment::Segment;

pub(super) struct Replay {
    pub(super) groups: BTreeMap<GroupId, GroupIndexState>,
    pub(super) live: Live,
}

impl Replay {
    pub(super) fn segment(
        &mut self,
        segment: &Segment,
        before: Option<&End>,
    ) -> Result<End, WalError> {
        let mut scanner = Scanner::new(segment)?;
        let mut position = SEGMENT_HEADER_BYTES;
        let mut last_batch = position..position;
        let mut next_batch = before.map(|end| end.next_batch);
        let torn = loop {
            match scanner.batch(position)? {
                Found::Batch {
                    number,
                    records,
                    end,
                } => {
                    if let Some(expected) = next_batch.filter(|expected| *expected != number) {
                        return Err(misnumbered(segment, position, before, expected, number));
                    }
                    for record in records {
                        self.record(segment, &record, scanner.body(&record))?;
                    }
                    last_batch = position..end.min(segment.capacity);
                    position = end;
                    next_batch = Some(number + 1);
                }
                Found::Nothing { offset, reason } => {
                    if let Some(later) = scanner.later_batch(position)?
                        && !planted(Bug::RotAsTornTail)
                    {
                        let reason = format!("{reason}, but batch {later} follows");
                        return Err(WalError::damaged(&segment.path, offset, reason));
                    }
                    break Some((offset, reason));
                }
                Found::Full => break None,
            }
        };
        Ok(End {
            path: segment.path.clone(),
            position,
            next_batch: next_batch.unwrap_or(1),
            last_batch,
            torn,
        })
    }

    fn record(&mut self, segment: &Segment, record: &Record, body: &[u8]) -> Result<(), WalError> {
        let (header, offset) = (record.header, record.offset);
        let group = GroupId(header.group);
        let index = header.index;
        if header.kind == RecordKind::Forget {
            if let Some(mut state) = self.groups.remove(&group) {
                let end = state.entries.end();
                self.bury(state.entries.purge(end));
            }
            self.live.forget(group);
            return Ok(());
        }
        let state = self.groups.entry(group).or_default();
        let body = || Bytes::copy_from_slice(body);
        match header.kind {
            RecordKind::Entry => {
                if state.purged.as_ref().is_some_and(|(last, _)| index <= last.0) {
                    return Ok(());
                }
                let location = Location {
                    segment: segment.sequence,
                    offset: u32::try_from(offset).expect("segments are smaller than 4 GiB"),
                    body_bytes: header.body_bytes,
                };
                let end = state.entries.end();
                if !state.entries.recover(index, location) {
                    let reason = format!("entry {index} of group {group} is not entry {end}");
                    return Err(WalError::damaged(&segment.path, offset, reason));
                }
                self.live.add_entry(segment.sequence);
            }
            RecordKind::Truncate => {
                let dead = state.entries.truncate_recovered(index);
                self.bury(dead);
            }
            RecordKind::Purge => {
                state.purged = Some((LogIndex(index), body()));
                let dead = state.entries.purge(index + 1);
                self.bury(dead);
                self.mark(segment, header.kind, group, index, body());
            }
            RecordKind::Vote => {
                state.vote = Some(body());
                self.mark(segment, header.kind, group, index, body());
            }
            RecordKind::Committed => {
                state.committed = Some(body());
                self.mark(segment, header.kind, group, index, body());
            }
            RecordKind::Forget => {}
        }
        Ok(())
    }

    /// Purge marks outlive the segments they were written to, so that entries that begin later
    /// than just after one were lost with their file.
    pub(super) fn refuse_gaps(&self, oldest: &Segment) -> Result<(), WalError> {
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

    fn mark(
        &mut self,
        segment: &Segment,
        kind: RecordKind,
        group: GroupId,
        index: u64,
        body: Bytes,
    ) {
        self.live.set_mark(group, kind, index, body, segment.sequence);
    }

    fn bury(&mut self, dead: Dead) {
        self.live.remove_entries(&dead);
    }
}

/// Batches are missing before this one. They were at the end of the segment before it, if there is
/// one.
fn misnumbered(
    segment: &Segment,
    position: u64,
    before: Option<&End>,
    expected: u64,
    number: u64,
) -> WalError {
    match before {
        Some(end) if position == SEGMENT_HEADER_BYTES => {
            let (offset, what) = end.torn.unwrap_or((end.position, "it ends"));
            let reason = format!(
                "{what} where batch {expected} should be, but the next segment begins with batch {number}"
            );
            WalError::damaged(&end.path, offset, reason)
        }
        _ => {
            let reason = format!("batch {number} is where batch {expected} should be");
            WalError::damaged(&segment.path, position, reason)
        }
    }
}
