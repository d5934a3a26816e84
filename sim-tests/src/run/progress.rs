//! A run's progress, for other threads and for the trace.

use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

/// Simulated time of a run, in whole milliseconds; clones share it.
#[derive(Clone, Debug, Default)]
pub(crate) struct SimProgress(Arc<AtomicU64>);

impl SimProgress {
    /// It is so far.
    pub(crate) fn set(&self, now: Duration) {
        let now = u64::try_from(now.as_millis()).unwrap_or(u64::MAX);
        self.0.store(now, Ordering::Relaxed);
    }

    /// How far it is.
    pub(crate) fn get(&self) -> Duration {
        Duration::from_millis(self.0.load(Ordering::Relaxed))
    }
}
