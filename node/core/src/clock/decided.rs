//! A majority's decision on the time, for one instant at which all its clocks are known.
//!
//! Clocks are read at different instants. Node 2's clock may have been wrong at its last reading,
//! and correct since. If node 3's clock jumps now, two of three clocks look wrong, although at most
//! one ever was. A decision therefore applies to one instant. A clock counts only if it was read
//! before and after that instant, and was not set in between.

use std::cmp::Reverse;

use raft::types::Millis;
use tokio::time::Instant;

use super::agree::{AllowedRange, allowed};
use super::reading::{ClockReading, READING_TTL, millis};

/// The range that a majority allowed at an instant of the monotonic clock.
#[derive(Clone, Copy, Debug)]
pub(super) struct TimeDecision {
    at: Instant,
    allowed: AllowedRange,
}

impl TimeDecision {
    /// Adopts the time that another node reported.
    pub(super) fn from_reported_time(time: &ClockReading) -> TimeDecision {
        let (at, allowed) = time.bounds();
        TimeDecision { at, allowed }
    }

    /// Decides the time in a cluster of `electors` nodes, for the instant at which the most clocks
    /// are known. Returns `None` if the clocks allow no time at any instant after the `previous`
    /// decision.
    pub(super) fn from_readings(
        readings: &[ClockReading],
        electors: usize,
        previous: Option<TimeDecision>,
    ) -> Option<TimeDecision> {
        let moments = readings.iter().map(ClockReading::until);
        let new_moments = moments.filter(|at| previous.is_none_or(|previous| previous.at < *at));
        let mut known: Vec<(Vec<Millis>, Instant)> =
            new_moments.map(|at| (values_at(readings, at), at)).collect();
        known.sort_unstable_by_key(|(clocks, at)| Reverse((clocks.len(), *at)));
        known.into_iter().find_map(|(clocks, at)| {
            let allowed = allowed(clocks, electors)?;
            // The previous decision can narrow a range that is still wide.
            let narrowed = previous.and_then(|previous| previous.at(at).intersection(allowed));
            let allowed = narrowed.unwrap_or(allowed);
            Some(TimeDecision { at, allowed })
        })
    }

    /// The allowed range at `now`.
    pub(super) fn at(self, now: Instant) -> AllowedRange {
        let elapsed = now.saturating_duration_since(self.at);
        self.allowed.later(millis(elapsed).0)
    }

    /// Whether the decision is younger than `READING_TTL`.
    pub(super) fn is_fresh(self, now: Instant) -> bool {
        now.saturating_duration_since(self.at) < READING_TTL
    }
}

/// The values of the clocks that are known at `moment`.
fn values_at(readings: &[ClockReading], moment: Instant) -> Vec<Millis> {
    readings.iter().filter_map(|reading| reading.known_value_at(moment)).collect()
}
