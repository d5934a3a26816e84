//! Creates, lists and deletes log streams. The group's shard has their table.

use std::time::Duration;

use api_logs::*;
use api_wire::error::ApiError;
use api_wire::page;
use node_core::routing::catalog::ResourceView;
use node_core::service::client::unexpected_reply;
use node_shared::logs::{self, LogGroupView};
use prost::Message;
use raft::command::log_streams::{self, LOG_STREAMS_MAX, ListStreams, LogStreams, StreamName};
use raft::command::shard::{ShardAnswer, ShardCommand, ShardOp, ShardRejection, ShardReply};

use crate::group::{self, either};
use crate::{Context, Result};

pub(crate) async fn create_log_stream(
    context: &Context<'_>,
    input: CreateLogStreamInput,
) -> Result<EmptyOutput> {
    let group = group::find(context, &input.log_group_name).await?;
    let create = ShardOp::CreateStream(StreamName { name: input.log_stream_name });
    execute(context, &group, create).await.map(|_| EmptyOutput {})
}

pub(crate) async fn delete_log_stream(
    context: &Context<'_>,
    input: DeleteLogStreamInput,
) -> Result<EmptyOutput> {
    let group = group::find(context, &input.log_group_name).await?;
    let delete = ShardOp::DeleteStream(StreamName { name: input.log_stream_name });
    execute(context, &group, delete).await.map(|_| EmptyOutput {})
}

pub(crate) async fn describe_log_streams(
    context: &Context<'_>,
    input: DescribeLogStreamsInput,
) -> Result<DescribeLogStreamsOutput> {
    let is_by_time = input.order_by == Some(OrderBy::LastEventTime);
    let prefix = input.log_stream_name_prefix.unwrap_or_default();
    if is_by_time && !prefix.is_empty() {
        return Err(invalid("Cannot order by LastEventTime with a logStreamNamePrefix."));
    }
    let name = either([&input.log_group_name, &input.log_group_identifier])?;
    let group = group::find(context, name).await?;
    let after = input.next_token.map(|token| group.pages.open(&token));
    let after = after.transpose().map_err(|_| invalid_token())?;
    let _permit = crate::scan::permit(context).await?;
    let all = ListStreams { prefix, max: u32::MAX, wants_deleted: false };
    let mut sorted = Vec::new();
    for stream in list(context, &group, all).await?.streams {
        let time = if is_by_time { stream.newest_ms } else { 0 };
        sorted.push((format!("{time:020}{}", stream.name), stream));
    }
    let order = |left: &String, right: &String| match input.descending {
        Some(true) => right.cmp(left),
        _ => left.cmp(right),
    };
    sorted.retain(|(rank, _)| after.as_ref().is_none_or(|after| order(after, rank).is_lt()));
    sorted.sort_by(|(left, _), (right, _)| order(left, right));
    let limit = input.limit.unwrap_or(DESCRIBED_MAX) as usize;
    let (streams, has_more) = page::take(sorted.into_iter(), limit);
    let next_token = streams.last().filter(|_| has_more).map(|(rank, _)| group.pages.token(rank));
    let streams = streams.into_iter().map(|(_, stream)| describe(&group, stream));
    Ok(DescribeLogStreamsOutput { log_streams: Some(streams.collect()), next_token })
}

pub(crate) async fn list(
    context: &Context<'_>,
    group: &ResourceView<LogGroupView>,
    list: ListStreams,
) -> Result<LogStreams> {
    match execute(context, group, ShardOp::ListStreams(list)).await? {
        ShardAnswer::LogStreams(found) => Ok(found),
        other => Err(unexpected_reply(&other)),
    }
}

fn describe(group: &LogGroupView, stream: log_streams::LogStream) -> LogStream {
    let has_events = stream.end > 0;
    LogStream {
        arn: Some(logs::arn(&group.key, Some(&stream.name))),
        creation_time: Some(stream.created_ms),
        first_event_timestamp: has_events.then_some(stream.oldest_ms),
        last_event_timestamp: has_events.then_some(stream.newest_ms),
        last_ingestion_time: has_events.then_some(stream.written_ms),
        log_stream_name: Some(stream.name),
        // AWS has deprecated this member, and always reports 0.
        stored_bytes: Some(0),
        ..LogStream::default()
    }
}

/// Runs a command on the group's shard, and converts its rejections.
async fn execute(
    context: &Context<'_>,
    group: &ResourceView<LogGroupView>,
    op: ShardOp,
) -> Result<ShardAnswer> {
    let command = ShardCommand { invocation: context.invocation.clone(), op: Some(op) };
    let (bytes, mut waited) = (command.encode_to_vec().into(), Duration::ZERO);
    let reply = context.partition_reply::<ShardReply>(group.partition(0), bytes, None, &mut waited);
    match reply.await?.ok_or_else(|| not_found("group"))?.answer {
        Some(ShardAnswer::Rejected(rejection)) => Err(match ShardRejection::try_from(rejection) {
            Ok(ShardRejection::NoSuchStream) => not_found("stream"),
            Ok(ShardRejection::TooManyStreams) => too_many_streams(LOG_STREAMS_MAX),
            Ok(ShardRejection::StreamExists) => {
                let message = "The specified log stream already exists";
                ApiError::new(&specs::RESOURCE_ALREADY_EXISTS, message)
            }
            other => unexpected_reply(&other),
        }),
        answer => answer.ok_or_else(|| unexpected_reply(&"a reply without an answer")),
    }
}
