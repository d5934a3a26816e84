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
pub struct ByteThrottle {
    bytes_per_second: u64,
    limiter: Mutex<RateLimiter>,
    total_bytes: AtomicU64,
}

impl ByteThrottle {
    /// Creates a throttle. A rate of 0 means no limit.
    pub fn new(bytes_per_second: u64) -> ByteThrottle {
        ByteThrottle { bytes_per_second, limiter: Mutex::default(), total_bytes: AtomicU64::new(0) }
    }

    /// Waits until `bytes` may be sent, in arrival order. A cancelled caller uses up nothing.
    pub async fn acquire(&self, bytes: usize) {
        if self.bytes_per_second > 0 {
            self.wait(bytes).await;
        }
        self.total_bytes.fetch_add(bytes as u64, Ordering::Relaxed);
    }

    /// The bytes sent so far.
    pub fn total_bytes(&self) -> u64 {
        self.total_bytes.load(Ordering::Relaxed)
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
    async fn bytes_take_their_time_and_a_cancelled_caller_takes_none() {
        let throttle = ByteThrottle::new(1_000);
        let begun = Instant::now();
        throttle.acquire(500).await;
        assert_eq!(throttle.total_bytes(), 500);
        for _ in 0..100 {
            assert!(throttle.acquire(60_000).now_or_never().is_none());
        }
        throttle.acquire(250).await;
        assert_eq!(begun.elapsed(), Duration::from_millis(500));
        assert_eq!(throttle.total_bytes(), 750);
        throttle.acquire(0).await;
        assert_eq!(begun.elapsed(), Duration::from_millis(750));
        // An idle period earns no credit.
        tokio::time::sleep(Duration::from_secs(60)).await;
        throttle.acquire(1_000).await;
        throttle.acquire(0).await;
        assert_eq!(begun.elapsed(), Duration::from_millis(61_750));
    }
}
