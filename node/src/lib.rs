//! A Millrace node: `node-cluster`, with the list of services and the flags that configure them.
//!
//! [`run`] is the whole node, given its configuration and environment. The binary passes the real
//! environment, and the simulation its own. An edit in any service rebuilds this crate, so it is
//! kept small.

use std::sync::Arc;

use futures::future::BoxFuture;
use node_core::config::NodeConfig;
use raft::env::Env;
use tokio_util::sync::CancellationToken;

pub mod command;
pub mod dev;
pub mod metrics;
pub mod server;
mod services;
mod settings;

pub use node_cluster::admin;
pub use services::ServicesConfig;

/// Runs a node with all services until `stop`, then hands over its leaderships and returns.
///
/// # Errors
/// If it cannot start, its cluster rejects it, or its disk fails.
pub fn run(
    config: NodeConfig,
    services: ServicesConfig,
    env: Env,
    stop: CancellationToken,
) -> BoxFuture<'static, anyhow::Result<()>> {
    node_cluster::run(config, Arc::new(services), env, node_cluster::NodeHandle::new(stop))
}
