//! Decides whether a job is failing. Between two restarts, Flink itself calls it `RUNNING`.

use std::time::Duration;

use tokio::time::Instant;

use super::rest::JobFailure;

/// A job is failing after this many failures without a recovery, or after it was down this long.
pub(super) const FAILURES_MAX: u32 = 3;
const DOWN_MAX: Duration = Duration::from_secs(3 * 60);
/// A job has recovered once it has run this long, and has completed a checkpoint.
pub(super) const RECOVERY: Duration = Duration::from_secs(30);

pub(super) struct JobHealth {
    /// The failures since the last recovery.
    failures: u32,
    /// The time of the newest failure that was counted.
    counted_ms: u64,
    /// When all tasks were last seen running.
    up: Instant,
}

impl JobHealth {
    pub(super) fn new() -> JobHealth {
        JobHealth { failures: 0, counted_ms: 0, up: Instant::now() }
    }

    /// Counts the failures in Flink's history that are new.
    pub(super) fn record_history(&mut self, history: &[JobFailure]) {
        for failure in history.iter().rev() {
            if failure.time_ms > self.counted_ms {
                self.counted_ms = failure.time_ms;
                self.record_failure();
            }
        }
    }

    pub(super) fn record_failure(&mut self) {
        self.failures = self.failures.saturating_add(1);
    }

    pub(super) fn record_running(&mut self) {
        self.up = Instant::now();
    }

    pub(super) fn record_recovery(&mut self) {
        self.failures = 0;
    }

    pub(super) fn has_failed(&self) -> bool {
        self.failures > 0
    }

    pub(super) fn is_failing(&self) -> bool {
        self.failures >= FAILURES_MAX || self.up.elapsed() > DOWN_MAX
    }
}
