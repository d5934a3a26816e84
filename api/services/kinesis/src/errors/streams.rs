//! Errors about streams.

use api_wire::error::ApiError;

use super::{
    INVALID_ARGUMENT, LIMIT_EXCEEDED, RESOURCE_IN_USE, RESOURCE_NOT_FOUND, VALIDATION, invalid,
};
use crate::generated::{StreamMode, StreamStatus};
use crate::stream_ref::StreamRef;

/// The stream as messages name it.
pub(super) fn named(stream: &StreamRef) -> String {
    format!("{} under account {}", stream.name, stream.account)
}

/// [`INVALID_ARGUMENT`]: the request names no stream.
pub(crate) fn no_stream_named() -> ApiError {
    super::one_of_required("StreamName or StreamARN")
}

/// [`INVALID_ARGUMENT`]: the request names two streams.
pub(crate) fn two_streams_named() -> ApiError {
    ApiError::new(&INVALID_ARGUMENT, "StreamName and StreamARN must name the same stream.")
}

/// [`RESOURCE_NOT_FOUND`].
pub fn stream_not_found(stream: &StreamRef) -> ApiError {
    let message = format!("Stream {} not found.", named(stream));
    ApiError::new(&RESOURCE_NOT_FOUND, message)
}

/// [`RESOURCE_IN_USE`]: the name is taken.
pub fn stream_exists(stream: &StreamRef) -> ApiError {
    let message = format!("Stream {} already exists.", named(stream));
    ApiError::new(&RESOURCE_IN_USE, message)
}

/// [`RESOURCE_IN_USE`]: only active streams can be changed.
pub fn stream_in_use(stream: &StreamRef, status: StreamStatus) -> ApiError {
    let message = format!("Stream {} not ACTIVE, instead in state {status}", named(stream));
    ApiError::new(&RESOURCE_IN_USE, message)
}

/// [`RESOURCE_IN_USE`]: the stream still has consumers.
pub fn stream_has_consumers(stream: &StreamRef) -> ApiError {
    let message = format!(
        "Stream {} has registered consumers. Deregister them, or set EnforceConsumerDeletion.",
        named(stream)
    );
    ApiError::new(&RESOURCE_IN_USE, message)
}

/// [`VALIDATION`]: only provisioned streams have a settable shard count.
pub fn stream_is_on_demand(stream: &StreamRef) -> ApiError {
    let message = format!("Request is invalid. Stream {} is in On-Demand mode.", named(stream));
    ApiError::new(&VALIDATION, message)
}

/// [`VALIDATION`]: only on-demand streams have this.
pub fn stream_is_provisioned(stream: &StreamRef) -> ApiError {
    let message = format!("Request is invalid. Stream {} is in Provisioned mode.", named(stream));
    ApiError::new(&VALIDATION, message)
}

/// [`LIMIT_EXCEEDED`]: the mode can be changed twice a day.
pub fn mode_changed_too_often(stream: &StreamRef, changes_max: usize) -> ApiError {
    let message = format!(
        "The mode of stream {} can be changed only {changes_max} times within 24 hours.",
        named(stream)
    );
    ApiError::new(&LIMIT_EXCEEDED, message)
}

/// [`LIMIT_EXCEEDED`]: there are too many calls on the stream itself.
pub fn rate_exceeded(stream: &StreamRef) -> ApiError {
    let message = format!("Rate exceeded for stream {}.", named(stream));
    ApiError::new(&LIMIT_EXCEEDED, message)
}

/// [`INVALID_ARGUMENT`]: the retention period is below the minimum.
pub(crate) fn retention_too_short(hours: i64, hours_min: u32) -> ApiError {
    invalid(format!(
        "Minimum allowed retention period is {hours_min} hours. Requested retention period \
         ({hours} hours) is too short."
    ))
}

/// [`INVALID_ARGUMENT`]: the retention period is above the maximum.
pub(crate) fn retention_too_long(hours: i64, hours_max: u32) -> ApiError {
    invalid(format!(
        "Maximum allowed retention period is {hours_max} hours. Requested retention period \
         ({hours} hours) is too long."
    ))
}

/// [`INVALID_ARGUMENT`]: an increase would be a decrease.
pub(crate) fn retention_not_increased(stream: &StreamRef, hours: u32, existing: u32) -> ApiError {
    invalid(format!(
        "Requested retention period ({hours} hours) for stream {} can not be shorter than existing \
         retention period ({existing} hours). Use DecreaseRetentionPeriod API.",
        stream.name
    ))
}

/// [`INVALID_ARGUMENT`]: a decrease would be an increase.
pub(crate) fn retention_not_decreased(stream: &StreamRef, hours: u32, existing: u32) -> ApiError {
    invalid(format!(
        "Requested retention period ({hours} hours) for stream {} can not be longer than existing \
         retention period ({existing} hours). Use IncreaseRetentionPeriod API.",
        stream.name
    ))
}

/// [`INVALID_ARGUMENT`]: streams of this mode do not have what the request asks for.
pub(crate) fn not_in_mode(member: &str, mode: StreamMode) -> ApiError {
    invalid(format!("{member} cannot be specified for a stream in {mode} mode."))
}

/// [`INVALID_ARGUMENT`]: a provisioned stream requires a shard count.
pub(crate) fn shard_count_missing() -> ApiError {
    ApiError::new(
        &INVALID_ARGUMENT,
        "ShardCount must be specified for a stream in PROVISIONED mode.",
    )
}

/// [`INVALID_ARGUMENT`]: the encryption type must be KMS.
pub(crate) fn no_encryption_type() -> ApiError {
    ApiError::new(&INVALID_ARGUMENT, "EncryptionType must be KMS.")
}
