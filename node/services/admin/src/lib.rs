//! The admin calls and the web console. The README has the map and the invariants.

use api_wire::error::ApiError;
use futures::future::BoxFuture;
use http::request::Parts;
use node_core::service::{Backend, PendingResponse, Service};
use node_s3::{GatewayObjects, S3Config};
use raft::command::catalog::{QuotaExceeded, ResourceKey};
use raft::peers::pb::ServiceMessage;
use raft::types::GroupId;

mod backwards;
mod buckets;
mod cluster;
mod console;
mod events;
mod handle;
mod matcher;
mod origin;
mod overview;
mod parked;
mod peek;
mod permissions;
mod questions;
mod queues;
mod resources;
mod scans;
mod selection;
mod session;
mod streams;
mod topics;
mod usage;

pub use console::{CONSOLE_PATH, SingleSignOn};

type Context<'a> = node_core::service::HandlerContext<'a, AdminService>;

/// The service's settings.
#[derive(Clone, Debug, Default)]
pub struct AdminConfig {
    /// Whether the node is part of `millrace dev`.
    pub is_dev: bool,
    /// Leaves peeks out of the audit trail. Those of `dev --demo` would bury all other events.
    pub omits_peeks: bool,
    /// Without it, the console signs in only with access keys.
    pub sso: Option<SingleSignOn>,
}

/// The service.
pub struct AdminService {
    cluster: cluster::ClusterCache,
    config: AdminConfig,
    viewers: overview::OverviewCalls,
    backend: Backend,
    parked_rows: parked::ParkedRows,
    scans: scans::ScanLimiter,
    objects: GatewayObjects,
}

impl AdminService {
    /// Creates the service.
    pub fn new(backend: &Backend, config: &AdminConfig, s3: &S3Config) -> AdminService {
        AdminService {
            cluster: cluster::ClusterCache::default(),
            config: config.clone(),
            viewers: overview::OverviewCalls::default(),
            backend: backend.clone(),
            parked_rows: parked::ParkedRows::default(),
            scans: scans::ScanLimiter::new(),
            objects: GatewayObjects::new(backend, s3),
        }
    }
}

node_core::handlers! {
    AdminService serves api_admin;
    GetSession => session::get_session,
    GetCluster => cluster::get_cluster,
    GetClusterUsage => usage::get_cluster_usage,
    ListEvents => events::list_events,
    AssignBucket => buckets::assign_bucket,

    GetOverview => overview::get_overview,

    PeekMessages => peek::peek_messages,
    DiagnoseQueue => queues::diagnose_queue,
    SummarizeDeadLetters => queues::summarize_dead_letters,

    RedriveMessages => selection::redrive_messages,
    DeleteMessages => selection::delete_messages,
    ReleaseMessages => selection::release_messages,

    InspectTopic => topics::inspect_topic,
    TestFilters => topics::test_filters,
    InspectStream => streams::inspect_stream,
}

impl Service for AdminService {
    /// These reads return no message. They stay out of the journal, because the console polls them,
    /// and they work while the catalog has no leader. Peeks join them only with `omits_peeks`.
    fn data_operations(&self) -> &'static [&'static str] {
        let all = &[
            "PeekMessages",
            "GetOverview",
            "GetCluster",
            "GetClusterUsage",
            "GetSession",
            "ListEvents",
            "DiagnoseQueue",
            "InspectTopic",
            "InspectStream",
            "SummarizeDeadLetters",
            "TestFilters",
        ];
        if self.config.omits_peeks { all } else { &all[1..] }
    }

    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        api_admin::invalid(format!("The bucket would exceed a limit of {}.", exceeded.limit))
    }

    fn answer_node(
        &self,
        _: GroupId,
        request: ServiceMessage,
    ) -> BoxFuture<'_, Option<ServiceMessage>> {
        Box::pin(questions::answer(self, request))
    }

    fn route<'a>(&'a self, _: &'a Backend, head: &'a Parts) -> Option<PendingResponse<'a>> {
        let response = console::serve(head, self.config.sso.as_ref())?;
        Some(Box::pin(std::future::ready(response)))
    }
}
