//! The admin calls and the web console. The README has the map and the invariants.

use futures::future::BoxFuture;
use http::request::Parts;
use node_core::service::{Backend, Responding, Service};
use raft::peers::pb::ServiceMessage;
use raft::types::GroupId;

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

pub use console::CONSOLE_PATH;

type Context<'a> = node_core::service::Context<'a, Admin>;

/// The service's settings.
#[derive(Clone, Copy, Debug, Default)]
pub struct AdminConfig {
    /// Whether the node is part of `millrace dev`.
    pub is_dev: bool,
}

/// The service.
pub struct Admin {
    cluster: cluster::Cache,
    config: AdminConfig,
    viewers: overview::Viewers,
    backend: Backend,
    parked_rows: parked::ParkedRows,
    scans: scans::Scans,
}

impl Admin {
    /// Creates the service.
    pub fn new(backend: &Backend, config: AdminConfig) -> Admin {
        Admin {
            cluster: cluster::Cache::default(),
            config,
            viewers: overview::Viewers::default(),
            backend: backend.clone(),
            parked_rows: parked::ParkedRows::default(),
            scans: scans::Scans::new(),
        }
    }
}

node_core::handlers! {
    Admin serves api_admin;
    GetSession => session::get_session,
    GetCluster => cluster::get_cluster,
    ListEvents => events::list_events,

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

impl Service for Admin {
    /// These reads return no message. They stay out of the journal, because the console polls them,
    /// and they work while the catalog has no leader.
    fn data_operations(&self) -> &'static [&'static str] {
        &[
            "GetOverview",
            "GetCluster",
            "GetSession",
            "ListEvents",
            "DiagnoseQueue",
            "InspectTopic",
            "InspectStream",
            "SummarizeDeadLetters",
            "TestFilters",
        ]
    }

    fn answer_node(
        &self,
        _: GroupId,
        asked: ServiceMessage,
    ) -> BoxFuture<'_, Option<ServiceMessage>> {
        Box::pin(questions::answer(self, asked))
    }

    fn route<'a>(&'a self, _: &'a Backend, head: &'a Parts) -> Option<Responding<'a>> {
        let response = console::serve(head)?;
        Some(Box::pin(std::future::ready(response)))
    }
}
