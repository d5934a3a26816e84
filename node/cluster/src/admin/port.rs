//! Access control for the admin listener.
//!
//! Kubernetes and load balancers probe health without a certificate, and get only yes or no. If the
//! node requires certificates, the other pages need the role that `roles.rs` gives them.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::http::{Request, Response, StatusCode};
use hyper::body::Incoming;
use hyper::service::Service;
use hyper_util::service::TowerToHyperService;
use node_core::edge::http::{self, RequestGate, ShutdownSignals};
use raft::env::tls::CertificateRole;
use raft::env::{AcceptedConnection, ConnectionCaller, ConnectionMeter, Net};

use super::{AdminState, roles};

/// Time allowed for a client to send its first byte and present its certificate.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(5);
/// The response body for a caller without a certificate.
pub(super) const CERTIFICATE_NEEDED: &str =
    "this page needs a certificate with the role view: use https:// and a client certificate\n";

/// State shared by all connections.
pub(super) struct AdminPort {
    net: Arc<dyn Net>,
    routes: Router,
    /// The paths that are not open to anyone.
    roles: BTreeMap<&'static str, CertificateRole>,
    gate: RequestGate,
}

impl AdminPort {
    pub(super) fn new(admin: AdminState, gate: RequestGate, open_metrics: bool) -> AdminPort {
        let (mut routes, mut roles) = (Router::new(), BTreeMap::new());
        for (path, role, handler) in roles::pages(open_metrics) {
            routes = routes.route(path, handler);
            roles.extend(role.map(|role| (path, role)));
        }
        AdminPort { net: admin.node.env.net.clone(), routes: routes.with_state(admin), roles, gate }
    }

    /// Serves a connection until it ends.
    pub(super) async fn converse(
        self: Arc<Self>,
        accepted: AcceptedConnection,
        stop: ShutdownSignals,
    ) {
        let identifying = accepted.identified(&*self.net, HANDSHAKE_TIMEOUT);
        let accepted = match stop.end.run_until_cancelled(identifying).await {
            Some(Ok(accepted)) => accepted,
            Some(Err(error)) => {
                tracing::debug!(%error, "a connection to the admin listener was rejected");
                return;
            }
            None => return,
        };
        let (caller, connection) = (accepted.caller().clone(), accepted.connection().clone());
        let routes = TowerToHyperService::new(self.routes.clone());
        let service = move |request: Request<Incoming>| {
            let (mut head, body) = request.into_parts();
            let checked = match self.gate.check(&head) {
                Err(error) => Err(format!("{}\n", error.message())),
                Ok(()) if self.may_see(&caller, head.uri.path()) => Ok(()),
                Ok(()) => Err(CERTIFICATE_NEEDED.to_owned()),
            };
            head.extensions.insert(caller.clone());
            let answer = checked.map(|()| routes.call(Request::from_parts(head, body)));
            let connection = connection.clone();
            async move {
                match answer {
                    Ok(answer) => {
                        charge_page(
                            answer.await.unwrap_or_else(|never| match never {}),
                            &connection,
                        )
                        .await
                    }
                    Err(reason) => rejection(reason),
                }
            }
        };
        http::converse(accepted, stop, service).await;
    }

    fn may_see(&self, caller: &ConnectionCaller, path: &str) -> bool {
        self.roles.get(path).is_none_or(|role| caller.has(*role))
    }
}

/// Counts a page until it is written. An open page of metrics can be large.
async fn charge_page(response: Response<Body>, connection: &ConnectionMeter) -> Response<Body> {
    let (mut head, body) = response.into_parts();
    let page = axum::body::to_bytes(body, usize::MAX).await.ok();
    let page = page.and_then(|page| http::charge_bytes(page, connection));
    if page.is_none() {
        head.status = StatusCode::SERVICE_UNAVAILABLE;
        head.headers.clear();
    }
    Response::from_parts(head, page.map(Body::from).unwrap_or_default())
}

fn rejection(reason: String) -> Response<Body> {
    let mut rejection = Response::new(Body::from(reason));
    *rejection.status_mut() = StatusCode::FORBIDDEN;
    rejection
}
