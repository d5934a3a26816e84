//! What a connection measures.

use std::collections::BTreeMap;
use std::time::Duration;

use hdrhistogram::Histogram;

/// Calls and messages, and what went wrong.
#[derive(Default)]
pub(super) struct Measures {
    /// How long the calls of each operation took, in microseconds.
    pub(super) calls: BTreeMap<&'static str, Histogram<u64>>,
    /// Messages that are done: sent, or received and deleted.
    pub(super) messages: u64,
    /// Texts of errors, and how often each came.
    pub(super) errors: BTreeMap<String, u64>,
}

impl Measures {
    /// A call succeeded.
    pub(super) fn called(&mut self, operation: &'static str, took: Duration) {
        let times = self.calls.entry(operation).or_insert_with(times);
        let micros = u64::try_from(took.as_micros()).unwrap_or(u64::MAX);
        times.saturating_record(micros);
    }

    /// A call failed.
    pub(super) fn failed(&mut self, error: &anyhow::Error) {
        *self.errors.entry(format!("{error:#}")).or_default() += 1;
    }

    /// Takes in what another connection measured.
    pub(super) fn add(&mut self, other: Measures) {
        for (operation, times_of_other) in other.calls {
            let all = self.calls.entry(operation).or_insert_with(times);
            all.add(times_of_other).expect("all have the same bounds");
        }
        for (text, times) in other.errors {
            *self.errors.entry(text).or_default() += times;
        }
        self.messages += other.messages;
    }

    /// Whether any call did.
    pub(super) fn has_succeeded(&self) -> bool {
        !self.calls.is_empty()
    }
}

/// Up to an hour, to three digits.
fn times() -> Histogram<u64> {
    Histogram::new_with_max(3_600_000_000, 3).expect("the bounds are valid")
}
