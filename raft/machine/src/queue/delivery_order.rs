//! Decides which messages a receive gets next.
//!
//! A standard queue is fair across tenants (`fair.rs`), and a FIFO queue keeps the order within
//! each message group (`message_groups.rs`). This enum hides the difference from the backlog, which
//! reports every change of a message here.

use super::fair::FairOrder;
use super::message_groups::MessageGroups;
use crate::base::message::{DeliveryTurn, MessageState};
use crate::base::payload::MessagePayload;

/// The estimated memory of a message group, without its messages.
const GROUP_BYTES: u64 = 300;

/// The index that orders deliveries, for either kind of queue.
pub(super) enum DeliveryOrder {
    /// Indexes only the ready messages.
    Standard(FairOrder),
    /// Indexes all messages, because a hidden one blocks its group.
    Fifo(MessageGroups),
}

impl DeliveryOrder {
    pub(super) fn new(fifo: bool) -> DeliveryOrder {
        if fifo {
            DeliveryOrder::Fifo(MessageGroups::default())
        } else {
            DeliveryOrder::Standard(FairOrder::default())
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
    pub(super) fn insert(
        &mut self,
        payload: &MessagePayload,
        sequence: u64,
        state: MessageState,
        turn: impl Fn(u64) -> Option<DeliveryTurn>,
    ) {
        match self {
            DeliveryOrder::Standard(ready) => ready.insert(payload, sequence, state),
            DeliveryOrder::Fifo(groups) => groups.insert(payload.group(), sequence, state, turn),
        }
    }

    /// Removes a message that was deleted or has entered the outbox.
    pub(super) fn remove(
        &mut self,
        payload: &MessagePayload,
        sequence: u64,
        state: MessageState,
        turn: impl Fn(u64) -> Option<DeliveryTurn>,
    ) {
        match self {
            DeliveryOrder::Standard(ready) => ready.remove(payload, sequence, state),
            DeliveryOrder::Fifo(groups) => groups.remove(payload.group(), sequence, state, turn),
        }
    }

    pub(super) fn change_state(
        &mut self,
        payload: &MessagePayload,
        sequence: u64,
        from: MessageState,
        to: MessageState,
        turn: impl Fn(u64) -> Option<DeliveryTurn>,
    ) {
        match self {
            DeliveryOrder::Standard(ready) => ready.change_state(payload, sequence, from, to),
            DeliveryOrder::Fifo(groups) => groups.change_state(payload.group(), from, to, turn),
        }
    }

    /// Records a delivery that hides its message, for the fairness between tenants.
    pub(super) fn record_delivery(&mut self, payload: &MessagePayload) {
        if let DeliveryOrder::Standard(ready) = self {
            ready.record_delivery(payload);
        }
    }

    /// Returns the messages that a receive would get now, in order. `in_flight` counts the messages
    /// that consumers hold.
    pub(super) fn pick(
        &self,
        skipped_groups: &[String],
        max: usize,
        in_flight: usize,
        is_ready: impl Fn(u64) -> bool,
    ) -> Vec<u64> {
        match self {
            DeliveryOrder::Standard(ready) => ready.pick(skipped_groups, max, in_flight),
            DeliveryOrder::Fifo(groups) => groups.pick(max, is_ready),
        }
    }
}
