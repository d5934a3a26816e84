//! Replicas that have applied the same entries have the same state (`raft/README.md`: replicas are
//! equal), and apply each entry once, in order. After a recovery, only states of the new epoch are
//! compared.

use std::collections::BTreeMap;

use raft::group::epoch;
use raft::types::{GroupId, NodeId};

use super::{ReplicaStep, SafetyProperty};

#[derive(Default)]
pub(super) struct EqualStates {
    digests: BTreeMap<(GroupId, u64), (u64, NodeId)>,
    /// By replica: how many entries it has applied.
    applied: BTreeMap<(NodeId, GroupId), u64>,
    /// By recovered group: its epoch.
    epochs: BTreeMap<GroupId, u64>,
}

impl SafetyProperty for EqualStates {
    fn observe(&mut self, node: NodeId, group: GroupId, step: &ReplicaStep) -> Result<(), String> {
        match step {
            ReplicaStep::Opened(kept) => {
                self.applied.insert((node, group), kept.applied);
                Ok(())
            }
            ReplicaStep::Installed { applied, digest } => {
                self.applied.insert((node, group), *applied);
                // The step does not say of which epoch the state is. The next digest shows a fault.
                if self.epochs.contains_key(&group) {
                    return Ok(());
                }
                self.compare(node, group, *applied, *digest)
            }
            ReplicaStep::Appended(entries) => {
                let epoch = entries.last().map_or(0, |last| epoch::of_term(last.term));
                if epoch > self.epoch(group) {
                    self.epochs.insert(group, epoch);
                    self.digests.retain(|(of, _), _| *of != group);
                }
                Ok(())
            }
            ReplicaStep::Applied { entry, digest } => {
                let before = self.applied.insert((node, group), entry.index.0 + 1);
                if before != Some(entry.index.0) {
                    return Err(format!(
                        "node {node} applies {} in {group} after {before:?} entries",
                        entry.index
                    ));
                }
                let digest = digest.filter(|_| epoch::of_term(entry.term) == self.epoch(group));
                digest.map_or(Ok(()), |digest| self.compare(node, group, entry.index.0 + 1, digest))
            }
            _ => Ok(()),
        }
    }
}

impl EqualStates {
    fn epoch(&self, group: GroupId) -> u64 {
        self.epochs.get(&group).copied().unwrap_or(0)
    }

    fn compare(
        &mut self,
        node: NodeId,
        group: GroupId,
        applied: u64,
        digest: u64,
    ) -> Result<(), String> {
        let (first, whose) = *self.digests.entry((group, applied)).or_insert((digest, node));
        if first == digest {
            return Ok(());
        }
        Err(format!(
            "the states of {group} on nodes {whose} and {node} differ after {applied} entries"
        ))
    }
}

#[cfg(test)]
mod tests {
    use raft::probe::{EntryMark, RecoveredState};
    use raft::types::LogIndex;

    use super::*;

    fn applied(index: u64, digest: u64) -> ReplicaStep {
        let entry = EntryMark { index: LogIndex(index), term: 1, checksum: 0 };
        ReplicaStep::Applied { entry, digest: Some(digest) }
    }

    fn opened(applied: u64) -> ReplicaStep {
        let (end, term) = (applied, 1);
        ReplicaStep::Opened(RecoveredState { applied, end, term })
    }

    #[test]
    fn another_state_is_noticed() {
        let mut property = EqualStates::default();
        let mut see = |node, step| property.observe(NodeId(node), GroupId(1), &step).is_ok();
        for node in [1, 2] {
            assert!(see(node, opened(7)));
        }
        assert!(see(1, applied(7, 5)) && !see(2, applied(7, 6)));
        assert!(!see(3, ReplicaStep::Installed { applied: 8, digest: 6 }));
    }

    #[test]
    fn an_entry_applied_twice_or_left_out_is_noticed() {
        let mut property = EqualStates::default();
        let mut see = |step| property.observe(NodeId(1), GroupId(1), &step).is_ok();
        assert!(see(opened(7)) && see(applied(7, 5)));
        assert!(!see(applied(7, 5)) && !see(applied(9, 5)));
    }
}
