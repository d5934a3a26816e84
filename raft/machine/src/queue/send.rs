//! Send: adds messages at the end, except those whose deduplication id was seen.

use raft_types::Millis;
use raft_types::planted::{Bug, POISON, draw, planted};

use super::{ApplyContext, Queue};
use crate::Wake;
use crate::base::dedup::{self, Original};
use crate::base::message::{Message, MessageState};
use crate::base::message_id::message_id;
use crate::base::payload::{Payload, PayloadFields};
use crate::command::queue::{QueueAnswer, Send, SendEntry, Sent, SentEntry};

impl Queue {
    pub(super) fn send(&mut self, context: ApplyContext, command: Send) -> QueueAnswer {
        let entries = command.entries.iter();
        let entries = entries
            .map(|entry| self.send_once(context, entry))
            .map(|sent| SentEntry::from(&sent));
        QueueAnswer::Sent(Sent {
            entries: entries.collect(),
        })
    }

    /// Adds a message, or finds the one that it repeats. An entry of the same command counts too.
    pub(super) fn send_once(&mut self, context: ApplyContext, entry: &SendEntry) -> Original {
        if !self.settings.fifo || entry.deduplication_id.is_empty() {
            return self.add(context, entry);
        }
        let within = self.settings.deduplicate_by_group.then_some(entry.group.as_str());
        let key = dedup::key(&entry.deduplication_id, within);
        let former = within.is_none().then_some(entry.group.as_str());
        let (known, id, now) = (&self.deduplication, &entry.deduplication_id, context.now);
        let original = known.get_at(&key, now);
        let original = original.or_else(|| known.of_former_scope(self.level, id, former, now));
        if let Some(original) = original {
            return *original;
        }
        let sent = self.add(context, entry);
        self.deduplication.record(key, context.now, sent);
        sent
    }

    fn add(&mut self, context: ApplyContext, entry: &SendEntry) -> Original {
        assert!(
            !planted(Bug::PoisonPanics) || entry.body != POISON,
            "a poisoned message was sent"
        );
        let sequence = self.next_sequence;
        self.next_sequence += 1;
        self.totals.sent += 1;
        let seed = if planted(Bug::OwnRandomness) {
            draw()
        } else {
            context.seed
        };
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
        // Standard queues with groups may be deliveries.
        if !self.settings.fifo && !entry.group.is_empty() {
            self.wakes.insert(Wake::Arrived);
        }
        Original { id, sequence }
    }
}
