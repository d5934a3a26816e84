//! GetQueueAttributes. The numbers of messages come from the partitions' leaders.

use api_sqs::get_queue_attributes::{Input, Output, QueueState};
use api_wire::error;
use node_core::routing::catalog::Partition;
use raft::peers::pb::CountsReply;

use super::{Context, Result, current_queue};

pub(super) async fn get_queue_attributes(context: &Context<'_>, input: Input) -> Result<Output> {
    let queue = current_queue(context, &input.queue).await?;
    let mut counts = CountsReply::default();
    if input.wants_counts() {
        for Partition {
            group, replicas, ..
        } in &queue.partitions
        {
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
