//! Errors about putting records.

use api_wire::error::ApiError;

use super::invalid;
use super::streams::named;
use crate::stream_ref::StreamRef;

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): a record, which is its data and its partition
/// key, has more bytes than the stream takes.
pub fn record_too_large(bytes: usize, bytes_max: usize, stream: &StreamRef) -> ApiError {
    invalid(format!(
        "Record size of {bytes} bytes exceeds the maximum record size of {bytes_max} bytes of \
         stream {}.",
        named(stream)
    ))
}

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): the records of a call are too large together.
pub(crate) fn records_too_large(bytes_max: usize) -> ApiError {
    invalid(format!("Records size exceeds {} MB limit", bytes_max >> 20))
}

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): a 39-digit hash key exceeds the maximum.
pub(crate) fn invalid_explicit_hash_key(key: &str) -> ApiError {
    invalid(format!(
        "Invalid ExplicitHashKey. ExplicitHashKey must be in the range: [0, 2^128-1]. Specified \
         value was {key}"
    ))
}

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): only streams that distribute records themselves
/// accept records without a partition key.
pub fn partition_key_missing(stream: &StreamRef) -> ApiError {
    invalid(format!(
        "PartitionKey is required, because stream {} distributes records by it.",
        named(stream)
    ))
}

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): the sequence number for ordering is malformed or
/// in the future.
pub(crate) fn invalid_number_for_ordering(number: &str, stream: &StreamRef) -> ApiError {
    invalid(format!(
        "ExclusiveMinimumSequenceNumber {number} used in PutRecord on stream {} is invalid.",
        named(stream)
    ))
}
