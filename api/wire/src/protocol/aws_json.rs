//! AWS JSON 1.0 and 1.1: a JSON object in, a JSON object out. serde_json does the work.

use std::borrow::Cow;

use serde::Serialize;
use serde_json::Value;

use super::codec::Codec;
use super::framing::Framing;
use crate::error::{self, ApiError};
use crate::json::ErrorMembers;
use crate::parsing::{self, ReadInput};

/// The namespace of errors of AWS's common framework.
const COMMON_NAMESPACE: &str = "com.amazon.coral.service";
/// The one framework shape that has its own namespace, and that namespace.
const VALIDATION: (&str, &str) = ("ValidationException", "com.amazon.coral.validate");

/// Reads an operation's input. An empty body is an empty object.
pub(super) fn decode(body: &[u8], read: ReadInput<'_>) -> Result<(), ApiError> {
    let body = if body.trim_ascii().is_empty() { b"{}" } else { body };
    let parsed = match parsing::json_in_budget(body, &mut |parser| read(parser)) {
        Err(error) if parsing::is_duplicate(&error) => decode_with_duplicates(body, read),
        parsed => parsed,
    };
    parsed.map_err(|error| {
        let mut message = error.to_string();
        // These messages name the member, which says more than a column.
        if let Some(end) = message.rfind(" at line ").filter(|_| error.is_data()) {
            message.truncate(end);
        }
        ApiError::new(&error::SERIALIZATION, message)
    })
}

/// Parses an input with duplicate members. The last one wins, as in most parsers. serde's structs
/// reject duplicates, so this is a second attempt.
fn decode_with_duplicates(body: &[u8], read: ReadInput<'_>) -> serde_json::Result<()> {
    let unique = serde_json::to_vec(&parsing::input::<Value, _>(|read| {
        parsing::json_in_budget(body, &mut |parser| read(parser))
    })?)?;
    parsing::json_in_budget(&unique, &mut |parser| read(parser))
}

/// Writes an operation's output.
pub(super) fn encode<T: Serialize>(output: &T) -> serde_json::Result<Vec<u8>> {
    let mut body = Vec::with_capacity(512);
    serde_json::to_writer(&mut body, output)?;
    Ok(body)
}

/// An error in JSON or CBOR.
#[derive(Serialize)]
pub(super) struct ErrorObject<'a> {
    /// AWS JSON 1.0 and Smithy's RPC name the shape in full, the others without a namespace.
    __type: Cow<'a, str>,
    message: &'a str,
    #[serde(flatten)]
    members: Option<&'a ErrorMembers>,
}

impl<'a> ErrorObject<'a> {
    pub(super) fn new(framing: Framing, error: &'a ApiError) -> ErrorObject<'a> {
        let spec = error.spec();
        let namespace = if spec.modelled {
            framing.service.json_namespace
        } else if spec.shape == VALIDATION.0 {
            VALIDATION.1
        } else {
            COMMON_NAMESPACE
        };
        let __type = match framing.codec {
            Codec::AwsJson10 | Codec::RpcCbor => Cow::Owned(format!("{namespace}#{}", spec.shape)),
            _ => Cow::Borrowed(spec.shape),
        };
        ErrorObject { __type, message: error.message(), members: error.members() }
    }
}
