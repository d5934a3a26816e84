//! Decides whether a group can be recovered, and if not, why.
//!
//! A replica that does not answer is not always lost. It may be temporarily closed or quarantined.
//! It keeps its data in both cases, so the group waits for it.

use std::collections::BTreeSet;

use node_cluster::admin::pb;
use raft::group::epoch;

/// The verdict on a group.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum RecoveryVerdict {
    /// The group lost its majority, and a reachable member can take over.
    Lost,
    /// The group has its majority and needs no recovery.
    HasMajority,
    /// These nodes answer, and may have a replica that is not open yet.
    NotOpen(Vec<u64>),
    /// The group can resume if these nodes' replicas are reopened.
    Quarantined(Vec<u64>),
    /// As `Quarantined`, but these nodes' replicas cannot reopen, because they are damaged.
    Damaged(Vec<u64>),
    /// No member's replica is left.
    NoReplicaLeft,
}

pub(super) fn judge(group: &pb::Group, status: &pb::ClusterStatus) -> RecoveryVerdict {
    let current = group.replica_states.iter().filter(|replica| !is_of_old_epoch(group, replica));
    let answering: BTreeSet<u64> = current.map(|replica| replica.node).collect();
    // A leader with a lease proves a majority, regardless of which replicas answer here.
    let is_led = group.replica_states.iter().any(|replica| replica.leads);
    if is_led || is_majority(group, &answering) {
        return RecoveryVerdict::HasMajority;
    }
    let closed = not_open(group, status);
    if !closed.is_empty() {
        return RecoveryVerdict::NotOpen(closed);
    }
    let quarantined = quarantined(group, status);
    let with_quarantined = answering.union(&quarantined).copied().collect();
    let has_survivor = !answering.is_disjoint(&members(group));
    if !quarantined.is_empty() && (is_majority(group, &with_quarantined) || !has_survivor) {
        let damaged: Vec<u64> = damaged(group, status).map(|(node, _)| node).collect();
        if !damaged.is_empty() {
            return RecoveryVerdict::Damaged(damaged);
        }
        return RecoveryVerdict::Quarantined(quarantined.into_iter().collect());
    }
    if has_survivor { RecoveryVerdict::Lost } else { RecoveryVerdict::NoReplicaLeft }
}

/// The nodes that may have a replica.
pub(super) fn members(group: &pb::Group) -> BTreeSet<u64> {
    group.replicas.iter().chain(&group.moving).copied().collect()
}

/// The nodes whose replicas are out of service.
pub(super) fn quarantined(group: &pb::Group, status: &pb::ClusterStatus) -> BTreeSet<u64> {
    let of_group = status.quarantined.iter().filter(|replica| replica.group == group.id);
    let nodes: BTreeSet<u64> = of_group.map(|replica| replica.node).collect();
    nodes.intersection(&members(group)).copied().collect()
}

/// The members whose replicas have damage without a good copy.
pub(super) fn damaged<'a>(
    group: &pb::Group,
    status: &'a pb::ClusterStatus,
) -> impl Iterator<Item = (u64, &'a pb::Damage)> + use<'a> {
    let (id, members) = (group.id, members(group));
    let replicas = status.quarantined.iter();
    let replicas = replicas.filter(move |it| it.group == id && members.contains(&it.node));
    replicas.filter_map(|replica| Some((replica.node, replica.damage.as_ref()?)))
}

/// Whether these nodes are a majority of the last known configuration.
fn is_majority(group: &pb::Group, available: &BTreeSet<u64>) -> bool {
    let count = |nodes: &[u64]| nodes.iter().filter(|node| available.contains(node)).count();
    let fullest = group.replica_states.iter().max_by_key(|replica| log_of(replica));
    let sets = fullest.map_or(&[][..], |replica| &replica.voters);
    if sets.iter().any(|set| !set.nodes.is_empty()) {
        return sets.iter().all(|set| count(&set.nodes) > set.nodes.len() / 2);
    }
    // No replica has reported its voters.
    let nodes = if group.moving.is_empty() { &group.replicas } else { &group.moving };
    count(nodes) > group.replicas.len() / 2
}

/// The members that answer and may have a replica that does not take part yet.
fn not_open(group: &pb::Group, status: &pb::ClusterStatus) -> Vec<u64> {
    let members = members(group);
    let quarantined = quarantined(group, status);
    let available = status.nodes.iter().filter(|node| node.alive && members.contains(&node.id));
    let is_not_open = |node: &&pb::Node| {
        let open = group.replica_states.iter().find(|replica| replica.node == node.id);
        match (open, &node.closed) {
            (Some(replica), _) => is_of_old_epoch(group, replica),
            (None, _) if quarantined.contains(&node.id) => false,
            // A node that is not ready may not know its replicas yet.
            (None, Some(closed)) => !node.ready || closed.groups.contains(&group.id),
            (None, None) => true,
        }
    };
    available.filter(is_not_open).map(|node| node.id).collect()
}

/// Whether a replica is from an old epoch. Once its node learns of the new epoch, it discards the
/// replica or starts that epoch from it.
fn is_of_old_epoch(group: &pb::Group, replica: &pb::ReplicaState) -> bool {
    replica.last_term.is_some_and(|term| epoch::of_term(term) < group.epoch)
}

/// Logs compare as in an election.
pub(super) fn log_of(replica: &pb::ReplicaState) -> (u64, u64) {
    (replica.last_term.unwrap_or(0), replica.last_index.unwrap_or(0))
}

#[cfg(test)]
mod tests;
