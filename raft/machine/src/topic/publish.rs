//! Appends messages to a topic's log, each exactly once.
//!
//! `Publish` comes from clients, and `Accept` from another Raft group's outbox. Three things can
//! repeat a message, and each has its check. An SDK's retry gets the cached reply. An outbox's
//! resend is caught by the inbox. A known deduplication id yields the original message's id.

use raft_types::planted::{Bug, planted};

use super::{ApplyContext, Topic};
use crate::base::dedup::{self, Original};
use crate::base::idempotency;
use crate::base::message_id::message_id;
use crate::base::payload::{Payload, PayloadFields};
use crate::base::sent_ids::SentIds;
use crate::command::queue::{Sent, SentEntry};
use crate::command::topic::{Accept, Done, Publish, PublishEntry, TopicAnswer};

impl Topic {
    /// Publishes a call's messages. A retry has the same invocation id, and gets the cached reply.
    pub(super) fn publish_once(
        &mut self,
        context: ApplyContext,
        invocation: &[u8],
        command: &Publish,
    ) -> TopicAnswer {
        let Some(key) = idempotency::key(invocation) else {
            return TopicAnswer::Published(self.publish(context, command));
        };
        if let Some(first) = self.invocations.get(&key)
            && !planted(Bug::PublishForgotten)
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

    pub(super) fn accept(&mut self, context: ApplyContext, accept: &Accept) -> TopicAnswer {
        for (number, entry) in accept.numbers.iter().zip(&accept.entries) {
            if self.inbox.arrives(accept.origin, *number) {
                self.add_once(context, entry);
            }
        }
        TopicAnswer::Done(Done {})
    }

    fn publish(&mut self, context: ApplyContext, command: &Publish) -> Sent {
        let entries = command.entries.iter();
        let entries = entries.map(|entry| SentEntry::from(&self.add_once(context, entry)));
        Sent { entries: entries.collect() }
    }

    /// Adds a message, or returns the original of a duplicate. The original may be in the same
    /// command.
    fn add_once(&mut self, context: ApplyContext, entry: &PublishEntry) -> Original {
        if entry.deduplication_id.is_empty() {
            return self.add(context, entry);
        }
        let within = self.settings.deduplicate_by_group.then_some(entry.group.as_str());
        let key = dedup::key(&entry.deduplication_id, within);
        let former = within.is_none().then_some(entry.group.as_str());
        let (known, id) = (&self.deduplication, &entry.deduplication_id);
        let original = known.get(&key).or_else(|| known.of_former_scope(id, former));
        if let Some(original) = original
            && !planted(Bug::DuplicatePublished)
        {
            return original;
        }
        let original = self.add(context, entry);
        self.deduplication.record(key, context.now, &original);
        original
    }

    fn add(&mut self, context: ApplyContext, entry: &PublishEntry) -> Original {
        let sequence = self.log.next();
        let id = message_id(context.seed, context.now, sequence);
        self.log.push(Payload::new(&PayloadFields {
            id,
            sent: context.now,
            group: &entry.group,
            deduplication_id: &entry.deduplication_id,
            body: &entry.body,
            attributes: &entry.fields,
        }));
        Original { id, sequence }
    }
}
