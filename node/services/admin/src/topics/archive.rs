//! `PeekMessages` of a topic's archive. The leader reads it, and the caller's node decrypts it.

use std::ops::Range;

use api_admin::{Message, Page, Peek, invalid};
use api_wire::error::{ApiError, service_unavailable};
use api_wire::types::MessageId;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use node_core::routing::catalog::Partition;
use node_core::routing::router::NodeQuestion;
use node_core::service::Backend;
use raft::command::topic::ListTopicSubscriptions;
use raft::machine::topic::TopicMessage;
use raft::types::{GroupId, Millis};
use serde::{Deserialize, Serialize};

use crate::backwards::last_run;
use crate::matcher::{PeekMatcher, foreign_token, is_named, reject_options};
use crate::{AdminService, Context, resources};

/// The most that one call scans. Its last message may exceed the bytes.
const MESSAGES_MAX: usize = 1_000;
const BYTES_MAX: usize = 1 << 20;

pub(crate) async fn peek(context: &Context<'_>, peek: Peek) -> Result<Page, ApiError> {
    reject_options(&peek, "topic", ("ShardId", peek.shard_id.is_some()))?;
    let (backend, matcher) = (context.backend, PeekMatcher::new(&peek)?);
    context.catch_up().await?;
    let topic = resources::topic(context, &peek.arn).await?;
    let archive_ms = topic.settings.archive_ms.ok_or_else(|| {
        invalid("The topic has no archive. Set ArchivePolicy, or peek at a subscribed queue.")
    })?;
    let log = topic.partition(0);
    let (mark, first) = if peek.is_backwards() { ("n", u64::MAX) } else { ("", 0) };
    let prefix = format!("{mark}{}-{}-", topic.record.created_ms, log.group.0);
    let position = |token: &String| token.strip_prefix(&prefix)?.parse().ok();
    let next = peek.next_token.as_ref().map_or(Some(first), position);
    let mut next = next.ok_or_else(foreign_token)?;
    // This opens a parked topic, and returns once its leader has all acknowledged messages.
    let opened =
        backend.internal().subscriptions(log.group, ListTopicSubscriptions::default()).await;
    opened.map_err(|_| service_unavailable())?;
    let kept_since_ms = if backend.env.clock.is_held() {
        0
    } else {
        backend.catalog.time().0.saturating_sub(archive_ms)
    };
    let since_ms = kept_since_ms.max(peek.start_time.unwrap_or(0));
    let (stored, at_end) = if peek.is_backwards() {
        read_backwards(backend, log, since_ms..peek.end_time.unwrap_or(u64::MAX), next).await?
    } else {
        read(backend, log, next, since_ms).await?
    };

    let mut page = Page { at_end, ..Page::default() };
    let mut opener = backend.sealer.opener(None, Some(&context.requester));
    for ArchivedMessage { sequence, message, payload, is_lost } in stored {
        let is_late = peek.end_time.is_some_and(|end| message.time >= end);
        if is_late || page.messages.len() >= peek.limit() {
            page.at_end = is_late;
            break;
        }
        (next, page.scanned) = (sequence + u64::from(!peek.is_backwards()), page.scanned + 1);
        if !is_lost && is_named(&peek, &message) {
            let payload =
                payload.map(|text| BASE64_STANDARD.decode(text).unwrap_or_default().into());
            let (body, attributes) = node_sns::open_archived(&mut opener, payload).await;
            page.messages.extend(matcher.select(message, body, &attributes));
        }
        tokio::task::consume_budget().await;
    }
    page.next_token = format!("{prefix}{next}");
    Ok(page)
}

async fn read(
    backend: &Backend,
    log: &Partition,
    from: u64,
    since_ms: u64,
) -> Result<(Vec<ArchivedMessage>, bool), ApiError> {
    let question = ReadArchive { group: log.group.0, from, since_ms };
    backend.router.ask_leader(log, &question).await.map_err(|_| service_unavailable())
}

/// The last messages within these times and before a sequence, newest first. The flag says whether
/// they include the oldest one.
async fn read_backwards(
    backend: &Backend,
    log: &Partition,
    times_ms: Range<u64>,
    before: u64,
) -> Result<(Vec<ArchivedMessage>, bool), ApiError> {
    let seek = |since_ms| async move {
        let question = SeekArchive { group: log.group.0, since_ms };
        backend.router.ask_leader(log, &question).await.map_err(|_| service_unavailable())
    };
    // A seek reads a message, and the oldest one may be in a bucket that is slow or down.
    let start = if times_ms.start == 0 { 1 } else { seek(times_ms.start).await? };
    let sequences = start..seek(times_ms.end).await?.min(before);
    let forwards = |window: Range<u64>| async move {
        read(backend, log, window.start, 0).await.map(|(run, at_end)| (run, !at_end))
    };
    let sequence = |message: &ArchivedMessage| message.sequence;
    let mut run = last_run(sequences.clone(), MESSAGES_MAX as u64, sequence, forwards).await?;
    let at_end = run.first().is_none_or(|first| first.sequence == sequences.start);
    run.reverse();
    Ok((run, at_end))
}

/// Asks a topic's leader for the first sequence from a time on. It may be one that is not used yet.
#[derive(Serialize, Deserialize)]
pub(crate) struct SeekArchive {
    group: u64,
    since_ms: u64,
}

impl NodeQuestion for SeekArchive {
    const NAME: &'static str = "seek-archive";
    type Answerer = AdminService;
    type Answer = u64;

    async fn answer(self, admin: &AdminService) -> Option<u64> {
        let group = admin.backend.groups.get(GroupId(self.group))?;
        let (found, newest) = group.replica().read(|machine| {
            let topic = machine.as_topic()?;
            Some((topic.messages_since(0, Millis(self.since_ms), 1, 1), topic.last_sequence()))
        })?;
        let messages = group.read_payloads(found).await.ok()?;
        Some(messages.first().map_or(newest + 1, |first| first.sequence))
    }
}

/// Asks a topic's leader for messages, and whether they include the newest one.
#[derive(Serialize, Deserialize)]
pub(crate) struct ReadArchive {
    group: u64,
    from: u64,
    since_ms: u64,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct ArchivedMessage {
    sequence: u64,
    message: Message,
    /// The stored body and fields, in base64.
    payload: [String; 2],
    is_lost: bool,
}

impl NodeQuestion for ReadArchive {
    const NAME: &'static str = "read-archive";
    type Answerer = AdminService;
    type Answer = (Vec<ArchivedMessage>, bool);

    async fn answer(self, admin: &AdminService) -> Option<Self::Answer> {
        let group = admin.backend.groups.get(GroupId(self.group))?;
        let (found, newest) = group.replica().read(|machine| {
            let topic = machine.as_topic()?;
            let since = Millis(self.since_ms);
            let after = self.from.saturating_sub(1).min(topic.last_sequence());
            let found = topic.messages_since(after, since, MESSAGES_MAX, BYTES_MAX);
            Some((found, topic.last_sequence()))
        })?;
        let messages = group.read_payloads(found).await.ok()?;
        let at_end = messages.last().is_none_or(|last| last.sequence >= newest);
        Some((messages.into_iter().map(archived).collect(), at_end))
    }
}

fn archived(stored: TopicMessage) -> ArchivedMessage {
    ArchivedMessage {
        sequence: stored.sequence,
        message: Message {
            id: MessageId(stored.id[..].try_into().unwrap_or_default()).to_string(),
            time: stored.published.0,
            group: Some(stored.group).filter(|group| !group.is_empty()),
            ..Message::default()
        },
        payload: [stored.body, stored.fields].map(|bytes| BASE64_STANDARD.encode(bytes)),
        is_lost: stored.is_lost,
    }
}
