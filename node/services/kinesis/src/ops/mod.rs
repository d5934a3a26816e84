//! The operations: the list of their handlers, and what those share.

use std::sync::Arc;
use std::time::Duration;

use api_kinesis::{ShardId, StreamRef, errors};
use api_wire::error::ApiError;
use node_core::routing::catalog::Partition;
use node_core::service::client::unexpected_reply;
use prost::Message;
use raft::command::shard::{ShardAnswer, ShardCommand, ShardOp, ShardReply};

use crate::view::{StreamView, StreamViewExt, stream_key};
use crate::{Kinesis, streams};

mod account;
mod change;
mod consumers;
mod create_stream;
mod delete_stream;
mod describe;
mod places;
mod put;
mod reading;
mod resharding;
mod retention;
mod settings;
mod subscribe;
mod tags;

type Context<'a> = node_core::service::Context<'a, Kinesis>;
type Result<T> = std::result::Result<T, ApiError>;

node_core::handlers! {
    Kinesis serves api_kinesis;
    AddTagsToStream => tags::add,
    CreateStream => create_stream::create,
    DecreaseStreamRetentionPeriod => retention::keep_shorter,
    DeleteResourcePolicy => tags::delete_policy,
    DeleteStream => delete_stream::delete,
    DeregisterStreamConsumer => consumers::deregister,
    DescribeAccountSettings => account::settings,
    DescribeLimits => account::limits,
    DescribeStream => describe::stream,
    DescribeStreamConsumer => consumers::describe,
    DescribeStreamSummary => describe::summary,
    DisableEnhancedMonitoring => settings::monitor_less,
    EnableEnhancedMonitoring => settings::monitor_more,
    GetRecords => reading::records,
    GetResourcePolicy => tags::policy,
    GetShardIterator => reading::iterator,
    IncreaseStreamRetentionPeriod => retention::keep_longer,
    ListShards => describe::list_shards,
    ListStreamConsumers => consumers::list,
    ListStreams => describe::list_streams,
    ListTagsForResource => tags::list_of_resource,
    ListTagsForStream => tags::list,
    MergeShards => resharding::merge,
    PutRecord => put::one,
    PutRecords => put::many,
    PutResourcePolicy => tags::put_policy,
    RegisterStreamConsumer => consumers::register,
    RemoveTagsFromStream => tags::remove,
    SplitShard => resharding::split,
    StartStreamEncryption => settings::encrypt,
    StopStreamEncryption => settings::do_not_encrypt,
    SubscribeToShard => subscribe::subscribe,
    TagResource => tags::tag,
    UntagResource => tags::untag,
    UpdateAccountSettings => account::set,
    UpdateMaxRecordSize => settings::max_record_size,
    UpdateShardCount => resharding::scale,
    UpdateStreamMode => settings::mode,
    UpdateStreamRecordDistributionStrategy => settings::distribution,
    UpdateStreamWarmThroughput => settings::warm_throughput,
}

/// Only active streams can be changed.
fn check_active(view: &StreamView, stream: &StreamRef) -> Result<()> {
    let state = describe::state(view, stream);
    match streams::is_resharding(view.content()) {
        true => Err(errors::stream_in_use(stream, state.status)),
        false => Ok(()),
    }
}

/// A stream that must exist.
async fn find_stream(context: &Context<'_>, stream: &StreamRef) -> Result<Arc<StreamView>> {
    let found = context.resource(&stream_key(stream)).await?;
    found.ok_or_else(|| errors::stream_not_found(stream))
}

/// The same, as it is now: after the catalog has caught up.
async fn current_stream(context: &Context<'_>, stream: &StreamRef) -> Result<Arc<StreamView>> {
    context.catch_up().await?;
    find_stream(context, stream).await
}

/// A stream of which the caller knows a shard: this node may not have heard of that yet.
async fn stream_with_shard(
    context: &Context<'_>,
    stream: &StreamRef,
    shard: ShardId,
) -> Result<Arc<StreamView>> {
    let view = find_stream(context, stream).await?;
    match view.shard(shard.0) {
        Some(_) => Ok(view),
        None => current_stream(context, stream).await,
    }
}

/// Whether the stream was deleted and created again since this node read `view`.
fn is_replaced(context: &Context<'_>, view: &StreamView) -> bool {
    let first = view.partitions.first();
    first.is_some_and(|first| first.owner.is_replaced(&context.backend.catalog))
}

/// Gets something done by a shard; none if the shard is gone.
fn shard_answer(
    context: &Context<'_>,
    shard: &Partition,
    op: ShardOp,
) -> impl Future<Output = Result<Option<ShardAnswer>>> {
    ask_shard(context, shard, op, None)
}

/// Reads what a shard has now; none if the shard is gone.
async fn shard_read(
    context: &Context<'_>,
    shard: &Partition,
    op: ShardOp,
) -> Result<Option<ShardAnswer>> {
    ask_shard(context, shard, op, Some(Duration::ZERO)).await
}

async fn ask_shard(
    context: &Context<'_>,
    shard: &Partition,
    op: ShardOp,
    wait: Option<Duration>,
) -> Result<Option<ShardAnswer>> {
    let command = ShardCommand {
        invocation: context.invocation.clone(),
        op: Some(op),
    };
    let mut waited = Duration::ZERO;
    let bytes = command.encode_to_vec().into();
    let reply = context.partition_reply(shard, bytes, wait, &mut waited).await?;
    let Some(reply): Option<ShardReply> = reply else {
        return Ok(None);
    };
    let answer = reply.answer;
    answer
        .ok_or_else(|| unexpected_reply(&"a reply without an answer"))
        .map(Some)
}
