//! What a request says of itself. The headers are read in one pass, because each request takes
//! this way.

use std::borrow::Cow;

use http::request::Parts;
use http::{HeaderMap, Method};

use super::query::{self, Charset};
use super::without_mark;
use crate::sigv4::Signature;

/// What `smithy-protocol` says of Smithy RPC v2 with CBOR.
pub(super) const RPC_V2_CBOR: &str = "rpc-v2-cbor";

/// A request's head as far as protocols need it, and its body.
#[derive(Debug)]
pub(super) struct Asked<'a> {
    pub(super) method: &'a Method,
    pub(super) headers: &'a HeaderMap,
    pub(super) target: Option<&'a str>,
    pub(super) content_encoding: Option<&'a str>,
    /// The id that an SDK gives to all tries of one call.
    pub(super) invocation: Option<&'a str>,
    /// Which of the tries this is.
    pub(super) attempt: Option<&'a str>,
    pub(super) trace: Option<&'a str>,
    pub(super) path: &'a str,
    pub(super) url_query: Option<&'a str>,
    /// The protocol that calls of Smithy's RPC name.
    smithy_protocol: Option<&'a str>,
    content_type: Option<&'a str>,
    accept: Option<&'a str>,
    authorization: Option<&'a str>,
    body: &'a [u8],
}

impl<'a> Asked<'a> {
    pub(super) fn of(head: &'a Parts, body: &'a [u8]) -> Asked<'a> {
        let mut asked = Asked {
            method: &head.method,
            headers: &head.headers,
            path: head.uri.path(),
            url_query: head.uri.query(),
            body: without_mark(body),
            target: None,
            content_encoding: None,
            invocation: None,
            attempt: None,
            trace: None,
            smithy_protocol: None,
            content_type: None,
            accept: None,
            authorization: None,
        };
        for (name, value) in &head.headers {
            let said = match name.as_str() {
                "x-amz-target" => &mut asked.target,
                "content-type" => &mut asked.content_type,
                "content-encoding" => &mut asked.content_encoding,
                "accept" => &mut asked.accept,
                "authorization" => &mut asked.authorization,
                "amz-sdk-invocation-id" => &mut asked.invocation,
                "amz-sdk-request" => &mut asked.attempt,
                "smithy-protocol" => &mut asked.smithy_protocol,
                "x-amzn-trace-id" => &mut asked.trace,
                _ => continue,
            };
            // The first header of a name counts.
            if said.is_none() {
                *said = value.to_str().ok();
            }
        }
        asked
    }

    /// The service and the operation that a call of Smithy RPC v2 names at the end of its path:
    /// `/service/<service>/operation/<operation>`.
    pub(super) fn rpc(&self) -> Option<(&'a str, &'a str)> {
        (self.smithy_protocol? == RPC_V2_CBOR).then_some(())?;
        let (rest, operation) = self.path.rsplit_once("/operation/")?;
        let (_, service) = rest.rsplit_once("/service/")?;
        Some((service, operation))
    }

    /// The media type of the body, without its parameters.
    pub(super) fn media_type(&self) -> &'a str {
        first_media_type(self.content_type)
    }

    /// Whether a caller of the query protocol would rather have JSON than XML.
    pub(super) fn accepts_json(&self) -> bool {
        first_media_type(self.accept).eq_ignore_ascii_case("application/json")
    }

    /// A parameter of the form, in the body or in the URL.
    pub(super) fn parameter(&self, name: &str) -> Option<Cow<'a, str>> {
        let in_url = || query::value_of(self.url_query?.as_bytes(), name);
        query::value_of(self.body, name).or_else(in_url)
    }

    /// The charset that a form is said to have. Only the one that older programs use instead of
    /// UTF-8 is known.
    pub(super) fn charset(&self) -> Charset {
        let content_type = self.content_type.unwrap_or_default().to_ascii_lowercase();
        let mut parameters = content_type
            .split(';')
            .skip(1)
            .filter_map(|text| text.split_once('='));
        let charset = parameters.find(|(name, _)| name.trim() == "charset");
        match charset.map(|(_, value)| value.trim().trim_matches('"')) {
            Some("iso-8859-1" | "latin1") => Charset::Latin1,
            _ => Charset::Utf8,
        }
    }

    /// What the request is signed with.
    pub(super) fn signature(&self) -> Signature<'a> {
        Signature::of(self.authorization, self.url_query)
    }
}

/// The first media type of a header, without its parameters.
fn first_media_type(header: Option<&str>) -> &str {
    let first = header.and_then(|value| value.split([',', ';']).next());
    first.unwrap_or_default().trim()
}
