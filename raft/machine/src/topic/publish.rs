//! Appends messages to a topic's log, each exactly once.
//!
//! `PublishMessages` comes from clients, and `AcceptPublished` from another Raft group's outbox.
//! Three things can repeat a message, and each has its check. An SDK's retry gets the cached reply.
//! An outbox's resend is caught by the inbox. A known deduplication id yields the original
//! message's id.

use raft_types::planted::{PlantedBug, planted};

use super::{ApplyContext, Topic};
use crate::base::dedup::{self, OriginalMessage};
use crate::base::idempotency;
use crate::base::message_id::message_id;
use crate::base::payload::{MessagePayload, PayloadFields};
use crate::base::sent_ids::SentIds;
use crate::command::queue::{SentEntry, SentMessages};
use crate::command::topic::{
    AcceptPublished, PublishEntry, PublishMessages, TopicAnswer, TopicDone,
};

impl Topic {
    /// Publishes a call's messages. A retry has the same invocation id, and gets the cached reply.
    pub(super) fn publish_once(
        &mut self,
        context: ApplyContext,
        invocation: &[u8],
        command: &PublishMessages,
    ) -> TopicAnswer {
        let Some(key) = idempotency::key(invocation) else {
            return TopicAnswer::Published(self.publish(context, command));
        };
        if let Some(first) = self.invocations.get(&key)
            && !planted(PlantedBug::PublishForgotten)
        {
            let interval = idempotency::RENEWED_AFTER;
            self.invocations.renew(&key, context.now, interval);
            return TopicAnswer::Published(first.reply());
        }
        let first = self.log.next();
        let sent = self.publish(context, command);
        let ids = SentIds::of(&sent, first..self.log.next(), context.now, context.seed);
        self.invocations.record(key, context.now, &ids);
        TopicAnswer::Published(sent)
    }

    pub(super) fn accept(
        &mut self,
        context: ApplyContext,
        accept: &AcceptPublished,
    ) -> TopicAnswer {
        for (number, entry) in accept.numbers.iter().zip(&accept.entries) {
            if self.inbox.record_arrival(accept.origin, *number) {
                self.add_once(context, entry);
            }
        }
        TopicAnswer::Done(TopicDone {})
    }

    fn publish(&mut self, context: ApplyContext, command: &PublishMessages) -> SentMessages {
        let entries = command.entries.iter();
        let entries = entries.map(|entry| SentEntry::from(&self.add_once(context, entry)));
        SentMessages { entries: entries.collect() }
    }

    /// Adds a message, or returns the original of a duplicate. The original may be in the same
    /// command.
    fn add_once(&mut self, context: ApplyContext, entry: &PublishEntry) -> OriginalMessage {
        if entry.deduplication_id.is_empty() {
            return self.add(context, entry);
        }
        let within = self.settings.deduplicate_by_group.then_some(entry.group.as_str());
        let key = dedup::key(&entry.deduplication_id, within);
        let former = within.is_none().then_some(entry.group.as_str());
        let (known, id) = (&self.deduplication, &entry.deduplication_id);
        let original = known.get(&key).or_else(|| known.of_former_scope(id, former));
        if let Some(original) = original
            && !planted(PlantedBug::DuplicatePublished)
        {
            return original;
        }
        let original = self.add(context, entry);
        self.deduplication.record(key, context.now, &original);
        original
    }

    fn add(&mut self, context: ApplyContext, entry: &PublishEntry) -> OriginalMessage {
        let sequence = self.log.next();
        let id = message_id(context.seed, context.now, sequence);
        self.log.push(MessagePayload::new(&PayloadFields {
            id,
            sent: context.now,
            group: &entry.group,
            deduplication_id: &entry.deduplication_id,
            body: &entry.body,
            attributes: &entry.fields,
        }));
        OriginalMessage { id, sequence }
    }
}
