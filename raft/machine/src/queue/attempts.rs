//! Implements `ReceiveRequestAttemptId`, with which a FIFO consumer recovers a lost reply.
//!
//! The consumer repeats its receive under the same id. It gets the same messages and receipt
//! handles, and the messages are hidden for the full timeout again.
//!
//! SQS accepts the id for five minutes, and only if none of the messages was deleted or had its
//! visibility changed. The reference leaves two points open:
//! - A repeat does not count as a delivery, so a bad network cannot dead-letter a message.
//! - An expired timeout does not matter while the messages are still next in their groups.
//!
//! SDK retries share an invocation id instead; see `cached_reply.rs`.

use raft_types::Millis;
use raft_types::planted::{PlantedBug, planted};

use super::receive::MAX_VISIBILITY;
use super::{ApplyContext, Queue, dedup};
use crate::base::message::MessageState;
use crate::base::row::LoadError;
use crate::base::window::{ExpiringWindow, LookupKey, WindowLimits, WindowValue};
use crate::command::queue::{
    DeliveryReceipt, QueueAnswer, QueueOutcome, ReceiveMessages, ReceivedMessages, UndoReceive,
};
use crate::tables;

/// Attempts are kept for five minutes. Beyond 8 MiB, or over 65,536 attempts, the oldest are
/// dropped early. At 1,000 receives a second with an id, the last minute remains.
pub(super) const LIMITS: WindowLimits = WindowLimits {
    bytes: 8 << 20,
    ..WindowLimits::of_time(Millis(5 * 60 * 1000), tables::ATTEMPTS)
};

/// The attempts of the last five minutes. An empty receive is not recorded.
pub(super) type ReceiveAttempts = ExpiringWindow<ReceiveAttempt>;

/// The deliveries of a receive with an attempt id.
pub(super) struct ReceiveAttempt {
    receipts: Vec<DeliveryReceipt>,
}

impl ReceiveAttempts {
    pub(super) fn empty() -> ReceiveAttempts {
        ExpiringWindow::new(LIMITS)
    }
}

impl Queue {
    /// Returns whether an earlier receive used this attempt id. The leader then proposes the
    /// receive even if nothing is visible, because the reply repeats the earlier one.
    pub fn knows_attempt(&self, attempt: &str) -> bool {
        self.settings.fifo
            && !attempt.is_empty()
            && self
                .attempts
                .get(&dedup::key(attempt, None))
                .is_some_and(|known| !known.receipts.is_empty())
    }

    /// Returns the window key of a receive's attempt id. Like SQS, a standard queue ignores the id.
    pub(super) fn attempt_key(&self, command: &ReceiveMessages) -> Option<LookupKey> {
        let has_one = self.settings.fifo && !command.attempt.is_empty();
        has_one.then(|| dedup::key(&command.attempt, None))
    }

    /// Answers a repeated attempt, and restarts its timeouts. Returns `None` for a new attempt.
    pub(super) fn repeat_attempt(
        &mut self,
        context: ApplyContext,
        key: &LookupKey,
        visibility: Millis,
    ) -> Option<QueueAnswer> {
        let receipts = self.attempts.get(key)?.receipts;
        if receipts.is_empty() {
            return None;
        }
        receipts.iter().for_each(|receipt| self.end_timer(receipt.sequence));
        if !receipts.iter().all(|receipt| self.is_repeatable(receipt, &receipts)) {
            return Some(QueueAnswer::Rejected(QueueOutcome::AttemptNotRetryable.into()));
        }
        let visible = receipts.iter().filter(|receipt| !self.is_held_by(receipt));
        let visible = visible.count();
        if visibility > Millis(0) && self.exceeds_in_flight_limit(visible) {
            return Some(QueueAnswer::Rejected(QueueOutcome::TooManyInFlight.into()));
        }
        let messages = receipts.iter().filter_map(|receipt| {
            let message = self.backlog.get(receipt.sequence)?;
            let delivered = message.delivered(receipt.sequence);
            // One delivery may hide a message for at most 12 hours in total.
            let latest = message.history().last_received.after(MAX_VISIBILITY);
            let until = context.now.after(visibility).min(latest);
            let state = if until > context.now {
                MessageState::InFlight(until)
            } else {
                MessageState::Ready
            };
            self.backlog.set_state(receipt.sequence, state);
            Some(delivered)
        });
        Some(QueueAnswer::Received(ReceivedMessages { messages: messages.collect() }))
    }

    /// Caches the deliveries of a new attempt.
    pub(super) fn record_attempt(
        &mut self,
        context: ApplyContext,
        key: LookupKey,
        received: &ReceivedMessages,
    ) {
        let receipts = received.messages.iter().filter_map(|message| message.receipt);
        let receipts: Vec<DeliveryReceipt> = receipts.collect();
        if !receipts.is_empty() && !planted(PlantedBug::AttemptForgotten) {
            self.attempts.record(key, context.now, &ReceiveAttempt { receipts });
        }
    }

    /// Removes undone deliveries from their attempt. If none remains, the id can be used again.
    pub(super) fn undo_attempt(&mut self, context: ApplyContext, command: &UndoReceive) {
        let key = dedup::key(&command.attempt, None);
        let Some(attempt) = self.attempts.get(&key) else {
            return;
        };
        let stays =
            |receipt: &DeliveryReceipt| command.entries.iter().all(|e| e.receipt != Some(*receipt));
        let receipts = attempt.receipts.iter().copied().filter(stays).collect();
        self.attempts.record(key, context.now, &ReceiveAttempt { receipts });
    }

    /// Returns whether the delivery `receipt`, which is part of `attempt`, can be repeated. The
    /// message must be unchanged since then, and still in flight or next in its group.
    fn is_repeatable(&self, receipt: &DeliveryReceipt, attempt: &[DeliveryReceipt]) -> bool {
        let Some(message) = self.get_unexpired(receipt.sequence) else {
            return false;
        };
        let history = message.history();
        let same = history.receive_count == receipt.delivery && !history.changed;
        same && match history.state {
            MessageState::InFlight(_) => true,
            MessageState::Ready => self.backlog.is_next_in_group(receipt.sequence, |other| {
                attempt.iter().any(|a| a.sequence == other) || self.get_unexpired(other).is_none()
            }),
            MessageState::Delayed(_) | MessageState::Leaving => false,
        }
    }
}

impl WindowValue for ReceiveAttempt {
    fn write(&self, bytes: &mut Vec<u8>) {
        self.receipts.write(bytes);
    }

    fn read(bytes: &[u8]) -> Result<ReceiveAttempt, LoadError> {
        WindowValue::read(bytes).map(|receipts| ReceiveAttempt { receipts })
    }
}
