//! Errors about shards.

use api_wire::error::ApiError;

use super::streams::named;
use super::{PROVISIONED_THROUGHPUT_EXCEEDED, RESOURCE_NOT_FOUND, invalid};
use crate::hash_key::HashKey;
use crate::hash_range::HashRange;
use crate::shard_id::ShardId;
use crate::stream_ref::StreamRef;

/// [`RESOURCE_NOT_FOUND`] for a malformed shard id.
pub(crate) fn no_shard_id(text: &str, stream: &StreamRef) -> ApiError {
    let message = format!("Could not find shard {text} in stream {}.", named(stream));
    ApiError::new(&RESOURCE_NOT_FOUND, message)
}

/// [`RESOURCE_NOT_FOUND`] where a shard is read.
pub fn shard_not_found(shard: ShardId, stream: &StreamRef) -> ApiError {
    let message = format!("Shard {shard} in stream {} does not exist", named(stream));
    ApiError::new(&RESOURCE_NOT_FOUND, message)
}

/// [`RESOURCE_NOT_FOUND`] where a shard is split or merged.
pub fn shard_to_change_not_found(shard: ShardId, stream: &StreamRef) -> ApiError {
    no_shard_id(&shard.to_string(), stream)
}

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): a closed shard cannot be split or merged.
pub fn shard_is_closed(shard: ShardId, stream: &StreamRef) -> ApiError {
    invalid(format!(
        "Shard {shard} in stream {} has already been merged or split, and thus is not eligible for \
         merging or splitting.",
        named(stream)
    ))
}

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): only neighbours can be merged.
pub(crate) fn shards_not_adjacent(one: ShardId, other: ShardId, stream: &StreamRef) -> ApiError {
    invalid(format!(
        "Shards {one} and {other} in stream {} are not an adjacent pair of shards eligible for \
         merging",
        named(stream)
    ))
}

/// [`INVALID_ARGUMENT`](super::INVALID_ARGUMENT): the shard cannot be split at this key.
pub(crate) fn invalid_new_starting_hash_key(
    key: HashKey,
    shard: ShardId,
    range: &HashRange,
    stream: &StreamRef,
) -> ApiError {
    let HashRange { first, last } = range;
    invalid(format!(
        "NewStartingHashKey {key} used in SplitShard() on shard {shard} in stream {} is not both \
         greater than one plus the shard's StartingHashKey {first} and less than the shard's \
         EndingHashKey {last}.",
        named(stream)
    ))
}

/// [`PROVISIONED_THROUGHPUT_EXCEEDED`].
pub fn throughput_exceeded(shard: ShardId, stream: &StreamRef) -> ApiError {
    let message = format!("Rate exceeded for shard {shard} in stream {}.", named(stream));
    ApiError::new(&PROVISIONED_THROUGHPUT_EXCEEDED, message)
}
