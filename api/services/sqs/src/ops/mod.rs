//! The inputs that handlers take, in a file for each subject. Each is parsed from its generated
//! request, and has passed all checks that do not need the queue.

mod attributes;
mod delete;
mod move_tasks;
mod permissions;
mod queues;
mod receive;
mod send;
mod tags;
mod visibility;

pub use attributes::*;
pub use delete::*;
pub use move_tasks::*;
pub use permissions::*;
pub use queues::*;
pub use receive::*;
pub use send::*;
pub use tags::*;
pub use visibility::*;
