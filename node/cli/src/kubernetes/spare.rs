//! Checks whether a cluster can spare a node for a while. Kubernetes stops pods one at a time by
//! readiness, but does not know how far their replicas lag. If stopping a node would cost a group
//! its majority, the node waits a limited time for the others.

use std::collections::BTreeMap;
use std::time::Duration;

use node_cluster::admin::status;
use raft::env::Env;
use tokio::time::Instant;

/// A replica that lacks fewer entries catches up within the time of an election.
const LAG_MAX: u64 = 1_000;
const PAUSE: Duration = Duration::from_millis(500);

/// Waits until every group of this node has a majority without it, for at most `timeout`. `admin`
/// is its own admin listener.
pub(super) async fn wait(env: &Env, admin: &str, timeout: Duration) {
    let end = Instant::now() + timeout;
    loop {
        let Ok(this_node) = status::fetch_node(env, admin).await else {
            // A node that does not answer serves no clients.
            return;
        };
        let Ok(cluster) = status::fetch_cluster(env, admin).await else {
            return;
        };
        let groups = cluster.groups.iter();
        let needing: Vec<u64> = groups
            .filter(|group| majority_needs(&group.replicas, &group.lag, this_node.node))
            .map(|group| group.id)
            .collect();
        if needing.is_empty() {
            return;
        }
        if Instant::now() + PAUSE >= end {
            tracing::warn!(groups = ?needing, "some groups will lose their majority");
            return;
        }
        tokio::time::sleep(PAUSE).await;
    }
}

/// Whether a group would lose its majority with `this_node`, although it could keep one. `lag` has
/// the replicas that answered.
fn majority_needs(replicas: &[u64], lag: &BTreeMap<u64, u64>, this_node: u64) -> bool {
    let majority = replicas.len() / 2 + 1;
    let others = || replicas.iter().filter(|node| **node != this_node);
    let following = others().filter(|node| lag.get(node).is_some_and(|lag| *lag < LAG_MAX));
    // One or two replicas never have a majority without one of them: waiting would not help.
    others().count() < replicas.len()
        && others().count() >= majority
        && following.count() < majority
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_group_needs_a_node_as_long_as_the_others_are_no_majority() {
        let lag = |pairs: &[(u64, u64)]| pairs.iter().copied().collect();
        let majority_needs = |lag: &BTreeMap<u64, u64>| majority_needs(&[1, 2, 3], lag, 1);
        assert!(!majority_needs(&lag(&[(1, 0), (2, 0), (3, 10)])));
        assert!(majority_needs(&lag(&[(1, 0), (2, 0), (3, LAG_MAX)])), "node 3 is far behind");
        assert!(majority_needs(&lag(&[(1, 0), (3, 0)])), "node 2 is away");
    }

    #[test]
    fn nobody_waits_where_waiting_does_not_help() {
        let no_nodes = BTreeMap::new();
        assert!(!majority_needs(&[1], &no_nodes, 1));
        assert!(!majority_needs(&[1, 2], &no_nodes, 1));
        assert!(!majority_needs(&[2, 3, 4], &no_nodes, 1), "the group is not on this node");
    }
}
