//! Work that nobody waits for: each worker looks for what is due in the groups that this node
//! leads, and does it. All of them run in the [`frame`].

// Operators on times panic on overflow, and some spans come from foreign servers. Use
// `frame::after` and the saturating methods. `.clippy.toml` exempts plain integers.
#![cfg_attr(not(test), warn(clippy::arithmetic_side_effects))]

pub(crate) mod courier;
pub(crate) mod endpoints;
pub(crate) mod expiry;
pub(crate) mod frame;
pub mod move_tasks;
pub(crate) mod parking;
pub(crate) mod partition_scaling;
pub(crate) mod resharding;
pub(crate) mod shard_scaling;
mod status_log;
#[cfg(test)]
pub(crate) mod testing;
pub(crate) mod topics;
pub(crate) mod verify;
