//! Merges a metric's samples into statistics of bounded size, and estimates their percentiles.
//!
//! A summary has the count, sum, minimum and maximum, and a histogram for percentiles. A bin's key
//! is the exponent and the first mantissa bits of its values. That needs no logarithm, so replicas
//! on every platform compute the same bins. Bins are widened when there are too many.

use crate::command::series::{HistogramBin, SampleSummary};

/// The most bins in a histogram.
pub(super) const BINS_MAX: usize = 256;
/// The low bits of a value that its key omits. Seven mantissa bits remain.
const OMITTED_BITS: u32 = 45;
/// After this shift only the sign remains.
pub(super) const SHIFT_MAX: u32 = 63 - OMITTED_BITS;

impl SampleSummary {
    /// Summarises `count` samples of one value.
    pub fn of(value: f64, count: f64) -> SampleSummary {
        SampleSummary::of_statistics(count, value * count, value, value)
    }

    /// Summarises samples of unknown values. They have percentiles only if `min` equals `max`.
    pub fn of_statistics(count: f64, sum: f64, min: f64, max: f64) -> SampleSummary {
        SampleSummary { count, sum, min, max, bins: Vec::new(), shift: 0 }
    }

    /// Adds the samples of `other`.
    pub fn merge(&mut self, other: &SampleSummary) {
        if other.count == 0.0 {
            return;
        }
        if self.count == 0.0 {
            return self.clone_from(other);
        }
        let (min, max) = (self.min.min(other.min), self.max.max(other.max));
        let mut shift = self.shift.max(other.shift);
        let mut bins = Vec::new();
        if min < max && self.has_distribution() && other.has_distribution() {
            bins.extend(self.bins_at(shift).chain(other.bins_at(shift)));
            bins.sort_by_key(|bin| bin.key);
            join_equal(&mut bins);
        }
        while bins.len() > BINS_MAX {
            shift += 1;
            bins.iter_mut().for_each(|bin| bin.key >>= 1);
            join_equal(&mut bins);
        }
        let (count, sum) = (self.count + other.count, self.sum + other.sum);
        // Platforms differ in which of 0 and -0 is the minimum. Adding 0 turns both into 0.
        *self = SampleSummary { count, sum, min: min + 0.0, max: max + 0.0, bins, shift };
    }

    /// Returns the nearest-rank percentile for `percent` from 0 to 100, or `None` if the values are
    /// unknown.
    ///
    /// The error is at most 0.4 % for up to 256 distinct values. For more, it is at most 3.2 % if
    /// they lie within a factor of 10,000.
    pub fn percentile(&self, percent: f64) -> Option<f64> {
        let values = self.distribution()?;
        if percent <= 0.0 {
            return Some(self.min);
        }
        let (rank, mut seen) = (self.count * percent / 100.0, 0.0);
        let found = values.iter().find(|(_, count)| {
            seen += count;
            seen >= rank && percent < 100.0
        });
        Some(found.map_or(self.max, |(value, _)| *value))
    }

    /// Returns the approximate values with their counts, ascending, or `None` if they are unknown.
    fn distribution(&self) -> Option<Vec<(f64, f64)>> {
        let value = |key| middle_of(key, self.shift).max(self.min).min(self.max);
        let values = self.bins_at(self.shift).map(|bin| (value(bin.key), bin.count));
        self.has_distribution().then(|| values.collect())
    }

    /// Estimates the memory of the summary and its bins.
    pub fn memory_bytes(&self) -> usize {
        size_of::<SampleSummary>() + size_of_val(&self.bins[..])
    }

    /// Returns whether the summary has samples, finite statistics and valid bins.
    pub(super) fn is_valid(&self) -> bool {
        let numbers = [self.count, self.sum, self.min, self.max];
        let is_key = |key: i32| matches!(key >> (SHIFT_MAX - self.shift), -1 | 0);
        numbers.iter().all(|number| number.is_finite())
            && self.count > 0.0
            && self.shift <= SHIFT_MAX
            && self.bins.len() <= BINS_MAX
            && self.bins.iter().all(|bin| is_key(bin.key))
    }

    fn has_distribution(&self) -> bool {
        self.count > 0.0 && (self.min == self.max || !self.bins.is_empty())
    }

    fn bins_at(&self, shift: u32) -> impl Iterator<Item = HistogramBin> {
        let only = HistogramBin { key: key_of(self.min) >> shift, count: self.count };
        let widened =
            move |bin: &HistogramBin| HistogramBin { key: bin.key >> (shift - self.shift), ..*bin };
        self.bins.iter().map(widened).chain(self.bins.is_empty().then_some(only))
    }
}

fn join_equal(bins: &mut Vec<HistogramBin>) {
    bins.dedup_by(|next, kept| {
        if next.key == kept.key {
            kept.count += next.count;
        }
        next.key == kept.key
    });
}

fn key_of(value: f64) -> i32 {
    let key = (value.abs().to_bits() >> OMITTED_BITS) as i32;
    if value < 0.0 { !key } else { key }
}

fn middle_of(key: i32, shift: u32) -> f64 {
    match key {
        0 => 0.0,
        ..0 => -middle_of(!key, shift),
        _ => f64::from_bits((2 * key as u64 + 1) << (OMITTED_BITS + shift - 1)),
    }
}
