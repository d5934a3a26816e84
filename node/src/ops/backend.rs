//! What operations reach the cluster through.

use std::sync::Arc;

use raft::env::Env;

use super::Addresses;
use crate::config::{Gateways, Limits, Partitions};
use crate::metrics::{Requests, Streams, Topics};
use crate::routing::catalog::CatalogView;
use crate::routing::router::Router;
use crate::signing::Signing;

/// The parts of the node that operations use.
pub struct Backend {
    /// The outside world.
    pub env: Env,
    /// What exists.
    pub catalog: Arc<CatalogView>,
    /// The way to the leaders.
    pub router: Arc<Router>,
    /// What is published, for metrics.
    pub topics: Arc<Topics>,
    /// What goes into streams and out of them, for metrics.
    pub streams: Arc<Streams>,
    /// Requests, for metrics.
    pub metrics: Arc<Requests>,
    /// Bounds.
    pub limits: Limits,
    /// Whether shards give only as much as AWS's.
    pub limits_shards: bool,
    /// How clients reach this node.
    pub addresses: Addresses,
    /// Services through which topics reach people, apps and functions.
    pub gateways: Gateways,
    /// Signs notifications.
    pub(crate) signing: Arc<Signing>,
    /// How new queues are divided.
    pub partitions: Partitions,
}
