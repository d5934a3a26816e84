//! The order in which ready messages are delivered: fair across tenants on a standard queue, by
//! message group on a FIFO queue.

use super::fair::Ready;
use super::message_groups::MessageGroups;
use crate::base::message::{MessageState, Turn};
use crate::base::payload::Payload;

/// The estimated memory of a message group, without its messages.
const GROUP_BYTES: u64 = 300;

/// The ready messages, in delivery order.
pub(super) enum DeliveryOrder {
    /// Ready messages.
    Standard(Ready),
    /// All messages by group.
    Fifo(MessageGroups),
}

impl DeliveryOrder {
    pub(super) fn new(fifo: bool) -> DeliveryOrder {
        if fifo {
            DeliveryOrder::Fifo(MessageGroups::default())
        } else {
            DeliveryOrder::Standard(Ready::default())
        }
    }

    /// The approximate memory of the message groups.
    pub(super) fn group_bytes(&self) -> u64 {
        let groups = match self {
            DeliveryOrder::Standard(ready) => ready.tenants(),
            DeliveryOrder::Fifo(groups) => groups.len(),
        };
        groups as u64 * GROUP_BYTES
    }

    /// Whether a message that comes back gets another turn.
    pub(super) fn takes_turns(&self) -> bool {
        matches!(self, DeliveryOrder::Fifo(_))
    }

    /// A message arrived or returned. `turn` looks up a ready message's turn.
    pub(super) fn arrived(
        &mut self,
        payload: &Payload,
        sequence: u64,
        state: MessageState,
        turn: impl Fn(u64) -> Option<Turn>,
    ) {
        match self {
            DeliveryOrder::Standard(ready) => ready.arrived(payload, sequence, state),
            DeliveryOrder::Fifo(groups) => groups.arrived(payload.group(), sequence, state, turn),
        }
    }

    /// A message was removed.
    pub(super) fn left(
        &mut self,
        payload: &Payload,
        sequence: u64,
        state: MessageState,
        turn: impl Fn(u64) -> Option<Turn>,
    ) {
        match self {
            DeliveryOrder::Standard(ready) => ready.left(payload, sequence, state),
            DeliveryOrder::Fifo(groups) => groups.left(payload.group(), sequence, state, turn),
        }
    }

    /// A message changed its state.
    pub(super) fn moved(
        &mut self,
        payload: &Payload,
        sequence: u64,
        from: MessageState,
        to: MessageState,
        turn: impl Fn(u64) -> Option<Turn>,
    ) {
        match self {
            DeliveryOrder::Standard(ready) => ready.moved(payload, sequence, from, to),
            DeliveryOrder::Fifo(groups) => groups.moved(payload.group(), from, to, turn),
        }
    }

    /// A message was given to a consumer, who hides it.
    pub(super) fn delivered(&mut self, payload: &Payload) {
        if let DeliveryOrder::Standard(ready) = self {
            ready.delivered(payload);
        }
    }

    /// The messages that a receive takes now, in order. Consumers have `in_flight` messages.
    pub(super) fn pick(
        &self,
        passed_over: &[String],
        max: usize,
        in_flight: usize,
        is_ready: impl Fn(u64) -> bool,
    ) -> Vec<u64> {
        match self {
            DeliveryOrder::Standard(ready) => ready.pick(passed_over, max, in_flight),
            DeliveryOrder::Fifo(groups) => groups.pick(max, is_ready),
        }
    }
}
