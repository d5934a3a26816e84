//! State machine safety and leader completeness (Raft, figure 3).
//!
//! No two replicas apply different entries at the same index, and every later leader has all
//! applied entries. Both hold only within an epoch, because a recovery loses entries and reuses
//! their indexes.

use std::collections::BTreeMap;

use raft::group::epoch;
use raft::probe::EntryMark;
use raft::types::{GroupId, LogIndex, NodeId};

use super::{ReplicaStep, SafetyProperty};

#[derive(Default)]
pub(super) struct CommittedEntries {
    /// By group, epoch and index.
    entries: BTreeMap<(GroupId, u64, LogIndex), EntryMark>,
    /// By group: the highest applied index, and the highest term of which an entry was seen.
    tips: BTreeMap<GroupId, (LogIndex, u64)>,
}

impl SafetyProperty for CommittedEntries {
    fn observe(&mut self, node: NodeId, group: GroupId, step: &ReplicaStep) -> Result<(), String> {
        match step {
            ReplicaStep::Applied { entry, .. } => {
                let (tip, epoch) =
                    (self.tips.entry(group).or_default(), epoch::of_term(entry.term));
                // A survivor also applies entries that the old majority had replaced.
                if epoch < epoch::of_term(tip.1) {
                    return Ok(());
                }
                let first = *self.entries.entry((group, epoch, entry.index)).or_insert(*entry);
                tip.0 = tip.0.max(entry.index);
                if first == *entry {
                    return Ok(());
                }
                Err(format!(
                    "node {node} applies {entry:?} in {group}, another one has applied {first:?}"
                ))
            }
            ReplicaStep::Appended(entries) => {
                entries.iter().try_for_each(|entry| self.begins(group, *entry))
            }
            _ => Ok(()),
        }
    }
}

impl CommittedEntries {
    /// The first entry that is ever seen of a term was made by its leader, on top of its log.
    fn begins(&mut self, group: GroupId, entry: EntryMark) -> Result<(), String> {
        let tip = self.tips.entry(group).or_default();
        if entry.term <= tip.1 {
            return Ok(());
        }
        if epoch::of_term(entry.term) > epoch::of_term(tip.1) {
            tip.0 = LogIndex::default();
        }
        tip.1 = entry.term;
        if entry.index <= tip.0 {
            let applied = tip.0;
            return Err(format!(
                "the leader of term {} of {group} begins at {}, but {applied} was applied",
                entry.term, entry.index
            ));
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn mark(index: u64, term: u64, checksum: u32) -> EntryMark {
        EntryMark { index: LogIndex(index), term, checksum }
    }

    #[test]
    fn another_entry_at_an_applied_index_is_noticed() {
        let mut property = CommittedEntries::default();
        let mut applies = |node, entry| {
            let step = ReplicaStep::Applied { entry, digest: None };
            property.observe(NodeId(node), GroupId(1), &step).is_ok()
        };
        assert!(applies(1, mark(5, 1, 9)) && applies(2, mark(5, 1, 9)));
        assert!(!applies(3, mark(5, 2, 9)));
    }

    #[test]
    fn a_leader_without_an_applied_entry_is_noticed() {
        let mut property = CommittedEntries::default();
        let applied = ReplicaStep::Applied { entry: mark(5, 1, 9), digest: None };
        property.observe(NodeId(1), GroupId(1), &applied).unwrap();
        let appended = |index, term| ReplicaStep::Appended(vec![mark(index, term, 1)]);
        assert!(property.observe(NodeId(2), GroupId(1), &appended(6, 2)).is_ok());
        assert!(property.observe(NodeId(3), GroupId(1), &appended(5, 3)).is_err());
    }
}
