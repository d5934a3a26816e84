//! The AWS API of a node that has not joined a cluster yet. Every request gets a "service
//! unavailable" error in its own protocol, so SDKs go elsewhere instead of waiting in the
//! listener's backlog. Connections are not kept alive, because the node may be ready for the next
//! request.

use std::sync::Arc;

use api_wire::error::{self, ApiError};
use api_wire::protocol::Body;
use http::{Request, Response};
use hyper::body::Incoming;
use raft::env::Env;
use tokio_util::sync::CancellationToken;

use super::http::{HttpPort, RequestGate, ShutdownSignals, cors, early, serve};
use crate::service::{ServiceRegistry, random_id};

/// Rejects every request on `port` for as long as the future is polled.
pub async fn reject(
    env: &Env,
    registry: &Arc<dyn ServiceRegistry>,
    port: &HttpPort,
    gate: &RequestGate,
) {
    let end = CancellationToken::new();
    let _end_with_this_future = end.clone().drop_guard();
    let stop = ShutdownSignals { drain: end.clone(), end };
    let service = || {
        let (env, registry, gate) = (env.clone(), registry.clone(), gate.clone());
        move |request| std::future::ready(answer(&env, &*registry, &gate, request))
    };
    serve(port, stop, service).await;
}

/// Rejects one request.
pub fn answer(
    env: &Env,
    registry: &dyn ServiceRegistry,
    gate: &RequestGate,
    request: Request<Incoming>,
) -> Response<Body> {
    let request_id = random_id(env).to_string();
    let (head, body) = request.into_parts();
    let fail = |error: ApiError| registry.framing_of(&head).fail(&error, &request_id);
    let mut response = match gate.check(&head) {
        Ok(()) => cors::preflight(&head, &request_id)
            .unwrap_or_else(|| fail(error::service_unavailable())),
        Err(error) => fail(error),
    };
    early::close(&mut response, head.version);
    early::drain(body);
    cors::add_cors_headers(&mut response, &head, gate);
    response
}
