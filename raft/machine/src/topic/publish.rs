//! Publish: appends messages, except duplicates, and caches the reply.

use std::sync::Arc;

use bytes::Bytes;
use raft_types::planted::{Bug, planted};

use super::{ApplyContext, Topic};
use crate::base::dedup::{self, Original};
use crate::base::idempotency;
use crate::base::message_id::message_id;
use crate::base::payload::{Payload, PayloadFields};
use crate::base::row::LoadError;
use crate::base::window::Remember;
use crate::command::queue::{Sent, SentEntry};
use crate::command::topic::{Accept, Done, Publish, PublishEntry, TopicAnswer};

impl Topic {
    /// Publishes unless that was done before under the same invocation.
    pub(super) fn publish_once(
        &mut self,
        context: ApplyContext,
        invocation: &[u8],
        command: &Publish,
    ) -> TopicAnswer {
        let Some(key) = idempotency::key(invocation) else {
            return answer(&self.publish(context, command));
        };
        if let Some(CachedReply(first)) = self.invocations.get(&key).cloned()
            && !planted(Bug::PublishForgotten)
        {
            let interval = idempotency::RENEWED_AFTER;
            self.invocations.renew(&key, context.now, interval);
            return answer(&first);
        }
        let published = self.publish(context, command);
        let answer = answer(&published);
        let remembered = CachedReply(published.into());
        self.invocations.record(key, context.now, remembered);
        answer
    }

    pub(super) fn accept(&mut self, context: ApplyContext, accept: &Accept) -> TopicAnswer {
        for (number, entry) in accept.numbers.iter().zip(&accept.entries) {
            if self.inbox.arrives(accept.origin, *number) {
                self.add_once(context, entry);
            }
        }
        TopicAnswer::Done(Done {})
    }

    fn publish(&mut self, context: ApplyContext, command: &Publish) -> Vec<Original> {
        let entries = command.entries.iter();
        entries.map(|entry| self.add_once(context, entry)).collect()
    }

    /// Adds a message, or finds the one that it repeats. An entry of the same command counts too.
    fn add_once(&mut self, context: ApplyContext, entry: &PublishEntry) -> Original {
        if entry.deduplication_id.is_empty() {
            return self.add(context, entry);
        }
        let within = self.settings.deduplicate_by_group.then_some(entry.group.as_str());
        let key = dedup::key(&entry.deduplication_id, within);
        let former = within.is_none().then_some(entry.group.as_str());
        let (known, id, now) = (&self.deduplication, &entry.deduplication_id, context.now);
        let original = known.get_at(&key, now);
        let original = original.or_else(|| known.of_former_scope(id, former, now));
        if let Some(original) = original
            && !planted(Bug::DuplicatePublished)
        {
            return *original;
        }
        let original = self.add(context, entry);
        self.deduplication.record(key, context.now, original);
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

fn answer(published: &[Original]) -> TopicAnswer {
    let entries = published.iter().map(SentEntry::from).collect();
    TopicAnswer::Published(Sent { entries })
}

/// The messages of one call. For a call that made or changed a subscription: its id and number.
#[derive(Clone)]
pub(super) struct CachedReply(pub(super) Arc<[Original]>);

/// Encoded one after the other.
impl Remember for CachedReply {
    fn to_bytes(&self) -> Bytes {
        let messages = self.0.iter().map(Original::to_bytes);
        messages.collect::<Vec<Bytes>>().concat().into()
    }

    fn from_bytes(bytes: &Bytes) -> Result<CachedReply, LoadError> {
        let messages = bytes.chunks(Original::BYTES);
        let messages = messages.map(|message| Original::from_bytes(&bytes.slice_ref(message)));
        messages.collect::<Result<_, _>>().map(CachedReply)
    }

    fn heap_bytes(&self) -> u64 {
        size_of_val(&*self.0) as u64
    }
}
