//! Counts what became of the messages of queue mappings, and of asynchronous invocations.

use std::sync::atomic::{AtomicU64, Ordering};

use node_core::metrics::Page;

use crate::metrics::MESSAGES;

/// What became of a message or an event.
#[derive(Clone, Copy)]
pub(crate) enum Fate {
    Succeeded,
    Failed,
    Filtered,
    EventSucceeded,
    EventDropped,
}

/// The labels `source` and `outcome` of each [`Fate`].
const LABELS: [[&str; 2]; 5] = [
    ["queue", "succeeded"],
    ["queue", "failed"],
    ["queue", "filtered"],
    ["async", "succeeded"],
    ["async", "dropped"],
];

#[derive(Default)]
pub(crate) struct Counters([AtomicU64; LABELS.len()]);

impl Counters {
    pub(crate) fn add(&self, fate: Fate, count: usize) {
        self.0[fate as usize].fetch_add(count as u64, Ordering::Relaxed);
    }

    pub(crate) fn collect(&self, page: &mut Page) {
        for (labels, count) in LABELS.into_iter().zip(&self.0) {
            page.counter(&MESSAGES, labels.map(Into::into), count.load(Ordering::Relaxed));
        }
    }
}
