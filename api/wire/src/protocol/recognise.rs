//! Which operation a request asks for, once its service and its codec are chosen.

use std::borrow::Cow;

use bytes::Bytes;
use http::request::Parts;

use super::asked::Asked;
use super::call::{Recognised, Refused};
use super::choose::choose;
use super::codec::Codec;
use super::framing::Framing;
use super::gzip::GZIP;
use super::input::{Beside, Encoded, FormParts};
use super::retry::Retry;
use super::service::{Entry, Operation, Service};
use crate::endpoint;
use crate::error::{self, ApiError};

const FORM: &str = "application/x-www-form-urlencoded";

/// How to answer a request of which only the head is known, such as one whose body is too long.
pub fn framing_of<O: Operation>(table: &'static [Entry<O>], head: &Parts) -> Framing {
    let asked = Asked::of(head, &[]);
    // A body that is called a form most likely is one.
    let is_form = asked.media_type().eq_ignore_ascii_case(FORM);
    let action = asked.parameter("Action").or(is_form.then_some(Cow::Borrowed("")));
    choose(table, &asked, action.as_deref(), &asked.signature()).1
}

/// Finds out what a request asks for. Its body is kept, not read, if it is no form.
///
/// # Errors
/// If the request names no operation of a service that is served.
pub fn recognise<'a, O: Operation>(
    table: &'static [Entry<O>],
    head: &'a Parts,
    body: &'a Bytes,
) -> Result<Recognised<'a, O>, Refused> {
    let asked = Asked::of(head, body);
    let may_be_form = asked.target.is_none() || asked.media_type().eq_ignore_ascii_case(FORM);
    let action = may_be_form.then(|| asked.parameter("Action")).flatten();
    let signature = asked.signature();
    let (entry, framing) = choose(table, &asked, action.as_deref(), &signature);
    let refuse = |error| Refused { framing, error };
    check_encoding(&asked, framing.service).map_err(refuse)?;
    let found = match framing.codec {
        Codec::AwsJson10 | Codec::AwsJson11 | Codec::Cbor => target_operation(entry, &asked),
        Codec::Query | Codec::QueryInJson => query_operation(entry, &asked, action.as_deref()),
        Codec::RestJson => rest_operation(entry, &asked),
        Codec::RpcCbor => rpc_operation(entry, &asked),
    };
    let (operation, beside) = found.map_err(refuse)?;
    Ok(Recognised {
        operation,
        framing,
        signature,
        retry: Retry::of(&asked),
        trace: asked.trace.map(str::to_owned),
        input: Encoded {
            body: body.clone(),
            beside,
        },
    })
}

/// SDKs compress only what a service's model lets them. That was undone by [`plain_body`].
///
/// [`plain_body`]: super::plain_body
fn check_encoding(asked: &Asked<'_>, service: &Service) -> Result<(), ApiError> {
    let encoding = asked.content_encoding.unwrap_or_default().trim();
    let is_gzip = service.takes_gzip && encoding.eq_ignore_ascii_case(GZIP);
    if encoding.is_empty() || encoding.eq_ignore_ascii_case("identity") || is_gzip {
        return Ok(());
    }
    Err(ApiError::new(
        &error::UNSUPPORTED_MEDIA_TYPE,
        format!("The content encoding {encoding} is not supported. Send the body as it is."),
    ))
}

/// An operation, and what of its input is not in the body.
type Found<O> = Result<(O, Beside), ApiError>;

/// The operation of a target.
fn target_operation<O>(entry: Option<&Entry<O>>, asked: &Asked<'_>) -> Found<O> {
    let unknown = |message| ApiError::new(&error::UNKNOWN_OPERATION, message);
    let Some(target) = asked.target else {
        return Err(unknown(
            "The request must contain the header X-Amz-Target.".to_owned(),
        ));
    };
    let found = entry.and_then(|entry| {
        let (prefix, name) = target.split_once('.')?;
        // A service without targets has an empty prefix, and no decoder for them.
        let is_its_own = !prefix.is_empty() && entry.service.target_prefix == prefix;
        entry.named(name).filter(|_| is_its_own)
    });
    let found = found.map(|operation| (operation, Beside::Nothing));
    found.ok_or_else(|| {
        let message = format!("The operation {target} is not known to this endpoint.");
        unknown(message + &not_served(entry))
    })
}

/// The operation at the end of a path of Smithy RPC v2.
fn rpc_operation<O>(entry: Option<&Entry<O>>, asked: &Asked<'_>) -> Found<O> {
    let (service, name) = asked.rpc().unwrap_or_default();
    let found = entry.and_then(|entry| {
        let is_its_own = entry.service.target_prefix == service;
        entry.named(name).filter(|_| is_its_own)
    });
    let found = found.map(|operation| (operation, Beside::Nothing));
    found.ok_or_else(|| {
        let message = format!("The operation {service}.{name} is not known to this endpoint.");
        ApiError::new(&error::UNKNOWN_OPERATION, message + &not_served(entry))
    })
}

/// The operation of a form.
fn query_operation<O: Operation>(
    entry: Option<&Entry<O>>,
    asked: &Asked<'_>,
    action: Option<&str>,
) -> Found<O> {
    let Some(action) = action else {
        return Err(ApiError::new(
            &error::UNKNOWN_OPERATION,
            "The request must contain the parameter Action.",
        ));
    };
    // An endpoint may have a path of its own, under which all operations are served.
    let on_resource = endpoint::path_of(asked.path) != asked.path.trim_end_matches('/');
    let found = entry.and_then(|entry| entry.named(action));
    let found = found.filter(|operation| operation.spec().on_resource || !on_resource);
    let found = found.map(|operation| (operation, Beside::Form(form_parts(asked))));
    found.ok_or_else(|| {
        let message = format!("The action {action} is not valid for this endpoint.");
        ApiError::new(&error::INVALID_ACTION, message + &not_served(entry))
    })
}

/// The operation of a method and a path.
fn rest_operation<O>(entry: Option<&Entry<O>>, asked: &Asked<'_>) -> Found<O> {
    let found = entry.and_then(|entry| {
        let (route, mut members) = entry.service.route(asked.method, asked.path)?;
        members.extend(route.bound(asked.url_query, asked.headers));
        Some((entry.named(route.operation)?, Beside::Bound(members)))
    });
    found.ok_or_else(|| {
        let (method, path) = (asked.method, asked.path);
        let message = format!("The operation {method} {path} is not known to this endpoint.");
        ApiError::new(&error::UNKNOWN_OPERATION, message + &not_served(entry))
    })
}

/// What the refusal of an operation adds if all of its service is missing here.
fn not_served<O>(entry: Option<&Entry<O>>) -> String {
    let absent = entry.filter(|entry| entry.operation.is_none());
    let text = absent.map(|entry| format!(" {} is not served here.", entry.service.title));
    text.unwrap_or_default()
}

fn form_parts(asked: &Asked<'_>) -> FormParts {
    let has_path = !matches!(asked.path, "" | "/");
    FormParts {
        charset: asked.charset(),
        url_query: asked.url_query.map(str::to_owned),
        resource_path: has_path.then(|| asked.path.to_owned()),
    }
}
