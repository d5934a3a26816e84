//! A node as a member of a cluster: startup, shutdown, membership, placement and administration.
//!
//! [`run`] runs a whole node from its configuration, services and environment. `lifecycle` wires it
//! together, so start reading there. This crate depends on no service.

pub mod admin;
pub mod cluster;
mod group_events;
mod lifecycle;
pub mod metrics;
mod placement;
mod workers;

pub use lifecycle::{NodeHandle, open_store, run};
pub use placement::candidates::CatalogHandler;
