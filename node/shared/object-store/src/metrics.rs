//! The metrics of tiered storage.

use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::time::Duration;

use node_core::metrics::MetricsPage;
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
    TIER_DAMAGED: Gauge One [] "millrace_tier_objects_damaged"
        "Needed objects that this node has found missing or damaged. `millrace status` lists them.";
}

/// What tiered storage has done since the node started.
#[derive(Default)]
pub(crate) struct TierTotals {
    pub(crate) uploads: TierOutcomes,
    pub(crate) reads: TierOutcomes,
    pub(crate) deletions: TierOutcomes,
}

impl TierTotals {
    /// A failure is forgotten after this time, if it has not recurred and the store answers.
    const FAILURE_AGE_MAX: Duration = Duration::from_secs(30);

    /// The last failure of an operation that has not succeeded since.
    pub(crate) fn error(&self) -> Option<String> {
        self.all().into_iter().find_map(|it| Some(it.failure.lock().as_ref()?.1.clone()))
    }

    pub(crate) fn forget_old_failures(&self) {
        for outcomes in self.all() {
            outcomes.failure.lock().take_if(|(at, _)| at.elapsed() >= Self::FAILURE_AGE_MAX);
        }
    }

    fn all(&self) -> [&TierOutcomes; 3] {
        [&self.uploads, &self.reads, &self.deletions]
    }

    pub(crate) fn collect(&self, page: &mut MetricsPage, damaged: usize) {
        page.gauge(&TIER_DAMAGED, [], damaged as u64);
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
pub(crate) struct TierOutcomes {
    done: AtomicU64,
    failures: AtomicU64,
    logged: Mutex<Option<Instant>>,
    failure: Mutex<Option<(Instant, String)>>,
}

impl TierOutcomes {
    const LOG_PAUSE: Duration = Duration::from_secs(10);

    pub(crate) fn succeed(&self, amount: u64) {
        self.done.fetch_add(amount, Relaxed);
        *self.failure.lock() = None;
    }

    pub(crate) fn fail(&self, error: &str) {
        self.failures.fetch_add(1, Relaxed);
        *self.failure.lock() = Some((Instant::now(), error.to_owned()));
        let mut logged = self.logged.lock();
        if logged.is_none_or(|at| at.elapsed() >= Self::LOG_PAUSE) {
            *logged = Some(Instant::now());
            tracing::warn!(error, "tiered storage has failed");
        }
    }
}
