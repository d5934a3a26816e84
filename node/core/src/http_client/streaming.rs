//! An HTTP client that streams request and response bodies of any size.
//!
//! The ordinary client holds whole bodies in memory, which does not suit large objects. This one
//! may connect to private addresses, so use it only for servers that the operator has chosen.

use std::sync::Arc;
use std::time::Duration;

use api_wire::error::{self, ApiError};
use api_wire::protocol::Body;
use futures::future::BoxFuture;
use http::{Request, Response};
use http_body_util::BodyExt;
use hyper::body::Incoming;
use raft::env::Net;

use super::{ClientTlsOptions, HttpConnector, Pool, pool, reason};

/// How long a response's body may pause.
const PAUSE_TIMEOUT: Duration = Duration::from_secs(30);

/// An HTTP/1.1 client with a connection pool. It trusts the machine's CAs.
#[derive(Clone, Debug)]
pub struct StreamingClient(Pool<HttpConnector, Body>);

impl StreamingClient {
    /// A client that may connect to any address.
    pub fn new(net: Arc<dyn Net>) -> StreamingClient {
        StreamingClient(pool().build(HttpConnector::new(net, true, ClientTlsOptions::default())))
    }

    /// Sends a request and waits for the response's head, without a timeout. The response's body
    /// fails with `ServiceUnavailable` if it breaks off or stalls.
    ///
    /// # Errors
    /// If there is no response, with a human-readable reason.
    pub fn send(&self, request: Request<Body>) -> BoxFuture<'_, Result<Response<Body>, String>> {
        Box::pin(async move {
            let response = self.0.request(request).await.map_err(|error| reason(&error))?;
            Ok(response.map(|body| Body::Stream(Box::pin(futures::stream::try_unfold(body, next)))))
        })
    }
}

async fn next(mut body: Incoming) -> Result<Option<(bytes::Bytes, Incoming)>, ApiError> {
    match tokio::time::timeout(PAUSE_TIMEOUT, body.frame()).await {
        Ok(Some(Ok(frame))) => Ok(Some((frame.into_data().unwrap_or_default(), body))),
        Ok(None) => Ok(None),
        Ok(Some(Err(_))) | Err(_) => Err(error::service_unavailable()),
    }
}
