//! Routes a command to its group's leader, on this node or another, and returns the reply.

pub mod candidates;
pub mod catalog;
pub(crate) mod expire;
pub mod internal_client;
pub mod local;
pub mod long_polls;
mod parked_receive;
pub mod readers;
pub mod router;
mod series;
mod shards;
pub mod tier_location;
mod video;
