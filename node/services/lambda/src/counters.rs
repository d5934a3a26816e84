//! Counts what became of the messages and records of mappings, and of asynchronous invocations.

use std::sync::atomic::{AtomicU64, Ordering};

use node_core::metrics::MetricsPage;

use crate::metrics::MESSAGES;

/// What became of a message, a record or an event.
#[derive(Clone, Copy)]
pub(crate) enum ItemOutcome {
    Succeeded,
    Failed,
    Filtered,
    EventSucceeded,
    EventDropped,
    RecordSucceeded,
    RecordFailed,
    RecordFiltered,
    RecordDropped,
}

/// The labels `source` and `outcome` of each [`ItemOutcome`].
const LABELS: [[&str; 2]; 9] = [
    ["queue", "succeeded"],
    ["queue", "failed"],
    ["queue", "filtered"],
    ["async", "succeeded"],
    ["async", "dropped"],
    ["stream", "succeeded"],
    ["stream", "failed"],
    ["stream", "filtered"],
    ["stream", "dropped"],
];

#[derive(Default)]
pub(crate) struct LambdaCounters([AtomicU64; LABELS.len()]);

impl LambdaCounters {
    pub(crate) fn add(&self, outcome: ItemOutcome, count: usize) {
        self.0[outcome as usize].fetch_add(count as u64, Ordering::Relaxed);
    }

    pub(crate) fn collect(&self, page: &mut MetricsPage) {
        for (labels, count) in LABELS.into_iter().zip(&self.0) {
            page.counter(&MESSAGES, labels.map(Into::into), count.load(Ordering::Relaxed));
        }
    }
}
