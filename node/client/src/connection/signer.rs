//! Signs requests with AWS Signature Version 4.

use std::sync::Arc;
use std::time::{Duration, UNIX_EPOCH};

use aws_credential_types::Credentials;
use aws_sigv4::http_request::{
    PayloadChecksumKind, SignableBody, SignableRequest, SigningSettings, sign,
};
use aws_sigv4::sign::v4::SigningParams;
use bytes::Bytes;
use http::Request;
use raft::env::Clock;

/// If a request has this header, its value is signed in place of the body's hash.
pub(super) const PAYLOAD_HEADER: &str = "x-amz-content-sha256";

pub(super) struct Signer {
    pub(super) credentials: Credentials,
    pub(super) region: String,
    pub(super) clock: Arc<dyn Clock>,
}

impl Signer {
    /// Adds the headers of a signature over the body and all other headers, `host` among them.
    pub(super) fn sign(&self, service: &str, request: &mut Request<Bytes>) -> anyhow::Result<()> {
        let identity = self.credentials.clone().into();
        let mut settings = SigningSettings::default();
        if service == "s3" {
            settings.payload_checksum_kind = PayloadChecksumKind::XAmzSha256;
        }
        let params = SigningParams::builder()
            .identity(&identity)
            .region(&self.region)
            .name(service)
            .time(UNIX_EPOCH + Duration::from_millis(self.clock.now().0))
            .settings(settings)
            .build()?;
        let headers = request.headers().iter();
        let headers = headers.map(|(name, value)| Ok((name.as_str(), value.to_str()?)));
        let signable = SignableRequest::new(
            request.method().as_str(),
            request.uri().to_string(),
            headers.collect::<anyhow::Result<Vec<_>>>()?.into_iter(),
            match request.headers().get(PAYLOAD_HEADER) {
                Some(value) => SignableBody::Precomputed(value.to_str()?.to_owned()),
                None => SignableBody::Bytes(request.body()),
            },
        )?;
        let (signature, _) = sign(signable, &params.into())?.into_parts();
        signature.apply_to_request_http1x(request);
        Ok(())
    }
}
