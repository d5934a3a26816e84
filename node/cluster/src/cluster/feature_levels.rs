//! Raises feature levels in a running cluster. `raft/types/src/feature_level.rs` defines them.
//!
//! A node registers with the level that it supports. The catalog's leader raises the cluster's
//! level once every node supports a higher one and none is held. Each group's leader then raises
//! its group's level: within a second if the group is idle, otherwise with the next batch
//! (`placement/lanes.rs`).
//!
//! A level never decreases. Until it rises, every node can roll back to its old version. An
//! operator who wants that option holds the cluster first ([`hold`]). The hold is a mark in each
//! node's version string. One marked node is enough to hold the level.

use std::sync::Arc;
use std::time::Duration;

use anyhow::Context;
use futures::StreamExt;
use node_core::routing::catalog::CatalogView;
use node_core::routing::internal_client::InternalClient;
use node_core::routing::router::RouteError;
use parking_lot::Mutex;
use raft::command::catalog::{CatalogAnswer, CatalogOp, CatalogRejection, NodeRecord};
use raft::command::cluster::RaiseLevel;
use raft::command::set_level;
use raft::feature_level::{FeatureLevel, NodeVersion};
use raft::group::Group;
use raft::groups::{Groups, UpdateTracker};
use raft::machine::{Machine, MachineKind};
use raft::peers::Peers;
use raft::planted::{PlantedBug, planted};
use raft::types::NodeId;
use tokio_util::sync::CancellationToken;

use super::identity::{NodeIdentity, retry_while_disk_full};

/// Interval between checks.
const INTERVAL: Duration = Duration::from_secs(1);

/// Groups whose level is raised concurrently.
const RAISES_AT_ONCE_MAX: usize = 16;

/// Timeout for the catalog to catch up.
const TIMEOUT: Duration = Duration::from_secs(5);
/// Maximum passes over the nodes. A concurrent registration may restore a node's previous mark.
const ROUNDS_MAX: usize = 5;

/// The version string that this node registers with.
pub(crate) fn own_version(level: FeatureLevel) -> String {
    let version = NodeVersion { release: env!("CARGO_PKG_VERSION").to_owned(), level, held: false };
    version.to_string()
}

/// Dependencies of the task that raises feature levels.
pub(crate) struct FeatureLevelTask {
    /// The catalog client.
    pub internal: InternalClient,
    /// The groups of this node.
    pub groups: Arc<Groups>,
    /// The other nodes.
    pub peers: Arc<Peers>,
    /// The identity file, which records the data directory's feature level.
    pub identity: Arc<Mutex<NodeIdentity>>,
}

/// Raises levels until `stop`.
///
/// # Errors
/// If the data directory's level cannot be written.
pub(crate) async fn run(levels: FeatureLevelTask, stop: CancellationToken) -> anyhow::Result<()> {
    let mut interval = levels.internal.catalog.group().cadence().every(INTERVAL);
    let mut spread = Spread::new(&levels.groups);
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        let level = levels.internal.catalog.read(|c| c.level());
        let kept = retry_while_disk_full(|| levels.identity.lock().raise_level(level));
        let Some(kept) = stop.run_until_cancelled(kept).await else {
            break;
        };
        kept.context("cannot write the feature level to the data directory")?;
        levels.peers.require_level(level);
        let step = async {
            step(&levels.internal).await;
            let level = levels.internal.catalog.read(|c| c.level());
            spread.step(level, &levels.groups).await;
        };
        stop.run_until_cancelled(step).await;
    }
    Ok(())
}

/// The record to register for a node, marked as held if any node is held. Otherwise a joining or
/// returning node could let the level rise.
pub(crate) fn registration(catalog: &CatalogView, this_node: &NodeRecord) -> NodeRecord {
    let (_, held) = catalog.read(|c| c.level_of_nodes());
    if held.is_empty() { this_node.clone() } else { with_hold_mark(this_node, true) }
}

/// Whether the catalog has this node's current record, held or not.
pub(crate) fn is_registered(catalog: &CatalogView, this_node: &NodeRecord) -> bool {
    let known = catalog.read(|c| c.node(NodeId(this_node.node_id)).cloned());
    let wanted = registration(catalog, this_node);
    known.is_some_and(|known| known == wanted || (known == with_hold_mark(this_node, true)))
}

/// Proposes the level that all nodes support, if it is higher than the cluster's.
async fn step(internal: &InternalClient) {
    let Some(to) = due(&internal.catalog) else {
        return;
    };
    match internal.catalog(CatalogOp::RaiseLevel(RaiseLevel { to: to.0 })).await {
        Ok(CatalogAnswer::Done(_)) => {
            tracing::info!(level = %to, "raised the cluster's feature level")
        }
        Ok(answer) => {
            tracing::info!(level = %to, ?answer, "cannot raise the cluster's feature level yet")
        }
        Err(error) => {
            tracing::debug!(level = %to, %error, "the catalog was not asked for a higher level")
        }
    }
}

fn due(catalog: &CatalogView) -> Option<FeatureLevel> {
    // No lease is needed: the log decides. A cluster of one node has none.
    if !catalog.group().is_ready_leader() {
        return None;
    }
    if planted(PlantedBug::LevelTooEarly) {
        return (catalog.read(|c| c.level()) < FeatureLevel::NEXT).then_some(FeatureLevel::NEXT);
    }
    let (voters, learners) = catalog.group().members();
    catalog.read(|c| {
        // A bootstrap member votes before it registers, so its level may still be unknown.
        let are_registered = voters.union(&learners).all(|node| c.node(*node).is_some());
        let (known, held) = c.level_of_nodes();
        (are_registered && held.is_empty() && known > c.level()).then_some(known)
    })
}

/// Checks all groups after the cluster's level has risen, and otherwise only updated groups.
struct Spread {
    updates: UpdateTracker,
    level: FeatureLevel,
}

impl Spread {
    fn new(groups: &Groups) -> Spread {
        Spread { updates: groups.updates(), level: FeatureLevel::FIRST }
    }

    /// Raises the level of each led group that is below `level`, the cluster's.
    async fn step(&mut self, level: FeatureLevel, groups: &Groups) {
        if std::mem::replace(&mut self.level, level) != level {
            self.updates.include_all();
        }
        let is_below = |group: &Arc<Group>| {
            group.kind() != MachineKind::Catalog
                && group.replica().read(Machine::level) < level
                && group.leadership().leads
        };
        let below = self.updates.take_batch(groups).open.into_iter().filter(is_below);
        let raised = futures::stream::iter(below).map(async |group| {
            if let Err(error) = group.propose(set_level(level)).await {
                tracing::debug!(group = %group.id(), %error, "a group's level cannot rise yet");
            }
            self.updates.include(group.id());
        });
        raised.buffer_unordered(RAISES_AT_ONCE_MAX).collect::<()>().await;
    }
}

/// A failure to hold or release the feature level.
#[derive(Debug, thiserror::Error)]
pub(crate) enum HoldError {
    /// The catalog has no leader, or changed too often.
    #[error("the catalog is unreachable: {0}")]
    Unavailable(#[from] RouteError),
    /// The catalog rejected a node's record.
    #[error("the catalog rejected the update of a node: {0:?}")]
    Rejected(CatalogRejection),
    /// Nodes kept registering concurrently.
    #[error("nodes registered concurrently; try again")]
    Contended,
}

/// Returns a node's record with the hold mark set or cleared.
pub(crate) fn with_hold_mark(record: &NodeRecord, held: bool) -> NodeRecord {
    let mut version: NodeVersion = record.node_version();
    version.held = held;
    let mut record = record.clone();
    record.version = version.to_string();
    record
}

/// Sets or clears the hold mark on all nodes. Returns once the catalog has the change.
///
/// # Errors
/// See [`HoldError`].
pub(crate) async fn hold(internal: &InternalClient, held: bool) -> Result<(), HoldError> {
    let catalog = &internal.catalog;
    for _ in 0..ROUNDS_MAX {
        let caught_up = catalog.catch_up(TIMEOUT).await;
        caught_up.map_err(|_| RouteError::Unavailable(raft::types::GroupId::CATALOG))?;
        let nodes = catalog.nodes();
        let changes: Vec<NodeRecord> = nodes
            .iter()
            .map(|node| with_hold_mark(node, held))
            .filter(|node| !nodes.contains(node))
            .collect();
        if changes.is_empty() {
            return Ok(());
        }
        for change in changes {
            let answer = internal.catalog(CatalogOp::RegisterNode(change)).await?;
            if let CatalogAnswer::Rejected(rejection) = answer {
                return Err(HoldError::Rejected(rejection));
            }
        }
    }
    Err(HoldError::Contended)
}

#[cfg(test)]
mod tests {

    use super::*;

    #[test]
    fn the_mark_comes_and_goes() {
        let node =
            |version: &str| NodeRecord { version: version.to_owned(), ..NodeRecord::default() };
        let version = |record: NodeRecord| record.version;
        assert_eq!(version(with_hold_mark(&node("0.1.0+level.1"), true)), "0.1.0+level.1.held");
        assert_eq!(version(with_hold_mark(&node("0.1.0+level.1.held"), false)), "0.1.0+level.1");
    }
}
