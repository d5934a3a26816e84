//! Computes the range of times that a majority of clocks allows. A pure function.
//!
//! Any minority of the `n` nodes may have arbitrarily wrong clocks, so every majority includes a
//! correct clock. A time that a majority has reached is therefore no later than the fastest correct
//! clock. A time that a majority has not passed is no earlier than the slowest correct clock. If
//! `n` is odd and all nodes have answered, both bounds are the median.

use raft::types::Millis;

/// The widest allowed range, in milliseconds. A wider one means that a clock is wrong, and too few
/// nodes answered to identify it. This is well below the two minutes for which calls are
/// remembered.
pub(super) const SPREAD_MS_MAX: u64 = 30_000;

/// The times that are allowed at one moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct AllowedRange {
    pub(super) earliest: Millis,
    pub(super) latest: Millis,
}

/// The range that `clocks` allow in a cluster of `nodes` nodes. `None` if they are not a majority,
/// or contradict each other.
pub(super) fn allowed(mut clocks: Vec<Millis>, nodes: usize) -> Option<AllowedRange> {
    let majority = nodes / 2 + 1;
    let reached = clocks.len().checked_sub(majority)?;
    clocks.sort_unstable();
    let (latest, earliest) = (clocks[reached], clocks[majority - 1]);
    let (earliest, latest) = (earliest.min(latest), earliest.max(latest));
    (latest.0 - earliest.0 <= SPREAD_MS_MAX).then_some(AllowedRange { earliest, latest })
}

impl AllowedRange {
    /// This range, shifted `ms` milliseconds into the future.
    pub(super) fn later(self, ms: u64) -> AllowedRange {
        AllowedRange {
            earliest: self.earliest.after(Millis(ms)),
            latest: self.latest.after(Millis(ms)),
        }
    }

    /// The overlap of two ranges, if any.
    pub(super) fn intersection(self, other: AllowedRange) -> Option<AllowedRange> {
        let earliest = self.earliest.max(other.earliest);
        let latest = self.latest.min(other.latest);
        (earliest <= latest).then_some(AllowedRange { earliest, latest })
    }

    /// How far a clock is ahead of this range, in milliseconds; negative if it is behind.
    pub(super) fn offset_ms(self, clock: Millis) -> i64 {
        let nearest = clock.clamp(self.earliest, self.latest);
        let apart = i64::try_from(clock.0.abs_diff(nearest.0)).unwrap_or(i64::MAX);
        if clock < nearest { -apart } else { apart }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const YEAR: u64 = 365 * 86_400_000;
    const NOW: u64 = 60 * YEAR;

    fn of(clocks: &[u64], voters: usize) -> Option<(u64, u64)> {
        let allowed = allowed(clocks.iter().copied().map(Millis).collect(), voters)?;
        Some((allowed.earliest.0, allowed.latest.0))
    }

    /// A deterministic generator of pseudo-random numbers.
    struct TestRng(u64);

    impl TestRng {
        fn below(&mut self, end: u64) -> u64 {
            self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            (self.0 >> 33) % end
        }
    }

    #[test]
    fn with_a_minority_of_arbitrary_clocks_the_time_is_that_of_right_ones() {
        let mut draw = TestRng(7);
        let (mut decided, mut open) = (0, 0);
        for _ in 0..200_000 {
            let voters = 1 + draw.below(7) as usize;
            let wrong_clocks = draw.below(voters.div_ceil(2) as u64) as usize;
            let right: Vec<u64> = (wrong_clocks..voters).map(|_| NOW + draw.below(2_000)).collect();
            let mut all: Vec<u64> = right.clone();
            all.extend((0..wrong_clocks).map(|_| match draw.below(5) {
                0 => 0,
                1 => u64::MAX,
                2 => NOW - YEAR,
                3 => NOW + YEAR,
                _ => NOW - 100_000 + draw.below(200_000),
            }));
            // Some nodes do not answer.
            while draw.below(3) == 0 && all.len() > 1 {
                all.remove(draw.below(all.len() as u64) as usize);
            }
            let all_answered = all.len() == voters;
            let (slowest, fastest) = (*right.iter().min().unwrap(), *right.iter().max().unwrap());
            let Some((earliest, latest)) = of(&all, voters) else {
                open += 1;
                assert!(!all_answered || voters.is_multiple_of(2), "{all:?}");
                continue;
            };
            decided += 1;
            let spread = if all_answered && !voters.is_multiple_of(2) { 0 } else { SPREAD_MS_MAX };
            assert!(earliest + spread >= slowest, "{all:?} of {voters} allow {earliest}");
            assert!(latest <= fastest + spread, "{all:?} of {voters} allow {latest}");
        }
        assert!(decided > 50_000 && open > 1_000, "{decided} decided, {open} left open");
    }

    #[test]
    fn too_few_clocks_and_contradictions_decide_nothing() {
        assert_eq!(of(&[], 0), None);
        assert_eq!(of(&[NOW], 1), Some((NOW, NOW)));
        assert_eq!(of(&[NOW], 3), None);
        assert_eq!(of(&[NOW, NOW + 5], 3), Some((NOW, NOW + 5)));
        assert_eq!(of(&[NOW, NOW + YEAR], 3), None);
        assert_eq!(of(&[NOW + YEAR, NOW, NOW + 5], 3), Some((NOW + 5, NOW + 5)));
        assert_eq!(of(&[0, NOW, NOW + 5], 3), Some((NOW, NOW)));
        assert_eq!(of(&[NOW, NOW + YEAR], 2), None);
        assert_eq!(of(&[NOW, NOW, NOW + YEAR, NOW + YEAR], 4), None);
        assert_eq!(of(&[NOW, NOW + 1, NOW + 2, NOW + YEAR], 4), Some((NOW + 1, NOW + 2)));
        assert_eq!(of(&[NOW, NOW + YEAR, NOW + YEAR], 5), None);
    }

    #[test]
    fn a_clock_is_ahead_of_the_latest_or_behind_the_earliest_allowed() {
        let allowed = allowed(vec![Millis(100), Millis(200)], 3).unwrap();
        let offsets = [90, 100, 150, 200, 250].map(|clock| allowed.offset_ms(Millis(clock)));
        assert_eq!(offsets, [-10, 0, 0, 0, 50]);
        assert_eq!(allowed.later(10).offset_ms(Millis(250)), 40);
        assert_eq!(allowed.offset_ms(Millis(u64::MAX)), i64::MAX);
    }
}
