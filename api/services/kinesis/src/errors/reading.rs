//! Errors about read positions: iterators, starting positions and pagination tokens.

use api_wire::error::ApiError;

use super::streams::named;
use super::{EXPIRED_ITERATOR, EXPIRED_NEXT_TOKEN, INVALID_ARGUMENT, invalid};
use crate::generated::{ShardFilterType, ShardIteratorType};
use crate::java_date::JavaDate;
use crate::sequence_number::SequenceNumber;
use crate::shard_id::ShardId;
use crate::stream_ref::StreamRef;

/// [`INVALID_ARGUMENT`].
pub(crate) fn invalid_iterator() -> ApiError {
    ApiError::new(&INVALID_ARGUMENT, "Invalid ShardIterator.")
}

/// [`EXPIRED_ITERATOR`].
pub(crate) fn expired_iterator(issued_ms: u64, now_ms: u64, max_ms: u64) -> ApiError {
    let (issued, now) = (JavaDate(issued_ms), JavaDate(now_ms));
    let message = format!(
        "Iterator expired. The iterator was created at time {issued} while right now it is {now} \
         which is further in the future than the tolerated delay of {max_ms} milliseconds."
    );
    ApiError::new(&EXPIRED_ITERATOR, message)
}

/// [`INVALID_ARGUMENT`]: no list of this kind issued the token.
pub(crate) fn invalid_next_token() -> ApiError {
    ApiError::new(&INVALID_ARGUMENT, "Invalid NextToken.")
}

/// [`EXPIRED_NEXT_TOKEN`].
pub(crate) fn expired_next_token(max_ms: u64) -> ApiError {
    let message = format!(
        "NextToken expired. A token is valid for {} seconds. Begin the list anew.",
        max_ms / 1000
    );
    ApiError::new(&EXPIRED_NEXT_TOKEN, message)
}

/// [`INVALID_ARGUMENT`]: the iterator type requires a sequence number.
pub(crate) fn sequence_number_missing(kind: ShardIteratorType) -> ApiError {
    position_mismatch(kind, "no StartingSequenceNumber")
}

/// [`INVALID_ARGUMENT`]: the iterator type does not allow a sequence number.
pub(crate) fn sequence_number_unwanted(kind: ShardIteratorType) -> ApiError {
    position_mismatch(kind, "also a StartingSequenceNumber")
}

fn position_mismatch(kind: ShardIteratorType, member_name: &str) -> ApiError {
    invalid(format!(
        "Must either specify (1) AT_SEQUENCE_NUMBER or AFTER_SEQUENCE_NUMBER and \
         StartingSequenceNumber or (2) TRIM_HORIZON or LATEST and no StartingSequenceNumber. \
         Request specified {kind} and {member_name}."
    ))
}

/// [`INVALID_ARGUMENT`]: the iterator type requires a timestamp.
pub(crate) fn timestamp_missing() -> ApiError {
    ApiError::new(
        &INVALID_ARGUMENT,
        "Must specify timestampInMillis parameter for iterator of type AT_TIMESTAMP. Current \
         request has no timestamp parameter.",
    )
}

/// [`INVALID_ARGUMENT`]: the timestamp is in the future.
pub(crate) fn timestamp_in_future(time_ms: u64, now_ms: u64) -> ApiError {
    invalid(format!(
        "The timestampInMillis parameter cannot be greater than the currentTimestampInMillis. \
         timestampInMillis: {time_ms}, currentTimestampInMillis: {now_ms}"
    ))
}

/// [`INVALID_ARGUMENT`]: the sequence number is malformed.
pub(crate) fn invalid_starting_number(
    number: &str,
    shard: ShardId,
    stream: &StreamRef,
) -> ApiError {
    invalid(format!(
        "StartingSequenceNumber {number} used in GetShardIterator on shard {shard} in stream {} is \
         invalid.",
        named(stream)
    ))
}

/// [`INVALID_ARGUMENT`]: the sequence number belongs to another stream with this name, or lies
/// beyond the shard's records.
pub fn foreign_starting_number(
    number: SequenceNumber,
    shard: ShardId,
    stream: &StreamRef,
) -> ApiError {
    invalid(format!(
        "StartingSequenceNumber {number} used in GetShardIterator on shard {shard} in stream {} is \
         invalid because it did not come from this stream.",
        named(stream)
    ))
}

/// [`INVALID_ARGUMENT`]: reading is to begin after the `EndingSequenceNumber` of a closed shard.
/// Spring Integration's adapter looks for the last words.
pub fn after_end_of_shard() -> ApiError {
    ApiError::new(
        &INVALID_ARGUMENT,
        "Invalid SequenceNumber for ShardIteratorType AFTER_SEQUENCE_NUMBER, SequenceNumber has \
         reached max possible value for the shard.",
    )
}

/// [`INVALID_ARGUMENT`]: the sequence number belongs to another shard.
pub(crate) fn number_of_other_shard(other: ShardId, shard: ShardId) -> ApiError {
    invalid(format!(
        "Invalid StartingSequenceNumber. It encodes {other}, while it was used in a call to a \
         shard with {shard}"
    ))
}

/// [`INVALID_ARGUMENT`]: a shard filter lacks a member that its type requires.
pub(crate) fn incomplete_shard_filter(kind: ShardFilterType) -> ApiError {
    let member = match kind {
        ShardFilterType::AfterShardId => "ShardId",
        _ => "Timestamp",
    };
    invalid(format!("{member} must be specified for a ShardFilter of type {kind}."))
}
