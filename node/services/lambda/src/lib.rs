//! AWS Lambda. The README has the map and the invariants.

use std::sync::Arc;

use api_lambda::specs;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, quota_reached};
use bytes::Bytes;
use futures::future::BoxFuture;
use http::request::Parts;
use node_core::access::PolicyTarget;
use node_core::http_client::{FunctionEndpoints, HttpClient};
use node_core::meters::{Gauges, Meters};
use node_core::metrics::MetricsPage;
use node_core::routing::catalog::CatalogView;
use node_core::service::destinations::{MessageTransfer, TransferFuture};
use node_core::service::functions::FunctionHost;
use node_core::service::{Backend, PendingResponse, Service};
use node_core::workers::Workers;
use node_s3::{GatewayObjects, S3Config};
use node_shared::code;
use raft::command::catalog::{QuotaExceeded, QuotaKind, ResourceKey};
use raft::machine::Machine;
use raft::peers::pb::ServiceMessage;
use raft::types::GroupId;
use tokio::sync::{Notify, Semaphore};

mod control;
mod coordinator;
mod counters;
mod destinations;
mod event_delivery;
mod events;
mod function;
mod invoke;
mod invoker;
mod lineage;
mod mappings;
mod meters;
mod metrics;
mod outline;
mod partitions;
mod permissions;
mod polling;
mod runners;
mod task;
mod triggers;
mod zip_file;

pub use invoker::LastInvocations;
pub use mappings::queue_errors::{QueueError, queue_errors};
pub use mappings::status::mapping_state;
pub use mappings::stream::progress::stream_readers;
pub use metrics::METRICS;
pub use outline::{FunctionOutline, MappingOutline, last_invocations, mapping_rates};

/// The service principal that assumes a function's role.
const PRINCIPAL: &str = "lambda.amazonaws.com";

type Context<'a> = node_core::service::HandlerContext<'a, LambdaService>;

/// AWS's delay before an asynchronous invocation's first retry.
pub const RETRY_SECONDS: u32 = 60;

/// A node's settings for Lambda.
#[derive(Clone, Debug, Default)]
pub struct LambdaConfig {
    /// The functions that are called at a URL.
    pub functions: FunctionEndpoints,
    /// The delay before an asynchronous invocation's first retry, if it is not AWS's minute.
    pub retry_seconds: Option<u32>,
    /// Notified when this node becomes a coordinator. `dev` starts its runner only then.
    pub coordinating: Arc<Notify>,
}

/// The service. Clones share its state.
#[derive(Clone)]
pub struct LambdaService {
    backend: Backend,
    config: Arc<LambdaConfig>,
    invoker: invoker::Invoker,
    /// Calls the URLs of functions for other services.
    client: HttpClient,
    objects: GatewayObjects,
    counters: Arc<counters::LambdaCounters>,
    /// The records that each mapping reads from its stream. They are not sent to CloudWatch.
    reads: Meters,
    /// Bounds the zip files from S3 that are in memory.
    imports: Arc<Semaphore>,
}

impl LambdaService {
    /// Creates the service.
    pub fn new(backend: &Backend, config: &LambdaConfig, s3: &S3Config) -> LambdaService {
        LambdaService {
            backend: backend.clone(),
            config: Arc::new(config.clone()),
            invoker: invoker::Invoker::new(backend, config.functions.clone()),
            client: HttpClient::new(backend.env.net.clone(), true),
            objects: GatewayObjects::new(backend, s3),
            counters: Arc::default(),
            reads: backend.limits.service_metrics.then(Meters::enabled).unwrap_or_default(),
            imports: Arc::new(Semaphore::new(2)),
        }
    }
}

mod handlers {
    use crate::LambdaService;
    use crate::control::{aliases::*, describe::*, functions::*, invocation_settings::*};
    use crate::control::{layers::*, policies::*, tags::*};
    use crate::{invoke::*, mappings::control::*, runners::*};

    api_lambda::with_handlers!(node_core::handlers! { LambdaService serves api_lambda; });
}

impl Service for LambdaService {
    fn data_operations(&self) -> &'static [&'static str] {
        &["PollInvocations", "ReportInvocation", "Invoke", "PutFunctionLogs", "ReadFunctionCode"]
    }

    fn may_wait(&self, operation: &str) -> bool {
        matches!(operation, "PollInvocations" | "Invoke")
    }

    fn answer_node(
        &self,
        group: GroupId,
        message: ServiceMessage,
    ) -> BoxFuture<'_, Option<ServiceMessage>> {
        Box::pin(self.invoker.answer(group, message))
    }

    fn sample<'a>(&'a self, _: &'a Backend, _: &'a mut Gauges) -> BoxFuture<'a, ()> {
        Box::pin(async {
            self.invoker.sample();
            self.reads.take().await;
        })
    }

    fn collect<'a>(&'a self, _: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        self.counters.collect(page);
        Box::pin(async { self.invoker.collect(page) })
    }

    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        match function::FunctionName::from_arn(&arn.to_string()) {
            Some(name) => function::target(backend, &name),
            None => mappings::permissions::target(backend, arn).map(Arc::new),
        }
    }

    fn route<'a>(&'a self, backend: &'a Backend, head: &'a Parts) -> Option<PendingResponse<'a>> {
        zip_file::download::route(backend, head)
    }

    fn newer_settings(
        &self,
        catalog: &CatalogView,
        key: &ResourceKey,
        machine: &Machine,
    ) -> Option<Bytes> {
        code::newer_settings(key, machine).or_else(|| events::newer_settings(catalog, key, machine))
    }

    fn accept<'a>(
        &'a self,
        backend: &'a Backend,
        transfer: MessageTransfer<'a>,
    ) -> TransferFuture<'a> {
        Box::pin(events::accept(backend, transfer))
    }

    fn function_host(&self) -> Option<&dyn FunctionHost> {
        Some(self)
    }

    fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        workers.add(coordinator::Coordinator::new(self, backend));
        workers.add_sweep(code::CodeSweeper(backend.clone()));
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        let (spec, quota_name) = match exceeded.quota() {
            QuotaKind::FunctionCodeBytes => (&specs::CODE_STORAGE_EXCEEDED, "bytes of code"),
            QuotaKind::Functions => (&specs::INVALID_PARAMETER_VALUE, "functions and layers"),
            _ => (&specs::INVALID_PARAMETER_VALUE, "event source mappings"),
        };
        ApiError::new(spec, quota_reached(exceeded.limit, quota_name))
    }
}
