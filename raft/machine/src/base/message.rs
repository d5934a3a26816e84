//! A message in memory: its shared, immutable payload, and its small, mutable delivery state.
//!
//! A backlog may hold millions of messages, so the delivery state is packed tightly.
//! `message_row.rs` encodes a message for checkpoints.
//!
//! A [`DeliveryTurn`] decides which message group of a FIFO queue is served next. A group has the
//! turn of its first message. New messages take turns in send order. A message that becomes visible
//! again gets a turn behind all others. So groups rotate while consumers fail, and are served by
//! age while consumers delete.
//!
//! These orders were recorded on AWS, with groups g1, g2 and g3 sent in this order:
//! - g1 and g2 were received and timed out: g3, g1, g2.
//! - The same with a timeout of 0: g3, g1, g2.
//! - g1 was received, and its first message released: g2, g1.
//! - g1 was received and deleted, and has later messages, sent before g3: g2, g1, g3.

use raft_types::Millis;

use crate::base::payload::{MessagePayload, PackedPayload, StoredPayload};
use crate::command::queue::{DeliveredMessage, DeliveryReceipt};

/// Where a message is in its delivery cycle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MessageState {
    /// Ready for delivery, unless its group is locked.
    Ready,
    /// Not yet visible for the first time.
    Delayed(Millis),
    /// Delivered to a consumer, and invisible to others until this time.
    InFlight(Millis),
    /// In the outbox, on its way to another partition (`queue/outbox.rs`).
    Leaving,
}

impl MessageState {
    /// When the delay or visibility timeout ends, if there is one.
    pub(crate) fn until(self) -> Option<Millis> {
        match self {
            MessageState::Ready | MessageState::Leaving => None,
            MessageState::Delayed(until) | MessageState::InFlight(until) => Some(until),
        }
    }

    /// Whether the message can be delivered at `now`, ignoring locks on its message group.
    pub(crate) fn is_ready_at(self, now: Millis) -> bool {
        self == MessageState::Ready || self.until().is_some_and(|until| until <= now)
    }

    /// Delayed until `until`, or ready if that has passed.
    pub(crate) fn delayed(until: Millis, now: Millis) -> MessageState {
        if until > now { MessageState::Delayed(until) } else { MessageState::Ready }
    }

    /// Whether a consumer holds the message at `now`.
    pub(crate) fn is_in_flight_at(self, now: Millis) -> bool {
        matches!(self, MessageState::InFlight(until) if until > now)
    }
}

/// A message's delivery history.
#[derive(Clone, Copy)]
pub(crate) struct DeliveryHistory {
    pub(crate) state: MessageState,
    pub(crate) first_received: Millis,
    pub(crate) last_received: Millis,
    pub(crate) receive_count: u32,
    /// Whether the visibility timeout was changed since the last receive.
    pub(crate) changed: bool,
    /// The turn that the message got when it became ready again.
    pub(crate) turn: DeliveryTurn,
}

/// A message in the backlog. It holds its [`DeliveryHistory`] in a form that is a third smaller.
#[derive(Clone)]
pub(crate) struct QueuedMessage {
    payload: MessagePayload,
    /// The end of the message's timer or, if the message is ready, its [`DeliveryTurn`].
    until: u64,
    first_received: Millis,
    last_received: Millis,
    receive_count: u32,
    kind: StateKind,
    /// Whether the visibility timeout was changed since the last receive.
    pub(crate) changed: bool,
    /// Whether the message is already listed for the next delta.
    pub(crate) touched: bool,
    /// Whether the message arrived after newer ones (`queue/ages.rs`).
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
pub(crate) struct AgePosition {
    pub(crate) sent: Millis,
    pub(crate) sequence: u64,
    /// Whether the message arrived after newer ones (`queue/ages.rs`).
    pub(crate) is_late: bool,
}

impl QueuedMessage {
    /// A message that was just sent, or has arrived from another queue.
    pub(crate) fn new(payload: MessagePayload, state: MessageState) -> QueuedMessage {
        let never = Millis(0);
        let history = DeliveryHistory {
            state,
            first_received: never,
            last_received: never,
            receive_count: 0,
            changed: false,
            turn: DeliveryTurn::default(),
        };
        QueuedMessage::with_history(payload, history)
    }

    /// A message that may have been received before.
    pub(crate) fn with_history(payload: MessagePayload, history: DeliveryHistory) -> QueuedMessage {
        let mut message = QueuedMessage {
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
        message.set_state(history.state);
        message.set_turn(history.turn);
        message
    }

    pub(crate) fn payload(&self) -> &MessagePayload {
        &self.payload
    }

    /// Whether the message is ready and has no history, so that its payload alone describes it.
    pub(crate) fn is_pristine(&self) -> bool {
        matches!(
            self,
            QueuedMessage {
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

    /// The message's position in the age index.
    pub(crate) fn age_position(&self, sequence: u64) -> AgePosition {
        AgePosition { sent: self.payload.sent(), sequence, is_late: self.is_late }
    }

    pub(crate) fn history(&self) -> DeliveryHistory {
        DeliveryHistory {
            state: self.state(),
            first_received: self.first_received,
            last_received: self.last_received,
            receive_count: self.receive_count,
            changed: self.changed,
            turn: self.turn(),
        }
    }

    /// The turn that the message got when it became ready again, or the default.
    pub(crate) fn turn(&self) -> DeliveryTurn {
        match self.kind {
            StateKind::Ready => DeliveryTurn(self.until),
            StateKind::Delayed | StateKind::InFlight | StateKind::Leaving => {
                DeliveryTurn::default()
            }
        }
    }

    /// Sets the turn. This has no effect unless the message is ready.
    pub(crate) fn set_turn(&mut self, turn: DeliveryTurn) {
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

    /// Changes the state, and resets the turn.
    pub(crate) fn set_state(&mut self, state: MessageState) {
        self.until = state.until().unwrap_or_default().0;
        self.kind = match state {
            MessageState::Ready => StateKind::Ready,
            MessageState::Delayed(_) => StateKind::Delayed,
            MessageState::InFlight(_) => StateKind::InFlight,
            MessageState::Leaving => StateKind::Leaving,
        };
    }

    /// Counts a delivery and returns it.
    pub(crate) fn deliver(&mut self, sequence: u64, now: Millis) -> DeliveredMessage {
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

    /// Describes the latest delivery for a reply. The payload is left out if it is in a file.
    pub(crate) fn delivered(&self, sequence: u64) -> DeliveredMessage {
        let delivered = DeliveredMessage {
            receipt: Some(DeliveryReceipt { sequence, delivery: self.receive_count }),
            first_received_ms: self.first_received.0,
            receive_count: self.receive_count,
            ..DeliveredMessage::default()
        };
        match &self.payload {
            MessagePayload::InMemory(packed) => packed.complete(delivered),
            MessagePayload::OnDisk(_) => delivered,
        }
    }

    /// Evicts the payload, which is now in a file.
    pub(crate) fn evict_payload(&mut self, stored: StoredPayload) {
        self.payload = MessagePayload::OnDisk(stored);
    }
}

impl PackedPayload {
    /// Adds the payload to a delivery.
    pub(crate) fn complete(&self, delivered: DeliveredMessage) -> DeliveredMessage {
        let fields = self.fields();
        let [message_id, body, attributes] = self.shared();
        DeliveredMessage {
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

/// A position in the delivery order; the lowest goes first. A message that never became visible
/// again stores [`DeliveryTurn::default`], which keeps its row small. It is ordered by
/// [`DeliveryTurn::of_sequence`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct DeliveryTurn(pub(crate) u64);

/// Consecutive sequences are 2^16 turns apart. If more messages become visible again between two
/// sends, later sends overtake some of them. The other 48 bits last 800 years at 10,000 sends a
/// second.
const TURN_BITS: u32 = 16;

impl DeliveryTurn {
    /// The turn of a message that never became visible again.
    pub(crate) fn of_sequence(sequence: u64) -> DeliveryTurn {
        DeliveryTurn(sequence << TURN_BITS)
    }

    pub(crate) fn next(self) -> DeliveryTurn {
        DeliveryTurn(self.0 + 1)
    }

    /// Returns this turn or, if it is the default, the turn of `sequence`.
    pub(crate) fn or_of_sequence(self, sequence: u64) -> DeliveryTurn {
        match self {
            DeliveryTurn(0) => DeliveryTurn::of_sequence(sequence),
            given => given,
        }
    }
}
