//! Transfers groups to their preferred leaders, once those have been connected for a while.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use raft::command::catalog::ResourceType;
use raft::group::Group;
use raft::peers::Peers;
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

use super::leader_transfer;
use super::moves::{Misplaced, Moves};

/// A node must be connected for this long before it gets its leaderships back.
const STABLE: Duration = Duration::from_secs(5);
/// Maximum transfers per check. Each one briefly affects clients.
const HAND_OVERS_MAX: usize = 4;
/// Minimum time between two transfers of the same group.
const REST: Duration = Duration::from_secs(15);
/// A coordinator of functions notes a use every second while it has invocations.
const COORDINATOR_IDLE: Duration = Duration::from_secs(3);

impl Moves {
    /// Transfers some groups to their preferred leaders, if those are stable and up to date.
    pub(super) async fn give_back(&self, misplaced: Vec<Misplaced>, there: &mut Electable) {
        there.look(&self.peers, self.catalog.nodes().iter().map(|node| NodeId(node.node_id)));
        let mut given = 0;
        for (group, wanted) in misplaced {
            if !there.is_stable(wanted)
                || there.rests(group.id())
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
            there.given.insert(group.id(), Instant::now());
            given += 1;
            if given == HAND_OVERS_MAX {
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
pub(super) struct Electable {
    /// The time at which each peer connected.
    since: BTreeMap<NodeId, Instant>,
    /// The time of each group's last transfer.
    given: BTreeMap<GroupId, Instant>,
}

impl Electable {
    fn look(&mut self, peers: &Peers, nodes: impl Iterator<Item = NodeId>) {
        let connected: BTreeSet<NodeId> = nodes.filter(|node| peers.is_connected(*node)).collect();
        self.since.retain(|node, _| connected.contains(node));
        for node in connected {
            self.since.entry(node).or_insert_with(Instant::now);
        }
        self.given.retain(|_, at| at.elapsed() < REST);
    }

    fn is_stable(&self, node: NodeId) -> bool {
        self.since.get(&node).is_some_and(|since| since.elapsed() >= STABLE)
    }

    fn rests(&self, group: GroupId) -> bool {
        self.given.contains_key(&group)
    }
}
