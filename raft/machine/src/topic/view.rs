//! Read-only queries on a topic, with which its leader delivers messages.
//!
//! The leader asks for the subscriptions, their positions, and the messages after a position. A
//! state machine does no I/O. So a query returns [`PendingTopicMessages`], which the caller
//! completes from files or from a bucket.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use bytes::Bytes;
use raft_types::Millis;

use super::Topic;
use crate::base::idempotency;
use crate::base::payload::{MessagePayload, PackedPayload, StoredPayload};
use crate::command::topic::TopicSubscription;
use crate::tier::{RemoteRead, TierReadLimits};
use crate::{FromFiles, ParkedMessages};

/// A topic that archives more messages stays open, because reloading them would delay the next
/// call.
const PARKED_MAX: usize = 10_000;

/// A message of a topic's log.
#[derive(Clone, Debug)]
pub struct TopicMessage {
    /// The message's position in the topic, which rises with each message.
    pub sequence: u64,
    /// The message id, of 16 bytes.
    pub id: Bytes,
    /// When the message was published.
    pub published: Millis,
    /// The message text, in UTF-8.
    pub body: Bytes,
    /// An encoded [`MessageFields`](crate::command::topic::MessageFields).
    pub fields: Bytes,
    /// The message group, or an empty string for none.
    pub group: String,
    /// The deduplication id, or an empty string for none.
    pub deduplication_id: String,
    /// Whether this is a placeholder for a lost payload. A reader must skip it and deliver nothing.
    pub is_lost: bool,
}

/// Messages that may still have to be read: from local files, or from one object in a bucket.
#[derive(Clone)]
pub struct PendingTopicMessages(Vec<(u64, MessagePayload)>, Option<Box<RemoteRead>>);

impl PendingTopicMessages {
    /// Returns whether the query found no message.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty() && self.1.is_none()
    }
}

impl FromFiles for PendingTopicMessages {
    type Output = Vec<TopicMessage>;

    fn has_all_data(&self) -> bool {
        let mut all = self.0.iter();
        self.1.is_none() && all.all(|(_, payload)| matches!(payload, MessagePayload::InMemory(_)))
    }

    fn remote(&mut self) -> Option<&mut RemoteRead> {
        self.1.as_deref_mut()
    }

    fn read(self) -> io::Result<Vec<TopicMessage>> {
        if let Some(remote) = &self.1 {
            let blocks = remote.blocks()?.iter();
            return Ok(blocks.map(|(sequence, packed)| message(*sequence, packed)).collect());
        }
        let stored = self.0.iter().filter_map(|(_, payload)| match payload {
            MessagePayload::OnDisk(stored) => Some(stored.clone()),
            MessagePayload::InMemory(_) => None,
        });
        let stored: Vec<StoredPayload> = stored.collect();
        let mut read = StoredPayload::read_all(&stored)?.into_iter();
        let messages = self.0.into_iter().filter_map(|(sequence, payload)| match payload {
            MessagePayload::InMemory(packed) => Some(message(sequence, &packed)),
            MessagePayload::OnDisk(_) => read.next().map(|packed| message(sequence, &packed)),
        });
        Ok(messages.collect())
    }
}

fn message(sequence: u64, packed: &PackedPayload) -> TopicMessage {
    let fields = packed.fields();
    let [id, body, attributes] = packed.shared();
    TopicMessage {
        sequence,
        id,
        published: fields.sent,
        body,
        fields: attributes,
        group: fields.group.to_owned(),
        deduplication_id: fields.deduplication_id.to_owned(),
        is_lost: packed.is_placeholder(),
    }
}

impl Topic {
    /// Returns the version of the catalog record that the settings came from.
    pub fn config_version(&self) -> u64 {
        self.settings.version
    }

    /// Returns whether a reply is cached for this invocation id.
    pub(super) fn knows_invocation(&self, invocation: &[u8]) -> bool {
        let key = idempotency::key(invocation);
        key.is_some_and(|key| self.invocations.get(&key).is_some())
    }

    /// Returns whether there are new messages, or subscribers that are behind.
    pub(crate) fn has_undelivered(&self) -> bool {
        self.progress.done() < self.log.last() || !self.progress.behind().is_empty()
    }

    /// Returns whether there are messages that no round of deliveries has covered.
    pub fn has_new(&self) -> bool {
        self.progress.done() < self.log.last()
    }

    /// Returns whether delivered messages have outlived the archive. The next command drops them.
    pub fn has_expired(&self, now: Millis) -> bool {
        let archive = Millis(self.settings.archive_ms);
        let oldest = self.oldest().filter(|_| !self.has_undelivered());
        oldest
            .is_some_and(|oldest| Millis(oldest.newest_ms).after(archive) <= self.clock.clamp(now))
    }

    /// Summarises the archive for parking. Returns `None` if the topic has work or is too large.
    pub(super) fn messages_to_park(&self, now: Millis) -> Option<ParkedMessages> {
        if self.has_undelivered() || self.has_expired(now) || self.log.len() > PARKED_MAX {
            return None;
        }
        let ages = self.log.after(0).map(|(_, payload)| payload.sent().0);
        let Some(oldest) = self.oldest() else {
            return Some(ParkedMessages::default());
        };
        Some(ParkedMessages {
            count: self.count_after(0),
            bytes: self.log.bytes(),
            oldest_sent_ms: oldest.newest_ms,
            newest_sent_ms: ages.last().unwrap_or(self.objects.back().unwrap_or(oldest).newest_ms),
            retention_ms: self.settings.archive_ms,
            ..ParkedMessages::default()
        })
    }

    /// Returns the number of the next round of deliveries: see
    /// [`FinishRound`](crate::command::topic::FinishRound).
    pub fn round(&self) -> u64 {
        self.progress.rounds
    }

    /// Returns the last delivered sequence of all subscribers that are not behind.
    pub fn done(&self) -> u64 {
        self.progress.done()
    }

    /// Maps the number of each lagging subscription to its last delivered sequence.
    pub fn behind(&self) -> &BTreeMap<u64, u64> {
        self.progress.behind()
    }

    /// Returns the messages after a sequence. It stops at `max` messages, or once `bytes_max` is
    /// reached.
    pub fn messages_after(
        &self,
        sequence: u64,
        max: usize,
        bytes_max: usize,
    ) -> PendingTopicMessages {
        self.messages_since(sequence, Millis(0), max, bytes_max)
    }

    /// Like [`Topic::messages_after`], without those published before `since`. A read from an
    /// object ends with that object.
    pub fn messages_since(
        &self,
        sequence: u64,
        since: Millis,
        max: usize,
        bytes_max: usize,
    ) -> PendingTopicMessages {
        let remote = self.objects.read(TierReadLimits {
            from: sequence + 1,
            since_ms: since.0,
            count: max as u64,
            bytes: bytes_max as u64,
        });
        if remote.is_some() {
            return PendingTopicMessages(Vec::new(), remote);
        }
        let mut bytes = 0;
        let messages = self.log.after(sequence.max(self.log.since(since) - 1)).take(max).map_while(
            |(sequence, payload)| {
                let has_room = bytes < bytes_max as u64;
                bytes += payload.approximate_bytes();
                has_room.then(|| (sequence, payload.clone()))
            },
        );
        PendingTopicMessages(messages.collect(), None)
    }

    /// Returns the time before which a subscription gets no messages, whatever its position is.
    pub fn start_of(&self, subscription: u64) -> Millis {
        Millis(self.subscriptions.get(subscription).map_or(0, |found| found.from_ms))
    }

    /// Returns the last sequence that was used or skipped.
    pub fn last_sequence(&self) -> u64 {
        self.log.last()
    }

    /// Counts the messages that still have to be filtered and delivered for a subscription.
    pub fn backlog_of(&self, subscription: &TopicSubscription) -> u64 {
        let done = self.behind().get(&subscription.number).copied().unwrap_or(self.done());
        self.count_after(done.max(subscription.after))
    }

    /// Returns a counter that rises with each change of a subscription. It is local to this
    /// replica.
    pub fn subscriptions_version(&self) -> u64 {
        self.subscriptions.version
    }

    /// Returns all subscriptions, in the order of their numbers.
    pub fn subscriptions(&self) -> impl Iterator<Item = &Arc<TopicSubscription>> {
        self.subscriptions.iter()
    }
}
