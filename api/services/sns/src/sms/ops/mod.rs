//! One module per operation, grouped into files by subject. Each has an `Input` and an `Output`.
//! `Wire` is the request before it is checked.

mod account;
mod opt_outs;
mod sandbox;

pub use account::*;
pub use opt_outs::*;
pub use sandbox::*;
