//! Parsing of untrusted input, with a bound on the memory that it takes.
//!
//! Two bytes of JSON can become hundreds of bytes in memory, so a limit on a body's length is not
//! enough. Every decoder of [`crate::protocol`] reads through a [`Guarded`] type, which charges
//! each list item and map entry to a [`budget`]. Documents inside a request, such as policies, are
//! read with [`json`]. The guard also words type errors: they name the member and the wire type.

pub mod budget;
mod children;
mod guard;
mod mismatch;

use serde::Deserialize;

pub(crate) use guard::Guarded;
pub(crate) use mismatch::wrong_type;

/// Parses a JSON document that a client wrote.
///
/// The document has a budget of its own, which depends only on its length. So a document that was
/// accepted once can always be parsed again.
///
/// # Errors
/// If it is not JSON, does not fit `T`, or has too many values for its budget.
pub fn json<'a, T: Deserialize<'a>>(
    document: &'a (impl AsRef<[u8]> + ?Sized),
) -> serde_json::Result<T> {
    let document = document.as_ref();
    budget::within(document.len(), || json_in_budget(document))
}

/// Parses JSON within the budget that is in force.
pub(crate) fn json_in_budget<'a, T: Deserialize<'a>>(json: &'a [u8]) -> serde_json::Result<T> {
    serde_json::from_slice(json).map(|Guarded::<T, true>(value)| value)
}

/// Whether parsing failed because an object has two members of one name.
pub(crate) fn is_duplicate(error: &serde_json::Error) -> bool {
    error.is_data() && error.to_string().contains(mismatch::DUPLICATE)
}

#[cfg(test)]
mod tests;
