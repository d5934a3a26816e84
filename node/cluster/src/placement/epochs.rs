//! Handles replicas from earlier epochs, after an operator has recovered a group without its
//! majority (`raft/src/group/epoch.rs`).
//!
//! The survivor's replica starts the new epoch. Every other replica is discarded, and rejoins if
//! the group is placed on its node again. Both happen while the replica is closed.

use std::collections::BTreeSet;
use std::io;

use raft::command::catalog::GroupRecord;
use raft::env::is_no_space;
use raft::group::OpenError;
use raft::groups::Groups;
use raft::machine::MachineKind;
use raft::types::{GroupId, NodeId};

use super::PlacementTask;

impl PlacementTask {
    /// Closes the replicas that are open in an earlier epoch than the catalog's record. They are
    /// reopened if they are still placed here.
    pub(super) async fn close_superseded(&mut self, groups: &BTreeSet<GroupId>) {
        let epoch_of = |id| self.catalog.read(|c| c.group(id).map_or(0, |record| record.epoch));
        let is_old = |id: &GroupId| {
            let current = epoch_of(*id);
            let epoch = || self.groups.get(*id).and_then(|group| group.epoch());
            current > 0 && epoch().is_some_and(|epoch| epoch < current)
        };
        let superseded: Vec<GroupId> = groups.iter().copied().filter(is_old).collect();
        for id in superseded {
            tracing::warn!(group = %id, "a group was recovered in a new epoch; closing the local replica");
            self.groups.close(id).await;
            self.polls.forget(id);
        }
    }
}

/// Whether a node that a group is leaving must keep its replica open until the move ends.
///
/// An initial member is a voter even if it was down at creation and never opened the group. Any
/// other node takes part only if it has a replica. After a recovery, all replicas but the
/// survivor's stay untouched until the survivor leads.
pub(super) fn must_stay_open(record: &GroupRecord, node_id: NodeId, is_on_disk: bool) -> bool {
    let has_part = is_on_disk || record.is_initial_member(node_id.0);
    let may_vote = record.is_settled() || [0, node_id.0].contains(&record.survivor);
    has_part && may_vote && record.members.contains(&node_id.0)
}

/// Moves a closed replica's data to its group's epoch, or discards it.
pub(super) async fn enter(groups: &Groups, record: &GroupRecord) -> Result<(), OpenError> {
    if record.epoch == 0 {
        return Ok(());
    }
    let (id, node_id) = (GroupId(record.group_id), groups.node_id().0);
    let had = groups.log_on_disk(id).await?;
    let is_bootstrap_member =
        record.bootstrap_members.contains(&node_id) && !record.joined.contains(&node_id);
    if record.survivor == node_id && (had.is_some() || is_bootstrap_member) {
        let bootstrap_members = record.bootstrap_members.iter().filter(|_| is_bootstrap_member);
        let bootstrap_members = bootstrap_members.copied().map(NodeId).collect();
        let kind = MachineKind::of_group(record);
        match groups.begin_epoch(id, kind, record.epoch, &bootstrap_members).await {
            // A damaged replica writes a checkpoint first.
            Err(error) if is_no_space(&error) => return Err(OpenError::NoState(id)),
            started_at => started_at?,
        }
    } else if had.is_some_and(|had| had.epoch() < record.epoch) {
        tracing::warn!(group = %id, epoch = record.epoch, "removing this node's replica of a group's earlier epoch");
        groups.leave(id).await.map_err(io::Error::other)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const BOOTSTRAP_MEMBER: NodeId = NodeId(2);
    const OTHER: NodeId = NodeId(6);

    /// A group that was made on nodes 2, 4 and 5, and is to live on 3 instead of 2.
    fn leaving() -> GroupRecord {
        GroupRecord {
            replicas: vec![4, 5, 3],
            members: vec![2, 3, 4, 5, 6],
            bootstrap_members: vec![4, 5, 2],
            joined: vec![3, 6],
            version: 1,
            ..GroupRecord::default()
        }
    }

    #[test]
    fn a_founder_votes_until_its_group_has_moved_even_if_it_was_away_from_the_beginning() {
        assert!(must_stay_open(&leaving(), BOOTSTRAP_MEMBER, false));
        let moved = GroupRecord { members: vec![3, 4, 5], settled: 1, ..leaving() };
        assert!(!must_stay_open(&moved, BOOTSTRAP_MEMBER, false));
        // It has had a replica since, and has forgotten it: as an empty one it would vote again.
        let back = GroupRecord { joined: vec![2, 3, 6], ..leaving() };
        assert!(!must_stay_open(&back, BOOTSTRAP_MEMBER, false));
    }

    #[test]
    fn another_node_takes_part_with_what_is_on_its_disk() {
        assert!(must_stay_open(&leaving(), OTHER, true));
        assert!(!must_stay_open(&leaving(), OTHER, false));
    }

    #[test]
    fn after_a_recovery_only_the_survivor_does_until_it_leads() {
        let recovered = GroupRecord { epoch: 1, survivor: 6, ..leaving() };
        assert!(must_stay_open(&recovered, OTHER, true));
        assert!(!must_stay_open(&recovered, BOOTSTRAP_MEMBER, true));
    }
}
