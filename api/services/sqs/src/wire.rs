//! Small checks that many requests need.

use api_wire::error::{self, ApiError};
use api_wire::sigv4::Caller;

use super::queue_url::QueueRef;

pub(super) use api_wire::integer::{WireInteger, in_range};

/// A member that must be there and not be empty.
pub(super) fn required(value: Option<String>, member: &str) -> Result<String, ApiError> {
    value.filter(|text| !text.is_empty()).ok_or_else(|| error::missing_parameter(member))
}

/// The queue that an operation is for.
pub(super) fn queue(url: Option<String>, caller: &Caller) -> Result<QueueRef, ApiError> {
    QueueRef::parse(&required(url, "QueueUrl")?, caller)
}

/// Checks that an optional number is within bounds.
pub(super) fn ranged(
    value: Option<WireInteger>,
    member: &str,
    min: u32,
    max: u32,
    reason: &str,
) -> Result<Option<u32>, ApiError> {
    let reject = |number| error::invalid_value(number, member, reason);
    in_range(value, min, max).map_err(reject)
}
