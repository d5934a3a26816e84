//! Serves the certificate for verifying signatures. It is a plain file, not an API operation.

use std::time::Duration;

use api_wire::protocol::Body;
use http::header::CONTENT_TYPE;
use http::request::Parts;
use http::{HeaderValue, Method, Response, StatusCode};
use node_core::service::{Backend, PendingResponse};

use crate::signing;

/// How long a node may take to learn of a newly created certificate.
const TIMEOUT: Duration = Duration::from_secs(2);

/// Handles a request if it is for a certificate.
pub(crate) fn certificate<'a>(
    backend: &'a Backend,
    head: &'a Parts,
) -> Option<PendingResponse<'a>> {
    let path = head.uri.path();
    if head.method != Method::GET || !signing::is_certificate(path) {
        return None;
    }
    Some(Box::pin(find(backend, path)))
}

async fn find(backend: &Backend, path: &str) -> Response<Body> {
    let mut found = signing::certificate(&backend.catalog, path);
    if found.is_none() && backend.catalog.catch_up(TIMEOUT).await.is_ok() {
        found = signing::certificate(&backend.catalog, path);
    }
    let mut response = Response::new(Body::default());
    match found {
        Some(certificate) => {
            let pem = HeaderValue::from_static("application/x-pem-file");
            response.headers_mut().insert(CONTENT_TYPE, pem);
            *response.body_mut() = Body::Whole(certificate.into());
        }
        None => *response.status_mut() = StatusCode::NOT_FOUND,
    }
    response
}
