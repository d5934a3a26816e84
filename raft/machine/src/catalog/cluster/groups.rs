//! Groups come and go with the resources that they are partitions of.

use raft_types::planted::{Bug, planted};

use super::Cluster;
use super::placement::{self, Places};
use crate::command::catalog::{GroupRecord, ResourceKey};
use crate::scan::RowName;

impl Cluster {
    /// Makes a group for a partition of a resource. `candidates` are the nodes that are there, if
    /// that is known.
    pub(in crate::catalog) fn place_group(
        &mut self,
        resource: &ResourceKey,
        replicas: u32,
        candidates: &[u64],
    ) -> u64 {
        let mut group_id = self.next_group;
        if planted(Bug::GroupReused) {
            let free = (1..group_id).find(|id| !self.groups.contains_key(id));
            group_id = free.unwrap_or(group_id);
        }
        self.next_group = self.next_group.max(group_id + 1);
        let drains = |node| self.drains(node);
        let places = Places::new(&self.nodes, drains, self.heeded(candidates));
        let replicas = self.loads.choose(&places, replicas);
        self.loads.add(&replicas);
        let group = GroupRecord {
            group_id,
            members: placement::in_order(&replicas),
            founders: replicas.clone(),
            replicas,
            resource: Some(resource.clone()),
            ..Default::default()
        };
        self.groups.insert(group_id, group);
        self.group_changed(group_id);
        group_id
    }

    /// The candidates that count. Groups that are placed before the level is set ignore them.
    fn heeded<'a>(&self, candidates: &'a [u64]) -> &'a [u64] {
        if self.level.is_set() { candidates } else { &[] }
    }

    /// Removes the group of a deleted resource. Its name is held as long as the group may still get
    /// commands done (`closings.rs`).
    pub(in crate::catalog) fn delete_group(&mut self, group_id: u64) {
        if let Some(group) = self.groups.remove(&group_id) {
            self.loads.remove(&group.replicas);
            self.group_changed(group_id);
            if self.holds_names() {
                self.closings.begin(group);
                self.changes.touch(RowName::Closing(group_id));
            }
        }
    }
}
