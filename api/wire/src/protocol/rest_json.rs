//! REST with JSON bodies, as in AWS Lambda. Responses and errors look like those of AWS JSON.

use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use super::aws_json;
use super::route::BoundMembers;
use crate::error::ApiError;

/// Decodes an input with members inside and outside the body. Those outside take precedence.
pub(super) fn decode<T: DeserializeOwned>(
    body: &[u8],
    bound: &BoundMembers,
) -> Result<T, ApiError> {
    let mut members: Map<String, Value> = aws_json::decode(body)?;
    for (member, value) in bound {
        members.insert((*member).to_owned(), value.clone());
    }
    aws_json::decode(Value::Object(members).to_string().as_bytes())
}
