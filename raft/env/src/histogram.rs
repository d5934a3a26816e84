//! Histograms for hot paths. Recording a value is two atomic additions, without locks or
//! allocations.
//!
//! Bucket bounds double, so a value's highest bit gives its bucket. Values are integers in the
//! owner's unit.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

/// Counts values by size. The first bucket ends at `FIRST`, each further bound doubles, and the
/// last bucket is unbounded.
pub struct Histogram<const FIRST: u64, const BUCKETS: usize> {
    buckets: [AtomicU64; BUCKETS],
    sum: AtomicU64,
}

/// A copy of a histogram's counts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct HistogramSnapshot {
    /// Each bucket's upper bound and count. The last bound is `u64::MAX`.
    pub buckets: Vec<(u64, u64)>,
    /// The sum of all values.
    pub sum: u64,
}

impl HistogramSnapshot {
    /// The number of values.
    pub fn count(&self) -> u64 {
        self.buckets.iter().map(|(_, count)| count).sum()
    }
}

impl<const FIRST: u64, const BUCKETS: usize> Default for Histogram<FIRST, BUCKETS> {
    fn default() -> Self {
        Histogram { buckets: [const { AtomicU64::new(0) }; BUCKETS], sum: AtomicU64::new(0) }
    }
}

impl<const FIRST: u64, const BUCKETS: usize> Histogram<FIRST, BUCKETS> {
    /// Counts a value.
    pub fn count(&self, value: u64) {
        let doublings = u64::BITS - (value.saturating_sub(1) / FIRST).leading_zeros();
        let bucket = (doublings as usize).min(BUCKETS - 1);
        self.buckets[bucket].fetch_add(1, Ordering::Relaxed);
        self.sum.fetch_add(value, Ordering::Relaxed);
    }

    /// Counts a time, in nanoseconds.
    pub fn count_time(&self, time: Duration) {
        self.count(u64::try_from(time.as_nanos()).unwrap_or(u64::MAX));
    }

    /// Copies the counts. Concurrent updates may be included only in part.
    pub fn snapshot(&self) -> HistogramSnapshot {
        let bounds = (0..BUCKETS).map(|bucket| match bucket {
            last if last + 1 == BUCKETS => u64::MAX,
            bucket => FIRST << bucket,
        });
        let counts = self.buckets.iter().map(|bucket| bucket.load(Ordering::Relaxed));
        HistogramSnapshot {
            buckets: bounds.zip(counts).collect(),
            sum: self.sum.load(Ordering::Relaxed),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_fall_into_the_bucket_whose_bound_they_do_not_exceed() {
        let histogram = Histogram::<10, 5>::default();
        for value in [0, 1, 10, 11, 20, 21, 40, 41, 80, 81, 1_000_000] {
            histogram.count(value);
        }
        let snapshot = histogram.snapshot();
        assert_eq!(snapshot.buckets, [(10, 3), (20, 2), (40, 2), (80, 2), (u64::MAX, 2)]);
        assert_eq!((snapshot.count(), snapshot.sum), (11, 1_000_305));
    }

    #[test]
    fn the_longest_time_is_counted_too() {
        let histogram = Histogram::<1_000, 3>::default();
        histogram.count_time(Duration::from_micros(2));
        histogram.count_time(Duration::from_nanos(u64::MAX));
        let counts: Vec<u64> = histogram.snapshot().buckets.iter().map(|b| b.1).collect();
        assert_eq!(counts, [0, 1, 1]);
    }
}
