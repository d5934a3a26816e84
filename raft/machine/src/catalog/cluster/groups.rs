//! The catalog's records of Raft groups: creating them, deleting them, and moving their replicas.
//!
//! A move has two steps, because only a group's own leader can change its membership. `MoveGroup`
//! records the wanted replicas. The leader changes the membership, and reports that with
//! `SettleGroup`. Only then may former members delete their replicas.

use raft_types::planted::{PlantedBug, planted};

use super::CatalogCluster;
use super::placement::{self, AvailableNodes};
use crate::catalog::{CatalogResult, rejection};
use crate::command::catalog::{
    CatalogAnswer, CatalogDone, GroupRecord, RejectionReason, ResourceKey,
};
use crate::command::cluster::{MoveGroup, SettleGroup};
use crate::scan::RowName;

impl CatalogCluster {
    /// Creates a group for a resource's partition. `candidates` are the reachable nodes, if known.
    pub(in crate::catalog) fn place_group(
        &mut self,
        resource: &ResourceKey,
        replicas: u32,
        candidates: &[u64],
    ) -> u64 {
        let mut group_id = self.next_group;
        if planted(PlantedBug::GroupReused) {
            let free = (1..group_id).find(|id| !self.groups.contains_key(id));
            group_id = free.unwrap_or(group_id);
        }
        self.next_group = self.next_group.max(group_id + 1);
        let drains = |node| self.is_draining(node);
        let available = AvailableNodes::new(&self.nodes, drains, candidates);
        let replicas = self.loads.choose(&available, replicas);
        self.loads.add(&replicas);
        let group = GroupRecord {
            group_id,
            members: placement::sorted_ids(&replicas),
            bootstrap_members: replicas.clone(),
            replicas,
            resource: Some(resource.clone()),
            ..Default::default()
        };
        self.groups.insert(group_id, group);
        self.group_changed(group_id);
        group_id
    }

    /// Places a group of a backup. Its members count as joined, so none ever starts it empty.
    pub(in crate::catalog) fn place_restored(
        &mut self,
        group_id: u64,
        resource: &ResourceKey,
        replicas: u32,
        epoch: u64,
    ) {
        let available = AvailableNodes::new(&self.nodes, |node| self.is_draining(node), &[]);
        let replicas = self.loads.choose(&available, replicas);
        self.loads.add(&replicas);
        let group = GroupRecord {
            group_id,
            members: placement::sorted_ids(&replicas),
            joined: placement::sorted_ids(&replicas),
            bootstrap_members: replicas.clone(),
            replicas,
            resource: Some(resource.clone()),
            epoch,
            ..Default::default()
        };
        self.groups.insert(group_id, group);
        self.group_changed(group_id);
    }

    /// Removes the group of a deleted resource. The resource's name stays reserved while the group
    /// may still commit commands (`closings.rs`).
    pub(in crate::catalog) fn delete_group(&mut self, group_id: u64) {
        if let Some(group) = self.groups.remove(&group_id) {
            self.loads.remove(&group.replicas);
            self.group_changed(group_id);
            self.closings.begin(group);
            self.changes.touch(RowName::Closing(group_id));
        }
    }

    pub(in crate::catalog) fn move_group(&mut self, command: MoveGroup) -> CatalogResult {
        let id = command.group_id;
        let replicas = command.replicas;
        let wanted = placement::sorted_ids(&replicas);
        let known = wanted.iter().all(|node| self.nodes.contains_key(node));
        if wanted.is_empty() || wanted.len() != replicas.len() || !known {
            return Err(rejection(RejectionReason::BadPlacement, id.to_string()));
        }
        let Some(group) = self.groups.get_mut(&id) else {
            return Err(rejection(RejectionReason::NoSuchGroup, id.to_string()));
        };
        // Replicas of an earlier epoch are kept until the survivor leads: see `recovery.rs`.
        let is_recovering = group.epoch > 0
            && !group.is_settled()
            && group.replicas == [group.survivor]
            && replicas != group.replicas;
        if group.version != command.version || is_recovering {
            return Err(rejection(RejectionReason::GroupChanged, id.to_string()));
        }
        if group.replicas == replicas {
            return Ok(CatalogAnswer::Done(CatalogDone {}));
        }
        let members_min = if group.is_settled() {
            replicas.len().min(group.replicas.len())
        } else {
            replicas.len().min(group.members_min as usize)
        };
        let had = placement::sorted_ids(&group.replicas);
        let is_done = group.is_settled() && had == wanted;
        let new = wanted.iter().filter(|node| !group.members.contains(node));
        group.joined.extend(new);
        group.joined = placement::sorted_ids(&group.joined);
        group.members.extend(&wanted);
        group.members = placement::sorted_ids(&group.members);
        self.loads.remove(&group.replicas);
        self.loads.add(&replicas);
        group.replicas = replicas;
        group.version += 1;
        group.members_min = members_min as u32;
        if is_done {
            // Only the preferred leader changes.
            group.settled = group.version;
            group.members_min = 0;
        }
        self.group_changed(id);
        self.next_version();
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    pub(in crate::catalog) fn settle_group(&mut self, command: SettleGroup) -> CatalogResult {
        let id = command.group_id;
        let Some(group) = self.groups.get_mut(&id) else {
            return Err(rejection(RejectionReason::NoSuchGroup, id.to_string()));
        };
        // An outdated report could drop a node that is wanted again.
        if group.version != command.version {
            return Err(rejection(RejectionReason::GroupChanged, id.to_string()));
        }
        if !group.is_settled() {
            group.settled = group.version;
            group.members_min = 0;
            group.members = placement::sorted_ids(&group.replicas);
            if group.epoch > 0 {
                // The survivor has a replica now. If it loses that replica, it must rejoin, and not
                // start the group empty a second time (`recovery.rs`).
                group.joined.push(group.survivor);
                group.joined = placement::sorted_ids(&group.joined);
            }
            self.group_changed(id);
            self.next_version();
        }
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }
}
