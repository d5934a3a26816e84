//! A node as a member of a cluster: its start and end, membership, placement and administration.
//!
//! [`run`] is the whole node, given its configuration, its services and the outside world. `life`
//! is the wiring; start reading there. This crate depends on no service.

pub mod admin;
pub mod cluster;
mod lifecycle;
pub mod metrics;
mod placement;
mod workers;

pub use lifecycle::{open_store, run};
