//! Accept: takes in messages that leave another partition, each once
//! ([`crate::base::outbox`]).

use raft_types::Millis;

use super::{ApplyContext, Queue};
use crate::Wake;
use crate::base::message::{History, Message, MessageState};
use crate::base::message_id::{MessageId, message_id};
use crate::base::payload::{Payload, PayloadFields};
use crate::base::turn::Turn;
use crate::command::queue::{Accept, Incoming, Outcome, Outcomes, QueueAnswer, SendEntry};

impl Queue {
    pub(super) fn accept(&mut self, context: ApplyContext, command: Accept) -> QueueAnswer {
        for (origin, count) in command.ended_origins() {
            if self.level.is_set() {
                self.inbox.end_before(origin, count);
            }
        }
        for message in command.messages {
            if self.inbox.arrives(command.origin, message.number) {
                self.take_in(context, &message);
                self.wakes.insert(Wake::Arrived);
            }
        }
        QueueAnswer::Outcomes(Outcomes {
            outcomes: vec![Outcome::Done.into()],
        })
    }

    /// Deduplication does not concern what has left another queue: it was sent once already.
    fn take_in(&mut self, context: ApplyContext, message: &Incoming) {
        if message.published && self.level.is_set() {
            self.send_once(
                context,
                &SendEntry {
                    body: message.body.clone(),
                    attributes: message.attributes.clone(),
                    delay_ms: message.delay_ms,
                    group: message.group.clone(),
                    deduplication_id: message.deduplication_id.clone(),
                },
            );
            return;
        }
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        // SQS: a dead letter's age counts from its first sending on standard queues, from its move
        // on FIFO queues.
        let (id, sent) = if message.made_new {
            (message_id(context.seed, context.now, sequence), context.now)
        } else {
            let id = MessageId::try_from(message.message_id.as_ref()).unwrap_or_default();
            let sent = Millis(message.sent_ms);
            (id, if self.settings.fifo { context.now } else { sent })
        };
        self.spare(sent);
        let payload = Payload::new(&PayloadFields {
            id,
            sent,
            group: &message.group,
            deduplication_id: &message.deduplication_id,
            body: &message.body,
            attributes: &message.attributes,
        });
        let history = History {
            state: MessageState::Ready,
            first_received: Millis(message.first_received_ms),
            last_received: Millis(0),
            receive_count: 0,
            changed: false,
            turn: Turn::default(),
        };
        self.backlog
            .add(sequence, Message::with_history(payload, history));
    }
}
