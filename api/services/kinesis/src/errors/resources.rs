//! Errors about resource ARNs and policies.

use api_wire::error::ApiError;

use super::{INVALID_ARGUMENT, RESOURCE_NOT_FOUND};
use crate::KinesisResource;

/// [`RESOURCE_NOT_FOUND`]: the ARN names neither a stream nor a consumer.
pub(crate) fn resource_not_found(arn: &str) -> ApiError {
    ApiError::new(&RESOURCE_NOT_FOUND, format!("Resource {arn} not found."))
}

/// [`RESOURCE_NOT_FOUND`]: the stream or consumer has no policy to delete.
pub fn no_policy(resource: &KinesisResource) -> ApiError {
    let message = format!("No resource policy found for resource ARN {}.", resource.arn());
    ApiError::new(&RESOURCE_NOT_FOUND, message)
}

/// [`INVALID_ARGUMENT`]: the policy is malformed.
pub(crate) fn invalid_policy() -> ApiError {
    ApiError::new(
        &INVALID_ARGUMENT,
        "Policy must be a JSON object with statements, and have at most 20 KB.",
    )
}
