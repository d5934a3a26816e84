//! Waits until a node is drained, or until the drain is clearly stuck.

use anyhow::bail;
use node_client::progress::ProgressDisplay;
use node_cluster::admin::pb;

use super::admin_client::{AdminClient, POLL_INTERVAL};

/// The wait ends after this many consecutive polls in which replicas could not move because nodes
/// were unreachable.
const STUCK_POLLS: u32 = 20;

impl AdminClient {
    /// Checks that a node is unreachable.
    pub(super) async fn ensure_lost(&mut self, node: u64) -> anyhow::Result<()> {
        let status = self.status().await?;
        let is_alive = status.nodes.iter().any(|n| n.id == node && n.alive);
        anyhow::ensure!(!is_alive, "node {node} is not lost: it is reachable; drain it instead");
        Ok(())
    }

    /// Waits until a node is drained.
    pub(super) async fn await_empty(&mut self, node: u64) -> anyhow::Result<()> {
        let mut bar = ProgressDisplay::default();
        let mut stuck = 0;
        loop {
            let status = self.status().await?;
            let Some(line) = status.nodes.iter().find(|n| n.id == node) else {
                bail!("there is no node {node}");
            };
            bar.set_remaining(line.placed, &format!("replicas on node {node}"));
            let silent = unreachable_nodes(&status, node);
            stuck = if line.stuck { stuck + 1 } else { 0 };
            // An unreachable node may only be restarting.
            if line.stuck && (silent.is_empty() || stuck >= STUCK_POLLS) {
                let left = match line.placed {
                    0 => "votes in the catalog".to_owned(),
                    placed => format!("has {placed} replicas"),
                };
                let reason = if silent.is_empty() {
                    "there are too few other nodes to take over".to_owned()
                } else {
                    format!(
                        "there are too few other reachable nodes to take over; nodes {silent:?} are unreachable"
                    )
                };
                bail!(
                    "node {node} still {left}: {reason}. Add a node, or cancel the \
                     drain: millrace cluster drain {node} --undo"
                );
            }
            if line.placed == 0 && !line.catalog_voter {
                bar.done();
                return Ok(());
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }
}

/// The unreachable nodes, except `except`.
fn unreachable_nodes(status: &pb::ClusterStatus, except: u64) -> Vec<u64> {
    let silent = status.nodes.iter().filter(|node| !node.alive && node.id != except);
    silent.map(|node| node.id).collect()
}
