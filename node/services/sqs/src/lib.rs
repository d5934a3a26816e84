//! Amazon SQS on a node. A queue is a resource in the catalog, and each of its partitions is a
//! group with a queue machine (`raft::machine::queue`).

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use api_sqs::{Operation, errors};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use bytes::Bytes;
use futures::future::BoxFuture;
use node_core::access::PolicyTarget;
use node_core::meters::Gauges;
use node_core::metrics::MetricsPage;
use node_core::routing::catalog::CatalogView;
use node_core::service::destinations::{MessageTransfer, TransferFuture};
use node_core::service::{Backend, Service};
use node_core::workers::Workers;
use node_core::workers::partition_scaling::PartitionScaling;
use raft::command::catalog::{QuotaExceeded, ResourceKey, ResourceType};
use raft::machine::Machine;

pub mod accept;
pub mod consumers;
mod gauges;
pub mod handover;
pub mod meters;
mod metrics;
mod ops;
pub mod origin;
mod permissions;
pub mod view;
mod watches;
mod workers;

use consumers::QueueConsumers;
pub use metrics::METRICS;
use view::{ParsedQueue, QueueViewExt, configure_if_newer};
use workers::courier::DeadLetterCourier;
use workers::move_tasks::MoveTaskRunner;
use workers::partition_scaling::GrowingQueues;

/// The SQS service.
pub struct Sqs {
    config: SqsConfig,
    /// Who receives from queues through this node.
    pub consumers: QueueConsumers,
    /// Number of times this node has added partitions to a queue.
    grown: Arc<AtomicU64>,
    sampler: tokio::sync::Mutex<gauges::QueueSampler>,
    watches: watches::PollWatches,
}

/// The settings of SQS.
#[derive(Clone, Copy, Debug, Default)]
pub struct SqsConfig {
    /// Whether to skip AWS's 60-second waits after DeleteQueue and PurgeQueue.
    pub skips_cooldowns: bool,
}

impl Sqs {
    /// Creates the service.
    pub fn new(backend: &Backend, config: SqsConfig) -> Sqs {
        Sqs {
            config,
            consumers: QueueConsumers::new(backend.catalog.clone()),
            grown: Arc::default(),
            sampler: Default::default(),
            watches: Default::default(),
        }
    }
}

impl Service for Sqs {
    fn data_operations(&self) -> &'static [&'static str] {
        &[
            "SendMessage",
            "ReceiveMessage",
            "DeleteMessage",
            "SendMessageBatch",
            "DeleteMessageBatch",
            "ChangeMessageVisibility",
            "ChangeMessageVisibilityBatch",
        ]
    }

    fn may_wait(&self, operation: &str) -> bool {
        operation == Operation::ReceiveMessage.spec().name
    }

    /// A queue's policy can admit everyone.
    fn accepts_unsigned(&self, _: &str) -> bool {
        true
    }

    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        Some(backend.catalog.resource_at::<ParsedQueue>(arn, arn.resource)?.target(arn))
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        errors::too_many_queues(exceeded.limit)
    }

    fn newer_settings(
        &self,
        catalog: &CatalogView,
        key: &ResourceKey,
        machine: &Machine,
    ) -> Option<Bytes> {
        if key.resource_type() != ResourceType::Queue {
            return None;
        }
        configure_if_newer(machine, catalog.local_resource::<ParsedQueue>(key)?.configure())
    }

    fn accept<'a>(
        &'a self,
        backend: &'a Backend,
        transfer: MessageTransfer<'a>,
    ) -> TransferFuture<'a> {
        Box::pin(accept::accept(backend, transfer))
    }

    fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        workers.add(DeadLetterCourier {
            clock: backend.env.clock.clone(),
            internal: backend.internal(),
            groups: backend.groups.clone(),
        });
        workers.add_sweep(PartitionScaling {
            internal: backend.internal(),
            groups: backend.groups.clone(),
            partitions: backend.partitions,
            service: GrowingQueues { internal: backend.internal(), grown: self.grown.clone() },
        });
        workers.add(MoveTaskRunner {
            internal: backend.internal(),
            groups: backend.groups.clone(),
            polls: backend.polls.clone(),
        });
    }

    fn sample<'a>(&'a self, backend: &'a Backend, gauges: &'a mut Gauges) -> BoxFuture<'a, ()> {
        Box::pin(async { self.sampler.lock().await.sample(backend, gauges).await })
    }

    fn collect<'a>(&'a self, backend: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        let grown = self.grown.load(Ordering::Relaxed);
        Box::pin(metrics::collect(backend, grown, page))
    }
}
