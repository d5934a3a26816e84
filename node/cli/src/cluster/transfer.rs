//! `millrace cluster transfer`: moves the leadership of groups to a node.

use std::collections::BTreeMap;
use std::time::Duration;

use node_client::progress::ProgressDisplay;
use node_cluster::admin::{names, pb};
use raft::types::GroupId;
use tokio::time::Instant;

use super::admin_client::{AdminClient, POLL_INTERVAL, operator_error};

/// How often the catalog's transfer is repeated. Other groups record their preferred leader, and
/// retry by themselves.
const REPEAT_INTERVAL: Duration = Duration::from_secs(3);

impl AdminClient {
    /// Makes a node the leader of all selected groups. With a timeout, waits until it leads them.
    pub(super) async fn transfer(
        &mut self,
        selector: &str,
        node: u64,
        timeout: Option<Duration>,
    ) -> anyhow::Result<()> {
        let status = self.status().await?;
        let selected = names::groups(&status, selector)?;
        let selected: BTreeMap<u64, u64> = selected.iter().map(|g| (g.id, g.version)).collect();
        for group in selected.keys() {
            let request = pb::TransferRequest { group: *group, node };
            self.0.transfer(request).await.map_err(operator_error)?;
        }
        let Some(timeout) = timeout else {
            return Ok(());
        };
        // Our change is one version. A later one that prefers another node has replaced it.
        let is_overruled = |group: &&pb::Group| {
            group.version > selected[&group.id] + 1
                && group.replicas.first().is_some_and(|first| *first != node)
        };
        let mut progress = ProgressDisplay::default();
        let started_at = Instant::now();
        let mut requested_at = started_at;
        loop {
            let status = self.status().await?;
            let elsewhere =
                |group: &&pb::Group| selected.contains_key(&group.id) && group.leader != Some(node);
            let left = status.groups.iter().filter(elsewhere).count();
            if left == 0 {
                break;
            }
            if let Some(group) = status.groups.iter().filter(elsewhere).find(is_overruled) {
                anyhow::bail!(
                    "the cluster has chosen node {} to lead {} instead: it balances leaders and \
                     avoids drained or unreachable nodes",
                    group.replicas[0],
                    GroupId(group.id)
                );
            }
            anyhow::ensure!(
                started_at.elapsed() < timeout,
                "node {node} does not lead {left} of {} groups of {selector} after {timeout:?}; check \
                 its reachability and lag with `millrace status`",
                selected.len()
            );
            let group = GroupId::CATALOG.0;
            if selected.contains_key(&group) && requested_at.elapsed() >= REPEAT_INTERVAL {
                // An election may be under way. The timeout reports a lasting failure.
                drop(self.0.transfer(pb::TransferRequest { group, node }).await);
                requested_at = Instant::now();
            }
            progress
                .set_remaining(left as u64, &format!("groups that node {node} does not lead yet"));
            tokio::time::sleep(POLL_INTERVAL).await;
        }
        progress.done();
        Ok(())
    }
}
