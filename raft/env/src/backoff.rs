//! Exponential backoff: pauses that double with each failure, up to a limit.
//!
//! It only computes pauses. The caller sleeps on tokio's clock, which the simulation controls.

use std::time::Duration;

/// The range of a series of pauses.
#[derive(Clone, Copy, Debug)]
pub struct Backoff {
    first: Duration,
    max: Duration,
}

impl Backoff {
    /// Pauses from `first` up to `max`. If `max` is the shorter one, every pause is `first`.
    pub const fn new(first: Duration, max: Duration) -> Backoff {
        Backoff { first, max }
    }

    /// Returns the pause after a failure that follows `earlier` consecutive failures.
    pub fn pause(self, earlier: u32) -> Duration {
        self.clamp(self.first.saturating_mul(2_u32.saturating_pow(earlier)))
    }

    /// Returns the pause that follows `pause`. Pass zero to get the first one.
    pub fn next(self, pause: Duration) -> Duration {
        self.clamp(pause.saturating_mul(2))
    }

    /// The pause within the range that is nearest to `pause`.
    pub fn clamp(self, pause: Duration) -> Duration {
        pause.min(self.max).max(self.first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_double_up_to_the_limit() {
        let backoff = Backoff::new(Duration::from_secs(1), Duration::from_secs(5));
        let mut pause = Duration::ZERO;
        for (earlier, seconds) in [(0, 1), (1, 2), (2, 4), (3, 5), (u32::MAX, 5)] {
            pause = backoff.next(pause);
            assert_eq!((pause.as_secs(), backoff.pause(earlier)), (seconds, pause));
        }
    }

    #[test]
    fn a_limit_below_the_first_pause_is_ignored() {
        let first = Duration::from_secs(1);
        assert_eq!(Backoff::new(first, Duration::ZERO).pause(3), first);
    }
}
