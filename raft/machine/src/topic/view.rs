//! Read-only queries on a topic, for delivery.

use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

use bytes::Bytes;
use raft_types::Millis;

use super::Topic;
use crate::base::idempotency;
use crate::base::payload::{Packed, Payload, Stored};
use crate::command::topic::Subscription;
use crate::{FromFiles, ParkedMessages};

/// A topic whose archive has more messages stays open: to load them would keep the next call
/// waiting.
const PARKED_MAX: usize = 10_000;

/// A message of a topic's log.
#[derive(Clone, Debug)]
pub struct LogMessage {
    /// Its sequence, which rises with each message.
    pub sequence: u64,
    /// Its id, 16 bytes.
    pub id: Bytes,
    /// When it was published.
    pub published: Millis,
    /// The message, UTF-8.
    pub body: Bytes,
    /// An encoded [`MessageFields`](crate::command::topic::MessageFields).
    pub fields: Bytes,
    /// Message group, or empty.
    pub group: String,
    /// Deduplication id, or empty.
    pub deduplication_id: String,
}

/// Messages of the log, some of which may be in files.
pub struct Undelivered(Vec<(u64, Payload)>);

impl Undelivered {
    /// Whether there are none.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl FromFiles for Undelivered {
    type Output = Vec<LogMessage>;

    fn has_all(&self) -> bool {
        let mut all = self.0.iter();
        all.all(|(_, payload)| matches!(payload, Payload::InMemory(_)))
    }

    fn read(self) -> io::Result<Vec<LogMessage>> {
        let stored = self.0.iter().filter_map(|(_, payload)| match payload {
            Payload::OnDisk(stored) => Some(stored.clone()),
            Payload::InMemory(_) => None,
        });
        let stored: Vec<Stored> = stored.collect();
        let mut read = Stored::read_all(&stored)?.into_iter();
        let messages = self
            .0
            .into_iter()
            .filter_map(|(sequence, payload)| match payload {
                Payload::InMemory(packed) => Some(message(sequence, &packed)),
                Payload::OnDisk(_) => read.next().map(|packed| message(sequence, &packed)),
            });
        Ok(messages.collect())
    }
}

fn message(sequence: u64, packed: &Packed) -> LogMessage {
    let fields = packed.fields();
    let [id, body, attributes] = packed.shared();
    LogMessage {
        sequence,
        id,
        published: fields.sent,
        body,
        fields: attributes,
        group: fields.group.to_owned(),
        deduplication_id: fields.deduplication_id.to_owned(),
    }
}

impl Topic {
    /// The version of the catalog's record that the settings are from.
    pub fn config_version(&self) -> u64 {
        self.settings.version
    }

    /// Whether a call with this idempotency key was answered a while ago.
    pub(super) fn knows_invocation(&self, invocation: &[u8]) -> bool {
        let key = idempotency::key(invocation);
        key.is_some_and(|key| self.invocations.get(&key).is_some())
    }

    /// Whether any subscriber lacks a message.
    pub(crate) fn has_undelivered(&self) -> bool {
        self.progress.done() < self.log.last() || !self.progress.behind().is_empty()
    }

    /// Whether there are messages for which no round has ended.
    pub fn has_new(&self) -> bool {
        self.progress.done() < self.log.last()
    }

    /// Whether messages are older than the archive keeps them. The next command drops them.
    pub fn has_expired(&self, now: Millis) -> bool {
        let archive = Millis(self.settings.archive_ms);
        let begin = self.log.begin().filter(|_| !self.has_undelivered());
        begin.is_some_and(|begin| begin.after(archive) <= self.clock.clamp(now))
    }

    /// The messages that the archive keeps, if there is nothing else to do.
    pub(super) fn archived_messages(&self, now: Millis) -> Option<ParkedMessages> {
        if self.has_undelivered() || self.has_expired(now) || self.log.len() > PARKED_MAX {
            return None;
        }
        let mut ages = self.log.after(0).map(|(_, payload)| payload.sent());
        let Some(oldest) = ages.next() else {
            return Some(ParkedMessages::default());
        };
        Some(ParkedMessages {
            count: self.log.len() as u64,
            bytes: self.log.bytes(),
            oldest_sent_ms: oldest.0,
            newest_sent_ms: ages.last().unwrap_or(oldest).0,
            retention_ms: self.settings.archive_ms,
            ..ParkedMessages::default()
        })
    }

    /// The number of the next round of deliveries: see
    /// [`Advance`](crate::command::topic::Advance).
    pub fn round(&self) -> u64 {
        self.progress.rounds
    }

    /// The sequence up to which all subscribers that are not behind are done.
    pub fn done(&self) -> u64 {
        self.progress.done()
    }

    /// The numbers of the subscriptions that are behind, and the sequence up to which each has what
    /// it is to get.
    pub fn behind(&self) -> &BTreeMap<u64, u64> {
        self.progress.behind()
    }

    /// The messages after a sequence: at most `max`, and no more after those that reach
    /// `bytes_max`.
    pub fn messages_after(&self, sequence: u64, max: usize, bytes_max: usize) -> Undelivered {
        let mut bytes = 0;
        let messages = self
            .log
            .after(sequence)
            .take(max)
            .map_while(|(sequence, payload)| {
                let has_room = bytes < bytes_max as u64;
                bytes += payload.approximate_bytes();
                has_room.then(|| (sequence, payload.clone()))
            });
        Undelivered(messages.collect())
    }

    /// The sequences of the messages that were published at a time or later.
    pub fn sequences_since(&self, time: Millis) -> std::ops::Range<u64> {
        self.log.since(time)..self.log.next()
    }

    /// The number of messages that still have to be filtered and delivered for a subscription.
    pub fn backlog_of(&self, subscription: &Subscription) -> u64 {
        let done = self
            .behind()
            .get(&subscription.number)
            .copied()
            .unwrap_or(self.done());
        self.log.count_after(done.max(subscription.after))
    }

    /// Rises whenever a subscription comes, goes or changes. It begins anew with each replica.
    pub fn subscriptions_version(&self) -> u64 {
        self.subscriptions.version
    }

    /// All subscriptions, in the order of their numbers.
    pub fn subscriptions(&self) -> impl Iterator<Item = &Arc<Subscription>> {
        self.subscriptions.iter()
    }
}
