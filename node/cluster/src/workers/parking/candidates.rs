//! Tracks the earliest time at which each group led here can be parked, and skips it until then.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use node_core::workers::frame;
use raft::group::Group;
use raft::groups::{Groups, UpdateTracker};
use raft::machine::MachineKind;
use raft::types::GroupId;
use tokio::time::Instant;

/// Bounds the wait, so that any setting can be added to the time.
const WAIT_MAX: Duration = Duration::from_secs(3_600);

/// The groups that this node led at their last check.
pub(super) struct ParkingCandidates {
    updates: UpdateTracker,
    /// Each is in `due` once.
    known: BTreeSet<GroupId>,
    due: BTreeSet<(Instant, GroupId)>,
}

impl ParkingCandidates {
    pub(super) fn new(groups: &Groups) -> ParkingCandidates {
        ParkingCandidates {
            updates: groups.updates(),
            known: BTreeSet::new(),
            due: BTreeSet::new(),
        }
    }

    /// Returns the led groups that have been idle for `after`. Groups that stay idle are returned
    /// again.
    pub(super) fn unused(&mut self, groups: &Groups, after: Duration) -> Vec<Arc<Group>> {
        let now = Instant::now();
        // A leader begins its term with an entry, which updates its replica.
        let mut to_check = self.updates.take_batch(groups).open;
        to_check.retain(|group| !self.known.contains(&group.id()));
        while let Some(&(_, id)) = self.due.first().filter(|(at, _)| *at <= now) {
            self.due.pop_first();
            self.known.remove(&id);
            to_check.extend(groups.get(id));
        }
        to_check.retain(|group| group.kind() != MachineKind::Catalog && group.leadership().leads);
        to_check.retain(|group| {
            let rest = after.saturating_sub(group.unused_for());
            self.known.insert(group.id());
            self.due.insert((frame::after(now, rest.min(WAIT_MAX)), group.id()));
            rest.is_zero()
        });
        to_check
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use node_core::testing::{TIMEOUT, open, start};

    #[tokio::test]
    async fn a_quiet_group_is_given_once_its_time_is_over_and_then_until_it_is_closed() {
        let dir = tempfile::tempdir().unwrap();
        let (_, groups) = start(dir.path());
        let mut candidates = ParkingCandidates::new(&groups);
        let after = Duration::from_millis(300);
        assert!(candidates.unused(&groups, after).is_empty());
        let group = open(&groups, 1).await;
        let given = async {
            while candidates.unused(&groups, after).is_empty() {
                tokio::time::sleep(after / 10).await;
            }
        };
        tokio::time::timeout(TIMEOUT, given).await.unwrap();
        assert!(group.unused_for() >= after);
        assert_eq!(candidates.unused(&groups, after).len(), 1);
        groups.close(group.id()).await;
        assert!(candidates.unused(&groups, after).is_empty());
        assert!(candidates.known.is_empty() && candidates.due.is_empty());
    }
}
