//! PutRecord and PutRecordBatch. A call goes to one partition, so it puts all records or none.

use std::time::Duration;

use api_firehose::{
    PutRecordBatchInput, PutRecordBatchOutput, PutRecordBatchResponseEntry, PutRecordInput,
    PutRecordOutput, errors,
};
use api_wire::error::{ApiError, service_unavailable};
use bytes::Bytes;
use node_core::routing::catalog::Partition;
use node_core::service::client::unexpected_reply;
use prost::Message as _;
use raft::command::buffer::BufferEntries;
use raft::command::shard::{ShardAnswer, ShardCommand, ShardOp, ShardReply};
use raft::types::GroupId;

use crate::label::record_id;
use crate::meters::DeliveryMeter;
use crate::view::DeliveryStreamView;
use crate::{Context, inlet, stored};

/// AWS's limit on the data of one call.
const BATCH_BYTES_MAX: usize = 4 << 20;

pub(crate) async fn put_record(
    context: &Context<'_>,
    input: PutRecordInput,
) -> Result<PutRecordOutput, ApiError> {
    let put = put(context, &input.delivery_stream_name, vec![input.record.data.0]).await?;
    Ok(PutRecordOutput {
        record_id: record_id(put.group, put.first),
        encrypted: Some(put.is_encrypted),
    })
}

pub(crate) async fn put_record_batch(
    context: &Context<'_>,
    input: PutRecordBatchInput,
) -> Result<PutRecordBatchOutput, ApiError> {
    let records: Vec<Bytes> = input.records.into_iter().map(|record| record.data.0).collect();
    if records.iter().map(Bytes::len).sum::<usize>() > BATCH_BYTES_MAX {
        return Err(errors::invalid("Records size exceeds 4 MB limit"));
    }
    let count = records.len();
    let put = put(context, &input.delivery_stream_name, records).await?;
    let responses = (put.first..).take(count).map(|index| PutRecordBatchResponseEntry {
        record_id: Some(record_id(put.group, index)),
        ..Default::default()
    });
    Ok(PutRecordBatchOutput {
        failed_put_count: 0,
        encrypted: Some(put.is_encrypted),
        request_responses: responses.collect(),
    })
}

/// Where a call's records are.
struct Put {
    group: GroupId,
    first: u64,
    is_encrypted: bool,
}

async fn put(context: &Context<'_>, name: &str, records: Vec<Bytes>) -> Result<Put, ApiError> {
    if context.may_be_retry() {
        // An earlier attempt may have seen a growth that this node has not seen yet.
        context.catch_up().await?;
    }
    let stream = find_stream(context, name).await?;
    if stream.settings.source.is_some() {
        return Err(errors::has_source());
    }
    let (number, count) = (context.number(), records.len() as u64);
    let is_encrypted = stream.settings.key.is_some();
    let at = |partition: &Partition, first| Put { group: partition.group, first, is_encrypted };
    if context.may_be_retry() {
        for earlier in stream.view.earlier_partitions(number, context.backend.env.clock.now()) {
            if let Some(first) = append(context, name, earlier, BufferEntries::default()).await? {
                return Ok(at(earlier, first));
            }
        }
    }
    let bytes = records.iter().map(|record| record.len() as u64).sum();
    let entries = inlet::arrivals(&context.backend.sealer, &stream, records).await?;
    let partition = stream.view.partition(number);
    let meter = DeliveryMeter(&context.backend.meters, &stream);
    let first = append(context, name, partition, entries).await;
    if first.as_ref().is_err_and(|error| *error == context.call.framing.throttled()) {
        meter.record_throttled(count);
    }
    let first = first?.ok_or_else(service_unavailable)?;
    meter.put(count, bytes);
    context.service.totals.count(&stream, |totals| totals.records_in += count);
    Ok(at(partition, first))
}

/// The caller's delivery stream of this name.
pub(crate) async fn find_stream(
    context: &Context<'_>,
    name: &str,
) -> Result<DeliveryStreamView, ApiError> {
    let caller = &context.call.caller;
    let view = context.resource(&stored::key(caller, name)).await?;
    view.and_then(DeliveryStreamView::new).ok_or_else(|| errors::not_found(caller, name))
}

/// Returns the index of the call's first record, or `None` if the partition will never take it.
async fn append(
    context: &Context<'_>,
    name: &str,
    partition: &Partition,
    entries: BufferEntries,
) -> Result<Option<u64>, ApiError> {
    let command =
        ShardCommand { invocation: context.invocation.clone(), op: Some(ShardOp::Append(entries)) };
    let (bytes, waited) = (command.encode_to_vec().into(), &mut Duration::default());
    drop(command);
    let reply: Option<ShardReply> = context.partition_reply(partition, bytes, None, waited).await?;
    match reply.ok_or_else(|| errors::not_found(&context.call.caller, name))?.answer {
        Some(ShardAnswer::Placed(placed)) => {
            Ok((!placed.numbers.is_empty()).then_some(placed.first))
        }
        other => Err(unexpected_reply(&other)),
    }
}
