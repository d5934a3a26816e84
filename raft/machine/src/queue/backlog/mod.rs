//! The messages of a partition. Everything that moves a message from one place to another goes
//! through here, so that the line, the timers, the counts and the list of changes always agree.

use raft_types::GroupId;
use raft_types::planted::{Bug, planted};

use super::ages::Ages;
use super::delivery_order::DeliveryOrder;
use super::outbox::Outbox;
use super::pages::Pages;
use super::timers::Timers;
use crate::base::message::{Message, MessageState};
use crate::base::payload::{Payload, Stored};
use crate::base::turn::Turn;
use crate::level::Level;

mod age;
mod deliver;
mod due;

/// Messages and where they are.
pub(super) struct Backlog {
    messages: Pages<Message>,
    pub(super) order: DeliveryOrder,
    pub(super) timers: Timers,
    in_flight: usize,
    delayed: usize,
    bytes: u64,
    memory_bytes: u64,
    ages: Ages,
    /// That of the message that came or came back last: others stand behind it.
    pub(super) last_turn: Turn,
    pub(super) outbox: Outbox,
    pub(super) changes: Changes,
}

/// What changed since the last cut. A message that came and went in between is not mentioned.
#[derive(Default)]
pub(super) struct Changes {
    /// Messages from this sequence on are not in the last cut.
    pub(super) saved_end: u64,
    /// Messages of the last cut that changed since; each once, some of them gone by now.
    pub(super) touched: Vec<u64>,
    /// Messages of the last cut that are gone.
    pub(super) gone: Vec<u64>,
}

impl Backlog {
    pub(super) fn new(fifo: bool, level: Level) -> Backlog {
        Backlog {
            messages: Pages::new(),
            order: DeliveryOrder::new(fifo, level),
            timers: Timers::default(),
            in_flight: 0,
            delayed: 0,
            bytes: 0,
            memory_bytes: 0,
            ages: Ages::default(),
            last_turn: Turn::default(),
            outbox: Outbox::default(),
            changes: Changes::default(),
        }
    }

    pub(super) fn get(&self, sequence: u64) -> Option<&Message> {
        self.messages.get(sequence)
    }

    /// All messages by sequence.
    pub(super) fn iter(&self) -> impl Iterator<Item = (u64, &Message)> {
        self.messages.iter()
    }

    /// Messages from a sequence on.
    pub(super) fn iter_from(&self, sequence: u64) -> impl Iterator<Item = (u64, &Message)> {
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

    /// Messages that are neither in flight nor delayed.
    pub(super) fn ready(&self) -> usize {
        self.len() - self.in_flight - self.delayed
    }

    pub(super) fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(super) fn memory_bytes(&self) -> u64 {
        self.memory_bytes
    }

    /// Adds a message with a higher sequence than all before.
    pub(super) fn add(&mut self, sequence: u64, mut message: Message) {
        let (payload, state) = (message.payload().clone(), message.state());
        message.is_late = self.ages.arrives(payload.sent());
        self.last_turn = self.last_turn.max(Turn::of_sequence(sequence));
        self.ages.put(message.at(sequence), state);
        self.bytes += payload.approximate_bytes();
        self.memory_bytes += payload.memory_bytes();
        self.messages.insert(sequence, message);
        self.count(state, 1);
        if let Some(until) = state.until() {
            self.timers.set(until, sequence);
        }
        if state != MessageState::Leaving {
            let turn = turns_in(&self.messages);
            self.order.arrived(&payload, sequence, state, turn);
        }
    }

    /// Removes a message.
    pub(super) fn remove(&mut self, sequence: u64) {
        let Some(message) = self.messages.remove(sequence) else {
            return;
        };
        let (payload, state) = (message.payload(), message.state());
        self.ages.take(message.at(sequence), state);
        self.bytes -= payload.approximate_bytes();
        self.memory_bytes -= payload.memory_bytes();
        self.count(state, -1);
        if let Some(until) = state.until() {
            self.timers.unset(until, sequence);
        }
        if state == MessageState::Leaving {
            self.outbox.end(sequence);
        } else {
            let turn = turns_in(&self.messages);
            self.order.left(payload, sequence, state, turn);
        }
        if sequence < self.changes.saved_end && !planted(Bug::DeleteNotSaved) {
            self.changes.gone.push(sequence);
        }
    }

    /// Puts a message into another place.
    pub(super) fn put(&mut self, sequence: u64, state: MessageState) {
        let Some(message) = self.messages.get_mut(sequence) else {
            return;
        };
        let from = message.state();
        message.put(state);
        let comes_back = state == MessageState::Ready
            && matches!(from, MessageState::InFlight(_) | MessageState::Ready);
        if comes_back && self.order.takes_turns() {
            self.last_turn = self.last_turn.next();
            message.take_turn(self.last_turn);
        }
        if !message.touched && sequence < self.changes.saved_end {
            message.touched = true;
            self.changes.touched.push(sequence);
        }
        let payload = message.payload().clone();
        self.ages.moved(message.at(sequence), from, state);
        self.count(from, -1);
        self.count(state, 1);
        if let Some(until) = from.until() {
            self.timers.unset(until, sequence);
        }
        if let Some(until) = state.until() {
            self.timers.set(until, sequence);
        }
        let turn = turns_in(&self.messages);
        match (from, state) {
            (MessageState::Leaving, _) => {
                self.outbox.end(sequence);
                self.order.arrived(&payload, sequence, state, turn);
            }
            (_, MessageState::Leaving) => self.order.left(&payload, sequence, from, turn),
            _ => self.order.moved(&payload, sequence, from, state, turn),
        }
    }

    /// Lets a message's payload leave memory, if it `may`; one that has left it already is
    /// elsewhere now.
    pub(super) fn release(&mut self, sequence: u64, stored: Stored, may: bool) {
        if let Some(message) = self.messages.get_mut(sequence)
            && (may || matches!(message.payload(), Payload::OnDisk(_)))
        {
            self.memory_bytes -= message.payload().memory_bytes();
            message.release(stored);
            self.memory_bytes += message.payload().memory_bytes();
        }
    }

    /// The same because a consumer of the message says so.
    pub(super) fn change(&mut self, sequence: u64, state: MessageState) {
        if let Some(message) = self.messages.get_mut(sequence) {
            message.changed = true;
        }
        self.put(sequence, state);
    }

    /// Lets a message leave for another partition, on behalf of a move task or, with 0, as a dead
    /// payload.
    pub(super) fn depart(&mut self, sequence: u64, target: GroupId, task: u64) {
        self.put(sequence, MessageState::Leaving);
        self.outbox.begin(sequence, target, task);
    }

    /// So many of the messages of the last cut that changed since, without those that are gone.
    pub(super) fn take_touched(&mut self, max: usize) -> Vec<(u64, &Message)> {
        let kept = self.changes.touched.len().saturating_sub(max);
        let touched = self.changes.touched.split_off(kept);
        for sequence in &touched {
            if let Some(message) = self.messages.get_mut(*sequence) {
                message.touched = false;
            }
        }
        touched
            .into_iter()
            .filter_map(|s| Some((s, self.messages.get(s)?)))
            .collect()
    }

    /// The same messages in the other kind of line. A queue is of one kind for good, and a leader
    /// proposes its settings before anything else (`Prelude`): in practice there are none.
    pub(super) fn into_kind(self, fifo: bool, level: Level) -> Backlog {
        let mut other = Backlog::new(fifo, level);
        for (sequence, message) in self.messages.into_values() {
            other.add(sequence, message);
        }
        other.last_turn = self.last_turn;
        other.outbox = self.outbox;
        other.changes = self.changes;
        other
    }

    fn count(&mut self, state: MessageState, difference: isize) {
        let count = match state {
            MessageState::Ready => return,
            MessageState::Delayed(_) => &mut self.delayed,
            MessageState::InFlight(_) | MessageState::Leaving => &mut self.in_flight,
        };
        *count = count
            .checked_add_signed(difference)
            .expect("each message is counted once");
    }
}

/// Tells the turn of each ready message.
fn turns_in(messages: &Pages<Message>) -> impl Fn(u64) -> Option<Turn> {
    |sequence| {
        let message = messages.get(sequence)?;
        (message.state() == MessageState::Ready).then(|| message.turn())
    }
}
