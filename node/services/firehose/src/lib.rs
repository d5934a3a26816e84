//! Amazon Data Firehose. The README has the map and the invariants.

use std::sync::Arc;

use api_firehose::specs;
use api_wire::arn::Arn;
use api_wire::error::{self, ApiError};
use futures::future::BoxFuture;
use node_core::access::PolicyTarget;
use node_core::meters::Gauges;
use node_core::metrics::MetricsPage;
use node_core::service::destinations::{MessageTransfer, TransferFuture};
use node_core::service::{Backend, Service};
use node_core::workers::Workers;
use node_s3::{GatewayObjects, S3Config};
use raft::command::catalog::{QuotaExceeded, ResourceKey};

mod config;
mod control;
mod http_endpoint;
mod inlet;
mod label;
mod meters;
mod metrics;
mod outline;
mod permissions;
mod processing;
mod put;
mod status;
mod stored;
mod view;
mod workers;

pub use config::FirehoseConfig;
use metrics::FirehoseTotals;
pub use metrics::METRICS;
pub use outline::{delivery_error, delivery_lag_ms, delivery_settings};
use view::DeliveryStream;
pub use workers::source::stream_readers;

/// The service principal that assumes the roles of a stream.
const PRINCIPAL: &str = "firehose.amazonaws.com";

type Context<'a> = node_core::service::HandlerContext<'a, FirehoseService>;

/// The service.
pub struct FirehoseService {
    config: FirehoseConfig,
    objects: GatewayObjects,
    totals: Arc<FirehoseTotals>,
}

impl FirehoseService {
    /// Creates the service.
    pub fn new(backend: &Backend, config: &FirehoseConfig, s3: &S3Config) -> FirehoseService {
        FirehoseService {
            config: config.clone(),
            objects: GatewayObjects::new(backend, s3),
            totals: Arc::default(),
        }
    }
}

node_core::handlers! {
    FirehoseService serves api_firehose;
    PutRecord => put::put_record,
    PutRecordBatch => put::put_record_batch,
    GetDeliveryStatus => status::get_delivery_status,
    CreateDeliveryStream => control::streams::create_delivery_stream,
    DeleteDeliveryStream => control::streams::delete_delivery_stream,
    DescribeDeliveryStream => control::streams::describe_delivery_stream,
    ListDeliveryStreams => control::streams::list_delivery_streams,
    UpdateDestination => control::streams::update_destination,
    StartDeliveryStreamEncryption => control::encryption::start_delivery_stream_encryption,
    StopDeliveryStreamEncryption => control::encryption::stop_delivery_stream_encryption,
    ListTagsForDeliveryStream => control::tags::list_tags_for_delivery_stream,
    TagDeliveryStream => control::tags::tag_delivery_stream,
    UntagDeliveryStream => control::tags::untag_delivery_stream,
}

impl Service for FirehoseService {
    fn data_operations(&self) -> &'static [&'static str] {
        &["PutRecordBatch", "PutRecord"]
    }

    fn target(&self, backend: &Backend, arn: Arn<'_>) -> Option<Arc<PolicyTarget>> {
        let name = arn.resource.strip_prefix("deliverystream/")?;
        Some(backend.catalog.resource_at::<DeliveryStream>(arn, name)?.target(arn))
    }

    fn accept<'a>(
        &'a self,
        backend: &'a Backend,
        transfer: MessageTransfer<'a>,
    ) -> TransferFuture<'a> {
        Box::pin(inlet::accept(backend, &self.totals, transfer))
    }

    fn add_workers(&self, backend: &Backend, all: &mut Workers) {
        workers::add(self, backend, all);
    }

    fn sample<'a>(&'a self, backend: &'a Backend, _: &'a mut Gauges) -> BoxFuture<'a, ()> {
        Box::pin(meters::sample(backend))
    }

    fn collect<'a>(&'a self, backend: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        Box::pin(async { self.totals.collect(backend, page) })
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        let message = error::quota_reached(exceeded.limit, "delivery streams");
        ApiError::new(&specs::LIMIT_EXCEEDED, message)
    }
}
