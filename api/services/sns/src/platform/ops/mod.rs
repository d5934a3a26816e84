//! One module per operation, grouped into files by subject. Each has an `Input` and an `Output`.
//! `Wire` is the request before it is checked.

mod applications;
mod endpoints;

pub use applications::*;
pub use endpoints::*;
