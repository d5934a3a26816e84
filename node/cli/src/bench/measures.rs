//! Per-connection benchmark measurements.

use std::collections::BTreeMap;
use std::time::Duration;

use hdrhistogram::Histogram;

/// Call latencies, message counts and errors.
#[derive(Default)]
pub(super) struct BenchMeasurements {
    /// How long the calls of each operation took, in microseconds.
    pub(super) calls: BTreeMap<&'static str, Histogram<u64>>,
    /// Completed messages: sent, delivered, or received and deleted.
    pub(super) messages: u64,
    /// Error messages, and how often each occurred.
    pub(super) errors: BTreeMap<String, u64>,
}

impl BenchMeasurements {
    /// Records a successful call.
    pub(super) fn called(&mut self, operation: &'static str, took: Duration) {
        let times = self.calls.entry(operation).or_insert_with(times);
        let micros = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
        times.saturating_record(micros);
    }

    /// Records a failed call.
    pub(super) fn failed(&mut self, error: &anyhow::Error) {
        *self.errors.entry(format!("{error:#}")).or_default() += 1;
    }

    /// Merges another connection's measurements.
    pub(super) fn add(&mut self, other: BenchMeasurements) {
        for (operation, times_of_other) in other.calls {
            let all = self.calls.entry(operation).or_insert_with(times);
            all.add(times_of_other).expect("all have the same bounds");
        }
        for (text, times) in other.errors {
            *self.errors.entry(text).or_default() += times;
        }
        self.messages += other.messages;
    }

    /// Whether any call succeeded.
    pub(super) fn has_succeeded(&self) -> bool {
        !self.calls.is_empty()
    }
}

/// A histogram of up to one hour, with three significant digits.
fn times() -> Histogram<u64> {
    Histogram::new_with_max(3_600_000_000, 3).expect("the bounds are valid")
}
