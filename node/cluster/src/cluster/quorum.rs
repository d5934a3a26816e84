//! Makes a leader step down when no majority responds in time (etcd's check quorum; Ongaro's
//! thesis, 6.2).
//!
//! Such a leader's lease has expired, so it cannot serve. But followers that still hear it over a
//! slow or lossy link do not start an election. So the leader asks one of them to take over, and
//! stops its heartbeats. If no other node does better, leadership returns, and the leader waits
//! longer before stepping down again.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use raft::group::Group;
use raft::groups::Groups;
use raft::peers::Peers;
use raft::types::GroupId;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use crate::placement::leader_transfer;

/// Interval between checks.
const INTERVAL: Duration = Duration::from_millis(150);
/// Maximum groups to give up per check. If a whole node is slow, changing the leader of all its
/// groups at once would not help.
const AT_ONCE_MAX: usize = 4;
/// The timeout doubles at most this many times, from one lease to eight.
const DOUBLINGS_MAX: u32 = 3;
/// The timeout resets after this long without stepping down.
const BACKOFF_RESET: Duration = Duration::from_secs(60);

/// Checks the groups that this node leads, until `stop`.
///
/// # Errors
/// Never fails.
pub async fn watch(
    groups: Arc<Groups>,
    peers: Arc<Peers>,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    let mut interval = groups.cadence().every(INTERVAL);
    let mut watched: BTreeMap<GroupId, Watched> = BTreeMap::new();
    while stop.run_until_cancelled(interval.tick()).await.is_some() {
        let now = Instant::now();
        watched.retain(|id, of| of.has_state(now) && groups.get(*id).is_some());
        let mut stepped_down = 0;
        let known = watched.keys().filter_map(|id| groups.get(*id));
        let in_doubt = groups.possibly_without_majority().into_iter().chain(known);
        let in_doubt: BTreeMap<GroupId, Arc<Group>> =
            in_doubt.map(|group| (group.id(), group)).collect();
        for group in in_doubt.into_values() {
            let is_confirmed = group.is_confirmed().unwrap_or(true);
            if is_confirmed && !watched.contains_key(&group.id()) {
                continue;
            }
            let term = group.leadership().term;
            let seen = watched.entry(group.id()).or_default();
            if !seen.should_step_down(term, is_confirmed, group.lease())
                || stepped_down == AT_ONCE_MAX
            {
                continue;
            }
            stepped_down += 1;
            match leader_transfer::yield_leadership(&group, &peers).await {
                Ok(to) => {
                    tracing::warn!(group = %group.id(), term, %to, "no majority responded in time; transferring leadership");
                    seen.stepped_down(now);
                }
                Err(error) => tracing::debug!(group = %group.id(), %error, "no majority answers"),
            }
        }
    }
    Ok(())
}

/// A group led by this node that recently had no responding majority.
#[derive(Default)]
struct Watched {
    /// The term, and the number of consecutive checks in it that found no majority.
    silent: Option<(u64, u32)>,
    /// The time of the last step-down, and how many times the timeout has doubled.
    stepped_down: Option<(Instant, u32)>,
}

impl Watched {
    /// Records one check and returns whether to step down. It counts checks instead of time,
    /// because the first check after a local pause sees only old responses.
    fn should_step_down(&mut self, term: u64, is_confirmed: bool, lease: Duration) -> bool {
        if is_confirmed {
            self.silent = None;
            return false;
        }
        let before = self.silent.filter(|(of, _)| *of == term);
        let checks = before.map_or(0, |(_, checks)| checks) + 1;
        self.silent = Some((term, checks));
        let doublings = self.stepped_down.map_or(0, |(_, doublings)| doublings);
        INTERVAL * checks > lease * 2_u32.pow(doublings)
    }

    fn stepped_down(&mut self, now: Instant) {
        let doublings =
            self.stepped_down.map_or(1, |(_, doublings)| (doublings + 1).min(DOUBLINGS_MAX));
        self.stepped_down = Some((now, doublings));
        self.silent = None;
    }

    fn has_state(&mut self, now: Instant) -> bool {
        self.stepped_down =
            self.stepped_down.filter(|(at, _)| now.duration_since(*at) < BACKOFF_RESET);
        self.silent.is_some() || self.stepped_down.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LEASE: Duration = Duration::from_millis(600);

    /// Looks `count` times; `is_confirmed` says what each finds. Gives the looks
    /// at which it gave up.
    fn checks(
        watched: &mut Watched,
        begin: Instant,
        count: u32,
        is_confirmed: impl Fn(u32) -> bool,
    ) -> Vec<u32> {
        let check = |n: &u32| {
            let now = begin + INTERVAL * *n;
            watched.has_state(now);
            let should_step_down = watched.should_step_down(1, is_confirmed(*n), LEASE);
            if should_step_down {
                watched.stepped_down(now);
            }
            should_step_down
        };
        (0..count).filter(check).collect()
    }

    #[test]
    fn a_leader_without_a_majority_gives_up_after_a_lease_and_then_waits_longer() {
        let mut watched = Watched::default();
        let begin = Instant::now();
        let gave_up = checks(&mut watched, begin, 190, |_| false);
        assert_eq!(gave_up, [4, 13, 30, 63, 96, 129, 162]);
        // A minute later it is as it was.
        let later = begin + INTERVAL * 190 + BACKOFF_RESET;
        assert_eq!(checks(&mut watched, later, 9, |n| n == 0), [5]);
        watched.stepped_down = None;
        watched.should_step_down(1, true, LEASE);
        assert!(!watched.has_state(later));
    }

    #[test]
    fn a_majority_that_answers_now_and_then_is_enough() {
        let mut watched = Watched::default();
        let begin = Instant::now();
        assert_eq!(checks(&mut watched, begin, 500, |n| n % 5 == 0), [0; 0]);
        assert_eq!(checks(&mut watched, begin, 9, |n| n == 0), [5]);
    }

    #[test]
    fn what_was_so_in_another_term_does_not_count() {
        let mut watched = Watched::default();
        for term in 1..20 {
            for _ in 0..4 {
                assert!(!watched.should_step_down(term, false, LEASE), "term {term}");
            }
        }
        assert!(watched.should_step_down(19, false, LEASE));
    }
}
