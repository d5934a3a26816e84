//! A node keeps its votes and durable entries across any restart (Raft, figure 2: `currentTerm`,
//! `votedFor` and `log[]` are persistent; `raft/README.md`: acknowledged means durable).
//!
//! Other replicas can mask one node's loss, so clients might not notice it for a long time.

use std::collections::BTreeMap;

use raft::types::{GroupId, NodeId};

use super::{ReplicaStep, SafetyProperty};

/// By replica: the end of what its log has called durable, and the term of its last vote.
#[derive(Default)]
pub(super) struct DurableEntries(BTreeMap<(NodeId, GroupId), (u64, u64)>);

impl SafetyProperty for DurableEntries {
    fn observe(&mut self, node: NodeId, group: GroupId, step: &ReplicaStep) -> Result<(), String> {
        let (end, term) = self.0.entry((node, group)).or_default();
        match step {
            // Its promises were others' to keep by then.
            ReplicaStep::Left => (*end, *term) = (0, 0),
            ReplicaStep::Voted { term: voted, .. } => *term = (*term).max(*voted),
            ReplicaStep::Durable(last) => *end = (*end).max(last.0 + 1),
            ReplicaStep::Truncated(last) => *end = (*end).min(last.map_or(0, |last| last.0 + 1)),
            ReplicaStep::Opened(kept) if kept.end.max(kept.applied) < *end => {
                return Err(format!(
                    "node {node} opens {group} with a log of {} entries, {end} were durable",
                    kept.end
                ));
            }
            ReplicaStep::Opened(kept) if kept.term < *term => {
                return Err(format!(
                    "node {node} opens {group} with a vote in term {}, it had voted in term {term}",
                    kept.term
                ));
            }
            // The node takes part with what it has found: others count on it from now on.
            ReplicaStep::Opened(kept) => {
                *end = (*end).max(kept.end);
                *term = (*term).max(kept.term);
            }
            _ => {}
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use raft::probe;
    use raft::types::LogIndex;

    use super::*;

    fn opens(before: &[ReplicaStep], applied: u64, end: u64, term: u64) -> bool {
        let mut property = DurableEntries::default();
        let mut see = |step: &ReplicaStep| property.observe(NodeId(1), GroupId(1), step).is_ok();
        assert!(before.iter().all(&mut see));
        see(&ReplicaStep::Opened(probe::RecoveredState { applied, end, term }))
    }

    #[test]
    fn durable_entries_and_votes_stay() {
        let durable = [ReplicaStep::Durable(LogIndex(8))];
        assert!(opens(&durable, 0, 9, 0));
        assert!(!opens(&durable, 0, 8, 0));
        let voted = [ReplicaStep::Voted { term: 3, candidate: NodeId(2), leads: false }];
        assert!(opens(&voted, 0, 0, 3));
        assert!(!opens(&voted, 0, 0, 2));
    }

    #[test]
    fn what_was_found_stays() {
        let found = probe::RecoveredState { applied: 0, end: 9, term: 3 };
        assert!(opens(&[ReplicaStep::Opened(found)], 0, 9, 3));
        assert!(!opens(&[ReplicaStep::Opened(found)], 0, 8, 3));
        assert!(!opens(&[ReplicaStep::Opened(found)], 0, 9, 2));
    }

    #[test]
    fn what_was_cut_off_may_be_gone() {
        let steps = [ReplicaStep::Durable(LogIndex(8)), ReplicaStep::Truncated(Some(LogIndex(4)))];
        assert!(opens(&steps, 0, 5, 0));
        assert!(!opens(&steps, 0, 4, 0));
    }
}
