//! The errors that several operations return.

use api_wire::error::ApiError;
use api_wire::json::JsonFragment;

use crate::generated::specs;

/// `InvalidParameterValueException`.
pub fn invalid(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::INVALID_PARAMETER_VALUE, message.into())
}

/// `ResourceNotFoundException`.
pub fn not_found(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::RESOURCE_NOT_FOUND, message.into())
}

/// `ResourceConflictException`.
pub fn conflict(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::RESOURCE_CONFLICT, message.into())
}

/// `PreconditionFailedException`.
pub fn precondition_failed(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::PRECONDITION_FAILED, message.into())
}

/// `TooManyRequestsException`. `reason` is a value of the model's `ThrottleReason`.
pub fn too_many_requests(reason: &str) -> ApiError {
    ApiError::new(&specs::TOO_MANY_REQUESTS, "Rate Exceeded.")
        .with_members([("Reason", JsonFragment::of(&reason))].into())
}

/// The error of an overloaded node.
pub fn throttled() -> ApiError {
    too_many_requests("CallerRateLimitExceeded")
}

/// Returns `InvalidParameterValueException` with a formatted message unless a rule holds.
#[macro_export]
macro_rules! ensure {
    ($holds:expr, $($message:tt)+) => {
        $holds.then_some(()).ok_or_else(|| $crate::errors::invalid(format!($($message)+)))?
    };
}
pub use ensure;
