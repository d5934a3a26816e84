//! Workers that maintain groups of any kind.

// Time arithmetic panics on overflow: see `node/core/src/workers/mod.rs`.
#![cfg_attr(not(test), warn(clippy::arithmetic_side_effects))]

pub(crate) mod parking;
pub(crate) mod verify;
