//! Tracks the moves that this node carries out: when each last made progress, and what it waits
//! for.
//!
//! The catalog's leader collects this (`survey`). A stuck move must not block others from starting,
//! and an operator needs to know about it.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use parking_lot::Mutex;
use raft::env::Backoff;
use raft::group::Group;
use raft::types::{GroupId, NodeId};
use tokio::time::Instant;

/// Backoff after consecutive failed steps.
const PAUSES: Backoff = Backoff::new(Duration::from_millis(250), Duration::from_secs(30));

/// After this many restarts, a snapshot transfer no longer counts as progress.
const RESTARTS_MAX: u32 = 5;

/// The moves that this node carries out.
#[derive(Default)]
pub(crate) struct StallTracker(Mutex<BTreeMap<GroupId, Move>>);

/// An observation of a group, compared with the previous one to detect progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MoveObservation {
    /// The version of the target placement.
    pub version: u64,
    /// Voters and learners.
    pub members: (BTreeSet<NodeId>, BTreeSet<NodeId>),
    /// The total lag of all learners, in entries. `None` until all have responded.
    pub lag: Option<u64>,
    /// The time of the last request for a snapshot chunk, and its transfer.
    pub last_chunk_request: Option<(Instant, u64)>,
}

impl MoveObservation {
    /// Observes a group that this node leads.
    pub(crate) fn of(group: &Group, version: u64) -> MoveObservation {
        let members = group.members();
        let lags: BTreeMap<NodeId, Option<u64>> = group.lags().into_iter().collect();
        let learners = members.1.iter();
        let lag = learners.map(|node| lags.get(node).copied().flatten()).sum();
        MoveObservation { version, members, lag, last_chunk_request: group.last_snapshot_request() }
    }

    /// Whether the move has progressed since `earlier`. A growing lag is not progress, and neither
    /// is a snapshot that keeps restarting.
    fn has_progressed_since(&self, earlier: &MoveObservation, restarts: u32) -> bool {
        let is_nearer = match (self.lag, earlier.lag) {
            (Some(lag), Some(earlier)) => lag < earlier,
            (lag, earlier) => lag.is_some() && earlier.is_none(),
        };
        let has_new_request = self.last_chunk_request.is_some()
            && self.last_chunk_request != earlier.last_chunk_request;
        is_nearer || (has_new_request && restarts < RESTARTS_MAX) || self.is_different_move(earlier)
    }

    fn is_different_move(&self, earlier: &MoveObservation) -> bool {
        self.version != earlier.version || self.members != earlier.members
    }
}

struct Move {
    seen: MoveObservation,
    /// The latest snapshot transfer. `restarts` counts how often it was replaced.
    transfer: Option<u64>,
    restarts: u32,
    since: Instant,
    reason: String,
    /// Consecutive failed steps. `due` is the time of the next attempt.
    failures: u32,
    due: Instant,
}

/// The progress report for a move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct StallReport {
    /// Time since its last progress.
    pub stalled_for: Duration,
    /// The reason why it is waiting.
    pub reason: String,
}

impl StallTracker {
    /// Records an observation of a move. Returns whether its next step is due.
    pub(crate) fn observe(&self, group: GroupId, seen: MoveObservation, now: Instant) -> bool {
        let mut moves = self.0.lock();
        let known = moves.entry(group).or_insert_with(|| Move {
            seen: seen.clone(),
            transfer: None,
            restarts: 0,
            since: now,
            reason: String::new(),
            failures: 0,
            due: now,
        });
        if seen.is_different_move(&known.seen) {
            known.restarts = 0;
        }
        if let Some((_, transfer)) = seen.last_chunk_request {
            let before = known.transfer.replace(transfer);
            known.restarts += u32::from(before.is_some_and(|before| before != transfer));
        }
        if seen.has_progressed_since(&known.seen, known.restarts) {
            known.since = now;
            known.failures = 0;
            known.due = now;
        }
        known.seen = seen;
        known.due <= now
    }

    /// Records that a step is waiting and will be retried soon.
    pub(crate) fn waits(&self, group: GroupId, reason: String) {
        if let Some(known) = self.0.lock().get_mut(&group) {
            known.reason = reason;
        }
    }

    /// Records a failed step. The pause before the retry doubles with each consecutive failure.
    pub(crate) fn failed(&self, group: GroupId, reason: String, now: Instant) {
        if let Some(known) = self.0.lock().get_mut(&group) {
            known.reason = reason;
            known.due = now + PAUSES.pause(known.failures);
            known.failures = known.failures.saturating_add(1);
        }
    }

    /// Records a completed step.
    pub(crate) fn done(&self, group: GroupId) {
        if let Some(known) = self.0.lock().get_mut(&group) {
            known.reason.clear();
            known.failures = 0;
        }
    }

    /// Forgets all other moves.
    pub(crate) fn retain(&self, groups: &BTreeSet<GroupId>) {
        self.0.lock().retain(|group, _| groups.contains(group));
    }

    /// Returns a move's progress, if this node is carrying it out.
    pub(crate) fn of(&self, group: GroupId, now: Instant) -> Option<StallReport> {
        let moves = self.0.lock();
        let known = moves.get(&group)?;
        Some(StallReport {
            stalled_for: now.duration_since(known.since),
            reason: known.reason.clone(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GROUP: GroupId = GroupId(7);

    fn seen(version: u64, learners: &[u64], lag: Option<u64>) -> MoveObservation {
        let learners = learners.iter().copied().map(NodeId).collect();
        MoveObservation {
            version,
            members: (BTreeSet::from([NodeId(1)]), learners),
            lag,
            last_chunk_request: None,
        }
    }

    fn stalled_seconds(stalls: &StallTracker, now: Instant) -> u64 {
        stalls.of(GROUP, now).unwrap().stalled_for.as_secs()
    }

    #[test]
    fn progress_is_what_gets_done_and_not_what_is_left_to_do() {
        let (stalls, begin) = (StallTracker::default(), Instant::now());
        let at = |seconds| begin + Duration::from_secs(seconds);
        stalls.observe(GROUP, seen(1, &[], None), at(0));
        stalls.observe(GROUP, seen(1, &[2], None), at(10));
        assert_eq!(stalled_seconds(&stalls, at(15)), 5, "a learner");
        stalls.observe(GROUP, seen(1, &[2], Some(500)), at(20));
        assert_eq!(stalled_seconds(&stalls, at(20)), 0, "it has answered");
        stalls.observe(GROUP, seen(1, &[2], Some(900)), at(30));
        assert_eq!(stalled_seconds(&stalls, at(30)), 10, "it falls behind");
        stalls.observe(GROUP, seen(1, &[2], Some(899)), at(40));
        assert_eq!(stalled_seconds(&stalls, at(40)), 0, "it comes nearer");
        let last_chunk_request =
            MoveObservation { last_chunk_request: Some((at(50), 1)), ..seen(1, &[2], Some(899)) };
        stalls.observe(GROUP, last_chunk_request.clone(), at(50));
        assert_eq!(stalled_seconds(&stalls, at(51)), 1, "it asked for a part of the state");
        stalls.observe(GROUP, last_chunk_request, at(60));
        assert_eq!(stalled_seconds(&stalls, at(61)), 11);
        stalls.observe(GROUP, seen(2, &[2], Some(899)), at(70));
        assert_eq!(stalled_seconds(&stalls, at(70)), 0, "it goes elsewhere");
        stalls.retain(&BTreeSet::new());
        assert_eq!(stalls.of(GROUP, at(70)), None);
    }

    #[test]
    fn a_state_that_is_sent_again_and_again_is_no_progress() {
        let (stalls, begin) = (StallTracker::default(), Instant::now());
        let at = |seconds| begin + Duration::from_secs(seconds);
        let last_chunk_request = |seconds: u64, transfer| MoveObservation {
            last_chunk_request: Some((at(seconds), transfer)),
            ..seen(1, &[2], None)
        };
        // One transfer may take as long as it takes.
        for second in 0..100 {
            stalls.observe(GROUP, last_chunk_request(second, 1), at(second));
        }
        assert_eq!(stalled_seconds(&stalls, at(100)), 1);
        for second in 100..120 {
            stalls.observe(GROUP, last_chunk_request(second, second), at(second));
        }
        // The first start anew was at second 100.
        let last_counted = 100 + u64::from(RESTARTS_MAX) - 2;
        assert_eq!(stalled_seconds(&stalls, at(120)), 120 - last_counted);
        let elsewhere = MoveObservation { version: 2, ..last_chunk_request(120, 120) };
        stalls.observe(GROUP, elsewhere, at(120));
        assert_eq!(stalled_seconds(&stalls, at(120)), 0);
    }

    #[test]
    fn steps_that_fail_are_tried_ever_more_rarely_until_there_is_progress() {
        let (stalls, begin) = (StallTracker::default(), Instant::now());
        let mut now = begin;
        let mut pauses = Vec::new();
        for _ in 0..10 {
            assert!(stalls.observe(GROUP, seen(1, &[], None), now));
            stalls.failed(GROUP, "no majority".to_owned(), now);
            let began = now;
            while !stalls.observe(GROUP, seen(1, &[], None), now) {
                now += PAUSES.pause(0);
            }
            pauses.push(now.duration_since(began).as_millis());
        }
        let doubling = [250, 500, 1_000, 2_000, 4_000, 8_000, 16_000];
        assert_eq!(pauses, [doubling.as_slice(), &[30_000; 3]].concat());
        assert_eq!(stalls.of(GROUP, now).unwrap().reason, "no majority");
        stalls.failed(GROUP, "no majority".to_owned(), now);
        assert!(!stalls.observe(GROUP, seen(1, &[], None), now));
        assert!(stalls.observe(GROUP, seen(1, &[2], None), now), "there is a new learner");
        stalls.done(GROUP);
        assert_eq!(stalls.of(GROUP, now).unwrap().reason, "");
    }
}
