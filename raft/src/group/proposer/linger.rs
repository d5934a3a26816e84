//! Lets a busy group wait a moment for a fuller batch.
//!
//! A batch has a fixed cost equal to that of several commands: messages, syncs and task switches on
//! each replica. Callers that were just answered often send their next command soon, and a batch
//! that started at once would miss them all. So a group with many callers waits until most of them
//! are back, for at most 10 ms. The term "linger" is Kafka's.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::Notify;
use tokio::time::{Instant, timeout_at};

/// A group with fewer callers never lingers.
const CALLERS_MIN: usize = 8;
/// The share of its callers that a group waits for. A stream's callers move between shards, so
/// shards that waited for nearly all of them would wait for each other.
const RETURNING_PERCENT: usize = 70;
/// A batch with this number of commands is worth its fixed cost.
const ENOUGH_COMMANDS: usize = 32;
/// A group lingers for at most this multiple of its last batch's time in the log.
const COMMIT_TIMES_MAX: u32 = 2;
/// The longest wait, however slow the log is.
const LINGER_MAX: Duration = Duration::from_millis(10);

/// The condition that a group's next batch waits for.
#[derive(Default)]
pub(super) struct Linger {
    /// The number of commands to wait for, and the deadline.
    expected: Mutex<Option<(usize, Instant)>>,
    /// The queue length that ends the current wait. Shorter queues do not wake the task.
    wake_at: AtomicUsize,
    filled: Notify,
}

impl Linger {
    /// Sets the next wait, after a batch took `took` to be applied. `callers` counts the batch's
    /// commands and those queued behind it.
    pub(super) fn note_applied(&self, callers: usize, took: Duration) {
        let commands = (callers * RETURNING_PERCENT / 100).min(ENOUGH_COMMANDS);
        let until = Instant::now() + (took * COMMIT_TIMES_MAX).min(LINGER_MAX);
        *self.expected.lock() = (callers >= CALLERS_MIN).then_some((commands, until));
    }

    /// Ends the wait if the queue has reached the expected length.
    pub(super) fn note_queued(&self, length: usize) {
        if length >= self.wake_at.load(Ordering::SeqCst) {
            self.filled.notify_waiters();
        }
    }

    /// Waits until the expected number of commands is queued, or the deadline has passed.
    pub(super) async fn until_due(&self, queued: impl Fn() -> usize) {
        let expected = *self.expected.lock();
        let Some((commands, until)) = expected else { return };
        self.wake_at.store(commands, Ordering::SeqCst);
        let filled = self.filled.notified();
        if queued() < commands && Instant::now() < until {
            // After the timeout, the batch goes with what it has.
            let _ = timeout_at(until, filled).await;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::Cell;

    use super::*;

    /// How long a group lingers after a batch, in ms, while `per_ms` commands come each ms.
    async fn lingers(callers: usize, took_ms: u64, per_ms: usize) -> u128 {
        let (linger, queued, begun) = (Linger::default(), Cell::new(0), Instant::now());
        linger.note_applied(callers, Duration::from_millis(took_ms));
        let come = async {
            for _ in 0..100 {
                tokio::time::sleep(Duration::from_millis(1)).await;
                queued.set(queued.get() + per_ms);
                linger.note_queued(queued.get());
            }
        };
        let waited = async {
            linger.until_due(|| queued.get()).await;
            begun.elapsed().as_millis()
        };
        tokio::join!(come, waited).1
    }

    #[tokio::test(start_paused = true)]
    async fn a_batch_goes_when_most_callers_are_back_or_it_has_enough() {
        assert_eq!(lingers(20, 5, 4).await, 4);
        assert_eq!(lingers(1_000, 5, 8).await, 4);
    }

    #[tokio::test(start_paused = true)]
    async fn few_callers_never_wait() {
        assert_eq!(lingers(CALLERS_MIN - 1, 5, 0).await, 0);
    }

    #[tokio::test(start_paused = true)]
    async fn the_wait_for_callers_that_stay_away_is_bounded() {
        assert_eq!(lingers(20, 1, 0).await, 2);
        assert_eq!(lingers(20, 500, 0).await, 10);
    }
}
