//! Aligns a node's periodic timers with its heartbeats.
//!
//! On an idle node, waking a thread costs more than the work itself. A [`Cadence`] is the series of
//! moments at which the node sends heartbeats. Timers that fire at these moments wake the thread
//! once, and their calls to other nodes share a message with the heartbeat.

use std::time::Duration;

use tokio::time::Instant;

/// Evenly spaced moments, called beats.
#[derive(Clone, Copy, Debug)]
pub struct Cadence {
    first: Instant,
    spacing: Duration,
}

impl Cadence {
    /// Creates a cadence whose first beat is now.
    pub(crate) fn new(spacing: Duration) -> Cadence {
        let first = Instant::now();
        Cadence { first, spacing }
    }

    /// The time from one beat to the next.
    pub fn spacing(self) -> Duration {
        self.spacing
    }

    /// Returns the cadence of every n-th beat, with the largest n whose gap is at most `gap_max`.
    /// The smallest n is 1.
    #[must_use]
    pub(crate) fn with_gap_up_to(self, gap_max: Duration) -> Cadence {
        let beats = gap_max.as_nanos() / self.spacing.as_nanos().max(1);
        Cadence { spacing: self.spacing * u32::try_from(beats).unwrap_or(1).max(1), ..self }
    }

    /// The last beat at or before `moment`.
    pub fn last_beat_by(self, moment: Instant) -> Instant {
        let since = moment.duration_since(self.first).as_nanos();
        moment - Duration::from_nanos((since % self.spacing.as_nanos().max(1)) as u64)
    }

    /// The first beat after now.
    pub fn next_beat(self) -> Instant {
        self.last_beat_by(Instant::now()) + self.spacing
    }

    /// The last beat within `wait` from now, or the end of `wait` if it has no beat.
    pub fn beat_within(self, wait: Duration) -> Instant {
        let now = Instant::now();
        let beat = self.last_beat_by(now + wait);
        if beat > now { beat } else { now + wait }
    }

    /// Returns a timer that ticks at once, and then every `period` on average. Ticks fall on beats,
    /// unless `period` is shorter than the spacing of the beats.
    pub fn every(self, period: Duration) -> CadenceTimer {
        CadenceTimer { cadence: self, period, due: Instant::now() }
    }
}

/// A periodic timer that fires on the beats of a cadence. [`Cadence::every`] creates it.
pub struct CadenceTimer {
    cadence: Cadence,
    period: Duration,
    due: Instant,
}

impl CadenceTimer {
    /// Waits for the next tick. Several missed ticks count as one. The future is safe to cancel.
    pub async fn tick(&mut self) {
        let is_on_beats = self.period >= self.cadence.spacing;
        let at = if is_on_beats { self.cadence.last_beat_by(self.due) } else { self.due };
        tokio::time::sleep_until(at).await;
        // Some callers measure time by counting ticks, so a whole period must follow a late tick.
        let from = if is_on_beats && at.elapsed() >= self.cadence.spacing {
            self.cadence.next_beat()
        } else {
            self.due.max(Instant::now())
        };
        self.due = from + self.period;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the tick times in ms of a timer that starts 40 ms after the first beat. The caller
    /// works for the next of `work_ms` after each tick.
    async fn ticks(period_ms: u64, work_ms: &[u64]) -> Vec<u128> {
        let cadence = Cadence::new(Duration::from_millis(150));
        tokio::time::sleep(Duration::from_millis(40)).await;
        let mut ticks = cadence.every(Duration::from_millis(period_ms));
        let mut times = Vec::new();
        for work in work_ms {
            ticks.tick().await;
            times.push(cadence.first.elapsed().as_millis());
            tokio::time::sleep(Duration::from_millis(*work)).await;
        }
        times
    }

    #[tokio::test(start_paused = true)]
    async fn ticks_fall_on_beats_and_keep_their_period_on_average() {
        assert_eq!(ticks(500, &[5; 5]).await, [40, 450, 900, 1500, 1950]);
        assert_eq!(ticks(150, &[5; 4]).await, [40, 150, 300, 450]);
    }

    #[tokio::test(start_paused = true)]
    async fn slow_heartbeats_do_not_slow_a_timer() {
        assert_eq!(ticks(100, &[5; 3]).await, [40, 140, 240]);
    }

    #[tokio::test(start_paused = true)]
    async fn thinned_beats_fall_on_beats() {
        let all = Cadence::new(Duration::from_millis(150));
        let next = |gap_ms| {
            (all.with_gap_up_to(Duration::from_millis(gap_ms)).next_beat() - all.first).as_millis()
        };
        assert_eq!([0, 299, 450, 500].map(next), [150, 150, 450, 450]);
    }

    #[tokio::test(start_paused = true)]
    async fn missed_ticks_count_as_one() {
        assert_eq!(ticks(150, &[1000, 0, 0, 0]).await, [40, 1040, 1200, 1350]);
    }
}
