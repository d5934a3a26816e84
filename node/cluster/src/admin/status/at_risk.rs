//! Finds the groups that still work, but that one more failure would stop.

use std::fmt::Write;

use raft::types::GroupId;

use crate::admin::pb;

/// How many groups the advice names. `--output json` has all of them.
const NAMED_MAX: usize = 10;

/// Sets [`pb::Group::missing_voters`] of each group that is at risk.
///
/// A group with one or two voters is not at risk while all of them work: it was configured so.
/// A replica that its node has not opened yet does not count as missing, because that passes.
pub(super) fn mark(status: &mut pb::ClusterStatus) {
    for group in status.groups.iter_mut().filter(|group| group.unserved.is_empty()) {
        let is_missing = |voter: &u64| {
            let mut quarantined = status.quarantined.iter();
            !status.nodes.iter().any(|node| node.id == *voter && node.alive)
                || quarantined.any(|replica| (replica.group, replica.node) == (group.id, *voter))
        };
        let states = group.replica_states.iter();
        let latest = states.max_by_key(|state| (state.last_term, state.last_index));
        let without_spare = latest.into_iter().flat_map(|state| &state.voters).find_map(|set| {
            let missing: Vec<u64> = set.nodes.iter().copied().filter(is_missing).collect();
            let has_spare = (missing.len() + 1) * 2 < set.nodes.len();
            (!missing.is_empty() && !has_spare).then_some(missing)
        });
        group.missing_voters = without_spare.unwrap_or_default();
    }
}

/// The groups that one more failure would stop.
pub fn at_risk(status: &pb::ClusterStatus) -> Vec<&pb::Group> {
    let groups = status.groups.iter();
    groups.filter(|group| !group.missing_voters.is_empty()).collect()
}

/// Says how many groups are at risk, as a clause.
pub fn count_at_risk(count: usize) -> String {
    match count {
        1 => "1 group cannot survive another failure".to_owned(),
        _ => format!("{count} groups cannot survive another failure"),
    }
}

/// Names the groups at risk and the commands that help. Empty if there are no such groups.
pub(super) fn advice(status: &pb::ClusterStatus) -> String {
    let groups = at_risk(status);
    if groups.is_empty() {
        return String::new();
    }
    let mut text = format!("\n{}:\n", count_at_risk(groups.len()));
    for group in groups.iter().take(NAMED_MAX) {
        let (id, name) = (GroupId(group.id), group.queue.as_ref().unwrap_or(&group.kind));
        let _ = writeln!(text, "  {id} ({name}) is missing nodes {:?}", group.missing_voters);
    }
    if groups.len() > NAMED_MAX {
        let _ = writeln!(text, "  and {} more", groups.len() - NAMED_MAX);
    }
    let is_missed = |node: u64| groups.iter().any(|group| group.missing_voters.contains(&node));
    for node in status.nodes.iter().filter(|node| !node.alive && is_missed(node.id)) {
        let _ = writeln!(
            text,
            "Restart node {0}. If its disk is lost, add a node (millrace cluster add), then run: \
             millrace cluster remove {0} --lost",
            node.id
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn missing(voters: u64, dead: &[u64], quarantined: &[u64]) -> Vec<u64> {
        let node = |id| pb::Node { id, alive: !dead.contains(&id), ..pb::Node::default() };
        let replica = |node: &u64| pb::QuarantinedReplica {
            node: *node,
            ..pb::QuarantinedReplica::default()
        };
        let state = pb::ReplicaState {
            voters: vec![pb::VoterSet { nodes: (1..=voters).collect() }],
            ..pb::ReplicaState::default()
        };
        let mut status = pb::ClusterStatus {
            nodes: (1..=6).map(node).collect(),
            groups: vec![pb::Group { replica_states: vec![state], ..pb::Group::default() }],
            quarantined: quarantined.iter().map(replica).collect(),
            ..pb::ClusterStatus::default()
        };
        mark(&mut status);
        status.groups.remove(0).missing_voters
    }

    #[test]
    fn a_group_is_at_risk_when_it_has_lost_its_last_spare_voter() {
        assert_eq!(missing(3, &[3], &[]), [3]);
        assert_eq!(missing(3, &[], &[2]), [2]);
        assert_eq!(missing(4, &[4], &[]), [4]);
        assert_eq!(missing(5, &[4], &[5]), [4, 5]);
        for (voters, dead) in [(1, 6), (2, 6), (3, 6), (5, 5)] {
            assert!(missing(voters, &[dead], &[]).is_empty(), "{voters} voters");
        }
    }
}
