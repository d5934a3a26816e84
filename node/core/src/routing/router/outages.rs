//! Tracks how long each group has been without a leader, to shorten the timeouts of its commands.
//!
//! An election takes about a second, so a command normally waits for one. During a long outage,
//! waiting would only tie up the node's requests, so later commands fail sooner.

use std::collections::BTreeMap;
use std::time::Duration;

use parking_lot::Mutex;
use raft::types::GroupId;
use tokio::time::Instant;

/// The minimum timeout: twice the duration of an election.
const TIMEOUT_MIN: Duration = Duration::from_secs(2);
/// An outage that no command has reported for this long counts as over, because its state is
/// unknown.
const STALE_AFTER: Duration = Duration::from_secs(30);
/// The most outages tracked. Further groups get the full timeout.
const OUTAGES_MAX: usize = 65_536;

/// The groups without a leader.
#[derive(Default)]
pub(super) struct Outages(Mutex<BTreeMap<GroupId, Outage>>);

struct Outage {
    /// When a command first failed to find the leader.
    since: Instant,
    /// When a command last failed to find it.
    last: Instant,
}

impl Outages {
    /// How long a new command may wait for a leader: `timeout`, less the duration of the outage so
    /// far.
    pub(super) fn timeout(&self, group: GroupId, timeout: Duration) -> Duration {
        let outages = self.0.lock();
        let known = outages.get(&group).filter(|outage| !outage.is_stale(Instant::now()));
        known.map_or(timeout, |outage| {
            let left = timeout.saturating_sub(outage.since.elapsed());
            left.max(TIMEOUT_MIN).min(timeout)
        })
    }

    /// Records that no leader has answered since `since`.
    pub(super) fn record(&self, group: GroupId, since: Instant) {
        let now = Instant::now();
        let mut outages = self.0.lock();
        if outages.len() >= OUTAGES_MAX && !outages.contains_key(&group) {
            outages.retain(|_, outage| !outage.is_stale(now));
            if outages.len() >= OUTAGES_MAX {
                return;
            }
        }
        let outage = outages.entry(group).or_insert(Outage { since, last: now });
        if outage.is_stale(now) {
            outage.since = since;
        }
        outage.last = now;
    }

    /// Records that a leader answered.
    pub(super) fn end(&self, group: GroupId) {
        self.0.lock().remove(&group);
    }
}

impl Outage {
    fn is_stale(&self, now: Instant) -> bool {
        now.duration_since(self.last) > STALE_AFTER
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FULL: Duration = Duration::from_secs(10);
    const GROUP: GroupId = GroupId(7);

    async fn after(seconds: u64) -> Instant {
        tokio::time::advance(Duration::from_secs(seconds)).await;
        Instant::now()
    }

    #[tokio::test(start_paused = true)]
    async fn a_command_late_in_an_outage_waits_less() {
        let outages = Outages::default();
        assert_eq!(outages.timeout(GROUP, FULL), FULL);
        outages.record(GROUP, Instant::now());
        outages.record(GROUP, after(6).await);
        assert_eq!(outages.timeout(GROUP, FULL), Duration::from_secs(4));
        after(6).await;
        assert_eq!(outages.timeout(GROUP, FULL), TIMEOUT_MIN);
        assert_eq!(outages.timeout(GroupId(8), FULL), FULL);
        let short = Duration::from_millis(300);
        assert_eq!(outages.timeout(GROUP, short), short);
    }

    #[tokio::test(start_paused = true)]
    async fn an_outage_ends_with_an_answer_and_is_forgotten() {
        let outages = Outages::default();
        outages.record(GROUP, Instant::now());
        after(20).await;
        assert_eq!(outages.timeout(GROUP, FULL), TIMEOUT_MIN);
        outages.end(GROUP);
        assert_eq!(outages.timeout(GROUP, FULL), FULL);
        outages.record(GROUP, Instant::now());
        let later = after(STALE_AFTER.as_secs() + 1).await;
        assert_eq!(outages.timeout(GROUP, FULL), FULL);
        outages.record(GROUP, later);
        assert_eq!(outages.timeout(GROUP, FULL), FULL);
    }
}
