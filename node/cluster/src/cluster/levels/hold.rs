//! Keeps the cluster's level where it is, so that nodes can go back to the version before.
//!
//! The mark is in each node's version string. One marked node is enough to hold the level.

use std::time::Duration;

use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::RouteError;
use raft::command::catalog::{CatalogAnswer, CatalogOp, CatalogRefusal, NodeRecord};
use raft::level::NodeVersion;

/// How long the catalog may take to be up to date.
const PATIENCE: Duration = Duration::from_secs(5);
/// Rounds through the nodes. A node that registers at the same time may come back with the mark of
/// before.
const ROUNDS_MAX: usize = 5;

/// Why the level is not held, or not released.
#[derive(Debug, thiserror::Error)]
pub enum HoldError {
    /// The catalog has no leader, or changed too often.
    #[error("the catalog is unreachable: {0}")]
    Unavailable(#[from] RouteError),
    /// The catalog refused a node's record.
    #[error("the catalog rejected the update of a node: {0:?}")]
    Refused(CatalogRefusal),
    /// Nodes registered again and again meanwhile.
    #[error("nodes registered concurrently; try again")]
    Restless,
}

/// A node's record with the mark, or without it.
pub(crate) fn marked(record: &NodeRecord, held: bool) -> NodeRecord {
    let mut version: NodeVersion = record.node_version();
    version.held = held;
    let mut record = record.clone();
    record.version = version.to_string();
    record
}

/// Marks all nodes, or none any more. Returns when the catalog has it.
///
/// # Errors
/// See [`HoldError`].
pub async fn set(internal: &InternalClient, held: bool) -> Result<(), HoldError> {
    let catalog = &internal.catalog;
    for _ in 0..ROUNDS_MAX {
        let caught_up = catalog.catch_up(PATIENCE).await;
        caught_up.map_err(|_| RouteError::Unavailable(raft::types::GroupId::CATALOG))?;
        let nodes = catalog.nodes();
        let changes: Vec<NodeRecord> = nodes
            .iter()
            .map(|node| marked(node, held))
            .filter(|node| !nodes.contains(node))
            .collect();
        if changes.is_empty() {
            return Ok(());
        }
        for change in changes {
            let answer = internal.catalog(CatalogOp::RegisterNode(change)).await?;
            if let CatalogAnswer::Refused(refusal) = answer {
                return Err(HoldError::Refused(refusal));
            }
        }
    }
    Err(HoldError::Restless)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mark_comes_and_goes() {
        let node = |version: &str| NodeRecord {
            version: version.to_owned(),
            ..NodeRecord::default()
        };
        let version = |record: NodeRecord| record.version;
        assert_eq!(
            version(marked(&node("0.1.0+level.8"), true)),
            "0.1.0+level.8.held"
        );
        assert_eq!(
            version(marked(&node("0.1.0+level.8.held"), false)),
            "0.1.0+level.8"
        );
    }
}
