//! The signed URL in `Code.Location`. Any node serves it for ten minutes, without credentials.
//!
//! A download counts towards the memory of the code's account, like a reply to one of its calls.
//! So slow readers take no slots, and leave room for other accounts.

use std::sync::Arc;

use api_wire::error::{ApiError, service_unavailable};
use api_wire::protocol::Body;
use bytes::Bytes;
use futures::stream::{self, StreamExt};
use http::header::{CONTENT_LENGTH, CONTENT_TYPE};
use http::request::Parts;
use http::{Method, Response, StatusCode};
use node_core::routing::catalog::ResourceView;
use node_core::service::{Backend, PendingResponse, ServiceRequest};
use node_shared::code::{CodeFile, PIECE_BYTES, SECRET, key, read};
use raft::command::catalog::ResourceKey;
use raft::env::{ConnectionMeter, MemoryCharge, MemoryShare};
use ring::hmac;

use crate::function::FunctionRecord;

/// No bucket can have this name.
const PATH: &str = "/_function-code/";
const VALID_MS: u64 = 10 * 60 * 1_000;
/// A download reads the next piece while the end of the last one is being written.
const HELD_BYTES_MAX: u64 = 2 * PIECE_BYTES;

/// A piece keeps its download's charge until it is written.
struct Piece {
    bytes: Bytes,
    _charge: Arc<MemoryCharge>,
}

impl AsRef<[u8]> for Piece {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

pub(crate) fn url(
    request: &ServiceRequest<'_>,
    function: &ResourceKey,
    id: &str,
) -> Result<String, ApiError> {
    let (backend, key) = (request.backend, key(function, id));
    let secret = backend.catalog.local_resource(&key).and_then(|zip| secret(&zip));
    let (secret, now) = secret.zip(backend.env.clock.stamp()).ok_or_else(service_unavailable)?;
    let expires = (now.0 + VALID_MS).to_string();
    let signature = hex::encode(hmac::sign(&secret, expires.as_bytes()));
    // The endpoint may end with the operation's own path.
    let endpoint = request.endpoint()?.to_string();
    let base = endpoint.split("/2015-03-31/").next().unwrap_or_default();
    let base = base.split("/2018-10-31/").next().unwrap_or_default();
    Ok(format!("{base}{PATH}{key}/{expires}/{signature}"))
}

pub(crate) fn route<'a>(backend: &'a Backend, head: &'a Parts) -> Option<PendingResponse<'a>> {
    let path = head.uri.path().strip_prefix(PATH).filter(|_| head.method == Method::GET)?;
    Some(Box::pin(async move {
        download(backend, head, path).await.unwrap_or_else(|status| {
            if status == StatusCode::FORBIDDEN {
                backend.access.record_invalid_token("lambda", "DownloadFunctionCode", head);
            }
            let mut response = Response::default();
            *response.status_mut() = status;
            response
        })
    }))
}

async fn download(
    backend: &Backend,
    head: &Parts,
    path: &str,
) -> Result<Response<Body>, StatusCode> {
    let (denied, unavailable) = (StatusCode::FORBIDDEN, StatusCode::SERVICE_UNAVAILABLE);
    let [account, region, id, expires, signature] = Vec::from_iter(path.split('/'))[..] else {
        return Err(denied);
    };
    let (account, region) = (account.to_owned(), region.to_owned());
    let key = key(&ResourceKey { account, region, ..ResourceKey::default() }, id);
    let zip =
        backend.catalog.resource::<CodeFile<FunctionRecord>>(&key, backend.limits.timeout).await;
    let zip = zip.map_err(|_| unavailable)?.ok_or(denied)?;
    let now = backend.env.clock.stamp().ok_or(unavailable)?;
    if !is_valid(&secret(&zip).ok_or(denied)?, expires, signature, now.0) {
        return Err(denied);
    }
    let charge = Arc::new(charge(head, &key.account, zip.bytes).ok_or(unavailable)?);
    let backend = backend.clone();
    let pieces = stream::iter((0..zip.bytes).step_by(PIECE_BYTES as usize)).then(move |offset| {
        let (backend, key, _charge) = (backend.clone(), key.clone(), charge.clone());
        async move {
            let read = read::<FunctionRecord>(&backend, &key, &key.name, offset).await;
            read.map(|bytes| Bytes::from_owner(Piece { bytes, _charge }))
        }
    });
    let response = Response::builder().header(CONTENT_TYPE, "application/zip");
    let response = response.header(CONTENT_LENGTH, zip.bytes);
    response.body(Body::Stream(pieces.boxed())).map_err(|_| unavailable)
}

/// `None` if the account has no room on this node.
fn charge(head: &Parts, account: &str, file_bytes: u64) -> Option<MemoryCharge> {
    let connection = head.extensions.get::<ConnectionMeter>()?;
    connection.verify(account, &mut MemoryShare::default()).then_some(())?;
    connection.charge_reply(file_bytes.min(HELD_BYTES_MAX) as usize)
}

fn is_valid(secret: &hmac::Key, expires: &str, signature: &str, now_ms: u64) -> bool {
    hmac::verify(secret, expires.as_bytes(), &hex::decode(signature).unwrap_or_default()).is_ok()
        && expires.parse().is_ok_and(|expires_ms: u64| now_ms < expires_ms)
}

fn secret(zip: &ResourceView<CodeFile<FunctionRecord>>) -> Option<hmac::Key> {
    Some(hmac::Key::new(hmac::HMAC_SHA256, zip.record.attributes.get(SECRET)?.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_url_expires_and_cannot_be_extended() {
        let secret = hmac::Key::new(hmac::HMAC_SHA256, b"secret");
        let signature = hex::encode(hmac::sign(&secret, b"500"));
        assert!(is_valid(&secret, "500", &signature, 499));
        assert!(!is_valid(&secret, "500", &signature, 500));
        assert!(!is_valid(&secret, "600", &signature, 500));
    }
}
