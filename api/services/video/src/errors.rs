//! The errors that several operations return.

use api_wire::error::{ApiError, ErrorSpec};

use crate::generated::specs;

/// A denial by IAM has the status 403, as in other REST services. The model lists 401.
pub(crate) static DENIED: ErrorSpec =
    ErrorSpec::sender("AccessDeniedException").rest_members(&["Message"]).status(403);

/// `InvalidArgumentException`.
pub fn invalid(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::INVALID_ARGUMENT, message.into())
}

/// `ResourceNotFoundException`.
pub fn not_found(message: impl Into<String>) -> ApiError {
    ApiError::new(&specs::RESOURCE_NOT_FOUND, message.into())
}

/// The error for a stream that does not exist. Producers then create it.
pub fn stream_not_found() -> ApiError {
    not_found("The requested stream is not found or not active.")
}

/// The error of an overloaded node.
pub fn throttled() -> ApiError {
    ApiError::new(&specs::CLIENT_LIMIT_EXCEEDED, "Rate exceeded")
}

/// Returns `InvalidArgumentException` with a formatted message unless a rule holds.
#[macro_export]
macro_rules! ensure {
    ($holds:expr, $($message:tt)+) => {
        $holds.then_some(()).ok_or_else(|| $crate::errors::invalid(format!($($message)+)))?
    };
}
pub use ensure;
