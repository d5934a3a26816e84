//! Election safety: a term of a group has at most one leader (Raft, figure 3).

use std::collections::BTreeMap;

use raft::types::{GroupId, NodeId};

use super::{ReplicaStep, SafetyProperty};

#[derive(Default)]
pub(super) struct OneLeader(BTreeMap<(GroupId, u64), NodeId>);

impl SafetyProperty for OneLeader {
    fn observe(&mut self, node: NodeId, group: GroupId, step: &ReplicaStep) -> Result<(), String> {
        let ReplicaStep::Voted { term, candidate, leads: true } = step else {
            return Ok(());
        };
        let first = *self.0.entry((group, *term)).or_insert(*candidate);
        if first == *candidate {
            return Ok(());
        }
        Err(format!(
            "node {node} takes {candidate} for the leader of {group} in term {term}, which {first} was"
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_leader_is_noticed() {
        let mut property = OneLeader::default();
        let mut leads = |term, candidate| {
            let step = ReplicaStep::Voted { term, candidate: NodeId(candidate), leads: true };
            property.observe(NodeId(3), GroupId(1), &step).is_ok()
        };
        assert!(leads(1, 1) && leads(1, 1) && leads(2, 2));
        assert!(!leads(1, 2));
    }
}
