//! Indexes a partition's messages by age, so that retention can find and count the expired ones.
//!
//! Sequence order is normally age order. But a message from another queue keeps its send time, and
//! may be older than its predecessors. Such a message is *late*, and goes into a separate set.
//! Replicas may differ in which messages are late, but merging both lists gives one order
//! everywhere.
//!
//! Messages are counted in blocks, so a count costs one step per block and not per message.
//! Messages in the outbox never expire and are not indexed.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use raft_types::Millis;

use super::sequences::split;
use crate::base::message::{AgePosition, MessageState};

/// The number of consecutive sequences that share a block.
const BLOCK: u64 = 256;
/// The time span of one block of late messages.
const LATE_BLOCK_MS: u64 = 1_024;

/// The age index of all messages except those in the outbox.
#[derive(Default)]
pub(super) struct AgeIndex {
    newest: Millis,
    /// Counts of the messages that are not late, keyed by `sequence / BLOCK`.
    blocks: BTreeMap<u64, AgeBlock>,
    /// The send time and sequence of each late message.
    late: BTreeSet<(Millis, u64)>,
    /// Counts of late messages, keyed by `sent / LATE_BLOCK_MS`.
    late_blocks: BTreeMap<u64, StateCounts>,
}

/// The counts for one range of sequences.
#[derive(Default)]
struct AgeBlock {
    /// Send time of this block's newest message.
    newest: Millis,
    states: StateCounts,
}

/// The number of messages in each state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct StateCounts {
    pub(super) ready: usize,
    pub(super) delayed: usize,
    pub(super) in_flight: usize,
}

impl AgeIndex {
    /// Records the send time of a new message, and returns whether the message is late.
    pub(super) fn record_arrival(&mut self, sent: Millis) -> bool {
        let is_late = sent < self.newest;
        self.newest = self.newest.max(sent);
        is_late
    }

    /// Returns the latest send time so far. A new message that is older is late.
    pub(super) fn newest(&self) -> Millis {
        self.newest
    }

    /// Adds and counts ready messages with the highest sequences so far. None may be late.
    pub(super) fn insert_ready(&mut self, sequences: Range<u64>, sent: impl Fn(u64) -> Millis) {
        for part in split(sequences, BLOCK) {
            self.newest = sent(part.end - 1);
            let block = self.blocks.entry(part.start / BLOCK).or_default();
            block.newest = self.newest;
            block.states.ready += (part.end - part.start) as usize;
        }
    }

    /// Counts a message in this state.
    pub(super) fn insert(&mut self, at: AgePosition, state: MessageState) {
        if state == MessageState::Leaving {
            return;
        }
        let states = if at.is_late {
            self.late.insert((at.sent, at.sequence));
            self.late_blocks.entry(at.sent.0 / LATE_BLOCK_MS).or_default()
        } else {
            let block = self.blocks.entry(at.sequence / BLOCK).or_default();
            block.newest = block.newest.max(at.sent);
            &mut block.states
        };
        states.change(state, 1);
    }

    /// Stops counting a message in this state.
    pub(super) fn remove(&mut self, at: AgePosition, state: MessageState) {
        if state == MessageState::Leaving {
            return;
        }
        let Some(states) = self.states(at) else { return };
        states.change(state, -1);
        if states.total() == 0 {
            if at.is_late {
                self.late_blocks.remove(&(at.sent.0 / LATE_BLOCK_MS));
            } else {
                self.blocks.remove(&(at.sequence / BLOCK));
            }
        }
        if at.is_late {
            self.late.remove(&(at.sent, at.sequence));
        }
    }

    /// Counts a change of state.
    pub(super) fn change_state(&mut self, at: AgePosition, from: MessageState, to: MessageState) {
        if from == MessageState::Leaving || to == MessageState::Leaving {
            self.remove(at, from);
            self.insert(at, to);
        } else if let Some(states) = self.states(at) {
            states.change(from, -1);
            states.change(to, 1);
        }
    }

    /// Returns the counts of the block that contains a message.
    fn states(&mut self, at: AgePosition) -> Option<&mut StateCounts> {
        if at.is_late {
            self.late_blocks.get_mut(&(at.sent.0 / LATE_BLOCK_MS))
        } else {
            Some(&mut self.blocks.get_mut(&(at.sequence / BLOCK))?.states)
        }
    }

    /// Counts the messages sent by `until`. Only the blocks that straddle `until` are read singly.
    ///
    /// For those, `messages` lists a range of sequences in order, and `late` looks up a late
    /// message.
    pub(super) fn count<I: Iterator<Item = (AgePosition, MessageState)>>(
        &self,
        until: Millis,
        messages: impl Fn(Range<u64>) -> I,
        late: impl Fn(u64) -> Option<MessageState>,
    ) -> StateCounts {
        let mut counted = StateCounts::default();
        for (number, block) in &self.blocks {
            if block.newest <= until {
                counted.add(block.states);
                continue;
            }
            let here = messages(range(*number)).filter(|(at, _)| !at.is_late);
            let here = here.take_while(|(at, _)| at.sent <= until);
            here.for_each(|(_, state)| counted.change(state, 1));
            break;
        }
        let last = until.0 / LATE_BLOCK_MS;
        let whole = until.after(Millis(1)).0.is_multiple_of(LATE_BLOCK_MS);
        let before = self.late_blocks.range(..last + u64::from(whole));
        before.for_each(|(_, states)| counted.add(*states));
        if !whole {
            let rest = self.late.range((Millis(last * LATE_BLOCK_MS), 0)..=(until, u64::MAX));
            let states = rest.filter_map(|(_, sequence)| late(*sequence));
            states.for_each(|state| counted.change(state, 1));
        }
        counted
    }

    /// Returns the sequence range of each block, in order. Late messages are in no such block.
    pub(super) fn ranges(&self) -> impl Iterator<Item = Range<u64>> {
        self.blocks.keys().map(|number| range(*number))
    }

    /// Like `ranges`, without blocks that have nothing newer than `until`.
    pub(super) fn ranges_after(&self, until: Millis) -> impl Iterator<Item = Range<u64>> {
        let younger = self.blocks.iter().skip_while(move |(_, block)| block.newest <= until);
        younger.map(|(number, _)| range(*number))
    }

    /// Returns the late messages, oldest first.
    pub(super) fn late(&self) -> impl Iterator<Item = (Millis, u64)> {
        self.late.iter().copied()
    }

    /// Returns the late messages that were sent after `until`, oldest first.
    pub(super) fn late_after(&self, until: Millis) -> impl Iterator<Item = (Millis, u64)> {
        self.late.range((until.after(Millis(1)), 0)..).copied()
    }
}

impl StateCounts {
    pub(super) fn total(self) -> usize {
        self.ready + self.delayed + self.in_flight
    }

    fn add(&mut self, more: StateCounts) {
        self.ready += more.ready;
        self.delayed += more.delayed;
        self.in_flight += more.in_flight;
    }

    fn change(&mut self, state: MessageState, difference: isize) {
        let count = match state {
            MessageState::Ready => &mut self.ready,
            MessageState::Delayed(_) => &mut self.delayed,
            MessageState::InFlight(_) => &mut self.in_flight,
            MessageState::Leaving => return,
        };
        *count = count.checked_add_signed(difference).expect("each message is counted once");
    }
}

fn range(block: u64) -> Range<u64> {
    block * BLOCK..(block + 1) * BLOCK
}
