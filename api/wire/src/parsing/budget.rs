//! The memory that the values parsed from one input may take.
//!
//! Strings and blobs are not charged: together they are no longer than the input. The budget is a
//! thread-local variable because `Deserialize` takes no context. Parsing never awaits.

use std::cell::Cell;

use crate::error::{ApiError, REQUEST_TOO_LARGE};

/// The budget of an empty input. Each byte of input adds one byte.
///
/// This holds about 50,000 small values. Growing vectors and checked copies make the real peak two
/// or three times as high, and a request may take 16 MiB plus ten times its size.
const BASE_BYTES: usize = 5 << 20;

thread_local! {
    /// The bytes that are left. `None` once a charge has failed.
    static LEFT: Cell<Option<usize>> = const { Cell::new(Some(usize::MAX)) };
}

/// Runs `parse` with the budget for an input of this length.
pub(crate) fn within<T>(input_bytes: usize, parse: impl FnOnce() -> T) -> T {
    let outer = LEFT.replace(Some(BASE_BYTES.saturating_add(input_bytes)));
    let parsed = parse();
    LEFT.set(outer);
    parsed
}

/// Takes bytes from the budget. Returns whether it had them.
#[must_use]
#[inline]
pub fn charge(bytes: usize) -> bool {
    let left = LEFT.get().and_then(|left| left.checked_sub(bytes));
    LEFT.set(left);
    left.is_some()
}

/// Whether a charge has failed.
pub(crate) fn is_exceeded() -> bool {
    LEFT.get().is_none()
}

/// The error for a request that exceeds its budget.
pub(crate) fn too_many_values() -> ApiError {
    let message = "The request has too many parameters, list items or map entries.";
    ApiError::new(&REQUEST_TOO_LARGE, message)
}
