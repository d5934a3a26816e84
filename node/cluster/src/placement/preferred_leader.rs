//! Gives groups to the nodes that are to lead them, once these have been there for a while.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use raft::peers::Peers;
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

use super::leader_transfer;
use super::moves::{Misplaced, Moves};

/// A node gets back what it is to lead when it has been there for so long.
const STABLE: Duration = Duration::from_secs(5);
/// Groups that are given to another leader at each look: clients notice each one a little.
const HAND_OVERS_MAX: usize = 4;
/// A group that was given away and came back is not given away again for so long.
const REST: Duration = Duration::from_secs(15);

impl Moves {
    /// Gives some of the groups that others are to lead to them, if they have been there for a
    /// while and lack nothing.
    pub(super) async fn give_back(&self, misplaced: Vec<Misplaced>, there: &mut Electable) {
        there.look(
            &self.peers,
            self.catalog.nodes().iter().map(|node| NodeId(node.node_id)),
        );
        let mut given = 0;
        for (group, wanted) in misplaced {
            if !there.is_stable(wanted) || there.rests(group.id()) || group.is_full_on(wanted) {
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
}

/// Who could lead.
#[derive(Default)]
pub(super) struct Electable {
    /// Since when each of the other nodes has been connected.
    since: BTreeMap<NodeId, Instant>,
    /// When which group was given away.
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
        self.since
            .get(&node)
            .is_some_and(|since| since.elapsed() >= STABLE)
    }

    fn rests(&self, group: GroupId) -> bool {
        self.given.contains_key(&group)
    }
}
