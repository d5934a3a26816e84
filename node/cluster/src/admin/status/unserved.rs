//! Explains why a group has no leader.

use crate::admin::pb;

/// Returns why a group has no leader. Empty if it has one, or is parked and needs none.
pub(crate) fn unserved(group: &pb::Group) -> String {
    if group.leader.is_some() {
        return String::new();
    }
    let latest =
        group.replica_states.iter().max_by_key(|state| (state.last_term, state.last_index));
    let Some(latest) = latest else {
        return "none of its replicas is reachable".to_owned();
    };
    let answers = |node: &u64| group.replica_states.iter().any(|state| state.node == *node);
    for set in &latest.voters {
        let silent: Vec<u64> = set.nodes.iter().copied().filter(|node| !answers(node)).collect();
        if silent.len() * 2 >= set.nodes.len() {
            return format!("no majority: nodes {silent:?} are unreachable");
        }
    }
    if group.parked { String::new() } else { "no leader has been elected yet".to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_group_without_a_majority_is_named_as_such() {
        let state = |node| pb::ReplicaState {
            node,
            voters: vec![pb::VoterSet { nodes: vec![1, 2, 3] }],
            ..pb::ReplicaState::default()
        };
        let group = |leader, nodes: &[u64]| pb::Group {
            leader,
            replica_states: nodes.iter().map(|node| state(*node)).collect(),
            ..pb::Group::default()
        };
        assert_eq!(unserved(&group(Some(1), &[1, 2])), "");
        assert_eq!(unserved(&group(None, &[1, 2])), "no leader has been elected yet");
        assert_eq!(unserved(&group(None, &[2])), "no majority: nodes [1, 3] are unreachable");
        let parked = |nodes| pb::Group { parked: true, ..group(None, nodes) };
        assert_eq!(unserved(&parked(&[1, 2])), "");
        assert_eq!(unserved(&parked(&[2])), "no majority: nodes [1, 3] are unreachable");
        assert_eq!(unserved(&group(None, &[])), "none of its replicas is reachable");
    }
}
