//! The errors of CloudWatch, with AWS's texts.

use std::fmt::Display;

use api_wire::error::ApiError;

pub use crate::specs::*;

/// A request breaks a rule that the model cannot express.
pub fn validation(message: impl Display) -> ApiError {
    ApiError::new(&VALIDATION, message.to_string())
}

/// A required parameter is absent.
pub fn missing(parameter: impl Display) -> ApiError {
    let message = format!("The parameter {parameter} is required.");
    ApiError::new(&MISSING_REQUIRED_PARAMETER, message)
}

/// A parameter has a wrong value.
pub fn invalid(parameter: impl Display, value: impl Display) -> ApiError {
    let message = format!("The value {value} for parameter {parameter} is invalid.");
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// A list has more than `max` items.
pub(crate) fn too_many(collection: impl Display, max: usize) -> ApiError {
    let message = format!("The collection {collection} must not have a size greater than {max}.");
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

/// Two parameters exclude each other.
pub(crate) fn mutually_exclusive(one: impl Display, other: impl Display) -> ApiError {
    let message = format!(
        "The parameters {one} and {other} are mutually exclusive and you have specified both."
    );
    ApiError::new(&INVALID_PARAMETER_COMBINATION, message)
}
