//! A queue's attributes.

use std::time::Duration;

use api_sqs::queue_url::QueueRef;
use api_sqs::{
    EmptyOutput, GetQueueAttributes, GetQueueAttributesOutput, QueueState, SetQueueAttributes,
};
use api_wire::error;
use futures::future::join_all;
use node_core::routing::catalog::Partition;
use node_core::service::update::set_attributes;
use raft::command::queue::QueueOp;
use raft::peers::pb::CountsReply;

use super::{Context, Result, call_partition, current_queue, find_queue, rejections};
use crate::view::QueueViewExt;

/// Timeout for sending new settings to a partition.
const NOTIFY_TIMEOUT: Duration = Duration::from_secs(1);

/// Message counts come from the partition leaders.
pub(super) async fn get_queue_attributes(
    context: &Context<'_>,
    input: GetQueueAttributes,
) -> Result<GetQueueAttributesOutput> {
    let queue = current_queue(context, &input.queue).await?;
    let mut counts = CountsReply::default();
    if input.wants_counts() {
        for Partition { group, replicas, .. } in &queue.partitions {
            let counted = context.backend.router.counts(*group, replicas).await;
            let counted = counted.ok_or_else(error::service_unavailable)?;
            counts.visible += counted.visible;
            counts.in_flight += counted.in_flight;
            counts.delayed += counted.delayed;
        }
    }
    let record = &queue.record;
    Ok(input.output(&QueueState {
        attributes: record.attributes.clone(),
        arn: input.queue.arn().to_string(),
        visible: counts.visible,
        not_visible: counts.in_flight,
        delayed: counts.delayed,
        created_ms: record.created_ms,
        modified_ms: record.modified_ms,
    }))
}

/// Valid changes depend on the current attributes, which the catalog does not interpret. The
/// command therefore carries the version that was validated, and the catalog rejects a stale one.
pub(super) async fn set_queue_attributes(
    context: &Context<'_>,
    input: SetQueueAttributes,
) -> Result<EmptyOutput> {
    let plan = || async {
        let queue = find_queue(context, &input.queue).await?;
        let changes = input.changes.clone().apply_to(&queue.record.attributes)?;
        Ok(Some(set_attributes(&queue.record, changes)))
    };
    let redrive_policy = input.redrive_policy.as_deref();
    context
        .update_catalog(plan, |rejection| rejections::of_attributes(rejection, redrive_policy))
        .await?;
    notify_partitions(context, &input.queue).await;
    Ok(EmptyOutput {})
}

/// Sends the new settings to all partitions now, rather than with their next commands. A shorter
/// delay must wake waiters earlier, and a longer retention must apply before messages expire. An
/// unreachable partition gets the settings with its next command.
async fn notify_partitions(context: &Context<'_>, queue: &QueueRef) {
    let Ok(queue) = find_queue(context, queue).await else {
        return;
    };
    let notifications = queue.partitions.iter().map(async |partition| {
        let configure = QueueOp::Configure(queue.configure());
        let configured = call_partition(context, partition, configure, None);
        let _ = tokio::time::timeout(NOTIFY_TIMEOUT, configured).await;
    });
    join_all(notifications).await;
}
