//! A Millrace node.
//!
//! [`run`] is the whole node, given its configuration and the outside world. The binary runs it
//! with the real one, the simulation with its own. `life` is the wiring; start reading there.
//!
//! ```text
//!  clients             operators            cli ──► any node
//!     │                    │
//!   edge ──► ops         admin
//!              │           │
//!              ▼           ▼
//!   workers ► routing ◄ cluster ──► placement
//!              │
//!              ▼
//!        raft: groups, log, checkpoints, peers
//! ```

pub(crate) mod access;
pub mod admin;
pub mod admission;
pub mod cli;
pub mod clock;
pub mod cluster;
pub mod config;
pub(crate) mod edge;
mod inbox;
mod life;
pub mod metrics;
pub mod ops;
pub(crate) mod placement;
pub(crate) mod protection;
pub(crate) mod routing;
pub(crate) mod signing;
mod streams;
pub mod telemetry;
mod trust;
pub mod workers;

pub use life::run;
