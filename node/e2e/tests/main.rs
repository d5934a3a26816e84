//! Tests that run real clusters: three processes of the built binary on loopback, clients of AWS
//! outside of them, nothing mocked.
//!
//! They are one test binary, because each needs the same harness and linking the SDK once is
//! enough. A test holds its cluster alone (see `harness::Cluster`), so that on a small machine no
//! test is slow on account of another. One file is one subject:
//!
//! - `sdk`: the Rust SDK's everyday calls
//! - `topics`: the same for SNS
//! - `command_line`: `millrace topic`, and the settings that commands share with AWS's tools
//! - `container`: what a container runtime asks of the binary
//! - `dead_letters`: dead letters and move tasks while leaders die
//! - `endpoints`: HTTP endpoints that subscribe to topics
//! - `in_flight`: the limit of messages in flight
//! - `front`: what real programs, browsers and strangers ask of the API's port and the admin port
//! - `growth`: queues that get more partitions
//! - `clocks`: clocks that are off by more than a year
//! - `elastic`: nodes that join, drain and leave under load
//! - `levels`: rolling upgrades and roll-backs between levels
//! - `living`: where new partitions and those of dead nodes go
//! - `metrics`: what nodes tell those who watch over them
//! - `resources`: a node that is short of file descriptors or of memory
//! - `sdk_streams`: streams with the Rust SDK
//! - `streams`: large records, retention, and streams that split and merge their shards
//! - `tls`: certificates between nodes, and who learns nothing without one
//! - `failover`: histories under load while leaders die again and again, then checked
//! - `recovery`: snapshots, lost and damaged files, blackouts, refusals at start-up, no quorum,
//!   overload

#![allow(clippy::unwrap_used, reason = "a panic is how a test reports")]

mod bench;
mod clocks;
mod command_line;
mod container;
#[cfg(feature = "counter")]
mod counter;
mod dead_letters;
mod dev;
mod elastic;
mod endpoints;
mod failover;
mod front;
mod growth;
mod in_flight;
mod levels;
mod living;
mod metrics;
mod parked;
mod recovery;
mod resources;
mod sdk;
mod sdk_streams;
mod streams;
mod tls;
mod topics;
