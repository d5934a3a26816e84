//! The messages of a queue partition, together with every index over them.
//!
//! A change of one message affects the delivery order, the timers, the age index and the counts. It
//! must also reach the next delta, which holds the rows that changed since the last checkpoint.
//! Every change goes through `Backlog`, so these always agree. The commands in the parent module
//! decide which changes SQS allows.

use std::borrow::Cow;
use std::iter::Peekable;
use std::ops::Range;

use raft_types::planted::{PlantedBug, planted};
use raft_types::{GroupId, Millis};

use super::ages::AgeIndex;
use super::delivery_order::DeliveryOrder;
use super::messages::MessageMap;
use super::outbox::QueueOutbox;
use super::timers::Timers;
use crate::base::message::{DeliveryTurn, MessageState, QueuedMessage};
use crate::base::payload::{MessagePayload, OVERHEAD_BYTES, StoredPayload};
use crate::command::queue::DeliveredMessage;
use crate::queue::ages::StateCounts;
use crate::queue::redelay::Redelay;

mod load;

/// The messages of a partition, and their indexes.
pub(super) struct Backlog {
    messages: MessageMap,
    pub(super) order: DeliveryOrder,
    pub(super) timers: Timers,
    in_flight: usize,
    delayed: usize,
    bytes: u64,
    /// The memory that the messages would take if none were cold (`messages.rs`).
    memory_bytes: u64,
    ages: AgeIndex,
    /// The latest position given out in the rotation of FIFO groups.
    pub(super) last_turn: DeliveryTurn,
    pub(super) outbox: QueueOutbox,
    pub(super) changes: BacklogChanges,
}

/// The changes since the last delta. A message that was added and removed since then is omitted.
#[derive(Default)]
pub(super) struct BacklogChanges {
    /// Messages from this sequence on are not yet in any delta.
    pub(super) saved_end: u64,
    /// Saved messages that have changed. Each is listed once, and may have been removed since.
    pub(super) touched: Vec<u64>,
    /// Saved messages that have been removed.
    pub(super) removed: Vec<u64>,
}

impl Backlog {
    pub(super) fn new(fifo: bool) -> Backlog {
        Backlog {
            messages: MessageMap::new(),
            order: DeliveryOrder::new(fifo),
            timers: Timers::default(),
            in_flight: 0,
            delayed: 0,
            bytes: 0,
            memory_bytes: 0,
            ages: AgeIndex::default(),
            last_turn: DeliveryTurn::default(),
            outbox: QueueOutbox::default(),
            changes: BacklogChanges::default(),
        }
    }

    pub(super) fn get(&self, sequence: u64) -> Option<Cow<'_, QueuedMessage>> {
        self.messages.get(sequence)
    }

    /// Returns all messages in sequence order.
    pub(super) fn iter(&self) -> impl Iterator<Item = (u64, Cow<'_, QueuedMessage>)> {
        self.iter_from(0)
    }

    pub(super) fn iter_from(
        &self,
        sequence: u64,
    ) -> impl Iterator<Item = (u64, Cow<'_, QueuedMessage>)> {
        self.messages.iter_from(sequence)
    }

    pub(super) fn len(&self) -> usize {
        self.messages.len()
    }

    pub(super) fn in_flight(&self) -> usize {
        self.in_flight
    }

    pub(super) fn delayed(&self) -> usize {
        self.delayed
    }

    /// Counts the ready messages. Messages in the outbox count as in flight.
    pub(super) fn ready(&self) -> usize {
        self.len() - self.in_flight - self.delayed
    }

    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(super) fn memory_bytes(&self) -> u64 {
        let (cold, cold_bytes) = self.messages.cold();
        self.memory_bytes - cold * OVERHEAD_BYTES + cold_bytes + self.order.group_bytes()
    }

    /// Counts the messages that exist only in a chunk summary (`messages.rs`).
    pub(super) fn cold_count(&self) -> u64 {
        self.messages.cold().0
    }

    /// Makes those of the messages cold that are ready, never received, and stored in a file.
    pub(super) fn make_cold(&mut self, mut sequences: Vec<u64>) {
        sequences.sort_unstable();
        for sequence in sequences {
            self.messages.make_cold(sequence);
        }
    }

    /// Adds a message. Its sequence must be higher than all earlier ones.
    pub(super) fn add(&mut self, sequence: u64, mut message: QueuedMessage) {
        let (payload, state) = (message.payload().clone(), message.state());
        message.is_late = self.ages.record_arrival(payload.sent());
        self.last_turn = self.last_turn.max(DeliveryTurn::of_sequence(sequence));
        self.ages.insert(message.age_position(sequence), state);
        self.bytes += payload.approximate_bytes();
        self.memory_bytes += payload.memory_bytes();
        self.messages.insert(sequence, message);
        self.adjust_count(state, 1);
        if let Some(until) = state.until() {
            self.timers.set(until, sequence);
        }
        if state != MessageState::Leaving {
            let turn = turns_in(&self.messages);
            self.order.insert(&payload, sequence, state, turn);
        }
    }

    pub(super) fn remove(&mut self, sequence: u64) {
        let Some(message) = self.messages.remove(sequence) else {
            return;
        };
        let (payload, state) = (message.payload(), message.state());
        self.ages.remove(message.age_position(sequence), state);
        self.bytes -= payload.approximate_bytes();
        self.memory_bytes -= payload.memory_bytes();
        self.adjust_count(state, -1);
        if let Some(until) = state.until() {
            self.timers.unset(until, sequence);
        }
        if state == MessageState::Leaving {
            self.outbox.remove(sequence);
        } else {
            let turn = turns_in(&self.messages);
            self.order.remove(payload, sequence, state, turn);
        }
        if sequence < self.changes.saved_end && !planted(PlantedBug::DeleteNotSaved) {
            self.changes.removed.push(sequence);
        }
    }

    /// Changes a message's state and updates all indexes.
    pub(super) fn set_state(&mut self, sequence: u64, state: MessageState) {
        let Some(message) = self.messages.get_mut(sequence) else {
            return;
        };
        let from = message.state();
        message.set_state(state);
        let is_visible_again = state == MessageState::Ready
            && matches!(from, MessageState::InFlight(_) | MessageState::Ready);
        if is_visible_again && self.order.takes_turns() {
            self.last_turn = self.last_turn.next();
            message.set_turn(self.last_turn);
        }
        if !message.touched && sequence < self.changes.saved_end {
            message.touched = true;
            self.changes.touched.push(sequence);
        }
        let payload = message.payload().clone();
        self.ages.change_state(message.age_position(sequence), from, state);
        self.adjust_count(from, -1);
        self.adjust_count(state, 1);
        if let Some(until) = from.until() {
            self.timers.unset(until, sequence);
        }
        if let Some(until) = state.until() {
            self.timers.set(until, sequence);
        }
        let turn = turns_in(&self.messages);
        match (from, state) {
            (MessageState::Leaving, _) => {
                self.outbox.remove(sequence);
                self.order.insert(&payload, sequence, state, turn);
            }
            (_, MessageState::Leaving) => self.order.remove(&payload, sequence, from, turn),
            _ => self.order.change_state(&payload, sequence, from, state, turn),
        }
    }

    /// Replaces a payload by its location in a file, if `may_evict` is set. A payload that is
    /// already evicted always gets the new location.
    pub(super) fn evict_payload(&mut self, sequence: u64, stored: StoredPayload, may_evict: bool) {
        if let Some(message) = self.messages.get_mut(sequence)
            && (may_evict || matches!(message.payload(), MessagePayload::OnDisk(_)))
        {
            self.memory_bytes -= message.payload().memory_bytes();
            message.evict_payload(stored);
            self.memory_bytes += message.payload().memory_bytes();
        }
    }

    /// Changes a message's state at a client's request. Its receive attempt can then not be
    /// repeated.
    pub(super) fn set_state_by_request(&mut self, sequence: u64, state: MessageState) {
        if let Some(message) = self.messages.get_mut(sequence) {
            message.changed = true;
        }
        self.set_state(sequence, state);
    }

    /// Moves a message to the outbox, for a move task or, with task 0, as a dead letter.
    pub(super) fn move_to_outbox(&mut self, sequence: u64, target: GroupId, task: u64) {
        self.set_state(sequence, MessageState::Leaving);
        self.outbox.insert(sequence, target, task, None);
    }

    /// Takes up to `max` saved messages that have changed and still exist, for a delta.
    pub(super) fn take_touched(&mut self, max: usize) -> Vec<(u64, Cow<'_, QueuedMessage>)> {
        let kept = self.changes.touched.len().saturating_sub(max);
        let touched = self.changes.touched.split_off(kept);
        for sequence in &touched {
            if let Some(message) = self.messages.get_mut(*sequence) {
                message.touched = false;
            }
        }
        // A message that was delayed when its payload was written can only become cold now.
        self.make_cold(touched.clone());
        touched.into_iter().filter_map(|s| Some((s, self.messages.get(s)?))).collect()
    }

    /// Rebuilds the backlog with FIFO or standard delivery order.
    ///
    /// In practice it is empty. A queue never changes its kind, and a leader proposes the settings
    /// before any other command.
    pub(super) fn into_kind(self, fifo: bool) -> Backlog {
        let mut other = Backlog::new(fifo);
        for (sequence, message) in self.iter() {
            other.add(sequence, message.into_owned());
        }
        other.last_turn = self.last_turn;
        other.outbox = self.outbox;
        other.changes = self.changes;
        other
    }

    fn adjust_count(&mut self, state: MessageState, difference: isize) {
        let count = match state {
            MessageState::Ready => return,
            MessageState::Delayed(_) => &mut self.delayed,
            MessageState::InFlight(_) | MessageState::Leaving => &mut self.in_flight,
        };
        *count = count.checked_add_signed(difference).expect("each message is counted once");
    }

    /// Removes up to `max` messages sent by `until`, oldest first, and returns their number.
    /// Messages in the outbox stay: they may have arrived already.
    pub(in crate::queue) fn drop_sent(&mut self, until: Millis, max: usize) -> usize {
        let old = self.sent_until(until).take(max);
        let old: Vec<u64> = old.map(|(sequence, _)| sequence).collect();
        let count = old.len();
        old.into_iter().for_each(|sequence| self.remove(sequence));
        count
    }

    /// Returns the messages sent by `until`, oldest first, except those in the outbox. The order is
    /// the same on every replica.
    pub(in crate::queue) fn sent_until(
        &self,
        until: Millis,
    ) -> impl Iterator<Item = (u64, Cow<'_, QueuedMessage>)> {
        let in_order = self.in_order(self.ages.ranges()).peekable();
        let late = self.ages.late();
        let late = late.filter_map(|(_, sequence)| Some((sequence, self.get(sequence)?)));
        let by_age = ByAge { in_order, late: late.peekable() };
        by_age.take_while(move |(_, message)| message.payload().sent() <= until)
    }

    /// Counts the messages of `sent_until` by state, without visiting each one.
    pub(in crate::queue) fn count_sent(&self, until: Millis) -> StateCounts {
        let messages = |range: Range<u64>| {
            let here = self.iter_from(range.start);
            let here = here.take_while(move |(sequence, _)| *sequence < range.end);
            here.map(|(sequence, message)| (message.age_position(sequence), message.state()))
                .filter(|(_, state)| *state != MessageState::Leaving)
        };
        let late = |sequence| self.get(sequence).map(|message| message.state());
        self.ages.count(until, messages, late)
    }

    /// Returns the earliest send time of a message outside the outbox.
    pub(in crate::queue) fn oldest(&self) -> Option<Millis> {
        let mut all = self.sent_until(Millis(u64::MAX));
        all.next().map(|(_, message)| message.payload().sent())
    }

    /// Returns the earliest send time after `until` of a message outside the outbox.
    pub(in crate::queue) fn oldest_after(&self, until: Millis) -> Option<Millis> {
        let in_order = self.in_order(self.ages.ranges_after(until));
        let mut in_order = in_order.map(|(_, message)| message.payload().sent());
        let first = in_order.find(|sent| *sent > until);
        let late = self.ages.late_after(until).next().map(|(sent, _)| sent);
        first.into_iter().chain(late).min()
    }

    /// Returns the messages in these ranges that are neither late (`ages.rs`) nor in the outbox.
    fn in_order(
        &self,
        ranges: impl Iterator<Item = Range<u64>>,
    ) -> impl Iterator<Item = (u64, Cow<'_, QueuedMessage>)> {
        let messages = ranges.flat_map(|range| {
            let here = self.iter_from(range.start);
            here.take_while(move |(sequence, _)| *sequence < range.end)
        });
        messages.filter(|(_, message)| !message.is_late && message.state() != MessageState::Leaving)
    }

    /// Returns the messages that a receive would get now, in order.
    pub(in crate::queue) fn pick(&self, max: usize) -> Vec<u64> {
        self.pick_except(&[], max)
    }

    /// Like `pick`, but skips some message groups of a standard queue.
    pub(in crate::queue) fn pick_except(&self, skipped_groups: &[String], max: usize) -> Vec<u64> {
        let with_consumers = self.in_flight.saturating_sub(self.outbox.in_transit());
        let turn = turns_in(&self.messages);
        let is_ready = |sequence| turn(sequence).is_some();
        self.order.pick(skipped_groups, max, with_consumers, is_ready)
    }

    /// Delivers a message and hides it until `until`. If that is `now`, the message stays visible.
    pub(in crate::queue) fn deliver(
        &mut self,
        sequence: u64,
        now: Millis,
        until: Millis,
    ) -> Option<DeliveredMessage> {
        let message = self.messages.get_mut(sequence)?;
        let delivered = message.deliver(sequence, now);
        if until > now {
            self.order.record_delivery(message.payload());
            self.set_state(sequence, MessageState::InFlight(until));
        } else {
            self.set_state(sequence, MessageState::Ready);
        }
        Some(delivered)
    }

    /// Undoes a message's latest delivery, so that it does not count as a receive.
    pub(super) fn undo_delivery(&mut self, sequence: u64, state: MessageState) {
        if let Some(message) = self.messages.get_mut(sequence) {
            message.undo_delivery();
        }
        self.set_state_by_request(sequence, state);
    }

    /// Returns whether a FIFO message is next in an unlocked group. Earlier messages of the group
    /// are ignored if `is_ignored` accepts them.
    pub(in crate::queue) fn is_next_in_group(
        &self,
        sequence: u64,
        is_ignored: impl Fn(u64) -> bool,
    ) -> bool {
        let DeliveryOrder::Fifo(groups) = &self.order else {
            return false;
        };
        let message = self.messages.get(sequence);
        let group = message.and_then(|message| groups.get(message.payload().group()));
        group.is_some_and(|group| {
            let mut before = group.members().take_while(|member| *member < sequence);
            group.is_open() && before.all(is_ignored)
        })
    }

    /// Returns the tenants of the last deliveries (`fair.rs`), to be saved in the meta row.
    pub(in crate::queue) fn recent_tenants(&self) -> Vec<String> {
        match &self.order {
            DeliveryOrder::Standard(ready) => ready.recent_tenants(),
            DeliveryOrder::Fifo(_) => Vec::new(),
        }
    }

    /// Restores the result of `recent_tenants`.
    pub(in crate::queue) fn load_recent_tenants(&mut self, names: &[String]) {
        if let DeliveryOrder::Standard(ready) = &mut self.order {
            ready.load_recent_tenants(names);
        }
    }

    /// Ends up to `max` due timers, earliest first, and returns their number. Each message becomes
    /// ready, unless a pending `redelay` gives it a longer delay.
    pub(in crate::queue) fn end_due_timers(
        &mut self,
        now: Millis,
        max: usize,
        redelay: Option<&Redelay>,
    ) -> u64 {
        let mut count = 0;
        while count < max
            && let Some(sequence) = self.timers.first_due(now)
        {
            let state = redelay
                .map_or(MessageState::Ready, |redelay| self.after_due(sequence, now, redelay));
            self.set_state(sequence, state);
            count += 1;
        }
        count as u64
    }

    fn after_due(&self, sequence: u64, now: Millis, redelay: &Redelay) -> MessageState {
        let message = self.get(sequence);
        let state = message.and_then(|message| redelay.state(sequence, &message, now));
        state.unwrap_or(MessageState::Ready)
    }
}

/// Returns a lookup of each ready message's turn.
fn turns_in(messages: &MessageMap) -> impl Fn(u64) -> Option<DeliveryTurn> {
    |sequence| {
        let message = messages.get(sequence)?;
        (message.state() == MessageState::Ready).then(|| message.turn())
    }
}

/// Merges two lists of messages, oldest first, and then by sequence.
struct ByAge<A: Iterator, B: Iterator> {
    in_order: Peekable<A>,
    late: Peekable<B>,
}

impl<'a, A, B> Iterator for ByAge<A, B>
where
    A: Iterator<Item = (u64, Cow<'a, QueuedMessage>)>,
    B: Iterator<Item = (u64, Cow<'a, QueuedMessage>)>,
{
    type Item = (u64, Cow<'a, QueuedMessage>);

    fn next(&mut self) -> Option<(u64, Cow<'a, QueuedMessage>)> {
        let age = |(sequence, message): &(u64, Cow<'_, QueuedMessage>)| {
            (message.payload().sent(), *sequence)
        };
        let late = self.late.peek().map(age);
        match self.in_order.peek().map(age) {
            Some(first) if late.is_none_or(|late| first < late) => self.in_order.next(),
            _ => self.late.next(),
        }
    }
}
