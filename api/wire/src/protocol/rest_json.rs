//! REST with JSON bodies, as in AWS Lambda.
//!
//! Inputs and outputs are the same structs as in AWS JSON. A [`RestRoute`] names the members that
//! travel outside the JSON object, and this module moves them into it or out of it.

use http::{HeaderValue, Response, StatusCode};
use serde::Serialize;
use serde_json::{Map, Value, json};

use super::aws_json;
use super::route::{BindingLocation, RestRoute};
use super::without_bom;
use crate::error::{self, ApiError, FaultParty};
use crate::parsing::{self, ReadInput};

/// Decodes an input. `bound` has the members that were found in the request's head.
pub(super) fn decode(
    route: &RestRoute,
    bound: &[(&'static str, Value)],
    body: &[u8],
    read: ReadInput<'_>,
) -> Result<(), ApiError> {
    if bound.is_empty() && route.input.is_empty() {
        return aws_json::decode(without_bom(body), read);
    }
    parsing::parse::<_, true>(gather(route, bound, body)?, &mut |parser| read(parser))
        .map_err(|error| ApiError::new(&error::SERIALIZATION, error.to_string()))
}

/// All members of an input as one object.
fn gather(route: &RestRoute, bound: &[(&str, Value)], body: &[u8]) -> Result<Value, ApiError> {
    let mut members = Map::new();
    match route.input.iter().find(|binding| binding.place == BindingLocation::Payload) {
        Some(_) if body.is_empty() => {}
        Some(payload) => {
            let blob = base64_simd::STANDARD.encode_to_string(body);
            members.insert(payload.member.to_owned(), blob.into());
        }
        None => {
            members = parsing::input(|read| aws_json::decode(without_bom(body), read))?;
            members.retain(|name, _| route.input.iter().all(|binding| binding.member != name));
        }
    }
    members.extend(bound.iter().map(|(name, value)| ((*name).to_owned(), value.clone())));
    Ok(members.into())
}

/// Encodes an output. Returns `None` if a member does not fit its place.
pub(super) fn encode<T: Serialize>(route: &RestRoute, output: &T) -> Option<Response<Vec<u8>>> {
    let mut response = Response::new(Vec::new());
    *response.status_mut() = StatusCode::from_u16(route.status).ok()?;
    let body = match route.output {
        [] => aws_json::encode(output).ok()?,
        _ => scatter(route, serde_json::to_value(output).ok()?, &mut response)?,
    };
    if response.status() != StatusCode::NO_CONTENT {
        *response.body_mut() = body;
    }
    Some(response)
}

/// Moves an output's bound members to the response's head, and returns the body.
fn scatter(
    route: &RestRoute,
    mut output: Value,
    response: &mut Response<Vec<u8>>,
) -> Option<Vec<u8>> {
    let mut payload = None;
    for binding in route.output {
        match (&binding.place, output.as_object_mut()?.remove(binding.member)) {
            (BindingLocation::Payload, blob) => {
                let blob = blob.as_ref().and_then(Value::as_str).unwrap_or_default();
                payload = Some(crate::base64_text::decode(blob));
            }
            (BindingLocation::Status, Some(status)) => {
                *response.status_mut() = status.to_string().parse().ok()?;
            }
            (BindingLocation::Header(name), Some(value)) => {
                let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
                response.headers_mut().insert(*name, HeaderValue::try_from(text).ok()?);
            }
            (BindingLocation::Query(_), _) | (_, None) => {}
        }
    }
    payload.or_else(|| aws_json::encode(&output).ok())
}

/// The body of an error. Its name is in a header.
pub(super) fn error(error: &ApiError) -> Vec<u8> {
    let mut object = json!(error.members().cloned().unwrap_or_default());
    for member in error.spec().rest_members {
        object[member] = match (*member, error.spec().fault) {
            ("Type", FaultParty::Sender) => "User".into(),
            ("Type", FaultParty::Receiver) => "Service".into(),
            _ => error.message().into(),
        };
    }
    object.to_string().into_bytes()
}
