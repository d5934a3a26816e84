//! Tests of Raft groups as a node runs them, with a real WAL but without a catalog or services.
//!
//! `node.rs` sets up a single node, and `cluster` sets up three in simulated time (`simulated.rs`).
//! `gate.rs`, `proxy.rs` and `store.rs` inject faults into the disk, the network and the store.
//! Tests that plant bugs run only in debug builds.

mod cache;
mod clock_skew;
mod cluster;
mod damage;
mod discard_log;
mod elections;
mod epochs;
#[cfg(debug_assertions)]
mod evicted_log;
mod faults;
mod gate;
mod leases;
mod levels;
mod links;
mod moves;
mod node;
mod parked;
mod protocols;
mod proxy;
#[cfg(debug_assertions)]
mod quarantine;
mod quiet;
mod reads;
mod repair;
mod simulated;
mod space;
mod store;
mod thrifty;
mod updates;
mod verify;
mod wakes;
