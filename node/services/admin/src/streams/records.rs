//! `PeekMessages` of a stream. One call merges the records of several shards by arrival time.

use std::collections::BTreeMap;
use std::time::Duration;

use api_admin::{Message, Page, Peek, invalid};
use api_kinesis::{SequenceNumber, ShardId};
use api_wire::error::{ApiError, service_unavailable};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use futures::future::try_join_all;
use node_core::routing::catalog::ResourceView;
use node_core::routing::router::RouteError;
use node_streams::ParsedStream;
use raft::command::catalog::{ShardPhase, ShardRecord};
use raft::command::shard::{ReadRecords, RecordsPage, StoredRecord};
use raft::types::GroupId;
use serde::{Deserialize, Serialize};

use super::newest::{self, UnreadRange};
use crate::matcher::{PeekMatcher, foreign_token, is_named, reject_options};
use crate::{Context, resources};

/// The most that one call reads. Each shard's last record may exceed the bytes.
pub(super) const SHARDS_MAX: usize = 16;
pub(super) const RECORDS_MAX: usize = 10_000;
pub(super) const BYTES_MAX: usize = 4 << 20;

/// The contents of `NextToken`.
#[derive(Serialize, Deserialize)]
struct Cursor {
    arn: String,
    created_ms: u64,
    /// The first shard that this pass over the stream has not finished.
    shard: u32,
    /// The index of the next record, by shard.
    next: BTreeMap<u32, u64>,
    /// With `NewestFirst`, this takes the place of `shard` and `next`.
    rests: Option<BTreeMap<u32, UnreadRange>>,
}

/// Consecutive records of one shard.
pub(super) struct ShardPortion<'a> {
    pub(super) shard: &'a ShardRecord,
    pub(super) records: Vec<StoredRecord>,
    pub(super) has_more: bool,
}

pub(crate) async fn peek(context: &Context<'_>, peek: Peek) -> Result<Page, ApiError> {
    reject_options(&peek, "stream", ("AttributeFilter", peek.attribute_filter.is_some()))?;
    let matcher = PeekMatcher::new(&peek)?;
    context.catch_up().await?;
    let stream = resources::stream(context, &peek.arn).await?;
    let mut cursor = Cursor::parse(&peek, &stream).ok_or_else(foreign_token)?;
    let mut starts = starts(&peek, &stream, &cursor)?;
    if let Some(rests) = &mut cursor.rests {
        let page = newest::page(context, (&peek, &matcher), &stream, starts, rests).await?;
        return Ok(Page { next_token: cursor.token(), ..page });
    }
    let later = starts.get(SHARDS_MAX).map(|(shard, _)| shard.number);
    starts.truncate(SHARDS_MAX);
    let reads = starts.iter().map(|start| read(context, &peek, &stream, *start, starts.len()));
    let portions = try_join_all(reads).await?;

    let mut merged: Vec<_> =
        portions.iter().flat_map(|of| of.records.iter().map(move |record| (of, record))).collect();
    merged.sort_by_key(|(_, record)| record.arrived_ms);
    let mut opener = context.backend.sealer.opener(None, Some(&context.requester));
    let (mut page, mut bytes) = (Page::default(), 0);
    for (portion, record) in &merged {
        cursor.next.insert(portion.shard.number, record.index + 1);
        (page.scanned, bytes) = (page.scanned + 1, bytes + record.data.len());
        let (message, mut data) = (describe(portion.shard, record), record.data.clone());
        if is_named(&peek, &message) {
            let opened = if record.is_envelope { opener.open(&mut data).await } else { Ok(()) };
            let body = opened.map(|()| data).map_err(|error| error.to_string());
            page.messages.extend(matcher.select(message, body, &[]));
        }
        // That shard's unread records may be older than the rest of this read.
        let is_last = portion.records.last().is_some_and(|last| last.index == record.index);
        if is_last && portion.has_more || page.messages.len() >= peek.limit() || bytes >= BYTES_MAX
        {
            break;
        }
        tokio::task::consume_budget().await;
    }
    if page.scanned == merged.len() as u64 && portions.iter().all(|portion| !portion.has_more) {
        (page.at_end, cursor.shard) = (later.is_none(), later.unwrap_or(0));
    }
    Ok(Page { next_token: cursor.token(), ..page })
}

impl Cursor {
    fn token(&self) -> String {
        BASE64_URL_SAFE_NO_PAD.encode(serde_json::to_vec(self).unwrap_or_default())
    }

    fn parse(peek: &Peek, stream: &ResourceView<ParsedStream>) -> Option<Cursor> {
        let (arn, created_ms) = (peek.arn.clone(), stream.record.created_ms);
        let Some(token) = &peek.next_token else {
            let rests = peek.is_backwards().then(BTreeMap::new);
            return Some(Cursor { arn, created_ms, shard: 0, next: BTreeMap::new(), rests });
        };
        let cursor: Cursor =
            serde_json::from_slice(&BASE64_URL_SAFE_NO_PAD.decode(token).ok()?).ok()?;
        let has_direction = cursor.rests.is_some() == peek.is_backwards();
        (cursor.arn == arn && cursor.created_ms == created_ms && has_direction).then_some(cursor)
    }
}

/// The shards that this pass still has to read, parents first, each with its first index.
fn starts<'a>(
    peek: &Peek,
    stream: &'a ResourceView<ParsedStream>,
    cursor: &Cursor,
) -> Result<Vec<(&'a ShardRecord, u64)>, ApiError> {
    let mut shards: Vec<_> =
        stream.record.stream.iter().flat_map(|stream| &stream.shards).collect();
    if let Some(id) = &peek.shard_id {
        shards.retain(|shard| ShardId::read(id) == Some(ShardId(shard.number)));
        if shards.is_empty() {
            return Err(invalid(format!("The stream has no shard {id}.")));
        }
    }
    let ids = peek.message_ids.iter().flatten().map(|id| SequenceNumber::read(id));
    let ids: Option<Vec<_>> = ids.collect();
    let ids = ids.ok_or_else(|| invalid("A stream's MessageIds must be sequence numbers."))?;
    shards.retain(|shard| {
        shard.number >= cursor.shard && shard.group != 0 && shard.phase() != ShardPhase::Awaited
    });
    let starts = shards.into_iter().filter_map(|shard| {
        let mut from = cursor.next.get(&shard.number).copied().unwrap_or(0);
        if peek.message_ids.is_some() {
            let ahead = ids.iter().filter(|id| id.shard == shard.number && id.index >= from);
            from = ahead.map(|id| id.index).min()?;
        }
        (shard.phase() != ShardPhase::Closed || from < shard.records).then_some((shard, from))
    });
    Ok(starts.collect())
}

async fn read<'a>(
    context: &Context<'_>,
    peek: &Peek,
    stream: &ResourceView<ParsedStream>,
    (shard, from): (&'a ShardRecord, u64),
    shards: usize,
) -> Result<ShardPortion<'a>, ApiError> {
    let question = ReadRecords {
        from,
        since_ms: peek.start_time.unwrap_or(0),
        records_max: (RECORDS_MAX / shards) as u32,
        bytes_max: (BYTES_MAX / shards) as u64,
        ..ReadRecords::default()
    };
    let read = read_shard(context, stream, shard, question).await?;
    let (end_ms, mut records) = (peek.end_time.unwrap_or(u64::MAX), read.records);
    records.retain(|record| record.arrived_ms < end_ms);
    let has_more = (1..end_ms).contains(&read.next_arrived_ms);
    Ok(ShardPortion { shard, records, has_more })
}

/// Reads below the Kinesis service, so its limits and metrics do not see the read.
pub(super) async fn read_shard(
    context: &Context<'_>,
    stream: &ResourceView<ParsedStream>,
    shard: &ShardRecord,
    question: ReadRecords,
) -> Result<RecordsPage, ApiError> {
    let partition = stream.of_group(GroupId(shard.group)).ok_or_else(service_unavailable)?;
    match context.backend.internal().records(partition, question, Duration::ZERO).await {
        Ok(Ok(read)) => Ok(read),
        Err(RouteError::Damaged(_)) => Err(api_wire::error::data_damaged()),
        _ => Err(service_unavailable()),
    }
}

pub(super) fn describe(shard: &ShardRecord, record: &StoredRecord) -> Message {
    let number = SequenceNumber {
        shard_created_seconds: shard.created_seconds,
        index: record.index,
        arrived_seconds: record.arrived_ms / 1_000,
        shard: shard.number,
    };
    Message {
        id: number.to_string(),
        time: record.arrived_ms,
        group: Some(record.key().to_owned()),
        shard_id: Some(ShardId(shard.number).to_string()),
        ..Message::default()
    }
}
