//! Keeps time moving in a group whose clock is ahead of the cluster's.
//!
//! A leader stamps each entry with the time that the cluster agrees on, and a machine's time never
//! goes back. Suppose that a leader once stamped a time 400 days ahead. The group's time would then
//! stand still for 400 days: no visibility timeout or delay would end, and nothing would expire.
//!
//! So a group that is more than [`AHEAD_MS_MAX`] ahead advances from its own time, at the rate of
//! the monotonic clock. Only the stamps change, so replicas stay identical. Nothing expires early:
//! between two stamps, time advances by at most the real interval, or up to the cluster's time.
//!
//! Every replica tracks this time, so it survives a change of leader. A restarted replica resumes
//! at the last stamp, which can only lengthen a wait. A group that is only slightly ahead waits for
//! the cluster's time to catch up.

use std::time::Duration;

use parking_lot::Mutex;

use super::Group;
use super::replica::LocalReplica;
use crate::env::Env;
use crate::machine::Machine;
use crate::types::Millis;

/// A group that is at most this far ahead waits for the cluster's time. The limit is twice the
/// largest difference between the clocks of two nodes that use that time.
pub(crate) const AHEAD_MS_MAX: u64 = 60_000;

/// The clock of a group that is far ahead of the cluster's time.
#[derive(Default)]
pub(super) struct SkewedClock(Mutex<Option<TimeAnchor>>);

/// The group's time at a given uptime.
#[derive(Clone, Copy)]
struct TimeAnchor {
    time: Millis,
    uptime: Duration,
}

impl TimeAnchor {
    fn at(self, uptime: Duration) -> Millis {
        let passed = uptime.saturating_sub(self.uptime).as_millis();
        self.time.after(Millis(u64::try_from(passed).unwrap_or(u64::MAX)))
    }
}

impl SkewedClock {
    /// The current time of a group whose latest stamp is `latest`.
    fn time(&self, latest: Millis, agreed: Millis, uptime: Duration) -> Millis {
        if latest <= agreed.after(Millis(AHEAD_MS_MAX)) {
            return agreed;
        }
        let mut since = self.0.lock();
        let kept = since.map(|since| since.at(uptime));
        match kept.filter(|kept| *kept >= latest) {
            Some(kept) => kept,
            None => {
                let time = latest;
                *since = Some(TimeAnchor { time, uptime });
                time
            }
        }
    }
}

impl LocalReplica {
    /// This group's current time, given the cluster's time `agreed`.
    pub(super) fn time(&self, machine: &Machine, agreed: Millis, env: &Env) -> Millis {
        if env.clock.is_held() && machine.as_catalog().is_none() {
            return machine.now();
        }
        self.skewed_clock().time(machine.now(), agreed, env.uptime.uptime())
    }
}

impl Group {
    /// Whether this node knows the cluster's time. Until then it proposes nothing.
    pub fn knows_time(&self) -> bool {
        self.deps.env.clock.stamp().is_some()
    }

    /// Whether the group keeps its own time: it is far ahead, or held after a restore.
    pub(super) fn keeps_own_time(&self, machine: &Machine) -> bool {
        let clock = &self.deps.env.clock;
        clock.is_held() || machine.now() > clock.now().after(Millis(AHEAD_MS_MAX))
    }

    /// Returns the group's current time, which is the cluster's unless the group is ahead. It is 0
    /// while the cluster's time is unknown, so that nothing becomes due.
    pub fn time(&self, machine: &Machine) -> Millis {
        let env = &self.deps.env;
        match env.clock.stamp() {
            Some(agreed) => self.replica.time(machine, agreed, env),
            None => env.clock.now(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: u64 = 86_400_000;
    const NOW: u64 = 20_000 * DAY;

    fn at(clock: &SkewedClock, latest: u64, agreed: u64, uptime_s: u64) -> u64 {
        let uptime = Duration::from_secs(uptime_s);
        clock.time(Millis(latest), Millis(agreed), uptime).0
    }

    #[test]
    fn a_group_that_is_not_ahead_goes_by_the_agreed_time() {
        let clock = SkewedClock::default();
        for latest in [0, NOW - DAY, NOW, NOW + AHEAD_MS_MAX] {
            assert_eq!(at(&clock, latest, NOW, 5), NOW);
        }
        assert!(clock.0.lock().is_none());
    }

    #[test]
    fn a_group_that_is_ahead_goes_on_at_the_pace_of_the_uptime() {
        let (clock, ahead) = (SkewedClock::default(), NOW + 400 * DAY);
        assert_eq!(at(&clock, ahead, NOW, 100), ahead);
        assert_eq!(at(&clock, ahead, NOW + 3_000, 103), ahead + 3_000);
        // Jumps of the cluster's time make no difference.
        assert_eq!(at(&clock, ahead, NOW + 300 * DAY, 104), ahead + 4_000);
        assert_eq!(at(&clock, ahead, NOW - 300 * DAY, 105), ahead + 5_000);
        // Another leader stamped a little more, or a little less.
        assert_eq!(at(&clock, ahead + 5_500, NOW, 105), ahead + 5_500);
        assert_eq!(at(&clock, ahead + 5_500, NOW, 107), ahead + 7_500);
        assert_eq!(at(&clock, ahead + 7_000, NOW, 107), ahead + 7_500);
    }

    #[test]
    fn clocks_that_have_caught_up_count_and_a_later_setback_moves_nothing() {
        let (clock, ahead) = (SkewedClock::default(), NOW + 400 * DAY);
        assert_eq!(at(&clock, ahead, NOW, 100), ahead);
        let agreed = ahead + 9_000;
        assert_eq!(at(&clock, ahead, agreed, 101), agreed);
        assert_eq!(at(&clock, agreed, NOW, 101), agreed);
        assert_eq!(at(&clock, agreed, NOW, 102), agreed + 1_000);
        // A time at the end of the range does not overflow.
        assert_eq!(at(&clock, u64::MAX, NOW, 103), u64::MAX);
        assert_eq!(at(&clock, u64::MAX, NOW, 104), u64::MAX);
    }
}
