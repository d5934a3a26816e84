//! Stores a topic's messages in publication order, while a subscriber or the archive needs them.
//!
//! Messages are appended at the end and dropped from the front. Each has a *sequence*, which rows
//! and commands use. Sequences jump after a recovery from a lost majority, so that none is reused.
//! The ring in memory needs consecutive *positions*, which are local to a replica. [`SequenceGaps`]
//! maps between the two.

use std::ops::Range;

use raft_types::Millis;

use crate::base::message_row::MessageRow;
use crate::base::payload::{MessagePayload, StoredPayload};
use crate::base::ring::{NUMBERS_END, NumberedRing};
use crate::base::row::{Delta, LoadError, RowValue, StateRow, numbered_key};
use crate::base::skip;
use crate::tables;

/// AWS retries deliveries to its own services for 23 days.
pub(super) const AGE_MAX: Millis = Millis(23 * 24 * 60 * 60 * 1000);

/// The limit on expired messages that one batch drops.
const EXPIRED_MAX: usize = 1_024;

/// A topic's messages. Sequences begin at 1.
pub(super) struct TopicLog {
    /// The payloads, by position.
    messages: NumberedRing<MessagePayload>,
    gaps: SequenceGaps,
    /// The approximate size of all payloads, in memory or in files.
    bytes: u64,
    /// The approximate memory of the payloads.
    memory_bytes: u64,
}

impl TopicLog {
    pub(super) fn new() -> TopicLog {
        TopicLog {
            messages: NumberedRing::after(0),
            gaps: SequenceGaps::default(),
            bytes: 0,
            memory_bytes: 0,
        }
    }

    /// Rebuilds the log from a checkpoint. `last` is the last sequence that was used or skipped.
    ///
    /// # Errors
    /// Fails if a message is missing, or if a sequence is out of range.
    pub(super) fn load(
        mut messages: Vec<(u64, MessagePayload)>,
        last: u64,
    ) -> Result<TopicLog, LoadError> {
        if messages.iter().any(|(sequence, _)| *sequence == 0) {
            return Err(LoadError::Damaged("a message before the first one".into()));
        }
        if last >= NUMBERS_END || messages.iter().any(|(sequence, _)| *sequence > last) {
            return Err(LoadError::Damaged("a message after the last one".into()));
        }
        messages.sort_by_key(|(sequence, _)| *sequence);
        let mut gaps = SequenceGaps::default();
        let mut position = messages.first().map_or(last + 1, |(first, _)| *first);
        for (number, _) in &mut messages {
            gaps.load(position, std::mem::replace(number, position))?;
            position += 1;
        }
        gaps.load(position, last + 1)?;
        let payloads = || messages.iter().map(|(_, payload)| payload);
        let bytes = payloads().map(MessagePayload::approximate_bytes).sum();
        let memory_bytes = payloads().map(MessagePayload::memory_bytes).sum();
        Ok(TopicLog {
            messages: NumberedRing::load(messages, position)?,
            gaps,
            bytes,
            memory_bytes,
        })
    }

    /// Appends a message, which gets the sequence that `next` returned.
    pub(super) fn push(&mut self, payload: MessagePayload) {
        self.bytes += payload.approximate_bytes();
        self.memory_bytes += payload.memory_bytes();
        self.messages.push(payload);
    }

    /// Leaves the next `sequences` sequences unused.
    pub(super) fn skip(&mut self, sequences: u64) {
        self.gaps.jump(self.messages.end(), self.next() + sequences);
    }

    /// Returns the sequence that the next message will get.
    pub(super) fn next(&self) -> u64 {
        self.gaps.sequence(self.messages.end())
    }

    /// Returns the last sequence that was used or skipped, or 0 before the first message.
    pub(super) fn last(&self) -> u64 {
        self.next() - 1
    }

    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(super) fn len(&self) -> usize {
        self.messages.len()
    }

    pub(super) fn memory_bytes(&self) -> u64 {
        self.memory_bytes
    }

    /// Returns the messages after a sequence, in order.
    pub(super) fn after(&self, sequence: u64) -> impl Iterator<Item = (u64, &MessagePayload)> {
        let positions = self.messages.numbers();
        let positions = positions.start.max(self.gaps.position(sequence + 1))..positions.end;
        positions.filter_map(|position| self.at(position))
    }

    /// Counts the messages after a sequence.
    pub(super) fn count_after(&self, sequence: u64) -> u64 {
        let positions = self.messages.numbers();
        positions.end.saturating_sub(positions.start.max(self.gaps.position(sequence + 1)))
    }

    fn at(&self, position: u64) -> Option<(u64, &MessagePayload)> {
        Some((self.gaps.sequence(position), self.messages.get(position)?))
    }

    /// Returns the first sequence published at `time` or later, or the next one if there is none.
    pub(super) fn since(&self, time: Millis) -> u64 {
        let numbers = self.messages.numbers();
        let (mut begin, mut end) = (numbers.start, numbers.end);
        while begin < end {
            let middle = begin + (end - begin) / 2;
            if self.messages.get(middle).is_some_and(|payload| payload.sent() < time) {
                begin = middle + 1;
            } else {
                end = middle;
            }
        }
        self.gaps.sequence(begin)
    }

    /// Drops the messages up to `sequence`, except those younger than the `archive` period.
    pub(super) fn remove_until(&mut self, sequence: u64, now: Millis, archive: Millis) {
        let is_archived =
            |oldest: &MessagePayload| archive.0 > 0 && oldest.sent().after(archive) > now;
        while self.gaps.sequence(self.messages.numbers().start) <= sequence
            && !self.messages.front().is_some_and(is_archived)
            && self.pop()
        {}
    }

    /// Drops a bounded number of messages that are older than both `AGE_MAX` and `archive`.
    pub(super) fn expire(&mut self, now: Millis, archive: Millis) {
        let age_max = AGE_MAX.max(archive);
        for _ in 0..EXPIRED_MAX {
            let is_old = |oldest: &MessagePayload| oldest.sent().after(age_max) <= now;
            if !self.messages.front().is_some_and(is_old) || !self.pop() {
                return;
            }
        }
    }

    pub(super) fn pop(&mut self) -> bool {
        let Some((_, payload)) = self.messages.pop() else {
            return false;
        };
        self.bytes -= payload.approximate_bytes();
        self.memory_bytes -= payload.memory_bytes();
        true
    }

    /// Evicts payloads that a checkpoint has written to files. The first `front` messages stay in
    /// memory.
    pub(super) fn evict_payloads(&mut self, stored: Vec<(u64, StoredPayload)>, front: u64) {
        let first = self.messages.numbers().start;
        for (sequence, stored) in stored {
            let position = self.gaps.position(sequence);
            if position >= first.saturating_add(front)
                && let Some(payload) = self.messages.get_mut(position)
            {
                self.memory_bytes -= payload.memory_bytes();
                *payload = MessagePayload::OnDisk(stored);
                self.memory_bytes += payload.memory_bytes();
            }
        }
    }

    pub(super) fn rows(&self, rows: &mut Vec<StateRow>) {
        rows.extend(self.after(0).map(row));
    }

    /// Returns the first sequence that is not yet in any delta.
    pub(super) fn saved_end(&self) -> u64 {
        self.gaps.sequence(self.messages.saved_end())
    }

    pub(super) fn rows_in(&self, range: Range<u64>) -> impl Iterator<Item = (u64, StateRow)> {
        let messages = self.after(range.start.saturating_sub(1));
        let messages = messages.take_while(move |(sequence, _)| *sequence < range.end);
        messages.map(|(sequence, payload)| (sequence, row((sequence, payload))))
    }

    /// Counts the messages that are not yet in any delta.
    pub(super) fn new_messages(&self) -> usize {
        self.messages.new_entries()
    }

    /// Adds the changes since the last call, with at most `max` new messages.
    pub(super) fn take_some(&mut self, max: usize, delta: &mut Delta) {
        let changes = self.messages.take_some(max);
        let new = changes.new.filter_map(|position| self.at(position));
        delta.puts.extend(new.map(row));
        let gone = changes
            .gone
            .map(|position| numbered_key(tables::MESSAGES, self.gaps.sequence(position)));
        delta.deletes.extend(gone);
    }
}

fn row((sequence, payload): (u64, &MessagePayload)) -> StateRow {
    StateRow {
        key: numbered_key(tables::MESSAGES, sequence),
        value: RowValue::Message(MessageRow::unreceived(payload.clone())),
    }
}

/// The jumps in the sequences, oldest first. Without any, a position equals its sequence.
#[derive(Default)]
pub(super) struct SequenceGaps(Vec<Gap>);

/// The first position after a jump, and its sequence.
#[derive(Clone, Copy)]
struct Gap {
    position: u64,
    sequence: u64,
}

impl SequenceGaps {
    pub(super) fn sequence(&self, position: u64) -> u64 {
        let gap = self.0.iter().rfind(|gap| gap.position <= position);
        gap.map_or(position, |gap| gap.sequence + (position - gap.position))
    }

    /// Returns the first position whose sequence is at least `sequence`.
    pub(super) fn position(&self, sequence: u64) -> u64 {
        let passed = self.0.partition_point(|gap| gap.sequence <= sequence);
        let gap = self.0[..passed].last();
        let position = gap.map_or(sequence, |gap| gap.position + (sequence - gap.sequence));
        self.0.get(passed).map_or(position, |next| position.min(next.position))
    }

    /// Continues with `sequence` at `position`, which no message has had yet.
    pub(super) fn jump(&mut self, position: u64, sequence: u64) {
        self.0.push(Gap { position, sequence });
    }

    /// Records the sequence that a checkpoint has at the next position.
    ///
    /// # Errors
    /// Fails if no recovery explains a jump, because then messages are missing.
    pub(super) fn load(&mut self, position: u64, sequence: u64) -> Result<(), LoadError> {
        let expected = self.sequence(position);
        if !skip::follows(expected, sequence) {
            let reason = format!("found message {sequence} where {expected} was expected");
            return Err(LoadError::Damaged(reason));
        }
        if sequence > expected {
            self.jump(position, sequence);
        }
        Ok(())
    }
}
