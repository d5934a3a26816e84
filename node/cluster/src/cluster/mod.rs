//! Cluster membership: bootstrap and joining, the catalog's voters, peer requests and shutdown.

pub(crate) mod blockers;
pub mod bootstrap;
pub mod bootstrap_policy;
pub(crate) mod feature_levels;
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
