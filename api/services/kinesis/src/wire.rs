//! What the wire forms of many operations share.

use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use serde::Deserialize;

use super::errors;
use super::rules::{NAME, STREAM_ARN};
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;
use super::violations::Violations;

/// The output of operations that answer nothing but success.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize)]
pub struct Done {}

/// The wire form of operations that take a stream and nothing else.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct OnlyStream {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
}

impl OnlyStream {
    pub(super) fn stream(self, caller: &Caller) -> Result<StreamRef, ApiError> {
        let (name, arn) = (self.stream_name.as_deref(), self.stream_arn.as_deref());
        stream(Violations::default(), name, arn, caller)
    }
}

/// The wire form of operations without members.
#[derive(Debug, Deserialize)]
pub struct Nothing {}

/// Ends the checks against the model with those of `StreamARN` and `StreamName`, and gives the
/// stream. It comes last, because AWS names violations in about this order.
pub(super) fn stream(
    mut model: Violations,
    name: Option<&str>,
    arn: Option<&str>,
    caller: &Caller,
) -> Result<StreamRef, ApiError> {
    model.text("streamARN", arn, &STREAM_ARN);
    model.text("streamName", name, &NAME);
    model.refuse()?;
    StreamRef::given(name, arn, caller)
}

/// The same for operations that take the stream by its ARN only, and must have it.
pub(super) fn stream_of_arn(
    mut model: Violations,
    arn: Option<&str>,
    caller: &Caller,
) -> Result<StreamRef, ApiError> {
    if arn.is_none() {
        model.missing("streamARN");
    }
    stream(model, None, arn, caller)
}

/// The shard of an id that keeps the bounds of the model.
pub(super) fn shard(id: &str, stream: &StreamRef) -> Result<ShardId, ApiError> {
    ShardId::read(id).ok_or_else(|| errors::no_shard_id(id, stream))
}

/// Refuses a request for an earlier or later stream of the same name. Not all clients send
/// fractions of the second, and some lose a millisecond when they convert the time.
pub(super) fn check_created(
    stream: &StreamRef,
    given: Option<Timestamp>,
    created_ms: u64,
) -> Result<(), ApiError> {
    let fits =
        |given_ms: u64| given_ms == created_ms / 1000 * 1000 || given_ms.abs_diff(created_ms) <= 1;
    match given.map(Timestamp::as_millis).is_none_or(fits) {
        true => Ok(()),
        false => Err(errors::stream_not_found(stream)),
    }
}
