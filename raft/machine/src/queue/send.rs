//! The commands that add messages to a partition, or prevent a message from being added twice.
//!
//! - `Send` appends messages. A FIFO queue skips those with a known deduplication id.
//! - `Accept` takes each message of another group's outbox once ([`crate::base::outbox`]).
//! - [`Claim`] assigns a deduplication id to one partition, to deduplicate across a FIFO queue.
//! - `Fence` resolves a send from before the queue gained partitions. The retry now maps to another
//!   partition, while the first attempt may still reach this one. A fence returns that attempt's
//!   reply, or ensures that the attempt never takes effect.

use raft_types::Millis;
use raft_types::planted::{Bug, POISON, draw, planted};

use super::{ApplyContext, Queue};
use crate::Wake;
use crate::base::dedup::{self, Original};
use crate::base::message::{History, Message, MessageState, Turn};
use crate::base::message_id::{MessageId, message_id};
use crate::base::payload::{Payload, PayloadFields};
use crate::command::queue::{
    Accept, Claim, Claimed, Holder, Incoming, Outcome, Outcomes, QueueAnswer, Send, SendEntry,
    Sent, SentEntry,
};

impl Queue {
    pub(super) fn send(&mut self, context: ApplyContext, command: Send) -> QueueAnswer {
        let entries = command.entries.iter();
        let entries = entries.map(|entry| {
            let next = self.next_sequence;
            let mut sent = SentEntry::from(&self.send_once(context, entry));
            sent.is_duplicate = sent.sequence < next;
            sent
        });
        QueueAnswer::Sent(Sent { entries: entries.collect() })
    }

    /// Adds a message, or returns the original of a duplicate. The original may be in the same
    /// command.
    fn send_once(&mut self, context: ApplyContext, entry: &SendEntry) -> Original {
        if !self.settings.fifo || entry.deduplication_id.is_empty() {
            return self.add(context, entry);
        }
        let within = self.settings.deduplicate_by_group.then_some(entry.group.as_str());
        let key = dedup::key(&entry.deduplication_id, within);
        let former = within.is_none().then_some(entry.group.as_str());
        let (known, id) = (&self.deduplication, &entry.deduplication_id);
        let original = known.get(&key).or_else(|| known.of_former_scope(id, former));
        if let Some(original) = original {
            return original;
        }
        let sent = self.add(context, entry);
        self.deduplication.record(key, context.now, &sent);
        sent
    }

    fn add(&mut self, context: ApplyContext, entry: &SendEntry) -> Original {
        assert!(!planted(Bug::PoisonPanics) || entry.body != POISON, "a poisoned message was sent");
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        self.totals.sent += 1;
        let seed = if planted(Bug::OwnRandomness) { draw() } else { context.seed };
        let id = message_id(seed, context.now, sequence);
        let payload = Payload::new(&PayloadFields {
            id,
            sent: context.now,
            group: &entry.group,
            deduplication_id: &entry.deduplication_id,
            body: &entry.body,
            attributes: &entry.attributes,
        });
        let state = match entry.delay_ms {
            0 => MessageState::Ready,
            delay => MessageState::Delayed(context.now.after(Millis(delay))),
        };
        self.backlog.add(sequence, Message::new(payload, state));
        // SNS keeps its deliveries to endpoints in such queues, and its worker must be woken.
        if !self.settings.fifo && !entry.group.is_empty() {
            self.wakes.insert(Wake::Arrived);
        }
        Original { id, sequence }
    }

    /// Fences a send that has no cached reply. This reply is then cached under the send's
    /// invocation id, so the send never takes effect.
    pub(super) fn fence(&self) -> QueueAnswer {
        QueueAnswer::Rejected(Outcome::Fenced.into())
    }

    /// Assigns each deduplication id to the first partition that claims it.
    ///
    /// A claim is stored among the deduplication ids, so it expires and is purged with them. Its
    /// `sequence` field holds the partition's index.
    pub(super) fn claim(&mut self, context: ApplyContext, command: &Claim) -> QueueAnswer {
        let (known, now) = (&mut self.deduplication, context.now);
        let holders = command.entries.iter().map(|entry| {
            let key = dedup::claim_key(&entry.deduplication_id);
            let first = known.get(&key).map(|claim| claim.sequence);
            let is_repeated = first == Some(entry.place);
            if first.is_none() || (is_repeated && entry.renews) {
                let claim = Original { id: MessageId::default(), sequence: entry.place };
                known.record(key, now, &claim);
            }
            let message = known.get(&dedup::key(&entry.deduplication_id, None));
            Holder {
                place: first.unwrap_or(entry.place),
                message: message.as_ref().map(SentEntry::from),
                is_repeated,
            }
        });
        QueueAnswer::Claimed(Claimed { holders: holders.collect() })
    }

    pub(super) fn accept(&mut self, context: ApplyContext, command: Accept) -> QueueAnswer {
        for (origin, count) in command.ended_origins() {
            self.inbox.end_before(origin, count);
        }
        for message in command.messages {
            if self.inbox.arrives(command.origin, message.number) {
                self.take_in(context, &message);
                self.wakes.insert(Wake::Arrived);
            }
        }
        QueueAnswer::Outcomes(Outcomes { outcomes: vec![Outcome::Done.into()] })
    }

    /// Adds a message from another group. A topic's message is treated as a send. A queue's message
    /// is not deduplicated, because it was already accepted once.
    fn take_in(&mut self, context: ApplyContext, message: &Incoming) {
        if message.published {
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
        // As in SQS, a dead letter keeps its send time on a standard queue. On a FIFO queue, its
        // age counts from the move.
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
        self.backlog.add(sequence, Message::with_history(payload, history));
    }
}

/// Returns whether an answer says that a send will never take effect.
pub(super) fn is_fenced(answer: &QueueAnswer) -> bool {
    *answer == QueueAnswer::Rejected(Outcome::Fenced.into())
}
