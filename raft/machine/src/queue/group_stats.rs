//! Computes a partition's statistics about message groups, for SQS's CloudWatch metrics.
//!
//! A FIFO queue reports how many groups have messages in flight. A standard queue reports its noisy
//! tenants (`fair.rs`), so that the metrics for quiet groups can leave them out.

use raft_types::Millis;

use super::Queue;
use super::delivery_order::DeliveryOrder;
use super::view::MessageCounts;
use crate::base::message::{MessageState, QueuedMessage};

/// The most messages that one search examines. Beyond it the statistics are approximate.
const EXAMINED_MAX: usize = 1_000;

/// A partition's statistics about its message groups.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MessageGroupStats {
    /// The number of FIFO groups with messages in flight, or of a standard queue's noisy groups.
    pub busy: u64,
    /// The messages of noisy groups.
    pub noisy: MessageCounts,
    /// When the oldest message of a standard queue's quiet groups was sent.
    pub oldest_quiet: Option<Millis>,
}

impl Queue {
    /// Counts the messages of one group. Returns `None` for a FIFO queue.
    pub fn tenant_count(&self, group: &str) -> Option<u64> {
        match &self.backlog.order {
            DeliveryOrder::Standard(ready) => Some(ready.count_of(group) as u64),
            DeliveryOrder::Fifo(_) => None,
        }
    }

    /// Returns the statistics at `now`, or `None` for a standard queue that has seen no groups.
    pub fn group_stats(&self, now: Millis) -> Option<MessageGroupStats> {
        let (now, mut stats) = (self.clock.clamp(now), MessageGroupStats::default());
        let ready = match &self.backlog.order {
            DeliveryOrder::Standard(ready) => ready,
            DeliveryOrder::Fifo(groups) => {
                stats.busy = groups.in_flight as u64;
                return Some(stats);
            }
        };
        let (names, mut noisy) = ready.noisy(self.backlog.in_flight())?;
        let is_noisy = |m: &QueuedMessage| names.iter().any(|name| name == m.payload().group());
        for (_, message) in self.due(now).take(EXAMINED_MAX).filter(|(_, m)| is_noisy(m)) {
            match message.state() {
                MessageState::InFlight(_) => noisy.in_flight -= 1,
                MessageState::Delayed(_) => noisy.delayed -= 1,
                MessageState::Ready | MessageState::Leaving => continue,
            }
            noisy.visible += 1;
        }
        let by_age = self.backlog.sent_until(Millis(u64::MAX)).take(EXAMINED_MAX);
        let oldest = by_age.map(|(_, message)| message).find(|message| !is_noisy(message));
        let next = || self.backlog.get(*self.backlog.pick_except(&names, 1).first()?);
        stats.oldest_quiet = oldest.or_else(next).map(|message| message.payload().sent());
        (stats.busy, stats.noisy) = (names.len() as u64, noisy);
        Some(stats)
    }
}
