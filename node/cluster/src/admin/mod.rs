//! The admin listener, which serves health, metrics and status over HTTP.

use std::sync::{Arc, OnceLock};

use axum::extract::State;
use axum::http::header::CONTENT_TYPE;
use axum::http::{StatusCode, Uri};
use axum::response::IntoResponse;
use axum::{Extension, Json};
use futures::future::BoxFuture;
use node_core::edge::http::{RequestGate, ShutdownSignals};
use node_core::metrics;
use node_core::routing::catalog::CatalogView;
use node_core::routing::local::{CallReceiver, NODE};
use node_core::routing::router::{self, Answerer, NodeQuestion, answer_as};
use node_core::routing::tier_location::TierLocationQuestion;
use node_core::service::RunningServices;
use raft::env::{Acceptor, ConnectionCaller, Listener, PortBudget};
use raft::peers::pb::{ServiceCall, ServiceMessage};
use raft::types::GroupId;
use tokio_util::sync::CancellationToken;

mod audit;
pub mod backup;
mod events;
mod load;
mod loss;
pub mod names;
mod placed;
mod port;
mod retry;
pub(crate) mod roles;
pub(crate) mod scrape;
mod sentences;
pub mod service;
pub mod status;
mod tier;
mod transfer;

pub use events::event_of;
pub use load::ReadLoad;
use port::AdminPort;
use scrape::MetricSources;
pub use scrape::{LoadSample, accounts_by_use};
pub use sentences::sentence;
use status::{NodeStatus, ReplicaPage};

use crate::placement::hold::RestoreHold;

/// Maximum connections from probes, Prometheus and operators.
const CONNECTIONS_MAX: usize = 128;

/// The state behind the admin listener's pages, and behind this node's answers to other nodes.
#[derive(Clone)]
pub struct AdminState {
    /// The parts of the node.
    pub node: MetricSources,
    router: Arc<router::Router>,
    hold: RestoreHold,
    catalog: Arc<OnceLock<Arc<CatalogView>>>,
    services: Arc<OnceLock<Arc<RunningServices>>>,
}

impl AdminState {
    /// Creates the state for a node that has not joined a cluster yet.
    pub(crate) fn new(
        node: MetricSources,
        router: Arc<router::Router>,
        hold: RestoreHold,
    ) -> AdminState {
        AdminState { node, router, hold, catalog: Arc::default(), services: Arc::default() }
    }

    /// Supplies the catalog and the services once the node has joined.
    pub(crate) fn set_joined(&self, catalog: Arc<CatalogView>, services: Arc<RunningServices>) {
        // Set once, when the node joins a cluster.
        let _ = self.catalog.set(catalog);
        let _ = self.services.set(services);
    }
}

impl Answerer for AdminState {
    const SERVICE: &'static str = NODE;
    const IS_WORTH_CONNECTING: bool = true;
}

impl CallReceiver for AdminState {
    fn answer(&self, _: GroupId, call: ServiceCall) -> BoxFuture<'_, Option<ServiceMessage>> {
        Box::pin(async move {
            let message = call.message?;
            match str::from_utf8(&message.head).ok()? {
                ReplicaPage::NAME => answer_as::<ReplicaPage>(self, message).await,
                pb::EventsRequest::NAME => answer_as::<pb::EventsRequest>(self, message).await,
                ReadLoad::NAME => answer_as::<ReadLoad>(self, message).await,
                pb::AcceptLossRequest::NAME => {
                    answer_as::<pb::AcceptLossRequest>(self, message).await
                }
                TierLocationQuestion::NAME => {
                    answer_as::<TierLocationQuestion>(&self.node.groups, message).await
                }
                _ => None,
            }
        })
    }
}

/// Serves until `end`. With `open_metrics`, reading metrics needs no certificate.
///
/// # Errors
/// Never fails.
pub async fn serve(
    admin: AdminState,
    listener: Box<dyn Listener>,
    memory_limit_bytes: Option<u64>,
    gate: RequestGate,
    open_metrics: bool,
    end: CancellationToken,
) -> anyhow::Result<()> {
    let acceptor = Acceptor::new(listener, PortBudget::new(CONNECTIONS_MAX, memory_limit_bytes));
    let port = Arc::new(AdminPort::new(admin, gate, open_metrics));
    let stop = ShutdownSignals { drain: end.clone(), end: end.clone() };
    while let Some(accepted) = end.run_until_cancelled(acceptor.accept()).await {
        tokio::spawn(port.clone().converse(accepted, stop.clone()));
    }
    Ok(())
}

async fn live() -> &'static str {
    "live\n"
}

/// Unauthenticated callers do not get the reason, because it names other nodes.
async fn ready(
    State(admin): State<AdminState>,
    Extension(caller): Extension<ConnectionCaller>,
) -> (StatusCode, String) {
    let readiness = &admin.node.readiness;
    let code = if readiness.is_ready() { StatusCode::OK } else { StatusCode::SERVICE_UNAVAILABLE };
    let text = match caller {
        ConnectionCaller::Unauthenticated if readiness.is_ready() => "ready\n".to_owned(),
        ConnectionCaller::Unauthenticated => "not ready\n".to_owned(),
        ConnectionCaller::Unrestricted | ConnectionCaller::Certified(_) => readiness.text(),
    };
    (code, text)
}

async fn all_metrics(State(admin): State<AdminState>) -> impl IntoResponse {
    let catalog = admin.catalog.get().map(|catalog| &**catalog);
    let mut page = admin.node.all(catalog).await;
    if let Some(services) = admin.services.get() {
        services.collect(&mut page).await;
    }
    ([(CONTENT_TYPE, metrics::CONTENT_TYPE)], page.render())
}

async fn metrics_of_groups(State(admin): State<AdminState>) -> impl IntoResponse {
    let catalog = admin.catalog.get().map(|catalog| &**catalog);
    let page = admin.node.of_groups(catalog).await;
    ([(CONTENT_TYPE, metrics::CONTENT_TYPE)], page.render())
}

async fn node_status(
    State(admin): State<AdminState>,
    uri: Uri,
) -> Result<Json<NodeStatus>, (StatusCode, String)> {
    let page = uri.query().unwrap_or_default().parse();
    let page = page.map_err(|reason| (StatusCode::BAD_REQUEST, reason))?;
    Ok(Json(status::of_node(&admin, admin.catalog.get(), page).await))
}

async fn cluster_status(
    State(admin): State<AdminState>,
) -> Result<Json<pb::ClusterStatus>, (StatusCode, &'static str)> {
    let status = status::of_cluster(&admin.router, admin.catalog.get().map(Arc::as_ref)).await;
    let status = status.ok_or((StatusCode::SERVICE_UNAVAILABLE, status::TIMED_OUT))?;
    Ok(Json(pb::ClusterStatus { restore: admin.hold.name().to_owned(), ..status }))
}

/// The admin protocol (`proto/admin.proto`).
#[allow(unreachable_pub, clippy::all)] // It is documented where it is declared.
pub mod pb {
    tonic::include_proto!("millrace.admin.v1");
}
