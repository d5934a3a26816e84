//! Indexes messages by age, to find the oldest and count the expired ones.
//!
//! Sent messages arrive in age order. A message from another queue keeps its send time, so it may
//! be older than its predecessors: it is *late*. Replicas may differ in which messages count as
//! late, but merging both lists gives the same order everywhere.
//!
//! Messages are counted in blocks, so a count costs one step per block. Messages in the outbox
//! never expire and are not indexed.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use raft_types::Millis;

use super::sequences::split;
use crate::base::message::{At, MessageState};

/// Sequences of a block.
const BLOCK: u64 = 256;
/// Milliseconds of a block of late messages.
const LATE_BLOCK_MS: u64 = 1_024;

/// All messages except those in the outbox.
#[derive(Default)]
pub(super) struct Ages {
    newest: Millis,
    /// Messages in the order of their age, by sequence divided by the size of a block.
    blocks: BTreeMap<u64, Block>,
    /// The late messages.
    late: BTreeSet<(Millis, u64)>,
    /// Counts of late messages, by time divided by a block's span.
    late_blocks: BTreeMap<u64, StateCounts>,
}

/// A block of neighbouring messages.
#[derive(Default)]
struct Block {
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

impl Ages {
    /// Adds a message with the highest sequence so far. Returns whether it is late.
    pub(super) fn arrives(&mut self, sent: Millis) -> bool {
        let is_late = sent < self.newest;
        self.newest = self.newest.max(sent);
        is_late
    }

    /// A message that was sent before this time would be late.
    pub(super) fn newest(&self) -> Millis {
        self.newest
    }

    /// Adds and counts ready messages with the highest sequences so far. None may be late.
    pub(super) fn put_ready(&mut self, sequences: Range<u64>, sent: impl Fn(u64) -> Millis) {
        for part in split(sequences, BLOCK) {
            self.newest = sent(part.end - 1);
            let block = self.blocks.entry(part.start / BLOCK).or_default();
            block.newest = self.newest;
            block.states.ready += (part.end - part.start) as usize;
        }
    }

    /// Counts a message in this state.
    pub(super) fn put(&mut self, at: At, state: MessageState) {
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
    pub(super) fn take(&mut self, at: At, state: MessageState) {
        if state == MessageState::Leaving {
            return;
        }
        let Some(states) = self.states(at) else { return };
        states.change(state, -1);
        if states.total() == 0 {
            match at.is_late {
                true => drop(self.late_blocks.remove(&(at.sent.0 / LATE_BLOCK_MS))),
                false => drop(self.blocks.remove(&(at.sequence / BLOCK))),
            }
        }
        if at.is_late {
            self.late.remove(&(at.sent, at.sequence));
        }
    }

    /// Counts a change of state.
    pub(super) fn moved(&mut self, at: At, from: MessageState, to: MessageState) {
        if from == MessageState::Leaving || to == MessageState::Leaving {
            self.take(at, from);
            self.put(at, to);
        } else if let Some(states) = self.states(at) {
            states.change(from, -1);
            states.change(to, 1);
        }
    }

    /// The counts of a message's block.
    fn states(&mut self, at: At) -> Option<&mut StateCounts> {
        match at.is_late {
            true => self.late_blocks.get_mut(&(at.sent.0 / LATE_BLOCK_MS)),
            false => Some(&mut self.blocks.get_mut(&(at.sequence / BLOCK))?.states),
        }
    }

    /// Messages that were sent no later than `until`. `messages` gives those with sequences in a
    /// range, in order.
    pub(super) fn count<I: Iterator<Item = (At, MessageState)>>(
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

    /// The sequences of blocks with messages that are not late, in order.
    pub(super) fn ranges(&self) -> impl Iterator<Item = Range<u64>> {
        self.blocks.keys().map(|number| range(*number))
    }

    /// Like `ranges`, without blocks that have nothing newer than `until`.
    pub(super) fn ranges_after(&self, until: Millis) -> impl Iterator<Item = Range<u64>> {
        let younger = self.blocks.iter().skip_while(move |(_, block)| block.newest <= until);
        younger.map(|(number, _)| range(*number))
    }

    /// Late messages, the oldest first.
    pub(super) fn late(&self) -> impl Iterator<Item = (Millis, u64)> {
        self.late.iter().copied()
    }

    /// Late messages that were sent after `until`, the oldest first.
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
