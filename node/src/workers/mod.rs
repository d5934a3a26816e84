//! Work that nobody waits for: each worker looks for what is due in the groups that this node
//! leads, and does it.

pub(crate) mod courier;
pub(crate) mod endpoints;
pub(crate) mod expiry;
pub(crate) mod helper;
pub mod move_tasks;
pub(crate) mod parking;
pub(crate) mod partition_scaling;
pub(crate) mod resharding;
pub(crate) mod shard_scaling;
mod status_log;
#[cfg(test)]
pub(crate) mod testing;
pub(crate) mod topics;
pub mod verify;
