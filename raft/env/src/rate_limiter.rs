//! A rate limiter: a leaky bucket whose contents are measured in time.
//!
//! Work costs the time that it takes at the allowed rate: 500 bytes at 1,000 a second cost half a
//! second. The caller decides what a backlog means. It may wait for it, reject work, or allow a
//! burst by ignoring some of it. Times are of tokio's clock, which the simulation controls.

use std::time::Duration;

use tokio::time::Instant;

/// Longer spans are capped at this, because clients choose some and an `Instant` can overflow.
const SPAN_MAX: Duration = Duration::from_secs(365 * 24 * 60 * 60);

/// Tracks the time until which past work uses up the rate. An idle limiter earns no credit.
#[derive(Clone, Copy, Debug, Default)]
pub struct RateLimiter {
    free_at: Option<Instant>,
}

impl RateLimiter {
    /// How long past work still uses up the rate after `now`.
    pub fn backlog(&self, now: Instant) -> Duration {
        self.free_at.unwrap_or(now).saturating_duration_since(now)
    }

    /// Adds the cost of some work to the backlog.
    pub fn charge(&mut self, now: Instant, cost: Duration) {
        self.free_at = Some(now + self.backlog(now) + cost.min(SPAN_MAX));
    }

    /// Makes the backlog at least `pause`, as a `Retry-After` header asks.
    pub fn hold(&mut self, now: Instant, pause: Duration) {
        self.free_at = self.free_at.max(Some(now + pause.min(SPAN_MAX)));
    }

    /// Waits until there is no backlog.
    pub async fn wait(&self) {
        if let Some(free_at) = self.free_at {
            tokio::time::sleep_until(free_at).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    #[tokio::test(start_paused = true)]
    async fn costs_add_up_and_idle_time_is_not_saved() {
        let (mut limiter, start) = (RateLimiter::default(), Instant::now());
        limiter.charge(start, SECOND);
        limiter.charge(start, 2 * SECOND);
        assert_eq!(limiter.backlog(start + SECOND), 2 * SECOND);
        limiter.wait().await;
        assert_eq!(start.elapsed(), 3 * SECOND);
        let later = start + 60 * SECOND;
        limiter.charge(later, SECOND);
        assert_eq!(limiter.backlog(later), SECOND);
    }

    #[test]
    fn a_hold_never_shortens_the_backlog_and_cannot_overflow() {
        let (mut limiter, now) = (RateLimiter::default(), Instant::now());
        limiter.charge(now, 2 * SECOND);
        limiter.hold(now, SECOND);
        assert_eq!(limiter.backlog(now), 2 * SECOND);
        limiter.hold(now, Duration::MAX);
        assert_eq!(limiter.backlog(now), SPAN_MAX);
    }
}
