//! Background work for streams.

// Time arithmetic panics on overflow: see `node/core/src/workers/mod.rs`.
#![cfg_attr(not(test), warn(clippy::arithmetic_side_effects))]

pub(crate) mod resharding;
pub(crate) mod shard_scaling;
