//! The engine's slow tests, as a program of their own so that plain `cargo test` stays quick.
//!
//! They run random commands through the state machines, crash the log in each disk call, and load a
//! year of tiered storage. That takes minutes, so only `.ci/run` and `cargo test --workspace --test
//! exhaustive` run them.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod common;
mod machine_random;
mod tier_memory;
mod wal_crash;
