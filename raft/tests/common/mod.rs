//! Helpers that both test programs share: the quick `main.rs` and the slow `exhaustive.rs`.
//!
//! Cargo builds the two as separate crates, so each includes this module.

pub(crate) mod applied;
pub(crate) mod cipher;
pub(crate) mod random;
pub(crate) mod workers;
