//! Random histories, and a crash in each call of the disk. They compute for minutes, so only
//! `.ci/run` and `cargo test --workspace --test exhaustive` run them.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod common;
mod machine_random;
mod wal_crash;
