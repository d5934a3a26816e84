//! The commands that add messages to a partition, or prevent a message from being added twice.
//!
//! - `SendMessages` appends messages. A FIFO queue skips those with a known deduplication id.
//! - `AcceptMessages` takes each message of another group's outbox once ([`crate::base::outbox`]).
//! - [`ClaimIds`] assigns a deduplication id to one partition, to deduplicate across a FIFO queue.
//! - `FenceSend` resolves a send from before the queue gained partitions. The retry now maps to
//!   another partition, while the first attempt may still reach this one. A fence returns that
//!   attempt's reply, or ensures that the attempt never takes effect.

use raft_types::Millis;
use raft_types::planted::{POISON, PlantedBug, draw, planted};

use super::{ApplyContext, Queue};
use crate::WorkerWake;
use crate::base::dedup::{self, OriginalMessage};
use crate::base::message::{DeliveryHistory, DeliveryTurn, MessageState, QueuedMessage};
use crate::base::message_id::{MessageId, message_id};
use crate::base::payload::{MessagePayload, PayloadFields};
use crate::command::queue::{
    AcceptMessages, ClaimHolder, ClaimIds, ClaimedIds, IncomingMessage, QueueAnswer, QueueOutcome,
    QueueOutcomes, SendEntry, SendMessages, SentEntry, SentMessages,
};

impl Queue {
    pub(super) fn send(&mut self, context: ApplyContext, command: SendMessages) -> QueueAnswer {
        let entries = command.entries.iter();
        let entries = entries.map(|entry| {
            let next = self.next_sequence;
            let mut sent = SentEntry::from(&self.send_once(context, entry));
            sent.is_duplicate = sent.sequence < next;
            sent
        });
        QueueAnswer::Sent(SentMessages { entries: entries.collect() })
    }

    /// Adds a message, or returns the original of a duplicate. The original may be in the same
    /// command.
    fn send_once(&mut self, context: ApplyContext, entry: &SendEntry) -> OriginalMessage {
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

    fn add(&mut self, context: ApplyContext, entry: &SendEntry) -> OriginalMessage {
        assert!(
            !planted(PlantedBug::PoisonPanics) || entry.body != POISON,
            "a poisoned message was sent"
        );
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        self.totals.sent += 1;
        let seed = if planted(PlantedBug::OwnRandomness) { draw() } else { context.seed };
        let id = message_id(seed, context.now, sequence);
        let payload = MessagePayload::new(&PayloadFields {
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
        self.backlog.add(sequence, QueuedMessage::new(payload, state));
        // SNS keeps its deliveries to endpoints in such queues, and its worker must be woken.
        if !self.settings.fifo && !entry.group.is_empty() {
            self.wakes.insert(WorkerWake::Arrived);
        }
        OriginalMessage { id, sequence }
    }

    /// Fences a send that has no cached reply. This reply is then cached under the send's
    /// invocation id, so the send never takes effect.
    pub(super) fn fence(&self) -> QueueAnswer {
        QueueAnswer::Rejected(QueueOutcome::Fenced.into())
    }

    /// Assigns each deduplication id to the first partition that claims it.
    ///
    /// A claim is stored among the deduplication ids, so it expires and is purged with them. Its
    /// `sequence` field holds the partition's index.
    pub(super) fn claim(&mut self, context: ApplyContext, command: &ClaimIds) -> QueueAnswer {
        let (known, now) = (&mut self.deduplication, context.now);
        let holders = command.entries.iter().map(|entry| {
            let key = dedup::claim_key(&entry.deduplication_id);
            let first = known.get(&key).map(|claim| claim.sequence);
            let is_repeated = first == Some(entry.place);
            if first.is_none() || (is_repeated && entry.renews) {
                let claim = OriginalMessage { id: MessageId::default(), sequence: entry.place };
                known.record(key, now, &claim);
            }
            let message = known.get(&dedup::key(&entry.deduplication_id, None));
            ClaimHolder {
                place: first.unwrap_or(entry.place),
                message: message.as_ref().map(SentEntry::from),
                is_repeated,
            }
        });
        QueueAnswer::Claimed(ClaimedIds { holders: holders.collect() })
    }

    pub(super) fn accept(&mut self, context: ApplyContext, command: AcceptMessages) -> QueueAnswer {
        for (origin, count) in command.ended_origins() {
            self.inbox.end_before(origin, count);
        }
        for message in command.messages {
            if self.inbox.record_arrival(command.origin, message.number) {
                self.add_incoming(context, &message);
                self.wakes.insert(WorkerWake::Arrived);
            }
        }
        QueueAnswer::Outcomes(QueueOutcomes { outcomes: vec![QueueOutcome::Done.into()] })
    }

    /// Adds a message from another group. A topic's message is treated as a send. A queue's message
    /// is not deduplicated, because it was already accepted once.
    fn add_incoming(&mut self, context: ApplyContext, message: &IncomingMessage) {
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
        self.lower_cutoff_for(sent);
        let payload = MessagePayload::new(&PayloadFields {
            id,
            sent,
            group: &message.group,
            deduplication_id: &message.deduplication_id,
            body: &message.body,
            attributes: &message.attributes,
        });
        let history = DeliveryHistory {
            state: MessageState::Ready,
            first_received: Millis(message.first_received_ms),
            last_received: Millis(0),
            receive_count: 0,
            changed: false,
            turn: DeliveryTurn::default(),
        };
        self.backlog.add(sequence, QueuedMessage::with_history(payload, history));
    }
}

/// Returns whether an answer says that a send will never take effect.
pub(super) fn is_fenced(answer: &QueueAnswer) -> bool {
    *answer == QueueAnswer::Rejected(QueueOutcome::Fenced.into())
}
