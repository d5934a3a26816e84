//! Errors about shard counts.

use api_wire::error::ApiError;

use super::streams::named;
use super::{LIMIT_EXCEEDED, invalid};
use crate::stream_ref::StreamRef;

/// [`LIMIT_EXCEEDED`]: the account would have too many shards.
pub fn too_many_shards(stream: &StreamRef, now: usize, more: usize, shards_max: usize) -> ApiError {
    shard_limit_exceeded(stream.account.as_str(), &stream.region.to_string(), now, more, shards_max)
}

/// [`LIMIT_EXCEEDED`]: the catalog cannot keep more of the stream's closed shards.
pub fn too_many_closed_shards(stream: &StreamRef, shards_max: usize) -> ApiError {
    let message = format!(
        "Stream {} would have more than {shards_max} shards, including closed ones. Wait for \
         closed shards to expire, or decrease the retention period.",
        stream.name.as_str()
    );
    ApiError::new(&LIMIT_EXCEEDED, message)
}

/// The shard limit error for an account and a region.
pub fn shard_limit_exceeded(
    account: &str,
    region: &str,
    now: usize,
    more: usize,
    shards_max: usize,
) -> ApiError {
    let message = format!(
        "This request would exceed the shard limit for the account {account} in {region}. Current \
         shard count for the account: {now}. Limit: {shards_max}. Number of additional shards that \
         would have resulted from this request: {more}."
    );
    ApiError::new(&LIMIT_EXCEEDED, message)
}

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): a stream can be doubled at most.
pub(crate) fn more_than_double(open: usize, target: usize) -> ApiError {
    cannot_scale("up over double", open, target)
}

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): a stream can be halved at most.
pub(crate) fn less_than_half(open: usize, target: usize) -> ApiError {
    cannot_scale("down below half", open, target)
}

fn cannot_scale(direction: &str, open: usize, target: usize) -> ApiError {
    invalid(format!(
        "UpdateShardCount cannot scale {direction} your current open shard count. Current open shard \
         count: {open} Target shard count: {target}"
    ))
}

/// [`LIMIT_EXCEEDED`]: the number of shards was changed too often within a day.
pub fn scaled_too_often(stream: &StreamRef, scalings_max: usize) -> ApiError {
    let message = format!(
        "UpdateShardCount can be called only {scalings_max} times within 24 hours for stream {}.",
        named(stream)
    );
    ApiError::new(&LIMIT_EXCEEDED, message)
}
