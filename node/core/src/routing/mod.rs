//! Routes a command to its group's leader, on this node or another, and returns the reply.

pub mod catalog;
pub(crate) mod expire;
pub mod internal_client;
pub mod kinds;
pub mod local;
pub mod long_polls;
mod parked_receive;
pub mod queue;
pub mod router;
pub mod tier_location;
