//! `GetShardIterator` and `GetRecords`.

use std::sync::Arc;
use std::time::Duration;

use api_kinesis::{
    ChildShard, EncryptionType, GetRecords, GetRecordsOutput, GetShardIterator,
    GetShardIteratorOutput, Operation, Record, RecordData, RecordKey, RecordsJson, SequenceNumber,
    ShardId, ShardIterator, StartingPosition, StreamRef, errors,
};
use api_wire::error::ApiError;
use api_wire::protocol::Codec;
use api_wire::timestamp::Timestamp;
use node_core::routing::catalog::Partition;
use node_core::service::StreamedResponse;
use node_core::service::client::unexpected_reply;
use node_streams::meters::{MeteredRead, StreamMeter};
use node_streams::{StreamView, StreamViewExt, range_of};
use raft::command::catalog::{ResourceKey, ShardRecord};
use raft::command::shard::{ReadRecords, RecordsPage, ShardAnswer, ShardOp, ShardRejection};
use raft::planted::{PlantedBug, planted};
use tokio::time::Instant;

use super::encryption::open_records;
use super::{Result, current_stream, shard_read, stream_with_shard};
use crate::metrics::KinesisTotals;
use crate::ops::Context;

/// A response ends with the record that reaches this size. AWS returns at most 10 MiB.
const BYTES_MAX: u64 = 9 << 20;

/// How long `GetShardIterator` waits for the catalog before it asks the shard instead.
const CATALOG_TIMEOUT: Duration = Duration::from_secs(1);

pub(super) async fn get_shard_iterator(
    context: &Context<'_>,
    input: GetShardIterator,
) -> Result<GetShardIteratorOutput> {
    let (stream, now_ms) = (input.stream, context.backend.catalog.time().0);
    let view = stream_confirmed(context, &stream, input.shard).await?;
    input.position.check_time(now_ms)?;
    let (from, since_ms) =
        start_position(context, &view, &stream, input.shard, input.position).await?;
    if input.dry_run {
        return Err(errors::dry_run());
    }
    let iterator = ShardIterator {
        stream_created_ms: view.record.created_ms,
        shard: input.shard.0,
        from,
        since_ms,
        issued_ms: now_ms,
        stream,
    };
    let shard_iterator = Some(iterator.encode());
    Ok(GetShardIteratorOutput { shard_iterator })
}

pub(super) async fn get_records(
    context: &Context<'_>,
    input: GetRecords,
) -> Result<StreamedResponse> {
    let output = next_records(context, input).await?;
    if context.call.framing.codec != Codec::AwsJson11 || !RecordsJson::should_stream(&output) {
        return Ok(StreamedResponse(context.respond::<Operation, _>(Ok(output))));
    }
    let head = context.respond::<Operation, _>(Ok(GetRecordsOutput::default()));
    let json = RecordsJson::new(output);
    Ok(StreamedResponse::pieces(head, json.bytes(), json))
}

async fn next_records(context: &Context<'_>, input: GetRecords) -> Result<GetRecordsOutput> {
    let (iterator, now_ms) = (input.iterator, context.backend.catalog.time().0);
    let (stream, id) = (&iterator.stream, ShardId(iterator.shard));
    let mut view = stream_with_shard(context, stream, id).await?;
    if view.record.created_ms < iterator.stream_created_ms {
        // This node has not yet seen that the stream was recreated.
        view = current_stream(context, stream).await?;
    }
    if view.record.created_ms != iterator.stream_created_ms {
        return Err(errors::stream_not_found(stream));
    }
    let found = view.shard(iterator.shard);
    let (shard, partition) = found.ok_or_else(|| errors::shard_not_found(id, stream))?;
    iterator.check_age(now_ms)?;
    if input.dry_run {
        return Err(errors::dry_run());
    }
    let Some(partition) = partition else {
        return Ok(GetRecordsOutput::end(children(&view, shard)));
    };
    let question = ReadRecords {
        from: iterator.from,
        since_ms: iterator.since_ms,
        records_max: input.limit,
        bytes_max: BYTES_MAX,
        subscription: None,
        is_limited: context.service.config.limits_shards,
    };
    let (streams, key) = (&context.service.streams, view.record.key.as_ref());
    let (meter, started) = (StreamMeter(&context.backend.meters, &view), Instant::now());
    let failed = |error: &ApiError| {
        let is_throttled = error.is(&errors::PROVISIONED_THROUGHPUT_EXCEEDED);
        if is_throttled {
            streams.count(key, id.0, |totals| totals.reads_throttled += 1);
        }
        meter.get_records(id.0, None, is_throttled, started.elapsed());
    };
    let read = read_and_read_ahead(context, &view, stream, (id, partition), question);
    let mut read = read.await.inspect_err(failed)?;
    let opened = open_records(&context.backend.sealer, &context.requester, &mut read).await;
    opened.inspect_err(failed)?;
    let span = read.span.unwrap_or_default();
    let (next, counted) = (read.next, count(streams, key, id, &read));
    meter.get_records(id.0, Some(counted), false, started.elapsed());
    let records = to_output(shard, read);
    if records.is_empty() && span.is_closed && next >= span.end {
        // This node may not know the shard's children yet.
        let view = current_stream(context, stream).await?;
        let (shard, _) = view.shard(iterator.shard).unwrap_or((shard, None));
        return Ok(GetRecordsOutput::end(children(&view, shard)));
    }
    let next = ShardIterator { from: next, issued_ms: now_ms, ..iterator };
    Ok(GetRecordsOutput::new(records, &next, counted.behind_ms))
}

/// Like [`read_records`], and starts the next read for a reader that is far behind.
async fn read_and_read_ahead(
    context: &Context<'_>,
    view: &StreamView,
    stream: &StreamRef,
    (id, partition): (ShardId, &Partition),
    question: ReadRecords,
) -> Result<RecordsPage> {
    let (ahead, version) = (&context.service.read_ahead, view.record.version);
    let read = match ahead.take((partition.group, version, question)).await {
        Some(read) => read,
        None => read_records(context, stream, (id, partition), question).await?,
    };
    // Under a shard's read limit, the next call is seconds away.
    if !question.is_limited
        && read.next_arrived_ms != 0
        && MeteredRead::of(&read).bytes >= BYTES_MAX / 2
    {
        let (client, partition) = (context.backend.internal(), partition.clone());
        let next = ReadRecords { from: read.next, ..question };
        ahead.start((partition.group, version, next), async move {
            client.records(&partition, next, Duration::ZERO).await.ok()?.ok()
        });
        // Sends the question before this reply is encoded.
        tokio::task::yield_now().await;
    }
    Ok(read)
}

/// Updates the read metrics, and returns what it counted.
pub(super) fn count(
    streams: &KinesisTotals,
    stream: Option<&ResourceKey>,
    shard: ShardId,
    read: &RecordsPage,
) -> MeteredRead {
    let MeteredRead { records, bytes, behind_ms } = MeteredRead::of(read);
    streams.count(stream, shard.0, |totals| {
        totals.records_out += records;
        totals.bytes_out += bytes;
        totals.read(Duration::from_millis(behind_ms));
    });
    MeteredRead { records, bytes, behind_ms }
}

/// Converts decrypted records to their API form.
pub(super) fn to_output(shard: &ShardRecord, read: RecordsPage) -> Vec<Record> {
    let records = read.records.into_iter().map(|record| Record {
        sequence_number: SequenceNumber {
            shard_created_seconds: shard.created_seconds,
            index: record.index,
            arrived_seconds: record.arrived_ms / 1000,
            shard: shard.number,
        },
        approximate_arrival_timestamp: Timestamp::from_millis(record.arrived_ms),
        data: RecordData(record.data),
        partition_key: Some(RecordKey(record.partition_key)),
        encryption_type: record.is_envelope.then_some(EncryptionType::Kms),
    });
    records.collect()
}

/// The shards that replace a closed one.
pub(super) fn children(view: &StreamView, shard: &ShardRecord) -> Vec<ChildShard> {
    let shards = view.content().shards.iter();
    let children = shards.filter(|child| child.parents.contains(&shard.number));
    let children = children.map(|child| ChildShard {
        shard_id: ShardId(child.number),
        parent_shards: child.parents.iter().copied().map(ShardId).collect(),
        hash_key_range: range_of(child),
    });
    children.collect()
}

/// Looks up the current stream with this name. An iterator for a deleted stream would fail on other
/// nodes. If the catalog is unavailable, the shard's leader confirms that its stream still exists.
async fn stream_confirmed(
    context: &Context<'_>,
    stream: &StreamRef,
    id: ShardId,
) -> Result<Arc<StreamView>> {
    let is_current = context.backend.catalog.catch_up(CATALOG_TIMEOUT).await.is_ok();
    let view = stream_with_shard(context, stream, id).await?;
    if !is_current && let Some((_, Some(partition))) = view.shard(id.0) {
        read_records(context, stream, (id, partition), ReadRecords::default()).await?;
    }
    Ok(view)
}

/// Resolves a starting position to the first record's index and the earliest arrival time.
pub(super) async fn start_position(
    context: &Context<'_>,
    view: &StreamView,
    stream: &StreamRef,
    id: ShardId,
    position: StartingPosition,
) -> Result<(u64, u64)> {
    let found = view.shard(id.0);
    let (shard, partition) = found.ok_or_else(|| errors::shard_not_found(id, stream))?;
    let end = || async {
        let Some(partition) = partition else { return Ok(0) };
        let only_span = ReadRecords::default();
        let read = read_records(context, stream, (id, partition), only_span).await;
        read.map(|read| read.span.unwrap_or_default().end)
    };
    let (number, from) = match position {
        StartingPosition::TrimHorizon => return Ok((0, 0)),
        StartingPosition::AtTimestamp(time) => return Ok((0, time.as_millis())),
        StartingPosition::Latest => return Ok((end().await?, 0)),
        StartingPosition::AtSequenceNumber(number) => (number, number.index_at()),
        StartingPosition::AfterSequenceNumber(number) => {
            let again = u64::from(planted(PlantedBug::ReadAgain));
            (number, number.index_after().saturating_sub(again))
        }
    };
    // A reader that starts beyond the end would silently skip the next records.
    if number.shard_created_seconds != shard.created_seconds || !number.is_within(end().await?) {
        return Err(errors::foreign_starting_number(number, id, stream));
    }
    if number.is_last() && matches!(position, StartingPosition::AfterSequenceNumber(_)) {
        return Err(errors::after_end_of_shard());
    }
    Ok((from, 0))
}

/// Reads the records that a shard has now, without waiting.
pub(super) async fn read_records(
    context: &Context<'_>,
    stream: &StreamRef,
    (id, partition): (ShardId, &Partition),
    question: ReadRecords,
) -> Result<RecordsPage> {
    let answer = shard_read(context, partition, ShardOp::Read(question)).await?;
    match answer.ok_or_else(|| errors::stream_not_found(stream))? {
        ShardAnswer::Records(records) => Ok(records),
        ShardAnswer::Rejected(rejection) if rejection == ShardRejection::Throttled as i32 => {
            Err(errors::throughput_exceeded(id, stream))
        }
        other => Err(unexpected_reply(&other)),
    }
}
