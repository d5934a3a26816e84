//! PeekMessages of a queue, and SummarizeDeadLetters.

use std::collections::{BTreeMap, BTreeSet};

use api_admin::{
    DeadLetter, DeadLetterGroup, DeadLetterSummary, Message, Page, PageOfResource, Peek, invalid,
};
use api_sqs::message_attributes::MessageAttribute;
use api_wire::error::ApiError;
use node_core::service::client::unexpected_reply;
use prost::Message as _;
use raft::command::queue::{DeliveredMessage, StoredAttributes};

use super::message_id;
use super::read::{PeekItem, PeekQuery};
use super::scan::QueueScan;
use crate::handle::MessageHandle;
use crate::matcher::PeekMatcher;
use crate::{Context, origin, resources};

/// A page ends with the message that reaches this size.
const PAGE_BYTES: u64 = 2 << 20;
const HOUR_MS: u64 = 3_600_000;

pub(crate) async fn peek(context: &Context<'_>, input: Peek) -> Result<Page, ApiError> {
    let queue = resources::queue(context, &input.arn).await?;
    if input.shard_id.is_some() {
        return Err(invalid("ShardId does not apply to a queue."));
    }
    let matcher = PeekMatcher::new(&input)?;
    let ids: Option<BTreeSet<&String>> = input.message_ids.as_ref().map(BTreeSet::from_iter);
    let query = PeekQuery {
        start_ms: input.start_time,
        end_ms: input.end_time,
        group: input.group.clone(),
        state: input.state,
        omits_bodies: false,
        is_backwards: input.is_backwards(),
    };
    let mut scan = QueueScan::new(context.backend, &queue, query, input.next_token.as_deref())?;
    if !matcher.reads_content() && ids.is_none() && has_origin(&input, None) {
        scan.ahead = input.limit();
    }
    let sealer = &context.backend.sealer;
    let mut opener = sealer.opener(queue.encryption.as_ref(), Some(&context.requester));
    let (mut messages, mut bytes) = (Vec::new(), 0);
    while messages.len() < input.limit()
        && bytes < PAGE_BYTES
        && let Some((partition, item)) = scan.next().await?
    {
        let (mut stored, attributes) = decode(&item)?;
        let (id, dead_letter) = (message_id(&stored.message_id), origin::dead_letter(&attributes));
        let is_named = ids.as_ref().is_none_or(|ids| ids.contains(&id));
        if !is_named || !has_origin(&input, dead_letter.as_ref()) {
            continue;
        }
        let receive_count = stored.receive_count.saturating_add(attributes.received_before);
        let message = Message {
            id,
            handle: Some(MessageHandle::new(&queue, partition, item.sequence).to_string()),
            time: item.sent_ms,
            group: Some(stored.group).filter(|group| !group.is_empty()),
            state: Some(item.state),
            visible_time: item.visible_ms,
            receive_count: Some(receive_count.into()),
            dead_letter,
            ..Message::default()
        };
        let opened = opener.open_text(&mut stored.body).await;
        let body = opened.map(|()| stored.body).map_err(|error| error.to_string());
        if let Some(message) = matcher.select(message, body, &message_attributes(attributes)) {
            bytes += item.bytes;
            messages.push(message);
        }
    }
    super::function_errors::add(context, &mut messages).await;
    Ok(Page { messages, scanned: scan.scanned, at_end: scan.is_at_end(), next_token: scan.token() })
}

pub(crate) async fn summarize_dead_letters(
    context: &Context<'_>,
    input: PageOfResource,
) -> Result<DeadLetterSummary, ApiError> {
    let _turn = context.service.scans.acquire(context).await?;
    let queue = resources::queue(context, &input.arn).await?;
    let query = PeekQuery { omits_bodies: true, ..PeekQuery::default() };
    let mut scan = QueueScan::new(context.backend, &queue, query, input.next_token.as_deref())?;
    let mut counts = BTreeMap::new();
    while let Some((_, item)) = scan.next().await? {
        let key = origin::dead_letter(&decode(&item)?.1).map(|dead| {
            let hour = dead.time.map(|time| time - time % HOUR_MS);
            (Some(dead.source_arn), Some(dead.cause), hour)
        });
        *counts.entry(key.unwrap_or_default()).or_insert(0) += 1;
    }
    let group = |((source_arn, cause, hour_time), count)| DeadLetterGroup {
        source_arn,
        cause,
        hour_time,
        count,
    };
    Ok(DeadLetterSummary {
        groups: counts.into_iter().map(group).collect(),
        next_token: (!scan.is_at_end()).then(|| scan.token()),
    })
}

/// Whether a message satisfies the conditions on dead letters.
fn has_origin(input: &Peek, dead: Option<&DeadLetter>) -> bool {
    let time = dead.and_then(|dead| dead.time);
    let agrees = |wanted: &Option<String>, own| wanted.is_none() || wanted.as_deref() == own;
    agrees(&input.source_arn, dead.map(|dead| dead.source_arn.as_str()))
        && agrees(&input.cause, dead.map(|dead| dead.cause.as_str()))
        && input.dead_start_time.is_none_or(|start| time >= Some(start))
        && input.dead_end_time.is_none_or(|end| time.is_some_and(|time| time < end))
}

fn decode(item: &PeekItem) -> Result<(DeliveredMessage, StoredAttributes), ApiError> {
    let stored = item.payload().ok_or_else(|| unexpected_reply(&"an undecodable message"))?;
    let attributes = StoredAttributes::decode(stored.attributes.clone()).unwrap_or_default();
    Ok((stored, attributes))
}

fn message_attributes(stored: StoredAttributes) -> Vec<MessageAttribute> {
    let all = stored.message.into_iter().map(|attribute| MessageAttribute {
        name: attribute.name,
        data_type: attribute.data_type,
        value: attribute.value,
    });
    all.collect()
}
