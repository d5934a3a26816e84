//! One module per operation, grouped into files by subject. Each has an `Input` and an `Output`.
//! `Wire` is the request before it is checked.

mod policies;
pub mod publish;
pub mod publish_batch;
mod subscriptions;
mod tags;
mod topics;

pub use policies::*;
pub use subscriptions::*;
pub use tags::*;
pub use topics::*;
