//! Signs requests in their headers. It keeps the derived key, so a request costs two short hashes.

use http::header::{AUTHORIZATION, InvalidHeaderValue};
use http::{HeaderMap, HeaderName, HeaderValue, Request};

use super::verify::{TIME_FORMAT, string_to_sign};
use super::{SignedHead, SigningKey, TOKEN_HEADER};
use crate::sigv4::ALGORITHM;
use crate::timestamp::utc;

const DATE_HEADER: HeaderName = HeaderName::from_static("x-amz-date");
/// Proxies may change these, so AWS's SDKs do not sign them.
const UNSIGNED: [&str; 4] = ["authorization", "transfer-encoding", "user-agent", "x-amzn-trace-id"];

/// An access key that signs requests.
pub struct RequestSigner {
    access_key_id: String,
    secret: String,
    token: Option<String>,
    /// The scope of the last request, and its key.
    derived: Option<(String, SigningKey)>,
}

/// What a signature covers besides the request's head.
pub struct SignedFor<'a> {
    /// Such as `us-east-1`.
    pub region: &'a str,
    /// The service's signing name.
    pub service: &'a str,
    /// See [`payload_hash`](super::payload_hash). It may also be a placeholder.
    pub payload_hash: &'a str,
    /// The time in milliseconds since the epoch.
    pub now_ms: u64,
}

impl RequestSigner {
    /// `token` is set if the key belongs to a session.
    pub fn new(access_key_id: String, secret: String, token: Option<String>) -> RequestSigner {
        RequestSigner { access_key_id, secret, token, derived: None }
    }

    /// Adds the headers of a signature. The request must have the header `host`.
    ///
    /// # Errors
    /// If the key id, the token or the scope has a character that no header may have.
    pub fn sign<B>(
        &mut self,
        request: &mut Request<B>,
        SignedFor { region, service, payload_hash, now_ms }: SignedFor<'_>,
    ) -> Result<(), InvalidHeaderValue> {
        let time = utc(now_ms).format(TIME_FORMAT).to_string();
        request.headers_mut().insert(DATE_HEADER, HeaderValue::from_str(&time)?);
        if let Some(token) = &self.token {
            request.headers_mut().insert(TOKEN_HEADER, secret_value(token)?);
        }
        let names = signed_names(request.headers());
        let head = SignedHead {
            method: request.method().as_str(),
            authority: None,
            path: request.uri().path(),
            query: request.uri().query().unwrap_or_default(),
            headers: request.headers(),
            normalizes_path: service != "s3",
        };
        let scope = [&time[..8], region, service, "aws4_request"].join("/");
        let text = string_to_sign(&time, &scope, &head.canonical(&names, &[], payload_hash));
        let signature = self.key(&scope).sign(&text);
        let value = format!(
            "{ALGORITHM} Credential={}/{scope}, SignedHeaders={names}, Signature={signature}",
            self.access_key_id
        );
        request.headers_mut().insert(AUTHORIZATION, secret_value(&value)?);
        Ok(())
    }

    fn key(&mut self, scope: &str) -> &SigningKey {
        self.derived.take_if(|(known, _)| known.as_str() != scope);
        let derive = || (scope.to_owned(), SigningKey::derive(&self.secret, scope));
        &self.derived.get_or_insert_with(derive).1
    }
}

fn signed_names(headers: &HeaderMap) -> String {
    let mut names = Vec::from_iter(headers.keys().map(HeaderName::as_str));
    names.retain(|name| !UNSIGNED.contains(name));
    names.sort_unstable();
    names.join(";")
}

/// A value that `Debug` does not show.
fn secret_value(text: &str) -> Result<HeaderValue, InvalidHeaderValue> {
    let mut value = HeaderValue::from_str(text)?;
    value.set_sensitive(true);
    Ok(value)
}
