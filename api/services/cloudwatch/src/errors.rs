//! The errors of CloudWatch, with AWS's texts.

use std::fmt::Display;

use api_wire::error::{ApiError, ErrorSpec, specs};

specs! {
    /// Two parameters exclude each other.
    INVALID_PARAMETER_COMBINATION = ErrorSpec::sender("InvalidParameterCombinationException")
        .query_code("InvalidParameterCombination");
    /// A parameter is wrong.
    INVALID_PARAMETER_VALUE = ErrorSpec::sender("InvalidParameterValueException")
        .query_code("InvalidParameterValue");
    /// A parameter is missing.
    MISSING_REQUIRED_PARAMETER = ErrorSpec::sender("MissingRequiredParameterException")
        .query_code("MissingParameter");
}

pub(super) fn missing(parameter: impl Display) -> ApiError {
    let message = format!("The parameter {parameter} is required.");
    ApiError::new(&MISSING_REQUIRED_PARAMETER, message)
}

pub(super) fn invalid(parameter: impl Display, value: impl Display) -> ApiError {
    let message = format!("The value {value} for parameter {parameter} is invalid.");
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

pub(super) fn too_many(collection: impl Display, max: usize) -> ApiError {
    let message = format!("The collection {collection} must not have a size greater than {max}.");
    ApiError::new(&INVALID_PARAMETER_VALUE, message)
}

pub(super) fn not_together(one: impl Display, other: impl Display) -> ApiError {
    let message = format!(
        "The parameters {one} and {other} are mutually exclusive and you have specified both."
    );
    ApiError::new(&INVALID_PARAMETER_COMBINATION, message)
}
