//! The operator's side of a recovery.

use node::admin::pb;
use raft::group::epoch;

use crate::services::operator::{CALL_MAX, admin, status};
use crate::world::names;

/// The replicas of each group in the simulation.
const REPLICAS: usize = 3;

/// The topic's group as node `via_node` sees it, and whether all nodes answered.
pub(super) async fn group(via_node: u64, topic: &str) -> Option<(pb::Group, bool)> {
    let status = status(via_node).await?;
    let all_answer = status.nodes.iter().all(|node| node.alive);
    let is_topic = |group: &pb::Group| {
        let name = group.queue.as_deref().and_then(|full| full.rsplit('/').next());
        name == Some(topic)
    };
    Some((status.groups.into_iter().find(is_topic)?, all_answer))
}

/// Whether the group is not moving, and all its replicas answer and are of its current epoch.
pub(super) fn is_fully_replicated(group: &pb::Group) -> bool {
    let is_current = |replica: &pb::ReplicaState| {
        replica.applied > 0
            && group.replicas.contains(&replica.node)
            && replica.last_term.map(epoch::of_term) == Some(group.epoch)
    };
    let states = &group.replica_states;
    group.moving.is_empty() && states.len() == REPLICAS && states.iter().all(is_current)
}

/// Orders the group's first recovery. The catalog rejects it if the group has moved since.
pub(super) async fn recover(via_node: u64, group: &pb::Group, survivor: u64) {
    let request = pb::UnsafeRecoverRequest {
        group: group.id,
        version: group.version,
        survivor,
        epoch: 1,
        empty: false,
    };
    if let Some(mut admin) = admin(via_node).await {
        // The next status shows the outcome.
        let _ = tokio::time::timeout(CALL_MAX, admin.unsafe_recover(request)).await;
    }
}

/// Cuts a node off from the other nodes, or connects it again.
pub(super) fn isolate(node: u64, nodes: u64, is_cut: bool) {
    for other in (1..=nodes).filter(|other| *other != node) {
        if is_cut {
            turmoil::partition(names::node(node), names::node(other))
        } else {
            turmoil::repair(names::node(node), names::node(other))
        }
    }
}
