//! The metrics of tiered storage.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

use node_core::metrics::Page;
use parking_lot::Mutex;
use tokio::time::Instant;

node_core::declare_metrics! {
    /// The metrics of tiered storage.
    METRICS;

    TIER_UPLOADED: Counter Bytes [] "millrace_tier_uploaded_bytes_total"
        "Bytes that this node has uploaded to the bucket of tiered storage.";
    TIER_READ: Counter Bytes [] "millrace_tier_read_bytes_total"
        "Bytes that this node has fetched from that bucket. Cache hits do not count.";
    TIER_DELETED: Counter One [] "millrace_tier_objects_deleted_total"
        "Expired, deleted and orphaned objects that this node has removed from that bucket.";
    TIER_FAILURES: Counter One ["operation"] "millrace_tier_failures_total"
        "Failures of tiered storage, by operation: upload, read or cleanup. The log says why.";
}

/// What tiered storage has done since the node started.
#[derive(Default)]
pub(crate) struct TierTotals {
    pub(crate) uploads: Outcomes,
    pub(crate) reads: Outcomes,
    pub(crate) deletions: Outcomes,
}

impl TierTotals {
    pub(crate) fn collect(&self, page: &mut Page) {
        for (metric, name, outcomes) in [
            (&TIER_UPLOADED, "upload", &self.uploads),
            (&TIER_READ, "read", &self.reads),
            (&TIER_DELETED, "cleanup", &self.deletions),
        ] {
            page.counter(metric, [], outcomes.done.load(Relaxed));
            page.counter(&TIER_FAILURES, [name.into()], outcomes.failures.load(Relaxed));
        }
    }
}

/// The outcomes of one operation of tiered storage.
#[derive(Default)]
pub(crate) struct Outcomes {
    done: AtomicU64,
    failures: AtomicU64,
    logged: Mutex<Option<Instant>>,
}

impl Outcomes {
    const LOG_PAUSE: Duration = Duration::from_secs(10);

    pub(crate) fn succeed(&self, amount: u64) {
        self.done.fetch_add(amount, Relaxed);
    }

    pub(crate) fn fail(&self, error: &str) {
        self.failures.fetch_add(1, Relaxed);
        let mut logged = self.logged.lock();
        if logged.is_none_or(|at| at.elapsed() >= Self::LOG_PAUSE) {
            *logged = Some(Instant::now());
            tracing::warn!(error, "tiered storage has failed");
        }
    }
}
