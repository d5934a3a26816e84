//! Lets saturated standard queues get more partitions.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use futures::future::join_all;
use node_core::routing::internal_client::InternalClient;
use node_core::workers::partition_scaling::GrowthHooks;
use raft::command::queue::QueueOp;

use crate::view::{ParsedQueue, QueueView, QueueViewExt};

/// How long a partition may take to learn of a growth.
const TIMEOUT: Duration = Duration::from_secs(2);

/// What is particular to the growth of queues.
pub(crate) struct GrowingQueues {
    /// Sends the worker's commands.
    pub internal: InternalClient,
    /// Counts the queues that grew.
    pub grown: Arc<AtomicU64>,
}

impl GrowthHooks for GrowingQueues {
    const NAME: &'static str = "partition_scaling";
    type Resource = ParsedQueue;

    fn may_grow(queue: &ParsedQueue) -> bool {
        !queue.settings.fifo
    }

    /// Sends the new partition count to all partitions now, because waiting receives must also
    /// check the new ones. An unreachable partition gets it with its next command.
    async fn grew(&self, queue: &QueueView) {
        self.grown.fetch_add(1, Ordering::Relaxed);
        tracing::info!(
            queue = queue.record.key.as_ref().map(|key| &key.name),
            partitions = queue.partitions.len(),
            "added partitions to a saturated queue"
        );
        let configured = queue.partitions.iter().map(|partition| {
            let configure = QueueOp::Configure(queue.configure());
            tokio::time::timeout(TIMEOUT, self.internal.queue(partition.group, configure))
        });
        join_all(configured).await;
    }
}
