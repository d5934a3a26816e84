//! Serves the console's files, which are built into the binary. They are public and hold no data.

use std::sync::LazyLock;

use api_wire::protocol::Body;
use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use bytes::Bytes;
use http::request::Parts;
use http::{Method, Response, StatusCode, header};
use ring::digest::{SHA256, digest};
use serde::Serialize;

/// Where the API port serves the console. No bucket or account can have this name.
pub const CONSOLE_PATH: &str = "/_millrace/console/";

/// The provider at which the console's users sign in. Anyone can read this, as `sso.json`.
#[derive(Clone, Debug, Serialize)]
pub struct SingleSignOn {
    /// An HTTPS URL whose host has only characters that are safe in a header.
    pub issuer: String,
    /// The id of a public client, which has no secret.
    pub client_id: String,
    /// The ARNs of the roles to choose from.
    pub roles: Vec<String>,
}

const PAGE: &[u8] = include_bytes!("../../../console/dist/index.html");
const SCRIPT: &[u8] = include_bytes!("../../../console/dist/console.js");
const PLAYER: &[u8] = include_bytes!("../../../console/dist/hls.js");
const STYLES: &[u8] = include_bytes!("../../../console/dist/console.css");
const ICON: &[u8] = include_bytes!("../../../console/dist/icon.svg");

/// The name, type and content of each file.
const FILES: [(&str, &str, &[u8]); 5] = [
    ("", "text/html; charset=utf-8", PAGE),
    ("console.js", "text/javascript; charset=utf-8", SCRIPT),
    ("hls.js", "text/javascript; charset=utf-8", PLAYER),
    ("console.css", "text/css; charset=utf-8", STYLES),
    ("icon.svg", "image/svg+xml", ICON),
];

static ETAGS: LazyLock<[String; FILES.len()]> =
    LazyLock::new(|| FILES.map(|(_, _, content)| format!("\"{}\"", sha256(content))));

/// Scripts are named by their hashes, because `'self'` would include every object in S3.
static POLICY: LazyLock<String> = LazyLock::new(|| {
    format!(
        "default-src 'none'; script-src 'sha256-{}' 'sha256-{}'; style-src 'self'; \
         img-src 'self'; media-src blob:; frame-ancestors 'none'; \
         base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'",
        sha256(SCRIPT),
        sha256(PLAYER)
    )
});

/// The response, if the request is for the console.
pub(crate) fn serve(head: &Parts, sso: Option<&SingleSignOn>) -> Option<Response<Body>> {
    if head.method != Method::GET && head.method != Method::HEAD {
        return None;
    }
    let (path, response) = (head.uri.path(), Response::builder());
    if path == CONSOLE_PATH.trim_end_matches('/') || is_page_request(head) {
        let response = response.status(StatusCode::FOUND).header(header::LOCATION, CONSOLE_PATH);
        return response.body(Body::default()).ok();
    }
    let name = path.strip_prefix(CONSOLE_PATH)?;
    let response = response
        .header(header::CACHE_CONTROL, "no-cache")
        .header(header::CONTENT_SECURITY_POLICY, policy(sso))
        .header(header::X_CONTENT_TYPE_OPTIONS, "nosniff");
    if name == "sso.json" {
        let body = Body::Whole(serde_json::to_vec(&sso).ok()?.into());
        return response.header(header::CONTENT_TYPE, "application/json").body(body).ok();
    }
    let Some(index) = FILES.iter().position(|(file, ..)| *file == name) else {
        return response.status(StatusCode::NOT_FOUND).body(Body::default()).ok();
    };
    let ((_, content_type, content), etag) = (FILES[index], ETAGS[index].as_str());
    let response = response
        .header(header::CONTENT_TYPE, content_type)
        .header(header::ETAG, etag)
        // The edge recognises the console's own GET requests by their referrer.
        .header(header::REFERRER_POLICY, "same-origin")
        .header("cross-origin-opener-policy", "same-origin");
    if contains(head, header::IF_NONE_MATCH, etag) {
        response.status(StatusCode::NOT_MODIFIED).body(Body::default()).ok()
    } else {
        response.body(Body::Whole(Bytes::from_static(content))).ok()
    }
}

/// The page may call its own node, and the origin of the provider. The issuer's path would be too
/// narrow, because Entra's token endpoint is outside it.
fn policy(sso: Option<&SingleSignOn>) -> String {
    let host = sso.and_then(|sso| sso.issuer.split('/').nth(2));
    let provider = host.map(|host| format!(" https://{host}")).unwrap_or_default();
    format!("{}; connect-src 'self'{provider}", *POLICY)
}

/// Whether a person has opened the bare endpoint in a browser.
fn is_page_request(head: &Parts) -> bool {
    head.uri.path_and_query().is_some_and(|target| target == "/")
        && !head.headers.contains_key(header::AUTHORIZATION)
        && contains(head, header::ACCEPT, "text/html")
}

fn contains(head: &Parts, name: header::HeaderName, part: &str) -> bool {
    let value = head.headers.get(name).and_then(|value| value.to_str().ok());
    value.is_some_and(|value| value.contains(part))
}

fn sha256(content: &[u8]) -> String {
    BASE64_STANDARD.encode(digest(&SHA256, content))
}
