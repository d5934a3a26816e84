//! Errors of idempotent producers, which AWS does not have.

use api_wire::error::{ApiError, ErrorSpec};

use super::{LIMIT_EXCEEDED, invalid};

static SEQUENCE_PASSED: ErrorSpec = ErrorSpec::sender("ProducerSequencePassedException");
static SEQUENCE_REUSED: ErrorSpec = ErrorSpec::sender("ProducerSequenceReusedException");

/// One of a producer's headers is missing or malformed.
pub fn invalid_producer() -> ApiError {
    let message = "An idempotent producer needs two headers: x-millrace-producer-id with 16 to 128 \
        characters, such as a UUID, and x-millrace-producer-sequence with a 64-bit number.";
    invalid(message.to_owned())
}

/// A shard has a later call of the producer.
pub fn sequence_passed() -> ApiError {
    ApiError::new(&SEQUENCE_PASSED, "The producer has already used a higher sequence number.")
}

/// A shard has a different call with the same sequence number.
pub fn sequence_reused() -> ApiError {
    ApiError::new(&SEQUENCE_REUSED, "The producer has used this sequence number for other records.")
}

/// A shard has no room for another producer.
pub fn too_many_producers(limit: usize) -> ApiError {
    let message = format!("A shard accepts at most {limit} producer ids in 24 hours.");
    ApiError::new(&LIMIT_EXCEEDED, message)
}
