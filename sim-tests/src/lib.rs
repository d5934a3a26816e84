//! Deterministic simulation of whole clusters. The production node runs on turmoil's network, disks
//! and clock, driven by a seed.
//!
//! [`scenario`] generates a run, and [`run`] executes it on a [`stage`], where nodes suffer
//! [`faults`] while clients call them. [`rules`] holds the invariants of replicas. [`services`]
//! holds the client workloads and their checks, and [`history`] records what clients saw. [`world`]
//! is a simulated node's environment.
//!
//! [`search`] executes many runs, and [`explain`] reports violations.

pub mod explain;
pub mod faults;
pub mod history;
pub mod now;
pub mod rng;
pub mod rules;
pub mod run;
pub mod scenario;
pub mod search;
pub mod services;
pub mod stage;
pub(crate) mod world;
