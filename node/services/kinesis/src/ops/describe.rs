//! Describes and lists streams and their shards.

use api_kinesis::{
    DescribeStream, DescribeStreamOutput, DescribeStreamSummaryInput, DescribeStreamSummaryOutput,
    ListShards, ListShardsOutput, ListStreams, ListStreamsOutput, OnStream, SequenceNumber,
    SequenceNumberRange, Shard, ShardId, StreamName, StreamRef, StreamSettings, StreamState,
    StreamStatus, StreamSummary,
};
use api_wire::timestamp::Timestamp;
use node_streams::{StreamView, StreamViewExt, range_of};
use raft::command::catalog::{ResourceType, ShardRecord};
use raft::types::Millis;

use super::{Result, current_stream};
use crate::ops::Context;
use crate::streams;

pub(super) async fn describe_stream(
    context: &Context<'_>,
    input: DescribeStream,
) -> Result<DescribeStreamOutput> {
    let view = current_stream(context, &input.stream).await?;
    let state = state(&view, &input.stream);
    let now = expiry_time(context);
    let shards = shards(&view, input.after, now).map(|shard| to_output(&view, shard));
    Ok(DescribeStreamOutput::new(&input, state, shards))
}

pub(super) async fn describe_stream_summary(
    context: &Context<'_>,
    input: OnStream<DescribeStreamSummaryInput>,
) -> Result<DescribeStreamSummaryOutput> {
    let view = current_stream(context, &input.stream).await?;
    let consumers = view.content().consumers.len();
    let state = state(&view, &input.stream);
    Ok(DescribeStreamSummaryOutput::new(state, open_shards(&view).count(), consumers))
}

pub(super) async fn list_shards(
    context: &Context<'_>,
    input: ListShards,
) -> Result<ListShardsOutput> {
    let view = current_stream(context, &input.stream).await?;
    input.check_created(view.record.created_ms)?;
    let now = context.backend.catalog.time();
    let horizon = expiry_time(context).0.saturating_sub(view.retention().0);
    let horizon = horizon.max(view.record.created_ms);
    let openings = streams::openings(view.content());
    let is_listed = |shard: &&ShardRecord| {
        let opening = openings[&shard.number];
        let filter = input.filter.as_ref();
        filter.is_none_or(|filter| filter.has(ShardId(shard.number), opening, horizon))
    };
    let shards = shards(&view, input.after, expiry_time(context)).filter(is_listed);
    let shards = shards.map(|shard| to_output(&view, shard));
    ListShardsOutput::new(&input, shards, now.0)
}

pub(super) async fn list_streams(
    context: &Context<'_>,
    input: ListStreams,
) -> Result<ListStreamsOutput> {
    context.catch_up().await?;
    let first = context.own_key(ResourceType::Stream, "");
    let (after, now) = (input.page.after().map(StreamName::as_str), context.backend.catalog.time());
    context.backend.catalog.read(|catalog| {
        let streams = catalog.resources(&first, after).filter_map(|record| {
            let name = StreamName::parse(&record.key.as_ref()?.name)?;
            let content = record.stream.as_ref()?;
            let status = status(streams::is_resharding(content));
            let mode = StreamSettings::of(&record.attributes).mode;
            let created = Timestamp::from_millis(record.created_ms).unwrap_or_default();
            Some(StreamSummary::new(
                StreamRef::own(&context.call.caller, name),
                status,
                mode,
                created,
            ))
        });
        ListStreamsOutput::new(&input.page, streams, now.0)
    })
}

/// The time by which closed shards expire. None does while a restored cluster is held.
pub(super) fn expiry_time(context: &Context<'_>) -> Millis {
    if context.backend.env.clock.is_held() { Millis(0) } else { context.backend.catalog.time() }
}

fn status(is_resharding: bool) -> StreamStatus {
    if is_resharding { StreamStatus::Updating } else { StreamStatus::Active }
}

/// A stream's state for API responses.
pub(super) fn state(view: &StreamView, stream: &StreamRef) -> StreamState {
    StreamState {
        stream: stream.clone(),
        status: status(streams::is_resharding(view.content())),
        created: Timestamp::from_millis(view.record.created_ms).unwrap_or_default(),
        settings: view.settings.clone(),
    }
}

/// The open shards. Together they cover all hash keys.
pub(super) fn open_shards(view: &StreamView) -> impl Iterator<Item = &ShardRecord> {
    let shards = view.content().shards.iter();
    shards.filter(|shard| view.lineage.is_open(shard))
}

/// The shards visible to clients: those that have opened and have not expired.
fn shards(
    view: &StreamView,
    after: Option<ShardId>,
    now: Millis,
) -> impl Iterator<Item = &ShardRecord> {
    let (content, retention) = (view.content(), view.retention());
    content.shards.iter().filter(move |shard| {
        after.is_none_or(|after| ShardId(shard.number) > after)
            && view.lineage.has_opened(shard)
            && !view.lineage.has_expired(shard, retention, now)
    })
}

fn to_output(view: &StreamView, shard: &ShardRecord) -> Shard {
    let id = ShardId(shard.number);
    let mut parents = shard.parents.iter().copied().map(ShardId);
    let ending = (!view.lineage.is_open(shard))
        .then(|| SequenceNumber::last(id, shard.created_seconds, shard.closed_ms / 1000));
    Shard {
        shard_id: id,
        parent_shard_id: parents.next(),
        adjacent_parent_shard_id: parents.next(),
        hash_key_range: range_of(shard),
        sequence_number_range: SequenceNumberRange {
            starting_sequence_number: SequenceNumber::first(id, shard.created_seconds),
            ending_sequence_number: ending,
        },
    }
}
