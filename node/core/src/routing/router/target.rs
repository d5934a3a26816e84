//! Chooses the node for a command's next attempt.
//!
//! A node with an open replica knows the group's leader. Any other node uses a cached hint, or
//! tries the replicas in turn until one leads or names the leader. Replicas that turn out to be
//! quarantined, which means out of service after a fault, are skipped.

use std::collections::BTreeSet;

use raft::types::{GroupId, NodeId};

use super::{RoutedCommand, Router};

/// While the local replica knows no leader, another replica is probed once per this many attempts.
const PROBE_ATTEMPTS: usize = 8;
/// The most leader hints kept.
const HINTS_MAX: usize = 65_536;

/// The replicas of a group that one command's attempts have found quarantined.
pub(super) struct QuarantinedReplicas<'a> {
    pub(super) node_id: NodeId,
    pub(super) replicas: &'a [NodeId],
    pub(super) nodes: BTreeSet<NodeId>,
    /// The next replica to try.
    pub(super) next: usize,
}

impl QuarantinedReplicas<'_> {
    /// Adds a node. Returns whether a majority of the replicas is quarantined, so that the group
    /// cannot have a leader.
    pub(super) fn add_and_check_majority(&mut self, node: NodeId) -> bool {
        self.nodes.insert(node);
        let quarantined = self.replicas.iter().filter(|node| self.nodes.contains(node));
        !self.replicas.is_empty() && quarantined.count() > self.replicas.len() / 2
    }

    /// Returns the node to try: the `known` one, or the next replica if that one is quarantined.
    /// Without a known leader it probes another replica now and then, to learn whether that is
    /// quarantined.
    pub(super) fn choose(&mut self, known: Option<NodeId>, attempt: usize) -> Option<NodeId> {
        match known {
            Some(node) if !self.nodes.contains(&node) => return known,
            None if self.nodes.is_empty() && !(attempt + 1).is_multiple_of(PROBE_ATTEMPTS) => {
                return None;
            }
            _ => {}
        }
        let others: Vec<NodeId> = self
            .replicas
            .iter()
            .copied()
            .filter(|node| *node != self.node_id && !self.nodes.contains(node))
            .collect();
        self.next += 1;
        (!others.is_empty()).then(|| others[self.next % others.len()])
    }
}

impl Router {
    /// Caches the leader of a group that has no replica here. When the cache is full, hints for
    /// deleted groups are evicted, or all hints if that is not enough.
    pub(super) fn cache_leader(&self, group: GroupId, leader: NodeId) {
        let mut hints = self.hints.lock();
        if hints.len() >= HINTS_MAX {
            hints.retain(|group, _| !self.was_deleted(*group));
            if hints.len() > HINTS_MAX / 2 {
                hints.clear();
            }
        }
        hints.insert(group, leader);
    }

    /// A long poll on an empty, parked partition needs no leader (`parked_receive.rs`).
    fn can_wait_here(&self, command: &RoutedCommand) -> bool {
        let parked = self.groups.parked_messages(command.group);
        command.receive.is_some_and(|wait| !wait.is_zero())
            && parked.is_some_and(|messages| messages.count == 0)
            && self.local.kinds.of_receive(self.local.kind(command.group)).waits_while_parked()
    }

    /// Chooses the hinted node, the leader that this replica knows, or each replica in turn. A long
    /// poll stays here if it can.
    pub(super) fn target(
        &self,
        command: &RoutedCommand,
        hint: Option<NodeId>,
        attempt: usize,
    ) -> Option<NodeId> {
        if hint.is_some() {
            return hint;
        }
        if let Some(group) = self.groups.get(command.group) {
            let leader = group.leadership().leader;
            // A replica that is joining or has left may never learn of a leader.
            if leader.is_some() || group.is_voter() {
                return leader;
            }
        }
        if attempt == 0 && self.can_wait_here(command) {
            return Some(self.peers.node_id());
        }
        if let Some(known) = self.hints.lock().get(&command.group) {
            return Some(*known);
        }
        // The first replica is the preferred leader. This node counts only if it has a parked
        // replica to wake.
        let is_closed = !self.groups.is_parked(command.group);
        let mut candidates: Vec<NodeId> = command
            .replicas
            .iter()
            .copied()
            .filter(|node| *node != self.peers.node_id() || !is_closed)
            .collect();
        if !candidates.iter().all(|node| self.groups.is_silent(*node)) {
            candidates.retain(|node| !self.groups.is_silent(*node));
        }
        (!candidates.is_empty()).then(|| candidates[attempt % candidates.len()])
    }
}
