//! The commands that take a receipt handle: `DeleteMessages`, `ChangeVisibility` and `UndoReceive`.
//!
//! A receipt names a message's sequence and one of its deliveries. This file decides whether an old
//! receipt is still valid.
//!
//! On a standard queue any handle of the message works, even after its timeout. That was recorded
//! on AWS, although its reference mentions `MessageNotInflight`. So a late consumer can hide or
//! release a message that another consumer now holds. A FIFO queue needs the latest handle, within
//! its timeout.

use raft_types::Millis;
use raft_types::planted::{PlantedBug, planted};

use super::receive::MAX_VISIBILITY;
use super::{ApplyContext, Queue};
use crate::base::message::MessageState;
use crate::command::queue::{
    ChangeVisibility, DeleteMessages, DeliveryReceipt, QueueAnswer, QueueOutcome, QueueOutcomes,
    UndoReceive, VisibilityEntry,
};

impl Queue {
    pub(super) fn delete(&mut self, command: DeleteMessages) -> QueueAnswer {
        let outcomes = command.receipts.iter().map(|receipt| self.delete_one(receipt).into());
        QueueAnswer::Outcomes(QueueOutcomes { outcomes: outcomes.collect() })
    }

    fn delete_one(&mut self, receipt: &DeliveryReceipt) -> QueueOutcome {
        if !self.was_issued(receipt) {
            return QueueOutcome::NoSuchMessage;
        }
        // On a standard queue the receipt of an earlier delivery is as good as the latest one.
        let present = self.get_unexpired(receipt.sequence).is_some();
        if present && self.settings.fifo && !self.is_held_by(receipt) {
            return QueueOutcome::ReceiptExpired;
        }
        self.totals.deleted += u64::from(present);
        if !self.backlog.outbox.mark_deleted(receipt.sequence) {
            self.backlog.remove(receipt.sequence);
        }
        QueueOutcome::Done
    }

    /// Returns whether this partition could have issued the receipt.
    fn was_issued(&self, receipt: &DeliveryReceipt) -> bool {
        let message = self.get_unexpired(receipt.sequence);
        let last = message.map_or(u32::MAX, |message| message.history().receive_count);
        (1..self.next_sequence).contains(&receipt.sequence)
            && (1..=last).contains(&receipt.delivery)
    }

    pub(super) fn change_visibility(
        &mut self,
        context: ApplyContext,
        command: ChangeVisibility,
    ) -> QueueAnswer {
        let entries = command.entries.iter();
        let outcomes = entries.map(|entry| self.change_one(context, entry).into()).collect();
        QueueAnswer::Outcomes(QueueOutcomes { outcomes })
    }

    fn change_one(&mut self, context: ApplyContext, entry: &VisibilityEntry) -> QueueOutcome {
        let receipt = entry.receipt.unwrap_or_default();
        let until = context.now.after(Millis(entry.visibility_ms));
        match self.check_visibility_change(&receipt, until) {
            Ok(()) if until > context.now => {
                if planted(PlantedBug::ExtensionIgnored) {
                    return QueueOutcome::Done;
                }
                self.backlog.set_state_by_request(receipt.sequence, MessageState::InFlight(until));
                QueueOutcome::Done
            }
            Ok(()) => {
                self.backlog.set_state_by_request(receipt.sequence, MessageState::Ready);
                QueueOutcome::Done
            }
            Err(outcome) => outcome,
        }
    }

    /// Takes deliveries back, so that they do not count as receives. Only a message's latest
    /// delivery can be undone, because later receipts must stay valid.
    pub(super) fn undo_receive(
        &mut self,
        context: ApplyContext,
        command: &UndoReceive,
    ) -> QueueAnswer {
        for entry in &command.entries {
            let DeliveryReceipt { sequence, delivery } = entry.receipt.unwrap_or_default();
            let is_latest = self.get_unexpired(sequence).is_some_and(|message| {
                message.history().receive_count == delivery
                    && message.state() != MessageState::Leaving
            });
            if is_latest && delivery > 0 {
                let state = match Millis(entry.visibility_ms).min(MAX_VISIBILITY) {
                    Millis(0) => MessageState::Ready,
                    hidden => MessageState::InFlight(context.now.after(hidden)),
                };
                self.backlog.undo_delivery(sequence, state);
            }
        }
        self.undo_attempt(context, command);
        QueueAnswer::Outcomes(QueueOutcomes::default())
    }

    /// Checks that this receipt may hide its message until `until`.
    fn check_visibility_change(
        &self,
        receipt: &DeliveryReceipt,
        until: Millis,
    ) -> Result<(), QueueOutcome> {
        let message = self.get_unexpired(receipt.sequence).ok_or(QueueOutcome::NoSuchMessage)?;
        if !self.was_issued(receipt) {
            return Err(QueueOutcome::NoSuchMessage);
        }
        let accepts_any_receipt = !self.settings.fifo;
        if accepts_any_receipt && message.state() == MessageState::Leaving {
            return Err(QueueOutcome::NoSuchMessage);
        }
        if accepts_any_receipt || self.is_held_by(receipt) {
            let latest = message.history().last_received.after(MAX_VISIBILITY);
            return if until > latest { Err(QueueOutcome::BeyondTwelveHours) } else { Ok(()) };
        }
        let superseded = message.state().is_in_flight_at(self.clock.now()) && self.settings.fifo;
        Err(if superseded { QueueOutcome::ReceiptExpired } else { QueueOutcome::NotInFlight })
    }
}
