//! A message: its shared payload, and its small, mutable delivery state.
//!
//! A [`Turn`] is a message's position among the groups of a FIFO queue. A group stands where its
//! first message does. A new message stands in send order. One that becomes visible again goes
//! behind all that are there. So groups rotate while consumers fail, and go by age while consumers
//! delete.
//!
//! Recorded on AWS, with groups g1, g2 and g3 sent in this order:
//! - g1 and g2 were received and timed out: g3, g1, g2.
//! - The same with a timeout of 0: g3, g1, g2.
//! - g1 was received, and its first message released: g2, g1.
//! - g1 was received and deleted, and has later messages, sent before g3: g2, g1, g3.

use raft_types::Millis;

use crate::base::payload::{Packed, Payload, Stored};
use crate::command::queue::{Delivered, Receipt};

/// The state of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MessageState {
    /// Ready for delivery, unless its group is locked.
    Ready,
    /// Not yet visible for the first time.
    Delayed(Millis),
    /// Handed out and invisible to others.
    InFlight(Millis),
    /// On its way to another partition: [`crate::queue::outbox`].
    Leaving,
}

impl MessageState {
    /// When its timer ends, if it has one.
    pub(crate) fn until(self) -> Option<Millis> {
        match self {
            MessageState::Ready | MessageState::Leaving => None,
            MessageState::Delayed(until) | MessageState::InFlight(until) => Some(until),
        }
    }

    /// Whether it can be handed out at `now`, as far as it is concerned.
    pub(crate) fn is_ready_at(self, now: Millis) -> bool {
        self == MessageState::Ready || self.until().is_some_and(|until| until <= now)
    }

    /// Delayed until `until`, or ready if that has passed.
    pub(crate) fn delayed(until: Millis, now: Millis) -> MessageState {
        match until > now {
            true => MessageState::Delayed(until),
            false => MessageState::Ready,
        }
    }

    /// Whether a consumer has it at `now`.
    pub(crate) fn is_in_flight_at(self, now: Millis) -> bool {
        matches!(self, MessageState::InFlight(until) if until > now)
    }
}

/// A message's delivery history.
#[derive(Clone, Copy)]
pub(crate) struct History {
    pub(crate) state: MessageState,
    pub(crate) first_received: Millis,
    pub(crate) last_received: Millis,
    pub(crate) receive_count: u32,
    /// Whether its visibility was changed since it was last received.
    pub(crate) changed: bool,
    /// Its turn since it became ready again.
    pub(crate) turn: Turn,
}

/// A message in the backlog. It holds its [`History`] in a form that is a third smaller.
#[derive(Clone)]
pub(crate) struct Message {
    payload: Payload,
    /// The end of its timer or, if it is ready, its [`Turn`].
    until: u64,
    first_received: Millis,
    last_received: Millis,
    receive_count: u32,
    kind: StateKind,
    /// Whether its visibility was changed since it was last received.
    pub(crate) changed: bool,
    /// Whether it is already listed as changed since the last cut.
    pub(crate) touched: bool,
    /// Whether it came after younger ones: see [`crate::queue::ages`].
    pub(crate) is_late: bool,
}

/// A [`MessageState`] without its time.
#[derive(Clone, Copy)]
enum StateKind {
    Ready,
    Delayed,
    InFlight,
    Leaving,
}

/// A message's position in the age index.
#[derive(Clone, Copy)]
pub(crate) struct At {
    pub(crate) sent: Millis,
    pub(crate) sequence: u64,
    /// Whether it arrived after newer messages: see `queue/ages.rs`.
    pub(crate) is_late: bool,
}

impl Message {
    /// A message that was just sent, or has arrived from another queue.
    pub(crate) fn new(payload: Payload, state: MessageState) -> Message {
        let never = Millis(0);
        let history = History {
            state,
            first_received: never,
            last_received: never,
            receive_count: 0,
            changed: false,
            turn: Turn::default(),
        };
        Message::with_history(payload, history)
    }

    /// A message that may have been received before.
    pub(crate) fn with_history(payload: Payload, history: History) -> Message {
        let mut message = Message {
            payload,
            until: 0,
            first_received: history.first_received,
            last_received: history.last_received,
            receive_count: history.receive_count,
            kind: StateKind::Ready,
            changed: history.changed,
            touched: false,
            is_late: false,
        };
        message.put(history.state);
        message.take_turn(history.turn);
        message
    }

    pub(crate) fn payload(&self) -> &Payload {
        &self.payload
    }

    /// Whether it equals a new, ready message with its payload.
    pub(crate) fn is_pristine(&self) -> bool {
        matches!(
            self,
            Message {
                payload: _,
                until: 0,
                first_received: Millis(0),
                last_received: Millis(0),
                receive_count: 0,
                kind: StateKind::Ready,
                changed: false,
                touched: false,
                is_late: false,
            }
        )
    }

    /// Its position in the age index.
    pub(crate) fn at(&self, sequence: u64) -> At {
        At { sent: self.payload.sent(), sequence, is_late: self.is_late }
    }

    pub(crate) fn history(&self) -> History {
        History {
            state: self.state(),
            first_received: self.first_received,
            last_received: self.last_received,
            receive_count: self.receive_count,
            changed: self.changed,
            turn: self.turn(),
        }
    }

    /// Its turn since it became ready again.
    pub(crate) fn turn(&self) -> Turn {
        match self.kind {
            StateKind::Ready => Turn(self.until),
            StateKind::Delayed | StateKind::InFlight | StateKind::Leaving => Turn::default(),
        }
    }

    /// Gives it another turn, if it is ready.
    pub(crate) fn take_turn(&mut self, turn: Turn) {
        if matches!(self.kind, StateKind::Ready) {
            self.until = turn.0;
        }
    }

    pub(crate) fn state(&self) -> MessageState {
        match self.kind {
            StateKind::Ready => MessageState::Ready,
            StateKind::Delayed => MessageState::Delayed(Millis(self.until)),
            StateKind::InFlight => MessageState::InFlight(Millis(self.until)),
            StateKind::Leaving => MessageState::Leaving,
        }
    }

    /// Changes its state, and resets its turn.
    pub(crate) fn put(&mut self, state: MessageState) {
        self.until = state.until().unwrap_or_default().0;
        self.kind = match state {
            MessageState::Ready => StateKind::Ready,
            MessageState::Delayed(_) => StateKind::Delayed,
            MessageState::InFlight(_) => StateKind::InFlight,
            MessageState::Leaving => StateKind::Leaving,
        };
    }

    /// Counts a delivery and returns it.
    pub(crate) fn deliver(&mut self, sequence: u64, now: Millis) -> Delivered {
        if self.first_received == Millis(0) {
            self.first_received = now;
        }
        self.last_received = now;
        self.receive_count += 1;
        self.changed = false;
        self.delivered(sequence)
    }

    /// Stops counting the latest delivery.
    pub(crate) fn undo_delivery(&mut self) {
        self.receive_count = self.receive_count.saturating_sub(1);
        // A dead letter keeps the time of its first receive in its source queue.
        if self.receive_count == 0 && self.first_received == self.last_received {
            self.first_received = Millis(0);
        }
    }

    /// Its latest delivery as a reply, without the payload if that is in a file.
    pub(crate) fn delivered(&self, sequence: u64) -> Delivered {
        let delivered = Delivered {
            receipt: Some(Receipt { sequence, delivery: self.receive_count }),
            first_received_ms: self.first_received.0,
            receive_count: self.receive_count,
            ..Delivered::default()
        };
        match &self.payload {
            Payload::InMemory(packed) => packed.complete(delivered),
            Payload::OnDisk(_) => delivered,
        }
    }

    /// Evicts the payload, which is now in a file.
    pub(crate) fn release(&mut self, stored: Stored) {
        self.payload = Payload::OnDisk(stored);
    }
}

impl Packed {
    /// Adds the payload to a delivery.
    pub(crate) fn complete(&self, delivered: Delivered) -> Delivered {
        let fields = self.fields();
        let [message_id, body, attributes] = self.shared();
        Delivered {
            message_id,
            body,
            attributes,
            sent_ms: fields.sent.0,
            group: fields.group.to_owned(),
            deduplication_id: fields.deduplication_id.to_owned(),
            ..delivered
        }
    }
}

/// A position in the delivery order; the lowest goes first. A message that never came back has
/// [`Turn::default`], which keeps its row small, and stands at [`Turn::of_sequence`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Turn(pub(crate) u64);

/// Turns between two messages that were sent one after the other. If more messages come back
/// between them, the next ones sent stand before some of these. The sequences of a partition that
/// takes 10,000 messages a second fit for 800 years.
const TURNS_PER_SEQUENCE: u32 = 16;

impl Turn {
    /// The turn of a message that never came back.
    pub(crate) fn of_sequence(sequence: u64) -> Turn {
        Turn(sequence << TURNS_PER_SEQUENCE)
    }

    /// The next turn.
    pub(crate) fn next(self) -> Turn {
        Turn(self.0 + 1)
    }

    /// This one, or if there is none, that of the message's sequence.
    pub(crate) fn or_of(self, sequence: u64) -> Turn {
        match self {
            Turn(0) => Turn::of_sequence(sequence),
            given => given,
        }
    }
}
