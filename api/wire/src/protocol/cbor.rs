//! AWS's CBOR protocol, which the Java clients of Kinesis speak: AWS JSON 1.1 with its objects in
//! CBOR. Blobs are byte strings, and times are tagged milliseconds. Smithy RPC v2 has the same
//! objects, with times in seconds.

use ciborium::de::Error;
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::codec::Codec;
use crate::error::{self, ApiError};
use crate::parsing::{Guarded, wrong_type};
use crate::timestamp::CborSeconds;

const EMPTY_MAP: &[u8] = &[0xa0];

/// Reads an operation's input. An empty body is an empty map.
pub(super) fn decode<T: DeserializeOwned>(codec: Codec, body: &[u8]) -> Result<T, ApiError> {
    let _unit = (codec == Codec::RpcCbor).then(CborSeconds::enter);
    let body = if body.is_empty() { EMPTY_MAP } else { body };
    let read = ciborium::from_reader(body).map(|Guarded(input)| input);
    read.map_err(|e| {
        let reason = match e {
            Error::Semantic(_, reason) => match reason.rsplit_once(", expected ") {
                // ciborium's own errors do not name the member.
                Some((_, expected)) if reason.starts_with("invalid ") => wrong_type(expected),
                _ => reason,
            },
            Error::Io(_) => "The CBOR ends too early.".to_owned(),
            Error::Syntax(offset) => format!("The CBOR is not valid at byte {offset}."),
            Error::RecursionLimitExceeded => "The CBOR is nested too deeply.".to_owned(),
        };
        ApiError::new(&error::SERIALIZATION, reason)
    })
}

/// Writes an operation's output. Fails if it has no form in CBOR.
pub(super) fn encode<T: Serialize>(codec: Codec, output: &T) -> Option<Vec<u8>> {
    let _unit = (codec == Codec::RpcCbor).then(CborSeconds::enter);
    let mut body = Vec::with_capacity(512);
    ciborium::into_writer(output, &mut body).ok()?;
    Some(body)
}
