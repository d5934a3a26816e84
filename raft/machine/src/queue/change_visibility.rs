//! ChangeVisibility: moves the end of a received message's invisibility.
//!
//! On a standard queue any handle of the message will do, also after its timeout has passed:
//! recorded on AWS, whose reference speaks of `MessageNotInflight`. So a consumer that is late
//! hides its message again, and one that gives up gives back what another one may have by now. A
//! FIFO queue wants the latest delivery's handle while its timeout runs. So does every queue
//! before its level is set.

use raft_types::Millis;
use raft_types::planted::{Bug, planted};

use super::receive::MAX_VISIBILITY;
use super::{ApplyContext, Queue};
use crate::base::message::MessageState;
use crate::command::queue::{
    ChangeVisibility, Outcome, Outcomes, QueueAnswer, Receipt, VisibilityEntry,
};

impl Queue {
    pub(super) fn change_visibility(
        &mut self,
        context: ApplyContext,
        command: ChangeVisibility,
    ) -> QueueAnswer {
        let entries = command.entries.iter();
        let outcomes = entries
            .map(|entry| self.change_one(context, entry).into())
            .collect();
        QueueAnswer::Outcomes(Outcomes { outcomes })
    }

    fn change_one(&mut self, context: ApplyContext, entry: &VisibilityEntry) -> Outcome {
        let receipt = entry.receipt.unwrap_or_default();
        let until = context.now.after(Millis(entry.visibility_ms));
        match self.check(&receipt, until) {
            Ok(()) if until > context.now => {
                if planted(Bug::ExtensionIgnored) {
                    return Outcome::Done;
                }
                self.backlog
                    .change(receipt.sequence, MessageState::InFlight(until));
                Outcome::Done
            }
            Ok(()) => {
                self.backlog.change(receipt.sequence, MessageState::Ready);
                Outcome::Done
            }
            Err(outcome) => outcome,
        }
    }

    /// Whether the message may be invisible until then.
    fn check(&self, receipt: &Receipt, until: Millis) -> Result<(), Outcome> {
        let message = self
            .within_reach(receipt.sequence)
            .ok_or(Outcome::NoSuchMessage)?;
        if !self.was_issued(receipt) {
            return Err(Outcome::NoSuchMessage);
        }
        let takes_any = self.level.is_set() && !self.settings.fifo;
        if takes_any && message.state() == MessageState::Leaving {
            return Err(Outcome::NoSuchMessage);
        }
        if takes_any || self.is_held_by(receipt) {
            let latest = message.history().last_received.after(MAX_VISIBILITY);
            return match until > latest {
                true => Err(Outcome::BeyondTwelveHours),
                false => Ok(()),
            };
        }
        let superseded = message.state().is_in_flight_at(self.clock.now()) && self.settings.fifo;
        Err(match superseded {
            true => Outcome::ReceiptExpired,
            false => Outcome::NotInFlight,
        })
    }
}
