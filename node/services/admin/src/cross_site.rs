//! Keeps web pages of other sites away from the admin calls and from Flink applications.

use std::net::IpAddr;

use api_admin::SERVICE;
use api_wire::error::{ACCESS_DENIED, ApiError};
use api_wire::protocol::{Body, Framing};
use http::header::{HOST, ORIGIN, USER_AGENT};
use http::request::Parts;
use http::{Response, Uri};
use node_core::access::Mode;
use node_core::service::{Backend, random_id};

/// Checks that a browser's request comes from a page that this node served. Other clients pass.
///
/// # Errors
/// If the page has another origin. Without `--auth enforce`, also if the host name could be an
/// attacker's, whose DNS server resolves it to this node (DNS rebinding).
pub fn check_origin(backend: &Backend, head: &Parts) -> Result<(), ApiError> {
    let header = |name| Some(head.headers.get(name)?.to_str().unwrap_or_default());
    let host = head.uri.authority().map(|authority| authority.as_str());
    let host = host.or_else(|| header(HOST)).unwrap_or_default();
    let origin = header(ORIGIN);
    let is_own = |origin: &str| origin.split_once("://").is_some_and(|(_, page)| page == host);
    if !origin.is_none_or(is_own) {
        let message = "Pages of other origins may not make this call. A proxy must keep the Host \
                       header.";
        return Err(ApiError::new(&ACCESS_DENIED, message));
    }
    // A page's GET from its own origin has no `Origin`.
    let is_browser =
        origin.is_some() || header(USER_AGENT).is_some_and(|agent| agent.starts_with("Mozilla/"));
    if is_browser && backend.access.mode() != Mode::Enforce && !is_trusted(backend, host) {
        let message = "Without --auth enforce, a browser must use localhost, an IP address or the \
                       host of --public-url.";
        return Err(ApiError::new(&ACCESS_DENIED, message));
    }
    Ok(())
}

/// Nobody can register a name without a dot, such as `localhost` or a container's name.
fn is_trusted(backend: &Backend, host: &str) -> bool {
    let name_in = |url: &str| Some(url.parse::<Uri>().ok()?.host()?.to_ascii_lowercase());
    name_in(host).is_some_and(|name| {
        !name.contains('.')
            || name.ends_with(".localhost")
            || name.parse::<IpAddr>().is_ok()
            || Some(name) == name_in(&backend.addresses.own().to_string())
    })
}

/// The response to a call that a page may not make.
pub(crate) fn reject_call(backend: &Backend, head: &Parts) -> Option<Response<Body>> {
    head.headers.get(ORIGIN)?;
    let target = head.headers.get("x-amz-target")?.to_str().ok()?;
    let (prefix, operation) = target.split_once('.')?;
    let (service, checked) = if prefix == SERVICE.target_prefix {
        (&SERVICE, check_origin(backend, head))
    } else if prefix == api_analytics::SERVICE.target_prefix {
        (&api_analytics::SERVICE, check_analytics(backend, head, operation))
    } else {
        return None;
    };
    let error = checked.err()?;
    let codec = service.protocols[0];
    Some(Framing { service, codec }.fail(&error, &random_id(&backend.env).to_string()))
}

/// Applications are code. So where any credentials pass, a page may only read, as the console does.
fn check_analytics(backend: &Backend, head: &Parts, operation: &str) -> Result<(), ApiError> {
    if backend.access.mode() == Mode::Enforce {
        Ok(())
    } else if operation.starts_with("Describe") || operation.starts_with("List") {
        check_origin(backend, head)
    } else {
        let message = "Web pages can change Flink applications only with --auth enforce.";
        Err(ApiError::new(&ACCESS_DENIED, message))
    }
}
