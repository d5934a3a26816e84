//! Transfers groups to their preferred leaders, once those have been connected for a while.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use raft::command::catalog::ResourceType;
use raft::group::Group;
use raft::peers::Peers;
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

use super::leader_transfer;
use super::moves::{MisplacedLeader, ReplicaMover};

/// A node must be connected for this long before it gets its leaderships back.
const STABLE: Duration = Duration::from_secs(5);
/// Maximum transfers per check. Each one briefly affects clients.
const HAND_OVERS_MAX: usize = 4;
/// Minimum time between two transfers of the same group.
const TRANSFER_COOLDOWN: Duration = Duration::from_secs(15);
/// A coordinator of functions notes a use every second while it has invocations.
const COORDINATOR_IDLE: Duration = Duration::from_secs(3);

impl ReplicaMover {
    /// Transfers some groups to their preferred leaders, if those are stable and up to date.
    pub(super) async fn transfer_to_preferred(
        &self,
        misplaced: Vec<MisplacedLeader>,
        electable: &mut ElectableNodes,
    ) {
        electable.update(&self.peers, self.catalog.nodes().iter().map(|node| NodeId(node.node_id)));
        let mut transfers = 0;
        for (group, wanted) in misplaced {
            if !electable.is_stable(wanted)
                || electable.is_cooling_down(group.id())
                || group.is_full_on(wanted)
                || self.runs_functions(&group)
            {
                continue;
            }
            let handed_over =
                leader_transfer::hand_over(&group, &self.peers, |node| node == wanted);
            if handed_over.await.is_err() {
                continue;
            }
            tracing::info!(group = %group.id(), to = %wanted, "transferring a group to its preferred leader");
            electable.transferred_at.insert(group.id(), Instant::now());
            transfers += 1;
            if transfers == HAND_OVERS_MAX {
                return;
            }
        }
    }

    /// Whether a transfer would cancel invocations. Balance is not worth that.
    fn runs_functions(&self, group: &Group) -> bool {
        let resource =
            self.catalog.read(|c| Some(c.group(group.id())?.resource.as_ref()?.resource_type()));
        resource == Some(ResourceType::FunctionCoordinators)
            && group.unused_for() < COORDINATOR_IDLE
    }
}

/// Tracks which nodes are stable enough to lead.
#[derive(Default)]
pub(super) struct ElectableNodes {
    /// The time at which each peer connected.
    connected_since: BTreeMap<NodeId, Instant>,
    /// The time of each group's last transfer.
    transferred_at: BTreeMap<GroupId, Instant>,
}

impl ElectableNodes {
    fn update(&mut self, peers: &Peers, nodes: impl Iterator<Item = NodeId>) {
        let connected: BTreeSet<NodeId> = nodes.filter(|node| peers.is_connected(*node)).collect();
        self.connected_since.retain(|node, _| connected.contains(node));
        for node in connected {
            self.connected_since.entry(node).or_insert_with(Instant::now);
        }
        self.transferred_at.retain(|_, at| at.elapsed() < TRANSFER_COOLDOWN);
    }

    fn is_stable(&self, node: NodeId) -> bool {
        self.connected_since.get(&node).is_some_and(|since| since.elapsed() >= STABLE)
    }

    fn is_cooling_down(&self, group: GroupId) -> bool {
        self.transferred_at.contains_key(&group)
    }
}
