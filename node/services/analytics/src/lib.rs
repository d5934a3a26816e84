//! Flink applications on a node. The README has the map and the invariants.

use std::sync::Arc;

use api_analytics::specs;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, quota_reached};
use futures::future::BoxFuture;
use node_core::access::PolicyTarget;
use node_core::meters::Gauges;
use node_core::metrics::MetricsPage;
use node_core::service::{Backend, Service};
use node_core::workers::Workers;
use node_s3::{GatewayObjects, S3Config};
use raft::command::catalog::{QuotaExceeded, QuotaKind, ResourceKey};
use raft::peers::pb::ServiceMessage;
use raft::types::GroupId;
use tokio::sync::{Notify, Semaphore};

mod calls;
mod code;
mod control;
mod describe;
mod discover;
mod metrics;
mod outline;
mod permissions;
mod record;
mod runners;
mod store;

pub use metrics::METRICS;
pub use outline::ApplicationOutline;

/// The service principal that assumes an application's role.
const PRINCIPAL: &str = "kinesisanalytics.amazonaws.com";

type Context<'a> = node_core::service::HandlerContext<'a, AnalyticsService>;
type Result<T> = std::result::Result<T, ApiError>;

/// A node's settings for Flink applications.
#[derive(Clone, Debug, Default)]
pub struct AnalyticsConfig {
    /// Notified while this node leads a catalog with applications. `dev` then starts its runner.
    pub needed: Arc<Notify>,
}

/// The service.
pub struct AnalyticsService {
    leader: runners::RunnerScheduler,
    objects: GatewayObjects,
    uploads: Semaphore,
}

impl AnalyticsService {
    /// Creates the service.
    pub fn new(backend: &Backend, config: &AnalyticsConfig, s3: &S3Config) -> AnalyticsService {
        AnalyticsService {
            leader: runners::RunnerScheduler::new(backend, config.needed.clone()),
            objects: GatewayObjects::new(backend, s3),
            uploads: Semaphore::new(code::UPLOADS_MAX),
        }
    }
}

mod handlers {
    use crate::AnalyticsService;
    use crate::calls::{operations::*, snapshots::*, *};
    use crate::control::{applications::*, tags::*};
    use crate::describe::*;
    use crate::discover::*;
    use crate::runners::{jobs::*, runner_heartbeat};

    api_analytics::with_handlers!(node_core::handlers! { AnalyticsService serves api_analytics; });
}

impl Service for AnalyticsService {
    fn data_operations(&self) -> &'static [&'static str] {
        &["RunnerHeartbeat", "PutApplicationLogs", "ReadApplicationCode"]
    }

    fn answer_node(
        &self,
        _: GroupId,
        message: ServiceMessage,
    ) -> BoxFuture<'_, Option<ServiceMessage>> {
        Box::pin(self.leader.answer(message))
    }

    fn add_workers(&self, _: &Backend, workers: &mut Workers) {
        workers.add_sweep(self.leader.clone());
    }

    fn sample<'a>(&'a self, _: &'a Backend, gauges: &'a mut Gauges) -> BoxFuture<'a, ()> {
        Box::pin(async { metrics::sample(&self.leader, gauges) })
    }

    fn collect<'a>(&'a self, _: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        Box::pin(async { metrics::collect(&self.leader, page) })
    }

    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        let name = arn.resource.strip_prefix("application/")?;
        let application = backend.catalog.resource_at::<record::ApplicationRecord>(arn, name)?;
        Some(application.target(arn))
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        let quota_name = match exceeded.quota() {
            QuotaKind::FunctionCodeBytes => "bytes of code",
            _ => "applications",
        };
        ApiError::new(&specs::LIMIT_EXCEEDED, quota_reached(exceeded.limit, quota_name))
    }
}
