//! Decides which messages a receive gets next.
//!
//! A standard queue is fair across tenants (`fair.rs`), and a FIFO queue keeps the order within
//! each message group (`message_groups.rs`). This enum hides the difference from the backlog, which
//! reports every change of a message here.

use super::fair::Ready;
use super::message_groups::MessageGroups;
use crate::base::message::{MessageState, Turn};
use crate::base::payload::Payload;

/// The estimated memory of a message group, without its messages.
const GROUP_BYTES: u64 = 300;

/// The index that orders deliveries, for either kind of queue.
pub(super) enum DeliveryOrder {
    /// Indexes only the ready messages.
    Standard(Ready),
    /// Indexes all messages, because a hidden one blocks its group.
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

    /// Estimates the memory of the message groups.
    pub(super) fn group_bytes(&self) -> u64 {
        let groups = match self {
            DeliveryOrder::Standard(ready) => ready.tenants(),
            DeliveryOrder::Fifo(groups) => groups.len(),
        };
        groups as u64 * GROUP_BYTES
    }

    /// Returns whether a message that becomes visible again moves to the back of the order.
    pub(super) fn takes_turns(&self) -> bool {
        matches!(self, DeliveryOrder::Fifo(_))
    }

    /// Adds a message that is new, or back from the outbox. `turn` looks up a ready message's turn.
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

    /// Removes a message that was deleted or has entered the outbox.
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

    /// Records a delivery that hides its message, for the fairness between tenants.
    pub(super) fn delivered(&mut self, payload: &Payload) {
        if let DeliveryOrder::Standard(ready) = self {
            ready.delivered(payload);
        }
    }

    /// Returns the messages that a receive would get now, in order. `in_flight` counts the messages
    /// that consumers hold.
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
