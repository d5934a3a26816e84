//! Access control for the admin listener.
//!
//! Kubernetes and load balancers probe health without a certificate, and get only yes or no. If the
//! node requires certificates, the other pages need a cluster certificate.

use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::http::{Request, Response, StatusCode};
use hyper::body::Incoming;
use hyper::service::Service;
use hyper_util::service::TowerToHyperService;
use node_core::edge::http::{self, Gate, Stop};
use raft::env::{Accepted, Caller, Net};

/// Time allowed for a client to send its first byte and present its certificate.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(5);
const HEALTH: &str = "/health/";
const METRICS: &str = "/metrics";
/// The response body for a caller without a certificate.
pub(super) const CERTIFICATE_NEEDED: &str =
    "this requires a cluster certificate: use https:// and a client certificate\n";

/// State shared by all connections.
pub(super) struct Port {
    pub(super) net: Arc<dyn Net>,
    pub(super) routes: Router,
    pub(super) gate: Gate,
    /// Whether `/metrics` is served without a certificate.
    pub(super) open_metrics: bool,
}

impl Port {
    /// Serves a connection until it ends.
    pub(super) async fn converse(self: Arc<Self>, accepted: Accepted, stop: Stop) {
        let identifying = accepted.identified(&*self.net, HANDSHAKE_TIMEOUT);
        let accepted = match stop.end.run_until_cancelled(identifying).await {
            Some(Ok(accepted)) => accepted,
            Some(Err(error)) => {
                tracing::debug!(%error, "a connection to the admin listener was rejected");
                return;
            }
            None => return,
        };
        let caller = accepted.caller().clone();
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
            async move {
                match answer {
                    Ok(answer) => answer.await.unwrap_or_else(|never| match never {}),
                    Err(reason) => rejection(reason),
                }
            }
        };
        http::converse(accepted, stop, service).await;
    }

    fn may_see(&self, caller: &Caller, path: &str) -> bool {
        !matches!(caller, Caller::Unauthenticated)
            || path.starts_with(HEALTH)
            || self.open_metrics && path.starts_with(METRICS)
    }
}

fn rejection(reason: String) -> Response<Body> {
    let mut rejection = Response::new(Body::from(reason));
    *rejection.status_mut() = StatusCode::FORBIDDEN;
    rejection
}
