//! The errors that several operations return.

use std::borrow::Cow;

use api_wire::error::ApiError;

use crate::generated::specs;

/// `ValidationError`. AWS also returns it for what does not exist.
pub fn invalid(message: impl Into<Cow<'static, str>>) -> ApiError {
    ApiError::new(&specs::VALIDATION, message)
}

/// The error for a missing group, policy or scheduled action. Terraform looks for "not found".
pub fn not_found(kind: &str, name: &str) -> ApiError {
    invalid(format!("{kind} name not found - {kind} {name} not found"))
}

/// The error for an instance that no group has.
pub fn no_instance(id: &str) -> ApiError {
    invalid(format!("Instance Id not found - No managed instance found for instance ID: {id}"))
}

/// Returns `LimitExceeded` if `count` exceeds `max`.
pub fn check_count(count: usize, max: usize, subject: &str) -> Result<(), ApiError> {
    let error =
        || ApiError::new(&specs::LIMIT_EXCEEDED_FAULT, format!("The limit is {max} {subject}."));
    (count <= max).then_some(()).ok_or_else(error)
}

/// Returns `ValidationError` with a formatted message unless a rule holds.
#[macro_export]
macro_rules! ensure {
    ($holds:expr, $($message:tt)+) => {
        $holds.then_some(()).ok_or_else(|| $crate::errors::invalid(format!($($message)+)))?
    };
}
pub use ensure;

pub(crate) fn one_of(member: &str, value: &str, known: &[&str]) -> Result<(), ApiError> {
    ensure!(known.contains(&value), "{member} must be one of: {}", known.join(", "));
    Ok(())
}

/// Checks a name that becomes a part of ARNs.
pub(crate) fn check_name(name: &str) -> Result<(), ApiError> {
    let is_plain = !name.contains(|c: char| c == ':' || c.is_control());
    ensure!(is_plain, "Names cannot contain colons or control characters");
    Ok(())
}
