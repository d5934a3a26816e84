//! The cluster tests that need much data, a whole machine, or a long wait. `cargo test` leaves them
//! to `.ci/run`. `node/tests/README.md` says how to run and write them.

#![allow(clippy::unwrap_used, reason = "a panic is how a test reports")]

mod backlog;
mod bit_rot;
mod elastic;
mod failover;
mod growth;
mod in_flight;
mod levels;
mod living;
mod streams;
