//! This node as a member of its cluster: how it comes to belong to one, who votes in the catalog,
//! what it answers to other nodes, and how it leaves.

pub mod blockers;
pub mod bootstrap;
pub mod bootstrap_policy;
pub mod feature_levels;
pub(crate) mod foreign_cluster;
pub mod handshake_client;
mod handshake_server;
pub mod identity;
pub mod membership;
pub(crate) mod notices;
pub(crate) mod peer_handler;
pub mod quorum;
pub(crate) mod readiness;
pub(crate) mod recorder;
mod registration;
pub(crate) mod shutdown;
pub mod states;
