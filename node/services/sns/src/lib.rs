//! Amazon SNS on a node. A topic is a resource in the catalog, with one group that has its log and
//! its subscriptions (`raft::machine::topic`). The group's leader delivers.

use std::future::ready;
use std::sync::Arc;
use std::sync::atomic::Ordering;

use api_sns::errors;
use api_sns::subscription_arn::SubscriptionId;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use bytes::Bytes;
use futures::future::BoxFuture;
use http::request::Parts;
use node_core::access::PolicyTarget;
use node_core::metrics::MetricsPage;
use node_core::routing::catalog::CatalogView;
use node_core::service::destinations::{MessageTransfer, TransferFuture};
use node_core::service::{Backend, PendingResponse, Service};
use node_core::workers::Workers;
use raft::command::catalog::{QuotaExceeded, QuotaKind, ResourceKey, ResourceType};
use raft::machine::Machine;
use raft::peers::pb::ServiceMessage;
use raft::types::GroupId;

pub mod config;
pub mod inbox;
mod inspect;
mod links;
mod meters;
mod metrics;
mod ops;
mod permissions;
mod phones;
mod signing;
mod view;
mod workers;

use config::SnsConfig;
pub use inspect::{open_archived, undeliverable_reason};
pub use metrics::METRICS;
pub use metrics::subscriptions::SubscriptionCounts;
use metrics::{CATALOG_TOPICS, EndpointMetrics, STATUS_LINES_DROPPED, TopicMetrics};
use signing::ClusterSigner;
pub use view::TopicResource;
use workers::endpoints::{self, EndpointWorker};
use workers::events::ApplicationEvents;
use workers::status_log::{StatusLines, StatusWriter};
use workers::topics::{CatchUpWorker, DeliveryRoundWorker, TopicDelivery};

/// The SNS service.
pub struct Sns {
    config: SnsConfig,
    signing: Arc<ClusterSigner>,
    topics: Arc<TopicMetrics>,
    deliveries: Arc<EndpointMetrics>,
    status_lines: Arc<StatusLines>,
}

impl Sns {
    /// Creates the service for a node that has joined a cluster.
    pub fn new(backend: &Backend, config: &SnsConfig) -> Sns {
        let signing =
            ClusterSigner::new(backend.internal(), backend.addresses.own(), &config.signatures);
        Sns {
            config: config.clone(),
            signing: Arc::new(signing),
            topics: Arc::new(TopicMetrics::new(backend.meters.clone())),
            deliveries: Arc::default(),
            status_lines: Arc::new(StatusLines::new(backend.env.clone())),
        }
    }

    /// What this node has done for a subscription.
    pub fn counts_of(&self, id: SubscriptionId) -> Option<SubscriptionCounts> {
        self.topics.subscriptions.get(id)
    }
}

impl Service for Sns {
    fn data_operations(&self) -> &'static [&'static str] {
        &["Publish", "PublishBatch"]
    }

    /// The links in notifications are not signed.
    fn accepts_unsigned(&self, operation: &str) -> bool {
        matches!(operation, "ConfirmSubscription" | "Unsubscribe")
    }

    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        // Platform applications and their endpoints have no policies or tags.
        if arn.resource.contains('/') {
            return Some(Arc::new(PolicyTarget::named(arn)));
        }
        Some(backend.catalog.resource_at::<view::TopicResource>(arn, arn.resource)?.target(arn))
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        match exceeded.quota() {
            QuotaKind::PlatformApplications => errors::too_many_applications(exceeded.limit),
            _ => errors::too_many_topics(),
        }
    }

    fn route<'a>(&'a self, backend: &'a Backend, head: &'a Parts) -> Option<PendingResponse<'a>> {
        ops::certificate(backend, head).or_else(|| {
            let response = self.config.gateways.inbox.as_ref()?.answer(head)?;
            Some(Box::pin(ready(response)))
        })
    }

    fn newer_settings(
        &self,
        catalog: &CatalogView,
        key: &ResourceKey,
        machine: &Machine,
    ) -> Option<Bytes> {
        view::newer_settings(catalog, key, machine)
    }

    fn accept<'a>(
        &'a self,
        backend: &'a Backend,
        transfer: MessageTransfer<'a>,
    ) -> TransferFuture<'a> {
        Box::pin(ops::accept(self, backend, transfer))
    }

    fn answer_node(
        &self,
        _: GroupId,
        request: ServiceMessage,
    ) -> BoxFuture<'_, Option<ServiceMessage>> {
        Box::pin(self.signing.sign_for_peer(request))
    }

    fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        let (signing, lines) = (self.signing.clone(), self.status_lines.clone());
        let delivery =
            Arc::new(TopicDelivery::new(backend, self.topics.clone(), signing, lines.clone()));
        workers.add_sweep(StatusWriter { backend: backend.clone(), lines });
        workers.add(DeliveryRoundWorker(delivery.clone()));
        workers.add(CatchUpWorker(delivery));
        workers
            .add(ApplicationEvents { backend: backend.clone(), metrics: self.deliveries.clone() });
        workers.add(EndpointWorker::new(endpoints::EndpointWorkerParts {
            access: backend.access.clone(),
            internal: backend.internal(),
            groups: backend.groups.clone(),
            signing: self.signing.clone(),
            sealer: backend.sealer.clone(),
            metrics: self.deliveries.clone(),
            topics: self.topics.clone(),
            status_lines: self.status_lines.clone(),
            endpoint: backend.addresses.own(),
            timeout: backend.limits.timeout,
            backend: backend.clone(),
            allows_private: self.config.private_endpoints,
            gateways: self.config.gateways.clone(),
        }));
    }

    fn collect<'a>(&'a self, backend: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        let catalog = &backend.catalog;
        let topics = catalog.read(|c| c.all(ResourceType::Topic).count());
        page.gauge(&CATALOG_TOPICS, [], topics);
        let exists = |topic: &ResourceKey| catalog.read(|c| c.resource(topic).is_some());
        self.topics.collect(exists, page);
        self.deliveries.collect(page);
        self.signing.collect(page);
        page.counter(&STATUS_LINES_DROPPED, [], self.status_lines.dropped.load(Ordering::Relaxed));
        Box::pin(ready(()))
    }
}
