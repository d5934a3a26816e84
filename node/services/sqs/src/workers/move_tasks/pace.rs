//! Rate limiting for move tasks.

use std::time::Duration;

use raft::env::RateLimiter;
use tokio::time::Instant;

/// Maximum messages per batch.
const BATCH_MAX: f64 = 100.0;
/// Batches per second under a rate limit, to keep the flow even.
const BATCHES_A_SECOND: f64 = 10.0;

/// Spreads messages over time.
pub(super) struct MoveTaskPacer {
    /// Messages per second; `None` for no limit.
    rate: Option<f64>,
    limiter: RateLimiter,
}

impl MoveTaskPacer {
    /// Paces one of `parts` partitions, which together move at most `rate_max` messages per second.
    /// 0 means no limit.
    pub(super) fn new(rate_max: u32, parts: usize) -> MoveTaskPacer {
        MoveTaskPacer {
            rate: (rate_max > 0).then(|| f64::from(rate_max) / parts.max(1) as f64),
            limiter: RateLimiter::default(),
        }
    }

    /// The batch size.
    pub(super) fn batch(&self) -> usize {
        let batch = self.rate.map_or(BATCH_MAX, |rate| rate / BATCHES_A_SECOND);
        batch.clamp(1.0, BATCH_MAX) as usize
    }

    /// Waits until the next batch is due, after a batch of `messages`.
    pub(super) async fn after(&mut self, messages: usize) {
        if let Some(rate) = self.rate {
            let share = messages as f64 / rate;
            self.limiter.charge(Instant::now(), Duration::from_secs_f64(share));
            self.limiter.wait().await;
        }
    }
}
