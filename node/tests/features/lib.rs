//! This crate has no code. Its manifest asks for the features that tests switch on in the
//! product's dependencies.
//!
//! Cargo merges the features of all crates that a command selects, and compiles a dependency again
//! when its features change. This crate is a default member, so `cargo run` and
//! `cargo test --workspace` share one build. `.ci/run` checks that.
//!
//! No crate depends on it. So the image and `cargo build -p node` do not have these features.
