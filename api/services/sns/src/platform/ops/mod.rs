//! One module per operation, grouped into files by subject. Each has an `Input` and an `Output`.
//! `Wire` is the request before it is checked.

#![allow(missing_docs, reason = "these names mean the same in every operation")]

mod applications;
mod endpoints;

pub use applications::*;
pub use endpoints::*;
