//! Reserves a deleted resource's name until its groups can no longer serve requests.
//!
//! Nodes learn of a deletion at different times. If the name were free at once, an old and a new
//! queue could both serve under it. So each node closes its replica permanently and reports that
//! ([`CloseReplicas`]). Once the remaining nodes cannot form a majority, the group can neither
//! commit nor hold a lease. Only then is the name free again.
//!
//! So a leader needs no contact with the catalog: while it can commit, its queue is the only one of
//! that name. A partitioned leader may still accept messages for a deleted queue, and they vanish
//! with it. SQS also accepts them for a minute.
//!
//! This relies on three things:
//! - A closed replica never reopens. Group ids are not reused, its files are deleted before the
//!   report, and a node opens nothing new until its catalog is current.
//! - The catalog knows the members. During a move every possible member counts as open, and the
//!   smallest possible membership decides.
//! - Removing a lost node from the cluster counts as its report.

use std::collections::BTreeMap;

use super::CatalogCluster;
use crate::catalog::CatalogResult;
use crate::command::catalog::{CatalogAnswer, CatalogDone, GroupRecord, ResourceKey};
use crate::command::cluster::CloseReplicas;
use crate::scan::RowName;

/// A deleted group that may still commit commands. Also its row in the catalog.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub(in crate::catalog) struct ClosingGroup {
    #[prost(uint64, tag = "1")]
    pub(in crate::catalog) group_id: u64,
    /// The resource that owned the group.
    #[prost(message, optional, tag = "2")]
    pub(in crate::catalog) resource: Option<ResourceKey>,
    /// The nodes that have not closed their replicas, in ascending order.
    #[prost(uint64, repeated, tag = "3")]
    pub(in crate::catalog) open: Vec<u64>,
    /// The largest number of open replicas that cannot form a majority.
    #[prost(uint32, tag = "4")]
    pub(in crate::catalog) harmless: u32,
}

impl ClosingGroup {
    /// A group that has just been deleted.
    fn of(group: GroupRecord) -> ClosingGroup {
        let members_min =
            if group.is_settled() { group.replicas.len() } else { group.members_min as usize };
        let harmless = members_min.saturating_sub(1) / 2;
        ClosingGroup {
            group_id: group.group_id,
            resource: group.resource,
            open: group.members,
            harmless: harmless as u32,
        }
    }

    fn has_lost_majority(&self) -> bool {
        self.open.len() <= self.harmless as usize
    }
}

/// All closing groups.
#[derive(Default)]
pub(in crate::catalog) struct ClosingGroups {
    by_group: BTreeMap<u64, ClosingGroup>,
    /// The number of closing groups that reserve each name.
    names: BTreeMap<ResourceKey, usize>,
}

impl ClosingGroups {
    /// Starts tracking a deleted group, unless it already cannot form a majority.
    pub(in crate::catalog) fn begin(&mut self, group: GroupRecord) {
        self.insert(ClosingGroup::of(group));
    }

    /// Restores a closing group.
    pub(in crate::catalog) fn insert(&mut self, closing: ClosingGroup) {
        if closing.has_lost_majority() {
            return;
        }
        *self.names.entry(closing.resource.clone().unwrap_or_default()).or_default() += 1;
        self.by_group.insert(closing.group_id, closing);
    }

    /// Records that a node closed its replica. Returns whether that changed anything.
    pub(in crate::catalog) fn close(&mut self, group: u64, node: u64) -> bool {
        let Some(closing) = self.by_group.get_mut(&group) else {
            return false;
        };
        let before = closing.open.len();
        closing.open.retain(|open| *open != node);
        let has_changed = closing.open.len() < before;
        if closing.has_lost_majority()
            && let Some(closing) = self.by_group.remove(&group)
        {
            self.release(&closing.resource.unwrap_or_default());
        }
        has_changed
    }

    fn release(&mut self, name: &ResourceKey) {
        if let Some(count) = self.names.get_mut(name) {
            *count -= 1;
            if *count == 0 {
                self.names.remove(name);
            }
        }
    }

    /// Whether a closing group still reserves this name.
    pub(in crate::catalog) fn reserves_name(&self, name: &ResourceKey) -> bool {
        self.names.contains_key(name)
    }

    /// The groups that a node has yet to close, in ascending order.
    pub(in crate::catalog) fn of_node(&self, node: u64) -> impl Iterator<Item = u64> {
        let closings = self.by_group.values();
        let waiting = closings.filter(move |closing| closing.open.contains(&node));
        waiting.map(|closing| closing.group_id)
    }

    pub(in crate::catalog) fn get(&self, group: u64) -> Option<&ClosingGroup> {
        self.by_group.get(&group)
    }

    /// The groups from `first` on, in order.
    pub(in crate::catalog) fn groups_from(&self, first: u64) -> impl Iterator<Item = u64> {
        self.by_group.range(first..).map(|(group, _)| *group)
    }
}

impl CatalogCluster {
    pub(in crate::catalog) fn close_replicas(&mut self, command: CloseReplicas) -> CatalogResult {
        for group in command.groups {
            self.close_replica(group, command.node_id);
        }
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    /// Closes all replicas of a node that was removed from the cluster.
    pub(in crate::catalog) fn close_all_replicas(&mut self, node: u64) {
        let groups: Vec<u64> = self.closings.of_node(node).collect();
        for group in groups {
            self.close_replica(group, node);
        }
    }

    fn close_replica(&mut self, group: u64, node: u64) {
        if self.closings.close(group, node) {
            self.changes.touch(RowName::Closing(group));
        }
    }
}
