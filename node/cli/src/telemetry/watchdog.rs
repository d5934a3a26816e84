//! Logs stalled runtime threads. See `raft::env::real::Watchdog`.

use std::time::{Duration, Instant};

use raft::env::real::ThreadStall;

/// The minimum interval between reports of short stalls.
const PAUSE: Duration = Duration::from_secs(10);
/// A stall of this length is always reported.
const LONG_STALL: Duration = Duration::from_millis(500);

/// Logs stalls, with a rate limit.
#[derive(Default)]
pub struct StallReporter {
    last: Option<Instant>,
    left_out: u64,
}

impl StallReporter {
    /// Records that a thread has stalled or resumed.
    pub fn report(&mut self, stall: &ThreadStall) {
        if !self.is_due(stall.lasted, Instant::now()) {
            self.left_out += u64::from(!stall.over);
            return;
        }
        let left_out = std::mem::take(&mut self.left_out);
        let (thread, milliseconds) = (&stall.thread, stall.lasted.as_millis());
        match stall.spawned_at {
            _ if stall.over => {
                tracing::warn!(thread, milliseconds, "a blocked runtime thread has resumed");
            }
            Some(location) => tracing::warn!(thread, milliseconds, task = %location, left_out,
                "a task blocks its runtime thread, so no other task can run on it"),
            None => tracing::warn!(
                thread,
                milliseconds,
                left_out,
                "a task blocks its runtime thread, so no other task can run on it"
            ),
        }
    }

    fn is_due(&mut self, duration: Duration, now: Instant) -> bool {
        if duration >= LONG_STALL {
            return true;
        }
        let is_due = self.last.is_none_or(|last| now.duration_since(last) >= PAUSE);
        if is_due {
            self.last = Some(now);
        }
        is_due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_ones_are_told_of_seldom_and_long_ones_always() {
        let (mut reporter, started_at) = (StallReporter::default(), Instant::now());
        let short = Duration::from_millis(60);
        let mut is_due = |duration, after: u64| {
            reporter.is_due(duration, started_at + Duration::from_millis(after))
        };
        assert!(is_due(short, 0));
        assert!(!is_due(short, 100) && !is_due(short, 9_900));
        assert!(is_due(LONG_STALL, 9_900) && is_due(LONG_STALL, 9_901));
        assert!(is_due(short, 10_000));
        assert!(!is_due(short, 10_100));
    }
}
