//! One module per operation, grouped into files by subject. Each has an `Input` and an `Output`.
//! `Wire` is the request before it is checked.

mod attributes;
mod delete;
mod move_tasks;
mod permissions;
mod queues;
pub mod receive_message;
mod send;
mod tags;
mod visibility;

pub use attributes::*;
pub use delete::*;
pub use move_tasks::*;
pub use permissions::*;
pub use queues::*;
pub use send::*;
pub use tags::*;
pub use visibility::*;
