//! Changes a stream's retention period.

use api_kinesis::{
    DecreaseStreamRetentionPeriodInput, EmptyOutput, IncreaseStreamRetentionPeriodInput, OnStream,
    StreamRef, StreamSettings,
};
use futures::future::join_all;
use node_streams::StreamViewExt;
use raft::command::shard::ShardOp;

use super::settings::change_settings;
use super::{Result, current_stream, shard_answer};
use crate::ops::Context;

/// Number of shards configured concurrently. Most of them may have to be woken.
const AT_ONCE_MAX: usize = 64;

pub(super) async fn increase_stream_retention_period(
    context: &Context<'_>,
    input: OnStream<IncreaseStreamRetentionPeriodInput>,
) -> Result<EmptyOutput> {
    let change = |settings: &mut StreamSettings| {
        let hours = input.new_hours(settings.retention_hours)?;
        // Nothing has expired while a restored cluster is held.
        if hours > settings.retention_hours && !context.backend.env.clock.is_held() {
            let now = context.backend.catalog.time();
            let kept_since_ms = (now.0 + 1).saturating_sub(settings.retention_ms());
            settings.kept_since_ms = settings.kept_since_ms.max(kept_since_ms);
        }
        settings.retention_hours = hours;
        Ok(())
    };
    change_settings(context, &input.stream, change).await?;
    configure_shards(context, &input.stream).await
}

pub(super) async fn decrease_stream_retention_period(
    context: &Context<'_>,
    input: OnStream<DecreaseStreamRetentionPeriodInput>,
) -> Result<EmptyOutput> {
    let change = |settings: &mut StreamSettings| {
        settings.retention_hours = input.new_hours(settings.retention_hours)?;
        Ok(())
    };
    change_settings(context, &input.stream, change).await?;
    configure_shards(context, &input.stream).await
}

/// Sends the stream's settings to all shards. Otherwise a shard gets them with its next command,
/// from its leader's catalog replica. That replica may lag when the old retention ends.
///
/// The call fails if a shard does not answer. It can be retried with the same hours.
async fn configure_shards(context: &Context<'_>, stream: &StreamRef) -> Result<EmptyOutput> {
    let view = current_stream(context, stream).await?;
    let mut result = Ok(EmptyOutput {});
    for shards in view.content().shards.chunks(AT_ONCE_MAX) {
        let calls = shards.iter().filter_map(|shard| {
            let configure =
                ShardOp::Configure(view.configure(context.service.config.limits_shards));
            Some(shard_answer(context, view.shard(shard.number)?.1?, configure))
        });
        let calls: Vec<_> = calls.collect();
        for answer in join_all(calls).await {
            result = answer.and(result);
        }
    }
    result
}
