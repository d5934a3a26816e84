//! The timer queue of a worker: which group to check next, and when.
//!
//! Groups come out in the order of their due times, which makes turns fair. A group is held back
//! during its turn, so it never has two turns at once. A wake during the turn is kept for
//! afterwards.

use std::collections::{BTreeMap, BTreeSet};

use raft::types::GroupId;
use tokio::time::Instant;

/// The groups to check, each with one due time. A check waits until the group's current turn has
/// ended.
#[derive(Default)]
pub(super) struct CheckSchedule {
    times: BTreeMap<GroupId, Instant>,
    /// The entries of `times` in due order, without the groups that are in a turn.
    in_order: BTreeSet<(Instant, GroupId)>,
    in_turn: BTreeSet<GroupId>,
}

impl CheckSchedule {
    /// Schedules a check. If one is already scheduled, the earlier time wins.
    pub(super) fn check_at(&mut self, id: GroupId, at: Instant) {
        let planned = self.times.get(&id).copied();
        if planned.is_some_and(|planned| planned <= at) {
            return;
        }
        self.times.insert(id, at);
        if let Some(planned) = planned {
            self.in_order.remove(&(planned, id));
        }
        if !self.in_turn.contains(&id) {
            self.in_order.insert((at, id));
        }
    }

    /// When the next check is due.
    pub(super) fn next(&self) -> Option<Instant> {
        self.in_order.first().map(|(at, _)| *at)
    }

    /// Takes a group that is due now.
    pub(super) fn take(&mut self, now: Instant) -> Option<GroupId> {
        self.next().filter(|at| *at <= now)?;
        let (_, id) = self.in_order.pop_first()?;
        self.times.remove(&id);
        Some(id)
    }

    /// Marks the start of a group's turn.
    pub(super) fn begin(&mut self, id: GroupId) {
        self.in_turn.insert(id);
    }

    /// Marks the end of a group's turn. `at` optionally schedules its next check.
    pub(super) fn end(&mut self, id: GroupId, at: Option<Instant>) {
        self.in_turn.remove(&id);
        if let Some(planned) = self.times.get(&id) {
            self.in_order.insert((*planned, id));
        }
        if let Some(at) = at {
            self.check_at(id, at);
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn groups_are_looked_at_in_time_and_not_during_their_turn() {
        let (mut schedule, begin) = (CheckSchedule::default(), Instant::now());
        let at = |seconds| begin + Duration::from_secs(seconds);
        schedule.check_at(GroupId(1), at(9));
        schedule.check_at(GroupId(2), at(2));
        schedule.check_at(GroupId(1), at(1));
        schedule.check_at(GroupId(1), at(5));
        assert_eq!((schedule.next(), schedule.take(at(0))), (Some(at(1)), None));
        assert_eq!(schedule.take(at(3)), Some(GroupId(1)), "the earlier time counts");

        schedule.begin(GroupId(1));
        schedule.check_at(GroupId(1), at(2));
        assert_eq!(schedule.take(at(3)), Some(GroupId(2)));
        assert_eq!((schedule.take(at(3)), schedule.next()), (None, None));
        schedule.end(GroupId(1), Some(at(4)));
        assert_eq!(schedule.take(at(3)), Some(GroupId(1)), "it was woken meanwhile");
        assert_eq!(schedule.next(), None);
        schedule.begin(GroupId(1));
        schedule.end(GroupId(1), Some(at(7)));
        assert_eq!(schedule.next(), Some(at(7)));
    }
}
