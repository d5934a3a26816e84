//! A limit on bytes per second that several tasks share.
//!
//! Background work must leave bandwidth for clients. So all snapshots and repair data that a node
//! sends pass through one throttle, and the scrubber uses another for its reads. An idle period
//! earns no credit, so no burst follows it.

use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use tokio::sync::Mutex;
use tokio::time::Instant;

use crate::env::RateLimiter;

/// Makes each caller wait until the bytes of earlier callers have drained at the allowed rate.
pub struct Throttle {
    bytes_per_second: u64,
    limiter: Mutex<RateLimiter>,
    passed: AtomicU64,
}

impl Throttle {
    /// Creates a throttle. A rate of 0 means no limit.
    pub fn new(bytes_per_second: u64) -> Throttle {
        Throttle { bytes_per_second, limiter: Mutex::default(), passed: AtomicU64::new(0) }
    }

    /// Waits until `bytes` may be sent, in arrival order. A cancelled caller uses up nothing.
    pub async fn pass(&self, bytes: usize) {
        if self.bytes_per_second > 0 {
            self.wait(bytes).await;
        }
        self.passed.fetch_add(bytes as u64, Ordering::Relaxed);
    }

    /// The bytes sent so far.
    pub fn passed(&self) -> u64 {
        self.passed.load(Ordering::Relaxed)
    }

    async fn wait(&self, bytes: usize) {
        let mut limiter = self.limiter.lock().await;
        limiter.wait().await;
        let takes = bytes as f64 / self.bytes_per_second as f64;
        limiter.charge(Instant::now(), Duration::from_secs_f64(takes));
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn what_is_sent_takes_its_time_and_who_goes_away_takes_none() {
        let throttle = Throttle::new(1_000);
        let begun = Instant::now();
        throttle.pass(500).await;
        assert_eq!(throttle.passed(), 500);
        for _ in 0..100 {
            assert!(throttle.pass(60_000).now_or_never().is_none());
        }
        throttle.pass(250).await;
        assert_eq!(begun.elapsed(), Duration::from_millis(500));
        assert_eq!(throttle.passed(), 750);
        throttle.pass(0).await;
        assert_eq!(begun.elapsed(), Duration::from_millis(750));
        // An idle period earns no credit.
        tokio::time::sleep(Duration::from_secs(60)).await;
        throttle.pass(1_000).await;
        throttle.pass(0).await;
        assert_eq!(begun.elapsed(), Duration::from_millis(61_750));
    }
}
