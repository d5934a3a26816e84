//! Amazon CloudWatch Logs on a node. Clients write and read events, and other services append
//! theirs ([`node_shared::logs`]).

use std::sync::Arc;
use std::time::Duration;

use api_wire::error::ApiError;
use bytes::Bytes;
use futures::future::BoxFuture;
use node_core::metrics::MetricsPage;
use node_core::routing::catalog::CatalogView;
use node_core::service::{Backend, Service};
use raft::command::catalog::{QuotaExceeded, ResourceKey, ResourceType};
use raft::command::shard::ShardCommand;
use raft::machine::Machine;
use tokio::sync::Semaphore;

mod control;
mod events;
mod group;
mod permissions;
mod put;
mod scan;
mod streams;
mod tags;

use control::*;
use events::{filter_log_events, get_log_events};
use put::put_log_events;
use streams::{create_log_stream, delete_log_stream, describe_log_streams};
use tags::*;

node_core::declare_metrics! {
    /// The metrics of CloudWatch Logs.
    METRICS;

    GROUPS: Gauge One [] "millrace_log_groups" "Log groups in the cluster.";
}

/// The most scans at a time on a node. Others wait.
const SCANS_MAX: usize = 8;

type Context<'a> = node_core::service::HandlerContext<'a, LogsService>;
type Result<T> = std::result::Result<T, ApiError>;

/// The bounds of the groups that services create ([`node_shared::logs::AUTOMATIC`]). A group adopts
/// them at its first event.
#[derive(Clone, Copy, Debug)]
pub struct LogsConfig {
    /// How long such a group keeps events.
    pub retention: Duration,
    /// Such a group drops its oldest events beyond this size.
    pub group_bytes_max: u64,
}

impl Default for LogsConfig {
    fn default() -> LogsConfig {
        LogsConfig { retention: Duration::from_secs(7 * 24 * 60 * 60), group_bytes_max: 64 << 20 }
    }
}

/// The service.
pub struct LogsService {
    config: LogsConfig,
    scans: Arc<Semaphore>,
}

impl LogsService {
    /// Creates the service.
    pub fn new(config: LogsConfig) -> LogsService {
        LogsService { config, scans: Arc::new(Semaphore::new(SCANS_MAX)) }
    }
}

impl Service for LogsService {
    fn data_operations(&self) -> &'static [&'static str] {
        &["FilterLogEvents", "PutLogEvents"]
    }

    fn over_quota(&self, _key: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        api_logs::too_many_groups(exceeded.limit)
    }

    fn newer_settings(
        &self,
        catalog: &CatalogView,
        key: &ResourceKey,
        machine: &Machine,
    ) -> Option<Bytes> {
        if key.resource_type() != ResourceType::LogGroup {
            return None;
        }
        let known = machine.as_shard()?.config_version();
        catalog.read(|c| {
            let record = c.resource(key).filter(|record| record.version > known)?;
            Some(ShardCommand::encoded(group::configure(record, self.config)))
        })
    }

    fn collect<'a>(&'a self, backend: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        page.gauge(&GROUPS, [], backend.catalog.read(|c| c.all(ResourceType::LogGroup).count()));
        Box::pin(async {})
    }
}

api_logs::with_handlers!(node_core::handlers! { LogsService serves api_logs; });
