//! The integration tests of the engine. They are one program, because each program is linked on its
//! own and Cargo runs them one after another.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod common;
mod groups;
mod log_store;
mod openraft_lease;
mod store;
mod tags;
