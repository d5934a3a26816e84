//! Amazon Kinesis Data Streams.

use std::sync::Arc;
use std::time::Duration;

use api::error::ApiError;
use api::kinesis::{Operation, ShardId, StreamRef, errors};
use api::protocol::Body;
use http::Response;
use prost::Message;
use raft::command::shard::{ShardAnswer, ShardCommand, ShardOp, ShardReply};

use super::Context;
use super::client::unexpected_reply;
use super::dispatch::answer;
use crate::routing::catalog::{Partition, StreamView, stream_key};
use crate::streams;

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

type Result<T> = std::result::Result<T, ApiError>;

/// Does what a Kinesis call asks for.
pub(super) async fn dispatch(context: &mut Context<'_>, operation: Operation) -> Response<Body> {
    match operation {
        Operation::AddTagsToStream => answer!(context, tags::add),
        Operation::CreateStream => answer!(context, create_stream::create),
        Operation::DecreaseStreamRetentionPeriod => answer!(context, retention::keep_shorter),
        Operation::DeleteResourcePolicy => answer!(context, tags::delete_policy),
        Operation::DeleteStream => answer!(context, delete_stream::delete),
        Operation::DeregisterStreamConsumer => answer!(context, consumers::deregister),
        Operation::DescribeAccountSettings => answer!(context, account::settings),
        Operation::DescribeLimits => answer!(context, account::limits),
        Operation::DescribeStream => answer!(context, describe::stream),
        Operation::DescribeStreamConsumer => answer!(context, consumers::describe),
        Operation::DescribeStreamSummary => answer!(context, describe::summary),
        Operation::DisableEnhancedMonitoring => answer!(context, settings::monitor_less),
        Operation::EnableEnhancedMonitoring => answer!(context, settings::monitor_more),
        Operation::GetRecords => answer!(context, reading::records),
        Operation::GetResourcePolicy => answer!(context, tags::policy),
        Operation::GetShardIterator => answer!(context, reading::iterator),
        Operation::IncreaseStreamRetentionPeriod => answer!(context, retention::keep_longer),
        Operation::ListShards => answer!(context, describe::list_shards),
        Operation::ListStreamConsumers => answer!(context, consumers::list),
        Operation::ListStreams => answer!(context, describe::list_streams),
        Operation::ListTagsForResource => answer!(context, tags::list_of_resource),
        Operation::ListTagsForStream => answer!(context, tags::list),
        Operation::MergeShards => answer!(context, resharding::merge),
        Operation::PutRecord => answer!(context, put::one),
        Operation::PutRecords => answer!(context, put::many),
        Operation::PutResourcePolicy => answer!(context, tags::put_policy),
        Operation::RegisterStreamConsumer => answer!(context, consumers::register),
        Operation::RemoveTagsFromStream => answer!(context, tags::remove),
        Operation::SplitShard => answer!(context, resharding::split),
        Operation::StartStreamEncryption => answer!(context, settings::encrypt),
        Operation::StopStreamEncryption => answer!(context, settings::do_not_encrypt),
        Operation::SubscribeToShard => Box::pin(subscribe::subscribe(context)).await,
        Operation::TagResource => answer!(context, tags::tag),
        Operation::UntagResource => answer!(context, tags::untag),
        Operation::UpdateAccountSettings => answer!(context, account::set),
        Operation::UpdateMaxRecordSize => answer!(context, settings::max_record_size),
        Operation::UpdateShardCount => answer!(context, resharding::scale),
        Operation::UpdateStreamMode => answer!(context, settings::mode),
        Operation::UpdateStreamRecordDistributionStrategy => {
            answer!(context, settings::distribution)
        }
        Operation::UpdateStreamWarmThroughput => answer!(context, settings::warm_throughput),
    }
}

/// Only active streams can be changed.
fn check_active(view: &StreamView, stream: &StreamRef) -> Result<()> {
    let state = describe::state(view, stream);
    match streams::is_resharding(view.content()) {
        true => Err(errors::stream_in_use(stream, state.status)),
        false => Ok(()),
    }
}

impl Context<'_> {
    /// A stream that must exist.
    async fn stream(&self, stream: &StreamRef) -> Result<Arc<StreamView>> {
        let found = self.resource(&stream_key(stream)).await?;
        found.ok_or_else(|| errors::stream_not_found(stream))
    }

    /// The same, as it is now: see [`Context::queue_now`].
    async fn stream_now(&self, stream: &StreamRef) -> Result<Arc<StreamView>> {
        self.catch_up().await?;
        self.stream(stream).await
    }

    /// A stream of which the caller knows a shard: this node may not have heard of that yet.
    async fn stream_with(&self, stream: &StreamRef, shard: ShardId) -> Result<Arc<StreamView>> {
        let view = self.stream(stream).await?;
        match view.shard(shard.0) {
            Some(_) => Ok(view),
            None => self.stream_now(stream).await,
        }
    }

    /// Whether the stream was deleted and created again since this node read `view`.
    fn is_replaced(&self, view: &StreamView) -> bool {
        let first = view.partitions.first();
        first.is_some_and(|first| first.owner.is_replaced(&self.backend.catalog))
    }

    /// Gets something done by a shard; none if the shard is gone.
    fn shard_answer(
        &self,
        shard: &Partition,
        op: ShardOp,
    ) -> impl Future<Output = Result<Option<ShardAnswer>>> {
        self.ask_shard(shard, op, None)
    }

    /// Reads what a shard has now; none if the shard is gone.
    async fn shard_read(&self, shard: &Partition, op: ShardOp) -> Result<Option<ShardAnswer>> {
        self.ask_shard(shard, op, Some(Duration::ZERO)).await
    }

    async fn ask_shard(
        &self,
        shard: &Partition,
        op: ShardOp,
        wait: Option<Duration>,
    ) -> Result<Option<ShardAnswer>> {
        let command = ShardCommand {
            invocation: self.invocation.clone(),
            op: Some(op),
        };
        let mut waited = Duration::ZERO;
        let bytes = command.encode_to_vec().into();
        let reply = self.partition_reply(shard, bytes, wait, &mut waited).await?;
        let Some(reply): Option<ShardReply> = reply else {
            return Ok(None);
        };
        let answer = reply.answer;
        answer
            .ok_or_else(|| unexpected_reply(&"a reply without an answer"))
            .map(Some)
    }
}
