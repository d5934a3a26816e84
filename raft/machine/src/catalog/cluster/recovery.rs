//! The catalog's part in recovering a group that has permanently lost its majority. Only an
//! operator starts a recovery, because data may be lost. Each recovery begins a new *epoch*.
//!
//! **RecoverGroup** names the replica that continues in a new epoch, and its node carries that out
//! (`raft/src/group/epoch.rs`). The other replicas close. They stay on disk until the survivor
//! reports SettleGroup, so that another one can be chosen if it fails. The planner then adds
//! replicas as usual.
//!
//! An unused group has no replica anywhere. After a catalog recovery no node may bootstrap it,
//! because a forgotten move could have left its data elsewhere. An operator can tell it to start
//! empty.
//!
//! **EnterEpoch** recovers the catalog itself, which may have lost its last changes:
//! - Forgotten ids and versions must not be reused, so a new epoch numbers above the old one.
//!   Unknown groups with lower ids count as deleted.
//! - Groups may have moved, so none counts as settled. Any node keeps its replica until the leader
//!   reports the wanted membership. A node without data joins, and never bootstraps.

use super::{CatalogCluster, placement};
use crate::catalog::{CatalogResult, rejection};
use crate::command::catalog::{CatalogAnswer, CatalogDone, RejectionReason};
use crate::command::cluster::{EnterEpoch, RecoverGroup};

/// The catalog's versions in an epoch begin at this number times the epoch.
pub(in crate::catalog) const VERSIONS_PER_EPOCH: u64 = 1 << 32;
/// What an epoch adds to group ids. A topic's id must fit in 35 bits
/// ([`origin_of_subscription`](crate::command::queue::origin_of_subscription)), which
/// [`VERSIONS_PER_EPOCH`] exceeds in the eighth epoch. This step leaves room for more than 400.
pub(in crate::catalog) const GROUPS_STEP: u64 = 1 << 26;
/// Later epochs are ignored, so that versions cannot overflow.
const EPOCHS_MAX: u64 = 1 << 31;

impl CatalogCluster {
    pub(in crate::catalog) fn recover_group(&mut self, command: RecoverGroup) -> CatalogResult {
        let (id, survivor) = (command.group_id, command.survivor);
        let Some(group) = self.groups.get_mut(&id) else {
            return Err(rejection(RejectionReason::NoSuchGroup, id.to_string()));
        };
        // The epoch may jump, because a replica may be in an epoch that the catalog has forgotten.
        if group.version != command.version || command.epoch <= group.epoch {
            return Err(rejection(RejectionReason::GroupChanged, id.to_string()));
        }
        if !group.members.contains(&survivor) || !self.nodes.contains_key(&survivor) {
            return Err(rejection(RejectionReason::BadPlacement, id.to_string()));
        }
        group.joined.extend(group.members.iter().chain(&group.bootstrap_members));
        group.joined = placement::sorted_ids(&group.joined);
        if command.begins_empty {
            // Only an initial member may start a group empty. SettleGroup ends that.
            group.bootstrap_members = vec![survivor];
            group.joined.retain(|node| *node != survivor);
        }
        self.loads.remove(&group.replicas);
        group.replicas = vec![survivor];
        self.loads.add(&group.replicas);
        group.version += 1;
        group.epoch = command.epoch;
        group.survivor = survivor;
        group.members_min = 0;
        self.group_changed(id);
        self.next_version();
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    pub(in crate::catalog) fn enter_epoch(&mut self, command: EnterEpoch) -> CatalogResult {
        if command.epoch > self.epoch && command.epoch < EPOCHS_MAX {
            let (first, epochs) = (VERSIONS_PER_EPOCH * command.epoch, command.epoch - self.epoch);
            self.epoch = command.epoch;
            self.next_group =
                self.next_group.max(VERSIONS_PER_EPOCH - GROUPS_STEP) + epochs * GROUPS_STEP;
            self.changes.version = self.changes.version.max(first);
            if self.restore.is_some() {
                // A restored catalog's versions may already be above `first`, so they need a step
                // too.
                self.changes.version += VERSIONS_PER_EPOCH * epochs;
            }
            self.unsettle_all();
            self.next_version();
        }
        Ok(CatalogAnswer::Done(CatalogDone {}))
    }

    fn unsettle_all(&mut self) {
        let nodes: Vec<u64> = self.nodes.keys().copied().collect();
        let groups: Vec<u64> = self.groups.keys().copied().collect();
        for id in groups {
            if let Some(group) = self.groups.get_mut(&id) {
                group.joined.extend(group.bootstrap_members.iter().chain(&group.members));
                group.joined = placement::sorted_ids(&group.joined);
                group.members.extend(&nodes);
                group.members = placement::sorted_ids(&group.members);
                group.version += 1;
                self.group_changed(id);
            }
        }
    }
}
