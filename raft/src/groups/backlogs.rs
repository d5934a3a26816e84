//! Decides when a growing backlog of messages is written from memory to payload files.
//!
//! The messages are already durable in the log, so this second write only frees memory. Most bursts
//! are consumed soon, and then never need it. So a large backlog waits for 15 to 25 seconds before
//! its checkpoint, unless memory is tight. `--checkpoint-bytes` bounds its log meanwhile. The
//! maintenance task (`maintain.rs`) calls this in each pass.

use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use tokio::time::Instant;

use super::UpdateTracker;
use crate::env::RandomSource;
use crate::group::{Group, GroupDeps};
use crate::types::GroupId;

/// Backlogs are worth writing once their unwritten payloads have this many bytes together.
const UNWRITTEN_BYTES_MIN: u64 = 16 << 20;
/// A smaller backlog does not count, because its payloads would stay in memory after a checkpoint.
const BACKLOG_BYTES_MIN: u64 = 6 << 20;
/// How long a backlog then waits for its consumers. Each replica draws its own time. Otherwise all
/// would write at once, and no majority would have an idle disk for the log. The wait ends before
/// an unused group is parked, which all its replicas do together.
const WAIT_MS: Range<u64> = 15_000..25_000;

/// The backlogs that are worth writing, and when each is due.
#[derive(Default)]
pub(super) struct BacklogSchedule {
    due_at: BTreeMap<GroupId, Instant>,
}

impl BacklogSchedule {
    /// Checkpoints the backlogs that are due, and includes the others in the next pass.
    pub(super) async fn write(
        &mut self,
        deps: &GroupDeps,
        open: &[Arc<Group>],
        next: &UpdateTracker,
    ) {
        let mut unwritten = Vec::new();
        for group in open {
            if group.log_policy().has_backlog
                && let bytes @ BACKLOG_BYTES_MIN.. = group.unwritten_bytes()
            {
                unwritten.push((group.id(), bytes));
                next.include(group.id());
            }
            tokio::task::consume_budget().await;
        }
        let is_tight = deps.checkpointer.budget().is_tight();
        let due = self.take_due(&unwritten, is_tight, &*deps.env.random);
        for group in open.iter().filter(|group| due.contains(&group.id())) {
            // The next fault check finds a stopped replica.
            let _ = group.checkpoint().await;
        }
    }

    /// Returns the groups to checkpoint now. `unwritten` lists all backlogs with their bytes. A
    /// backlog that is not listed starts a new wait when it returns.
    fn take_due(
        &mut self,
        unwritten: &[(GroupId, u64)],
        is_tight: bool,
        random: &dyn RandomSource,
    ) -> Vec<GroupId> {
        let (known, mut due) = (std::mem::take(&mut self.due_at), Vec::new());
        if unwritten.iter().map(|(_, bytes)| bytes).sum::<u64>() < UNWRITTEN_BYTES_MIN {
            return due;
        }
        let now = Instant::now();
        let draw = || {
            let wait_ms = WAIT_MS.start + random.next_u64() % (WAIT_MS.end - WAIT_MS.start);
            now + Duration::from_millis(wait_ms)
        };
        for (group, _) in unwritten {
            let due_at = known.get(group).copied().unwrap_or_else(draw);
            if is_tight || due_at <= now {
                due.push(*group);
            } else {
                self.due_at.insert(*group, due_at);
            }
        }
        due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LARGE: [(GroupId, u64); 1] = [(GroupId(7), UNWRITTEN_BYTES_MIN)];
    const SMALL: [(GroupId, u64); 1] = [(GroupId(7), UNWRITTEN_BYTES_MIN - 1)];

    struct Always(u64);

    impl RandomSource for Always {
        fn next_u64(&self) -> u64 {
            self.0
        }
    }

    /// Returns the seconds, out of the first 70, in which the backlog is written.
    async fn writes(drawn: u64, is_tight: bool, is_large: fn(u64) -> bool) -> Vec<u64> {
        let (mut backlogs, mut seconds) = (BacklogSchedule::default(), Vec::new());
        for second in 0..70 {
            let unwritten = if is_large(second) { LARGE } else { SMALL };
            if !backlogs.take_due(&unwritten, is_tight, &Always(drawn)).is_empty() {
                seconds.push(second);
            }
            tokio::time::advance(Duration::from_secs(1)).await;
        }
        seconds
    }

    #[tokio::test(start_paused = true)]
    async fn a_lasting_backlog_is_written_at_each_replicas_own_time() {
        assert_eq!(writes(0, false, |_| true).await, [15, 31, 47, 63]);
        assert_eq!(writes(9_000, false, |_| true).await, [24, 49]);
    }

    #[tokio::test(start_paused = true)]
    async fn bursts_that_are_consumed_are_never_written() {
        assert!(writes(0, false, |second| second % 15 < 14).await.is_empty());
    }

    #[tokio::test(start_paused = true)]
    async fn tight_memory_ends_the_wait() {
        assert_eq!(writes(0, true, |second| second == 3).await, [3]);
    }
}
