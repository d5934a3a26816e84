//! The operation handlers, each named after its operation, and their shared helpers.

use std::sync::Arc;
use std::time::Duration;

use api_kinesis::{ShardId, StreamRef, errors};
use api_wire::error::ApiError;
use node_core::routing::catalog::Partition;
use node_core::service::client::unexpected_reply;
use node_streams::{StreamView, StreamViewExt, stream_key};
use prost::Message;
use raft::command::shard::{ShardAnswer, ShardCommand, ShardOp, ShardReply};

use crate::{KinesisService, streams};

mod account;
mod change;
mod consumers;
mod create_stream;
mod delete_stream;
mod describe;
mod encryption;
mod positions;
mod producer;
mod put;
mod reading;
mod resharding;
mod retention;
mod settings;
mod subscribe;
mod tags;

// `with_handlers!` finds each handler by the name of its operation.
use account::*;
use consumers::*;
use create_stream::*;
use delete_stream::*;
use describe::*;
use put::*;
use reading::*;
use resharding::*;
use retention::*;
use settings::*;
use subscribe::*;
use tags::*;

type Context<'a> = node_core::service::HandlerContext<'a, KinesisService>;
type Result<T> = std::result::Result<T, ApiError>;

api_kinesis::with_handlers!(node_core::handlers! {
    KinesisService serves api_kinesis;
});

/// Only active streams can be changed.
fn check_active(view: &StreamView, stream: &StreamRef) -> Result<()> {
    let state = describe::state(view, stream);
    if streams::is_resharding(view.content()) {
        Err(errors::stream_in_use(stream, state.status))
    } else {
        Ok(())
    }
}

/// Looks up a stream. Fails if it does not exist.
async fn find_stream(context: &Context<'_>, stream: &StreamRef) -> Result<Arc<StreamView>> {
    let found = context.resource(&stream_key(stream)).await?;
    found.ok_or_else(|| errors::stream_not_found(stream))
}

/// Like `find_stream`, but catches up with the catalog first.
async fn current_stream(context: &Context<'_>, stream: &StreamRef) -> Result<Arc<StreamView>> {
    context.catch_up().await?;
    find_stream(context, stream).await
}

/// Looks up a stream. Catches up with the catalog if this node does not know the shard yet.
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

/// Runs an operation on a shard. Returns `None` if the shard is gone.
fn shard_answer(
    context: &Context<'_>,
    shard: &Partition,
    op: ShardOp,
) -> impl Future<Output = Result<Option<ShardAnswer>>> {
    query_shard(context, shard, op, None)
}

/// Reads from a shard without waiting for records. Returns `None` if the shard is gone.
async fn shard_read(
    context: &Context<'_>,
    shard: &Partition,
    op: ShardOp,
) -> Result<Option<ShardAnswer>> {
    query_shard(context, shard, op, Some(Duration::ZERO)).await
}

async fn query_shard(
    context: &Context<'_>,
    shard: &Partition,
    op: ShardOp,
    wait: Option<Duration>,
) -> Result<Option<ShardAnswer>> {
    let command = ShardCommand { invocation: context.invocation.clone(), op: Some(op) };
    let mut waited = Duration::ZERO;
    let bytes = command.encode_to_vec().into();
    let reply = context.partition_reply(shard, bytes, wait, &mut waited).await?;
    let Some(reply): Option<ShardReply> = reply else {
        return Ok(None);
    };
    let answer = reply.answer;
    answer.ok_or_else(|| unexpected_reply(&"a reply without an answer")).map(Some)
}
