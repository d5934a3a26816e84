//! The errors of DynamoDB, with AWS's messages.

use std::fmt::Display;

use std::borrow::Cow;

use api_wire::error::{ApiError, ErrorSpec, specs};
use api_wire::integer::{WireInteger, in_range};
use api_wire::json::JsonFragment;
use api_wire::validation::{QuotedValue, Violations};
use serde::Serialize;

specs! {
    /// An input or an expression is wrong.
    VALIDATION = ErrorSpec::sender("ValidationException").common(400);
    /// There is no such table, or no such resource.
    RESOURCE_NOT_FOUND = ErrorSpec::sender("ResourceNotFoundException");
    /// The table already exists.
    RESOURCE_IN_USE = ErrorSpec::sender("ResourceInUseException");
    /// The item does not satisfy the condition.
    CONDITIONAL_CHECK_FAILED = ErrorSpec::sender("ConditionalCheckFailedException");
    /// One write of a transaction failed, so none was applied.
    TRANSACTION_CANCELED = ErrorSpec::sender("TransactionCanceledException");
    /// The account has the maximum number of tables.
    LIMIT_EXCEEDED = ErrorSpec::sender("LimitExceededException");
    /// A transaction's token was used with other parameters.
    IDEMPOTENT_PARAMETER_MISMATCH = ErrorSpec::sender("IdempotentParameterMismatchException");
    /// A table is full. SDKs would retry on the other limit errors.
    TABLE_FULL = ErrorSpec::sender("ItemCollectionSizeLimitExceededException");
    /// The server is overloaded. SDKs retry.
    THROUGHPUT_EXCEEDED = ErrorSpec::sender("ProvisionedThroughputExceededException");
}

/// [`VALIDATION`].
pub fn invalid(message: impl Into<Cow<'static, str>>) -> ApiError {
    ApiError::new(&VALIDATION, message)
}

/// [`VALIDATION`] with the prefix that AWS puts before most reasons.
pub(crate) fn invalid_parameters(reason: impl std::fmt::Display) -> ApiError {
    invalid(format!("One or more parameter values were invalid: {reason}"))
}

/// Rejects a member that is present, because the feature that it requests does not exist here.
pub(crate) fn not_served<T>(member: &str, value: Option<T>) -> Result<(), ApiError> {
    value.map_or(Ok(()), |_| Err(invalid_parameters(format!("{member} is not served here"))))
}

pub(crate) fn too_many_digits() -> ApiError {
    invalid("Attempting to store more than 38 significant digits in a Number")
}

/// [`RESOURCE_NOT_FOUND`] for operations on items.
pub fn no_such_table() -> ApiError {
    ApiError::new(&RESOURCE_NOT_FOUND, "Requested resource not found")
}

/// [`RESOURCE_NOT_FOUND`] for operations on tables.
pub fn table_not_found(name: &str) -> ApiError {
    let message = format!("Requested resource not found: Table: {name} not found");
    ApiError::new(&RESOURCE_NOT_FOUND, message)
}

/// [`RESOURCE_NOT_FOUND`] for operations on tags.
pub fn no_such_resource(arn: &str) -> ApiError {
    let message = format!("Requested resource not found: ResourcArn: {arn} not found");
    ApiError::new(&RESOURCE_NOT_FOUND, message)
}

/// [`RESOURCE_IN_USE`].
pub fn table_exists(name: &str) -> ApiError {
    ApiError::new(&RESOURCE_IN_USE, format!("Table already exists: {name}"))
}

/// [`CONDITIONAL_CHECK_FAILED`], with the item if the caller wants it.
pub(crate) fn condition_failed(item: Option<&impl Serialize>) -> ApiError {
    let error = ApiError::new(&CONDITIONAL_CHECK_FAILED, "The conditional request failed");
    match item {
        Some(item) => error.with_members([("Item", JsonFragment::of(item))].into()),
        None => error,
    }
}

/// [`IDEMPOTENT_PARAMETER_MISMATCH`].
pub fn token_reused() -> ApiError {
    let message = "The ClientRequestToken was already used for a request with other parameters";
    ApiError::new(&IDEMPOTENT_PARAMETER_MISMATCH, message)
}

/// [`TABLE_FULL`].
pub fn table_full(items_max: u32, bytes_max: u64) -> ApiError {
    let message = format!(
        "The table is full: it takes at most {items_max} items and {bytes_max} bytes, as it is made for leases and locks"
    );
    ApiError::new(&TABLE_FULL, message)
}

/// [`THROUGHPUT_EXCEEDED`].
pub(crate) fn throughput_exceeded() -> ApiError {
    ApiError::new(
        &THROUGHPUT_EXCEEDED,
        "The level of configured provisioned throughput for the table was exceeded. Consider increasing your provisioning level with the UpdateTable API.",
    )
}

/// A number from `min` to `max`, or absent. Any other number is a `ValidationException`.
pub(crate) fn within(
    number: Option<WireInteger>,
    member: &str,
    min: u32,
    max: u32,
) -> Result<Option<u32>, ApiError> {
    in_range(number, min, max).map_err(|number| {
        violation(number, member, format_args!("have value between {min} and {max}"))
    })
}

/// The account has reached its quota of tables.
pub fn too_many_tables(limit: u64) -> ApiError {
    let reason = api_wire::error::quota_reached(limit, "tables");
    ApiError::new(&LIMIT_EXCEEDED, format!("Subscriber limit exceeded: {reason}"))
}

/// A member breaks a constraint of the model. `must` continues "Member must".
pub(crate) fn violation(value: impl Display, at: impl Display, must: impl Display) -> ApiError {
    let constraint = format!("Member must {must}");
    Violations::single(&VALIDATION, |all| all.add(at, QuotedValue(value), constraint))
}

/// A required member is missing.
pub(crate) fn missing(at: &str) -> ApiError {
    Violations::single(&VALIDATION, |all| all.missing(at))
}

/// A member has none of `values`, a list with commas.
pub(crate) fn not_in_enum(value: &str, at: impl Display, values: &str) -> ApiError {
    violation(value, at, format_args!("satisfy enum value set: [{values}]"))
}

/// A list has too few or too many items.
pub(crate) fn length_not_within(at: &str, min: usize, max: usize) -> ApiError {
    let constraint = format!("Member must have length between {min} and {max}");
    Violations::single(&VALIDATION, |all| all.add_without_value(at, constraint))
}
