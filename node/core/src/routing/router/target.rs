//! Chooses the node for a command's next attempt.

use std::collections::BTreeSet;

use raft::types::{GroupId, NodeId};

use super::{Command, Router};

/// While the local replica knows no leader, another replica is probed once per this many attempts.
const PROBE_ATTEMPTS: usize = 8;
/// The most leader hints kept.
const HINTS_MAX: usize = 65_536;

/// The nodes whose replicas of a group were found quarantined while a command was on its way.
pub(super) struct Broken<'a> {
    pub(super) me: NodeId,
    pub(super) replicas: &'a [NodeId],
    pub(super) nodes: BTreeSet<NodeId>,
    /// The next replica to try.
    pub(super) next: usize,
}

impl Broken<'_> {
    /// Adds a node. Returns whether the group can have no leader any more: a majority of its
    /// replicas is quarantined.
    pub(super) fn has_majority(&mut self, node: NodeId) -> bool {
        self.nodes.insert(node);
        let broken = self.replicas.iter().filter(|node| self.nodes.contains(node));
        !self.replicas.is_empty() && broken.count() > self.replicas.len() / 2
    }

    /// The node to ask: `known`, or another replica in turn if that one is quarantined. With none
    /// known, another one is asked now and then: it may be quarantined.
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
            .filter(|node| *node != self.me && !self.nodes.contains(node))
            .collect();
        self.next += 1;
        (!others.is_empty()).then(|| others[self.next % others.len()])
    }
}

impl Router {
    /// Caches the leader of a group that has no replica here. When the cache is full, hints for
    /// deleted groups are evicted, or all hints if that is not enough.
    pub(super) fn remember(&self, group: GroupId, leader: NodeId) {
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
    fn can_wait_here(&self, command: &Command) -> bool {
        let parked = self.groups.parked_messages(command.group);
        command.receive.is_some_and(|wait| !wait.is_zero())
            && parked.is_some_and(|messages| messages.count == 0)
            && self.local.kinds.of_receive(self.local.kind(command.group)).waits_while_parked()
    }

    /// Chooses the hinted node, the leader that this replica knows, or each replica in turn. A long
    /// poll stays here if it can.
    pub(super) fn target(
        &self,
        command: &Command,
        hint: Option<NodeId>,
        attempt: usize,
    ) -> Option<NodeId> {
        if hint.is_some() {
            return hint;
        }
        if let Some(group) = self.groups.get(command.group) {
            let leader = group.leadership().leader;
            // A replica that is joining or has left may never learn of a leader.
            if leader.is_some() || group.votes() {
                return leader;
            }
        }
        if attempt == 0 && self.can_wait_here(command) {
            return Some(self.peers.me());
        }
        if let Some(known) = self.hints.lock().get(&command.group) {
            return Some(*known);
        }
        // The first replica should lead. One that is parked here can be woken.
        let is_closed = !self.groups.is_parked(command.group);
        let mut asked: Vec<NodeId> = command
            .replicas
            .iter()
            .copied()
            .filter(|node| *node != self.peers.me() || !is_closed)
            .collect();
        if !asked.iter().all(|node| self.groups.is_silent(*node)) {
            asked.retain(|node| !self.groups.is_silent(*node));
        }
        (!asked.is_empty()).then(|| asked[attempt % asked.len()])
    }
}
