//! Keeps web pages from running code in a cluster that accepts any credentials.
//!
//! CORS cannot do that: a simple POST needs no preflight, and DNS rebinding makes a request
//! same-origin. But browsers send `Origin` with every method other than GET and HEAD.

use api_lambda::SERVICE;
use api_wire::error::{ACCESS_DENIED, ApiError};
use api_wire::protocol::{Codec, Framing};
use http::header::ORIGIN;
use http::request::Parts;
use node_core::access::Mode;
use node_core::service::{Backend, Responding, random_id};

/// The rejection, if a web page calls Lambda and signatures are not enforced.
pub(crate) fn reject<'a>(backend: &Backend, head: &Parts) -> Option<Responding<'a>> {
    if backend.access.mode() == Mode::Enforce || !head.headers.contains_key(ORIGIN) {
        return None;
    }
    // All of Lambda's paths start with a date and a collection.
    let start = |path| str::split(path, '/').take(3);
    SERVICE.routes.iter().find(|route| start(route.path).eq(start(head.uri.path())))?;
    let error =
        ApiError::new(&ACCESS_DENIED, "Web pages can call Lambda only with --auth enforce.");
    let framing = Framing { codec: Codec::RestJson, service: &SERVICE };
    let response = framing.fail(&error, &random_id(&backend.env).to_string());
    Some(Box::pin(std::future::ready(response)))
}
