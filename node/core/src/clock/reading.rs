//! What this node knows about one clock, from consecutive samples of it.
//!
//! A sample takes a round trip, so it has an error. Two samples that agree show that the clock was
//! not set in between, which `decided.rs` relies on. Samples are anchored to this node's monotonic
//! clock, so a jump of the local wall clock does not affect them.

use std::time::Duration;

use raft::types::Millis;
use tokio::time::Instant;

use super::agree::AllowedRange;

/// A reading expires after this time, because the clock may have been set since.
pub(super) const READING_TTL: Duration = Duration::from_secs(10);
/// The longest gap between two agreeing samples that rules out a step in between.
const GAP_MAX: Duration = Duration::from_secs(3);
/// The longest round trip of a usable sample. A longer one means that either process stalled.
const ROUND_TRIP_MAX: Duration = Duration::from_secs(2);
/// The largest difference between two readings that still agree, beyond their errors. It leaves
/// room for rounding and for a clock that is being slewed.
const STEP_MS_MAX: u64 = 10;

/// A clock's latest sample, and the period in which it is known to have run without a step.
#[derive(Clone, Copy, Debug)]
pub(super) struct ClockReading {
    at: Instant,
    clock: Millis,
    /// The clock was read within this time of `at`.
    error: Duration,
    /// The clock did not step between the end of the first sample and the start of the last.
    since: Instant,
    until: Instant,
}

impl ClockReading {
    /// A sample that showed `clock` between `requested_at` and `answered`. `None` if that interval
    /// is too long.
    pub(super) fn new(
        requested_at: Instant,
        answered: Instant,
        clock: Millis,
    ) -> Option<ClockReading> {
        let took = answered.duration_since(requested_at);
        let reading = || ClockReading {
            at: requested_at + took / 2,
            clock,
            error: took / 2,
            since: answered,
            until: requested_at,
        };
        (took <= ROUND_TRIP_MAX).then(reading)
    }

    pub(super) fn is_fresh(&self, now: Instant) -> bool {
        now.duration_since(self.at) < READING_TTL
    }

    /// The last instant at which this reading is known to be valid.
    pub(super) fn until(&self) -> Instant {
        self.until
    }

    /// The instant of the reading, and the range that the clock may have shown then.
    pub(super) fn bounds(&self) -> (Instant, AllowedRange) {
        let error = millis(self.error);
        let earliest = Millis(self.clock.0.saturating_sub(error.0));
        let latest = self.clock.after(error);
        (self.at, AllowedRange { earliest, latest })
    }

    /// The clock's value at `moment`, give or take the error.
    pub(super) fn clock(&self, moment: Instant) -> Millis {
        let before = millis(self.at.saturating_duration_since(moment));
        let after = millis(moment.saturating_duration_since(self.at));
        Millis(self.clock.after(after).0.saturating_sub(before.0))
    }

    /// The clock's value at `moment`, if the reading is known to be valid then.
    pub(super) fn known_value_at(&self, moment: Instant) -> Option<Millis> {
        (self.since <= moment && moment <= self.until).then(|| self.clock(moment))
    }

    /// Merges this sample with the earlier reading, if they agree. The earlier value is kept if it
    /// is fresh and its error is less than half as large.
    pub(super) fn merge_with(self, earlier: Option<ClockReading>) -> ClockReading {
        let Some(earlier) = earlier.filter(|earlier| self.agrees(earlier)) else {
            return self;
        };
        let is_better = earlier.is_fresh(self.at) && earlier.error * 2 < self.error;
        let value = if is_better { earlier } else { self };
        ClockReading { since: earlier.since, until: self.until, ..value }
    }

    fn agrees(&self, earlier: &ClockReading) -> bool {
        let apart = earlier.clock(self.at).0.abs_diff(self.clock.0);
        let gap = self.until.saturating_duration_since(earlier.until);
        gap < GAP_MAX && apart <= millis(self.error + earlier.error).0 + STEP_MS_MAX
    }
}

/// A span in milliseconds, rounded down.
pub(super) fn millis(span: Duration) -> Millis {
    Millis(u64::try_from(span.as_millis()).unwrap_or(u64::MAX))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(begin: Instant, ms: u64) -> Instant {
        begin + Duration::from_millis(ms)
    }

    fn reading(begin: Instant, requested_ms: u64, answered_ms: u64, clock: u64) -> ClockReading {
        ClockReading::new(at(begin, requested_ms), at(begin, answered_ms), Millis(clock)).unwrap()
    }

    #[test]
    fn a_clock_goes_on_from_the_middle_of_the_way() {
        let begin = Instant::now();
        let seen = reading(begin, 100, 300, 5_000);
        assert_eq!(seen.clock(at(begin, 200)), Millis(5_000));
        assert_eq!(seen.clock(at(begin, 1_300)), Millis(6_100));
        assert_eq!(seen.clock(at(begin, 150)), Millis(4_950));
        assert!(seen.is_fresh(at(begin, 10_199)));
        assert!(!seen.is_fresh(at(begin, 10_200)));
    }

    #[test]
    fn a_slow_answer_does_not_replace_a_quick_one_unless_the_clock_was_set() {
        let begin = Instant::now();
        let quick = reading(begin, 0, 10, 5_000);
        let late = reading(begin, 1_000, 1_800, 6_300);
        assert_eq!(late.merge_with(Some(quick)).error, quick.error);
        assert_eq!(late.merge_with(None).error, late.error);
        let set = reading(begin, 1_000, 1_800, 9_000);
        assert_eq!(set.merge_with(Some(quick)).error, set.error);
        let much_later = reading(begin, 20_000, 20_800, 25_300);
        assert_eq!(much_later.merge_with(Some(quick)).error, much_later.error);
    }

    #[test]
    fn a_clock_is_known_between_two_looks_that_agree() {
        let begin = Instant::now();
        let known =
            |seen: ClockReading, ms| seen.known_value_at(at(begin, ms)).map(|clock| clock.0);
        let first = reading(begin, 0, 10, 5_000);
        assert_eq!((known(first, 0), known(first, 5), known(first, 10)), (None, None, None));
        let second = reading(begin, 500, 520, 5_505).merge_with(Some(first));
        assert_eq!((known(second, 9), known(second, 501)), (None, None));
        assert_eq!((known(second, 10), known(second, 500)), (Some(5_005), Some(5_495)));
        // A step, or a long gap between samples, starts a new known period.
        let set = reading(begin, 1_000, 1_000, 9_000).merge_with(Some(second));
        assert_eq!((known(set, 500), known(set, 1_000)), (None, Some(9_000)));
        let late = reading(begin, 4_000, 4_000, 12_000).merge_with(Some(set));
        assert_eq!((known(late, 2_000), known(late, 4_000)), (None, Some(12_000)));
    }

    #[test]
    fn a_look_that_took_long_says_nothing() {
        let begin = Instant::now();
        let took = |ms| ClockReading::new(begin, at(begin, ms), Millis(5_000));
        assert!(took(2_000).is_some() && took(2_001).is_none());
    }
}
