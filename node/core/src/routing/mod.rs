//! The way of a command to the leader of its group, on this node or another one, and of the reply
//! back.

pub mod candidates;
pub mod catalog;
pub(crate) mod expire;
pub mod internal_client;
pub mod local;
pub mod long_polls;
mod parked_receive;
pub mod readers;
pub mod router;
mod shards;
