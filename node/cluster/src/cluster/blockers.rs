//! Tracks why a node is not ready. `/health/ready` and `/status` report the reason, and it is
//! logged repeatedly. Otherwise a node waiting for a mistyped address would look healthy.

use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;

/// Delay before the first log line. Most starts finish sooner.
const FIRST_LOG_DELAY: Duration = Duration::from_secs(2);
/// How often the same reason is logged.
const LOG_INTERVAL: Duration = Duration::from_secs(10);

/// The reason why a node is not ready, if any.
#[derive(Default)]
pub(crate) struct ReadinessBlockers(Mutex<Option<Blocker>>);

struct Blocker {
    since: Instant,
    reason: String,
    /// The reason that was logged last, and when.
    logged: Option<(String, Instant)>,
}

impl ReadinessBlockers {
    /// Records the reason for waiting, and logs it when due.
    pub(crate) fn wait(&self, reason: String) {
        let now = Instant::now();
        let mut wait = self.0.lock();
        let wait =
            wait.get_or_insert_with(|| Blocker { since: now, reason: String::new(), logged: None });
        wait.reason = reason;
        if wait.is_due(now) {
            let seconds = now.duration_since(wait.since).as_secs();
            tracing::warn!(seconds, "not ready: {}", wait.reason);
            wait.logged = Some((wait.reason.clone(), now));
        }
    }

    /// Clears the reason.
    pub(crate) fn end(&self) {
        *self.0.lock() = None;
    }

    /// Returns the current reason.
    pub(crate) fn reason(&self) -> Option<String> {
        self.0.lock().as_ref().map(|wait| wait.reason.clone())
    }
}

impl Blocker {
    fn is_due(&self, now: Instant) -> bool {
        match &self.logged {
            None => now.duration_since(self.since) >= FIRST_LOG_DELAY,
            Some((reason, at)) => {
                let pause = if *reason == self.reason { LOG_INTERVAL } else { FIRST_LOG_DELAY };
                now.duration_since(*at) >= pause
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_wait_is_not_logged_and_a_long_one_again_and_again() {
        let started_at = Instant::now();
        let mut wait =
            Blocker { since: started_at, reason: "no seed answers".to_owned(), logged: None };
        let mut logged = Vec::new();
        for second in 0..25 {
            let now = started_at + Duration::from_secs(second);
            if wait.is_due(now) {
                logged.push(second);
                wait.logged = Some((wait.reason.clone(), now));
            }
            if second == 12 {
                wait.reason = "the seeds have no cluster".to_owned();
            }
        }
        assert_eq!(logged, [2, 12, 14, 24]);
    }
}
