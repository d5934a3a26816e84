//! The checked inputs of operations on topics, and the constructors of their outputs.

mod publish;
mod subscriptions;
mod topics;

pub use publish::*;
pub use subscriptions::*;
pub use topics::*;
