//! Background work for queues.

// Time arithmetic panics on overflow: see `node/core/src/workers/mod.rs`.
#![cfg_attr(not(test), warn(clippy::arithmetic_side_effects))]

pub(crate) mod courier;
pub(crate) mod move_tasks;
pub(crate) mod partition_scaling;
