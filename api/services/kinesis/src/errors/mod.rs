//! Kinesis's own errors: a row for each, and a constructor with AWS's wording for each way it comes
//! about.
//!
//! Recorded error messages of AWS are copied exactly, with their punctuation. Where there is no
//! recording, the message is ours.

use std::fmt::Display;

use api_wire::error::{ApiError, ErrorSpec, specs};

mod consumers;
mod reading;
mod records;
mod resources;
mod scaling;
mod shards;
mod streams;
mod tags;

pub use consumers::*;
pub use reading::*;
pub use records::*;
pub use resources::*;
pub use scaling::*;
pub use shards::*;
pub use streams::*;
pub(super) use tags::*;

specs! {
    /// The call would have worked. Only calls that are a test get this.
    DRY_RUN_OPERATION = ErrorSpec::sender("DryRunOperationException");
    /// A shard iterator is too old.
    EXPIRED_ITERATOR = ErrorSpec::sender("ExpiredIteratorException");
    /// The token of a list is too old.
    EXPIRED_NEXT_TOKEN = ErrorSpec::sender("ExpiredNextTokenException");
    /// A member is wrong in a way that the service's model does not know.
    INVALID_ARGUMENT = ErrorSpec::sender("InvalidArgumentException");
    /// There would be too many of something, or there are too many calls.
    LIMIT_EXCEEDED = ErrorSpec::sender("LimitExceededException");
    /// More is put to a shard, or read from it, than it allows.
    PROVISIONED_THROUGHPUT_EXCEEDED = ErrorSpec::sender("ProvisionedThroughputExceededException");
    /// The resource exists, or is in a state that does not allow the call.
    RESOURCE_IN_USE = ErrorSpec::sender("ResourceInUseException");
    /// There is no such stream, shard or consumer.
    RESOURCE_NOT_FOUND = ErrorSpec::sender("ResourceNotFoundException");
    /// A member breaks a bound of the model, or the call is for streams of the other mode.
    VALIDATION = ErrorSpec::sender("ValidationException");
}

/// [`VALIDATION`] with the text of all violations.
pub(super) fn validation(message: String) -> ApiError {
    ApiError::new(&VALIDATION, message)
}

fn invalid(message: String) -> ApiError {
    ApiError::new(&INVALID_ARGUMENT, message)
}

/// [`INVALID_ARGUMENT`]: two members exclude each other.
pub(super) fn not_together(one: &str, other: &str) -> ApiError {
    invalid(format!("{one} and {other} cannot be provided together."))
}

/// [`INVALID_ARGUMENT`]: one of these has to be there.
pub(super) fn one_of_needed(members: &str) -> ApiError {
    invalid(format!("Either {members} should be provided."))
}

/// [`INVALID_ARGUMENT`]: a member has the form of an ARN, and names nothing that can be here.
pub(super) fn invalid_arn(member: &str, arn: impl Display) -> ApiError {
    invalid(format!("Invalid {member} {arn}."))
}

/// [`DRY_RUN_OPERATION`].
pub fn dry_run() -> ApiError {
    ApiError::new(
        &DRY_RUN_OPERATION,
        "The request was rejected because the DryRun parameter was specified.",
    )
}

/// The account has reached a quota. `what` is the plural of what is counted.
pub fn too_many_streams(limit: u64, what: &str) -> ApiError {
    ApiError::new(&LIMIT_EXCEEDED, api_wire::error::quota_reached(limit, what))
}
