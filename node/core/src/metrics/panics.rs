//! Counts the panics of background workers.
//!
//! A worker's panic does not stop the node (`workers/frame/guard.rs`), so an operator needs a
//! metric to notice it.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use node_journal::Journal;
use parking_lot::Mutex;

use super::WORKER_PANICS;
use super::page::MetricsPage;

/// A counter for each worker.
#[derive(Default)]
pub struct WorkerPanics {
    counts: Mutex<BTreeMap<&'static str, Arc<AtomicU64>>>,
    pub(crate) journal: Journal,
}

impl WorkerPanics {
    /// Counts panics, and has workers record their pauses in `journal`.
    pub fn new(journal: Journal) -> WorkerPanics {
        let counts = Mutex::default();
        WorkerPanics { counts, journal }
    }

    /// A worker's counter. It is exported from now on, so that an alert sees its first increase.
    pub fn of(&self, worker: &'static str) -> Arc<AtomicU64> {
        self.counts.lock().entry(worker).or_default().clone()
    }

    /// Adds the counters to a page.
    pub fn collect(&self, page: &mut MetricsPage) {
        let all = self.counts.lock().clone();
        for (worker, count) in all {
            page.counter(&WORKER_PANICS, [worker.into()], count.load(Ordering::Relaxed));
        }
    }
}
