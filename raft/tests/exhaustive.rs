//! Random histories, a crash in each call of the disk, and a year of tiered storage. They compute
//! for minutes, so only `.ci/run` and `cargo test --workspace --test exhaustive` run them.

#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod common;
mod machine_random;
mod tier_memory;
mod wal_crash;
