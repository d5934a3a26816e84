//! Implements `PurgeQueue`, which removes all messages, deduplication ids and receive attempts.
//!
//! A purge swaps in an empty backlog and leaves the old one to be freed later. So even a huge queue
//! does not stall its replica. Redriven messages in transit stay, because the operator was already
//! told that their redrive succeeded.

use raft_types::Millis;

use super::backlog::Backlog;
use super::{ApplyContext, Queue};
use crate::command::queue::{PurgeMessages, QueueAnswer, QueueOutcome, QueueOutcomes};

/// SQS allows only one purge in this interval.
const INTERVAL: Millis = Millis(60 * 1000);

impl Queue {
    pub(super) fn purge(&mut self, context: ApplyContext, command: &PurgeMessages) -> QueueAnswer {
        let too_soon = self.last_purge.is_some_and(|last| last.after(INTERVAL) > context.now);
        let outcome = if too_soon && !command.forced {
            QueueOutcome::PurgeInProgress
        } else {
            self.last_purge = Some(context.now);
            let mut empty = Backlog::new(self.settings.fifo);
            empty.last_turn = self.backlog.last_turn;
            empty.outbox = self.backlog.outbox.after_purge();
            for sequence in empty.outbox.sequences() {
                if let Some(message) = self.backlog.get(sequence) {
                    let mut message = message.into_owned();
                    message.touched = false;
                    empty.add(sequence, message);
                }
            }
            // The cost of a purge and of the next delta depends on the outbox, not on the backlog.
            let purged = std::mem::replace(&mut self.backlog, empty);
            self.garbage.add(purged);
            self.garbage.add(self.deduplication.clear());
            self.garbage.add(self.attempts.clear());
            self.since_delta.clear = true;
            (self.saved_cutoff, self.redelay) = (None, None);
            QueueOutcome::Done
        };
        QueueAnswer::Outcomes(QueueOutcomes { outcomes: vec![outcome.into()] })
    }
}
