//! Kinesis's errors: the generated rows, and a constructor with AWS's message for each cause.
//!
//! Recorded error messages of AWS are copied exactly, with their punctuation. Where there is no
//! recording, the message is ours.

use std::fmt::Display;

use api_wire::error::ApiError;

mod consumers;
mod producers;
mod reading;
mod records;
mod resources;
mod scaling;
mod shards;
mod streams;
mod tags;

pub use crate::generated::specs::*;
pub use consumers::*;
pub use producers::*;
pub use reading::*;
pub use records::*;
pub use resources::*;
pub use scaling::*;
pub use shards::*;
pub use streams::*;
pub(super) use tags::*;

fn invalid(message: String) -> ApiError {
    ApiError::new(&INVALID_ARGUMENT, message)
}

/// [`INVALID_ARGUMENT`]: two members exclude each other.
pub(super) fn mutually_exclusive(one: &str, other: &str) -> ApiError {
    invalid(format!("{one} and {other} cannot be provided together."))
}

/// [`INVALID_ARGUMENT`]: one of these members is required.
pub(super) fn one_of_required(members: &str) -> ApiError {
    invalid(format!("Either {members} should be provided."))
}

/// [`INVALID_ARGUMENT`]: a member looks like an ARN, but cannot name a resource here.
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

/// The account has reached a quota. `resources` is the plural of what is counted.
pub fn too_many_streams(limit: u64, resources: &str) -> ApiError {
    ApiError::new(&LIMIT_EXCEEDED, api_wire::error::quota_reached(limit, resources))
}
