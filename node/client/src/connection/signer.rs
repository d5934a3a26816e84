//! Signs requests with AWS Signature Version 4.

use std::sync::Arc;

use api_wire::signature::{RequestSigner, SignedFor, payload_hash};
use bytes::Bytes;
use http::Request;
use raft::env::Clock;

/// If a request has this header, its value is signed in place of the body's hash.
pub(super) const PAYLOAD_HEADER: &str = "x-amz-content-sha256";

pub(super) struct ClientSigner {
    pub(super) credentials: RequestSigner,
    pub(super) region: String,
    pub(super) clock: Arc<dyn Clock>,
    /// A body that is sent many times, and its hash.
    pub(super) repeated: Option<(Bytes, String)>,
}

impl ClientSigner {
    /// Adds the headers of a signature over the body and all other headers, `host` among them.
    pub(super) fn sign(
        &mut self,
        service: &str,
        request: &mut Request<Bytes>,
    ) -> anyhow::Result<()> {
        let hash = match (request.headers().get(PAYLOAD_HEADER), &self.repeated) {
            (Some(value), _) => value.to_str()?.to_owned(),
            (None, Some((body, hash))) if body == request.body() => hash.clone(),
            (None, _) => payload_hash(request.body()),
        };
        if service == "s3" {
            request.headers_mut().insert(PAYLOAD_HEADER, hash.parse()?);
        }
        let now_ms = self.clock.now().0;
        let signed_for = SignedFor { region: &self.region, service, payload_hash: &hash, now_ms };
        Ok(self.credentials.sign(request, signed_for)?)
    }
}
