//! Determines the service, protocol and operation of a request.
//!
//! Five things can name the service. The first one found in the table decides. They are the prefix
//! of `X-Amz-Target` (or the service in a Smithy RPC v2 path), the signing name, a REST route, a
//! form's `Version`, and its `Action`. All are optional, because programs sign with odd or no
//! credentials. A request that names no service goes to the table's first service.
//!
//! A Smithy RPC v2 call declares its protocol, and names the service and operation in its path.
//! `X-Amz-Target` marks a request as AWS JSON or CBOR. Anything else is a form with an `Action`, in
//! the body or the URL, at `/` or at a resource's own path. Some programs and proxies set the same
//! headers on all requests; an `Action` then takes precedence. REST services have neither: they
//! identify operations by method and path.

use std::borrow::Cow;

use bytes::Bytes;
use http::request::Parts;
use http::{HeaderMap, Method};

use super::call::{RecognisedRequest, RejectedRequest};
use super::codec::Codec;
use super::framing::{Framing, RPC_V2_CBOR};
use super::gzip::GZIP;
use super::input::{FormParts, OutsideBody, RawInput};
use super::query::{self, Charset};
use super::service::{ServiceEntry, ServiceOperation, ServiceSpec};
use super::without_bom;
use crate::endpoint;
use crate::error::{self, ApiError};
use crate::sigv4::Signature;
use crate::text::header_text;
use crate::types::parse_uuid;

const FORM: &str = "application/x-www-form-urlencoded";

/// The fallback for services that are not in the table.
static UNKNOWN: ServiceSpec = ServiceSpec::UNKNOWN;

/// The response framing when only the request head is known, for example if the body is too long.
pub fn framing_of<O: ServiceOperation>(table: &'static [ServiceEntry<O>], head: &Parts) -> Framing {
    let request = Request::of(head, &[]);
    // A body that is labelled as a form most likely is one.
    let is_form = request.media_type().eq_ignore_ascii_case(FORM);
    let action = request.parameter("Action").or(is_form.then_some(Cow::Borrowed("")));
    choose(table, &request, action.as_deref(), &request.signature()).1
}

/// The limit of a request's body, if its route has one of its own.
pub fn body_bytes_max<O: ServiceOperation>(
    table: &'static [ServiceEntry<O>],
    head: &Parts,
) -> Option<usize> {
    let path = Some(head.uri.path()).filter(|path| *path != "/")?;
    let framing = Some(framing_of(table, head)).filter(|it| it.codec == Codec::RestJson)?;
    framing.service.route(&head.method, path, head.uri.query())?.0.body_bytes_max
}

/// Determines the requested operation. The body is not parsed unless it is a form.
///
/// # Errors
/// If the request names no operation of a service that is served.
pub fn recognise<'a, O: ServiceOperation>(
    table: &'static [ServiceEntry<O>],
    head: &'a Parts,
    body: &'a Bytes,
) -> Result<RecognisedRequest<'a, O>, RejectedRequest> {
    let request = Request::of(head, body);
    let may_be_form = request.target.is_none() || request.media_type().eq_ignore_ascii_case(FORM);
    let action = may_be_form.then(|| request.parameter("Action")).flatten();
    let signature = request.signature();
    let (entry, framing) = choose(table, &request, action.as_deref(), &signature);
    let reject = |error| RejectedRequest { framing, error };
    check_encoding(&request, framing.service).map_err(reject)?;
    let found = match framing.codec {
        Codec::AwsJson10 | Codec::AwsJson11 | Codec::Cbor => target_operation(entry, &request),
        Codec::Query | Codec::QueryInJson | Codec::Ec2Query => {
            query_operation(entry, &request, action.as_deref())
        }
        Codec::RestJson | Codec::RestXml => rest_operation(entry, &request),
        Codec::RpcCbor => rpc_operation(entry, &request),
    };
    let (operation, outside_body) = found.map_err(reject)?;
    let mut invocation = request.invocation.and_then(parse_uuid);
    if let (Some(id), OutsideBody::BoundMembers(..)) = (&mut invocation, &outside_body) {
        // A client may reuse one id for calls that differ only in their URLs.
        let url = head.uri.path_and_query().map_or("", |url| url.as_str());
        let checksum = u128::from(crc32c::crc32c(url.as_bytes()));
        *id = (u128::from_be_bytes(*id) ^ checksum).to_be_bytes();
    }
    Ok(RecognisedRequest {
        operation,
        framing,
        signature,
        invocation,
        attempt: request.attempt.and_then(parse_attempt),
        trace: request.trace.map(str::to_owned),
        input: RawInput { body: body.clone(), outside_body },
    })
}

/// The response framing and `Content-Encoding` of a request whose body is still compressed.
pub(super) fn framing_and_encoding<'a, O>(
    table: &'static [ServiceEntry<O>],
    head: &'a Parts,
) -> (Framing, &'a str) {
    let request = Request::of(head, &[]);
    // A compressed form does not show its action.
    let (_, framing) = choose(table, &request, None, &request.signature());
    (framing, request.content_encoding.unwrap_or_default().trim())
}

/// The service, if it is in the table, and the response framing.
fn choose<O>(
    table: &'static [ServiceEntry<O>],
    request: &Request<'_>,
    action: Option<&str>,
    signature: &Signature<'_>,
) -> (Option<&'static ServiceEntry<O>>, Framing) {
    let entry = find(table, request, action, signature);
    let names_none = request.target.is_none() && signature.service().is_none();
    let default = table.first().filter(|_| names_none);
    let service = entry.or(default).map_or(&UNKNOWN, |entry| &entry.service);
    let codec = codec(service, request, action.is_some());
    (entry, Framing { codec, service })
}

/// The service that a request names.
fn find<O>(
    table: &'static [ServiceEntry<O>],
    request: &Request<'_>,
    action: Option<&str>,
    signature: &Signature<'_>,
) -> Option<&'static ServiceEntry<O>> {
    let named = |column: fn(&ServiceSpec) -> &'static str, name: Option<&str>| {
        let name = name.filter(|name| !name.is_empty())?;
        table.iter().find(|entry| column(&entry.service) == name)
    };
    let by_version = || {
        let version = action.and_then(|_| request.parameter("Version"));
        named(|service| service.version, version.as_deref())
    };
    let has_route = |entry: &&ServiceEntry<O>| {
        entry.service.route(request.method, request.path, request.url_query).is_some()
    };
    let has_action = |entry: &&ServiceEntry<O>| action.and_then(|name| entry.named(name)).is_some();
    let prefix = request.target.and_then(|target| target.split_once('.'));
    let prefix = prefix.or_else(|| request.rpc()).map(|(prefix, _)| prefix);
    named(|service| service.target_prefix, prefix)
        .or_else(|| named(|service| service.signing_name, signature.service()))
        .or_else(|| table.iter().find(has_route))
        .or_else(by_version)
        .or_else(|| table.iter().find(has_action))
}

fn codec(service: &ServiceSpec, request: &Request<'_>, has_action: bool) -> Codec {
    let declared = Codec::of_media_type(request.media_type());
    let has_target = !has_action && (request.target.is_some() || declared.is_some());
    let has_routes = service.supports(Codec::RestJson);
    if request.rpc().is_some() && service.supports(Codec::RpcCbor) {
        return Codec::RpcCbor;
    }
    // The body of a REST call may have any media type, and may look like a form.
    if service.protocols == [Codec::RestJson] {
        Codec::RestJson
    } else if service.protocols == [Codec::Ec2Query] {
        Codec::Ec2Query
    } else if has_target {
        service.target_codec(declared)
    } else if service.supports(Codec::Query) && (has_action || !has_routes) {
        if request.accepts_json() { Codec::QueryInJson } else { Codec::Query }
    } else if has_routes {
        Codec::RestJson
    } else {
        service.target_codec(declared)
    }
}

/// SDKs compress only if the service's model allows it. [`decompress`] has already handled those
/// cases.
///
/// [`decompress`]: super::decompress
fn check_encoding(request: &Request<'_>, service: &ServiceSpec) -> Result<(), ApiError> {
    let encoding = request.content_encoding.unwrap_or_default().trim();
    let is_gzip = service.takes_gzip && encoding.eq_ignore_ascii_case(GZIP);
    if encoding.is_empty() || encoding.eq_ignore_ascii_case("identity") || is_gzip {
        return Ok(());
    }
    Err(ApiError::new(
        &error::UNSUPPORTED_MEDIA_TYPE,
        format!("The content encoding {encoding} is not supported. Send the body as it is."),
    ))
}

/// An operation, and the parts of its input that are outside the body.
type Found<O> = Result<(O, OutsideBody), ApiError>;

/// The operation of a target.
fn target_operation<O>(entry: Option<&ServiceEntry<O>>, request: &Request<'_>) -> Found<O> {
    let unknown = |message| ApiError::new(&error::UNKNOWN_OPERATION, message);
    let Some(target) = request.target else {
        return Err(unknown("The request must contain the header X-Amz-Target.".to_owned()));
    };
    let found = entry.and_then(|entry| {
        let (prefix, name) = target.split_once('.')?;
        // A service without targets has an empty prefix, and no decoder for them.
        let is_its_own = !prefix.is_empty() && entry.service.target_prefix == prefix;
        entry.named(name).filter(|_| is_its_own)
    });
    let found = found.map(|operation| (operation, OutsideBody::Nothing));
    found.ok_or_else(|| {
        let message = format!("The operation {target} is not known to this endpoint.");
        unknown(message)
    })
}

/// The operation at the end of a path of Smithy RPC v2.
fn rpc_operation<O>(entry: Option<&ServiceEntry<O>>, request: &Request<'_>) -> Found<O> {
    let (service, name) = request.rpc().unwrap_or_default();
    let found = entry.and_then(|entry| {
        let is_its_own = entry.service.target_prefix == service;
        entry.named(name).filter(|_| is_its_own)
    });
    let found = found.map(|operation| (operation, OutsideBody::Nothing));
    found.ok_or_else(|| {
        let message = format!("The operation {service}.{name} is not known to this endpoint.");
        ApiError::new(&error::UNKNOWN_OPERATION, message)
    })
}

/// The operation of a form.
fn query_operation<O: ServiceOperation>(
    entry: Option<&ServiceEntry<O>>,
    request: &Request<'_>,
    action: Option<&str>,
) -> Found<O> {
    let Some(action) = action else {
        return Err(ApiError::new(
            &error::UNKNOWN_OPERATION,
            "The request must contain the parameter Action.",
        ));
    };
    // An endpoint may have a path of its own, under which all operations are served.
    let on_resource = endpoint::path_of(request.path) != request.path.trim_end_matches('/');
    let found = entry.and_then(|entry| entry.named(action));
    let found = found.filter(|operation| operation.spec().on_resource || !on_resource);
    let found = found.map(|operation| (operation, OutsideBody::Form(form_parts(request))));
    found.ok_or_else(|| {
        let message = format!("The action {action} is not valid for this endpoint.");
        ApiError::new(&error::INVALID_ACTION, message)
    })
}

/// The operation of a method and a path.
fn rest_operation<O>(entry: Option<&ServiceEntry<O>>, request: &Request<'_>) -> Found<O> {
    let found = entry.and_then(|entry| {
        let (route, mut members) =
            entry.service.route(request.method, request.path, request.url_query)?;
        members.extend(route.bound(request.url_query, request.headers));
        Some((entry.named(route.operation)?, OutsideBody::BoundMembers(route, members)))
    });
    found.ok_or_else(|| {
        let (method, path) = (request.method, request.path);
        let message = format!("The operation {method} {path} is not known to this endpoint.");
        ApiError::new(&error::UNKNOWN_OPERATION, message)
    })
}

fn form_parts(request: &Request<'_>) -> FormParts {
    let has_path = !matches!(request.path, "" | "/");
    FormParts {
        charset: request.charset(),
        url_query: request.url_query.map(str::to_owned),
        resource_path: has_path.then(|| request.path.to_owned()),
    }
}

/// The parts of a request that protocols need. Every request comes here, so the headers are read in
/// one pass.
#[derive(Debug)]
struct Request<'a> {
    method: &'a Method,
    headers: &'a HeaderMap,
    target: Option<&'a str>,
    content_encoding: Option<&'a str>,
    /// The id that an SDK gives to all attempts of one call.
    invocation: Option<&'a str>,
    /// The attempt number.
    attempt: Option<&'a str>,
    trace: Option<&'a str>,
    path: &'a str,
    url_query: Option<&'a str>,
    /// The protocol that calls of Smithy's RPC name.
    smithy_protocol: Option<&'a str>,
    content_type: Option<&'a str>,
    accept: Option<&'a str>,
    authorization: Option<&'a str>,
    body: &'a [u8],
}

impl<'a> Request<'a> {
    fn of(head: &'a Parts, body: &'a [u8]) -> Request<'a> {
        let mut request = Request {
            method: &head.method,
            headers: &head.headers,
            path: head.uri.path(),
            url_query: head.uri.query(),
            body: without_bom(body),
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
            let declared = match name.as_str() {
                "x-amz-target" => &mut request.target,
                "content-type" => &mut request.content_type,
                "content-encoding" => &mut request.content_encoding,
                "accept" => &mut request.accept,
                "authorization" => &mut request.authorization,
                "amz-sdk-invocation-id" => &mut request.invocation,
                "amz-sdk-request" => &mut request.attempt,
                "smithy-protocol" => &mut request.smithy_protocol,
                "x-amzn-trace-id" => &mut request.trace,
                _ => continue,
            };
            // The first header of a name counts.
            if declared.is_none() {
                *declared = header_text(value);
            }
        }
        request
    }

    /// The service and the operation that a call of Smithy RPC v2 names at the end of its path:
    /// `/service/<service>/operation/<operation>`.
    fn rpc(&self) -> Option<(&'a str, &'a str)> {
        (self.smithy_protocol? == RPC_V2_CBOR).then_some(())?;
        let (rest, operation) = self.path.rsplit_once("/operation/")?;
        let (_, service) = rest.rsplit_once("/service/")?;
        Some((service, operation))
    }

    /// The media type of the body, without its parameters.
    fn media_type(&self) -> &'a str {
        first_media_type(self.content_type)
    }

    /// Whether a caller of the query protocol prefers JSON to XML.
    fn accepts_json(&self) -> bool {
        first_media_type(self.accept).eq_ignore_ascii_case("application/json")
    }

    /// A parameter of the form, in the body or in the URL.
    fn parameter(&self, name: &str) -> Option<Cow<'a, str>> {
        let in_url = || query::value_of(self.url_query?.as_bytes(), name);
        query::value_of(self.body, name).or_else(in_url)
    }

    /// The form's declared charset. Besides UTF-8, only the one that older programs use is
    /// supported.
    fn charset(&self) -> Charset {
        let content_type = self.content_type.unwrap_or_default().to_ascii_lowercase();
        let mut parameters =
            content_type.split(';').skip(1).filter_map(|text| text.split_once('='));
        let charset = parameters.find(|(name, _)| name.trim() == "charset");
        match charset.map(|(_, value)| value.trim().trim_matches('"')) {
            Some("iso-8859-1" | "latin1") => Charset::Latin1,
            _ => Charset::Utf8,
        }
    }

    /// The request's signature.
    fn signature(&self) -> Signature<'a> {
        Signature::of(self.authorization, self.url_query)
    }
}

/// The first media type of a header, without its parameters.
fn first_media_type(header: Option<&str>) -> &str {
    let first = header.and_then(|value| value.split([',', ';']).next());
    first.unwrap_or_default().trim()
}

/// `attempt=2; max=4`, in any order and with other members.
fn parse_attempt(text: &str) -> Option<u32> {
    let mut members = text.split(';').filter_map(|member| member.trim().split_once('='));
    let (_, number) = members.find(|(name, _)| *name == "attempt")?;
    number.parse().ok()
}
