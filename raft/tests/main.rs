//! The engine's integration tests, which plain `cargo test` runs. `exhaustive.rs` has the slow
//! ones.
//!
//! They are modules of one program, because Cargo links each test program separately and runs them
//! one after another.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod common;
mod groups;
mod log_store;
mod openraft_lease;
mod store;
mod tags;
