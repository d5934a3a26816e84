//! Applies the catalog's commands about nodes: admitting, registering, draining and removing them,
//! and raising the cluster's feature level once all of them support it.
//!
//! Raft is safe only if a voter remembers its votes. So a node id is bound to one data directory,
//! identified by its *incarnation*. A removed node's id is never reused, for the same reason.

use raft_types::planted::{PlantedBug, planted};

use super::{CatalogCluster, placement};
use crate::catalog::{CatalogResult, rejection};
use crate::command::catalog::{
    CatalogAnswer, CatalogDone, CatalogRejection, NodeRecord, RejectionReason,
};
use crate::command::cluster::{AdmitNode, DrainNode, NodeStanding, RaiseLevel, RemoveNode};
use crate::feature_level::FeatureLevel;
use crate::scan::RowName;

impl CatalogCluster {
    pub(in crate::catalog) fn register_node(&mut self, node: NodeRecord) -> CatalogResult {
        if self.is_removed(node.node_id) {
            return Err(rejection(RejectionReason::NodeRemoved, node.node_id.to_string()));
        }
        self.check_level(&node)?;
        let known = self.nodes.get(&node.node_id);
        // A different data directory has lost this node's votes, so it must not use its id.
        if known.is_some_and(|known| known.incarnation != node.incarnation) {
            return Err(rejection(RejectionReason::NodeIdTaken, node.node_id.to_string()));
        }
        let is_new = known.is_none();
        if known != Some(&node) {
            self.changes.touch(RowName::Node(node.node_id));
            if is_new {
                self.add_possible_member(node.node_id);
            }
            self.nodes.insert(node.node_id, node);
            self.next_version();
        }
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    /// Makes a new node a possible member of all unsettled groups. A recovered catalog may have
    /// forgotten the node, and the replicas that were placed there (`recovery.rs`).
    fn add_possible_member(&mut self, node: u64) {
        if self.epoch == 0 {
            return;
        }
        let unsettled = self.groups.values().filter(|group| !group.is_settled());
        let unsettled: Vec<u64> = unsettled.map(|group| group.group_id).collect();
        for id in unsettled {
            if let Some(group) = self.groups.get_mut(&id) {
                group.joined.push(node);
                group.joined = placement::sorted_ids(&group.joined);
                group.members.push(node);
                group.members = placement::sorted_ids(&group.members);
                self.group_changed(id);
            }
        }
    }

    pub(in crate::catalog) fn admit_node(&mut self, command: AdmitNode) -> CatalogResult {
        let mut node = command.node.unwrap_or_default();
        if node.incarnation.is_empty() {
            return Err(rejection(RejectionReason::NodeIdTaken, node.node_id.to_string()));
        }
        self.check_level(&node)?;
        let same = |known: &&NodeRecord| known.incarnation == node.incarnation;
        if let Some(known) = self.nodes.values().find(same) {
            return Ok(CatalogAnswer::Node(known.clone()));
        }
        if node.node_id == 0 || self.is_id_used(node.node_id) {
            let nodes = self.nodes.last_key_value().map_or(0, |(id, _)| *id);
            let gone = self.standings.last_key_value().map_or(0, |(id, _)| *id);
            node.node_id = nodes.max(gone).max(command.above).saturating_add(1);
        }
        if self.is_id_used(node.node_id) {
            // The largest id is taken.
            return Err(rejection(RejectionReason::NodeIdTaken, node.node_id.to_string()));
        }
        self.changes.touch(RowName::Node(node.node_id));
        self.nodes.insert(node.node_id, node.clone());
        self.next_version();
        Ok(CatalogAnswer::Node(node))
    }

    /// Whether a node id is or was in use.
    fn is_id_used(&self, id: u64) -> bool {
        self.nodes.contains_key(&id) || self.is_removed(id)
    }

    pub(in crate::catalog) fn drain_node(&mut self, command: DrainNode) -> CatalogResult {
        let id = command.node_id;
        if !self.nodes.contains_key(&id) {
            return Err(self.no_such_node(id));
        }
        if self.is_draining(id) != command.drain {
            if command.drain {
                let standing = NodeStanding { node_id: id, draining: true, removed: false };
                self.standings.insert(id, standing);
            } else {
                self.standings.remove(&id);
            }
            self.changes.touch(RowName::NodeStanding(id));
            self.next_version();
        }
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    /// The rejection for an unknown or removed node id.
    fn no_such_node(&self, id: u64) -> CatalogRejection {
        let reason = if self.is_removed(id) {
            RejectionReason::NodeRemoved
        } else {
            RejectionReason::NoSuchNode
        };
        rejection(reason, id.to_string())
    }

    pub(in crate::catalog) fn remove_node(&mut self, command: RemoveNode) -> CatalogResult {
        let id = command.node_id;
        if self.is_removed(id) {
            return Ok(CatalogAnswer::Done(CatalogDone {}));
        }
        if !self.nodes.contains_key(&id) {
            return Err(self.no_such_node(id));
        }
        let replicas = self.groups.values().filter(|group| group.members.contains(&id));
        let replicas = replicas.count();
        if replicas > 0 {
            return Err(rejection(RejectionReason::NodeHasReplicas, replicas.to_string()));
        }
        self.nodes.remove(&id);
        self.close_all_replicas(id);
        let standing = NodeStanding { node_id: id, draining: false, removed: true };
        self.standings.insert(id, standing);
        self.changes.touch(RowName::Node(id));
        self.changes.touch(RowName::NodeStanding(id));
        self.next_version();
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    pub(in crate::catalog) fn raise_level(&mut self, command: RaiseLevel) -> CatalogResult {
        let to = FeatureLevel(command.to);
        if to <= self.level {
            return Ok(CatalogAnswer::Done(CatalogDone {}));
        }
        if !planted(PlantedBug::LevelTooEarly) {
            self.check_all_support(to)?;
        }
        self.level = to;
        self.next_version();
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    fn check_all_support(&self, to: FeatureLevel) -> Result<(), CatalogRejection> {
        let mut nodes = self.nodes.values();
        if let Some(node) = nodes.clone().find(|node| node.level() < to) {
            return Err(rejection(RejectionReason::NodeBelowLevel, node.node_id.to_string()));
        }
        if let Some(node) = nodes.find(|node| node.node_version().held) {
            return Err(rejection(RejectionReason::LevelHeld, node.node_id.to_string()));
        }
        if self.nodes.is_empty() {
            return Err(rejection(RejectionReason::NoNodes, ""));
        }
        Ok(())
    }

    /// Rejects a node below the cluster's level: it could not read what the others write.
    fn check_level(&self, node: &NodeRecord) -> Result<(), CatalogRejection> {
        if node.level() >= self.level {
            return Ok(());
        }
        let FeatureLevel(level) = self.level;
        Err(rejection(RejectionReason::NodeBelowLevel, level.to_string()))
    }

    /// The highest level that all nodes know, and the nodes on which an operator holds the level.
    pub(in crate::catalog) fn level_of_nodes(&self) -> (FeatureLevel, Vec<u64>) {
        let lowest = self.nodes.values().map(NodeRecord::level).min();
        let held = self.nodes.values().filter(|node| node.node_version().held);
        (lowest.unwrap_or(FeatureLevel::FIRST), held.map(|node| node.node_id).collect())
    }
}
