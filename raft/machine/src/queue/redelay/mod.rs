//! Applies a FIFO queue's new delay to messages that are already delayed, as SQS does.
//!
//! Up to 15 minutes of traffic may be delayed, which is too much for one batch. So each batch
//! handles a portion, in deadline order, and the leader proposes ticks (`ExpireMessages`) until all
//! are done. If a message's old delay ends before its portion comes, it gets the new delay at that
//! moment. So no message becomes visible early.

use std::ops::Bound;

use raft_types::Millis;

use super::Queue;
use crate::base::message::{MessageState, QueuedMessage};

/// The number of timers that one batch, or one change of settings, examines.
const PORTION: usize = 4_096;

/// The remaining work of a delay change.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct Redelay {
    #[prost(uint64, tag = "1")]
    delay_ms: u64,
    /// Messages from this sequence on were sent with the new settings.
    #[prost(uint64, tag = "2")]
    end: u64,
    /// With `next_sequence`, the first timer that has not been examined yet.
    #[prost(uint64, tag = "3")]
    next_ms: u64,
    #[prost(uint64, tag = "4")]
    next_sequence: u64,
    /// The last deadline that can belong to an affected message.
    #[prost(uint64, tag = "5")]
    last_ms: u64,
    /// When the delay changed. A message that was visible then stays visible.
    #[prost(uint64, tag = "6")]
    at_ms: u64,
}

impl Redelay {
    /// Returns a message's new state, if the change affects it.
    pub(super) fn state(
        &self,
        sequence: u64,
        message: &QueuedMessage,
        now: Millis,
    ) -> Option<MessageState> {
        let MessageState::Delayed(until) = message.state() else {
            return None;
        };
        let new_until = message.payload().sent().after(Millis(self.delay_ms));
        let is_affected = sequence < self.end && until.0 > self.at_ms;
        is_affected.then(|| MessageState::delayed(new_until, now))
    }
}

impl Queue {
    /// Starts to give delayed messages a new delay, which counts from their send times.
    pub(super) fn redelay(&mut self, now: Millis, delay: Millis) {
        self.redelay = self.backlog.timers.last().map(|last| Redelay {
            delay_ms: delay.0,
            end: self.next_sequence,
            last_ms: last.0,
            at_ms: now.0,
            ..Redelay::default()
        });
        self.continue_redelay(now);
    }

    /// Applies the new delay to the next portion of timers.
    pub(super) fn continue_redelay(&mut self, now: Millis) {
        let Some(mut redelay) = self.redelay.take() else {
            return;
        };
        if self.backlog.delayed() == 0 {
            return;
        }
        let first = Bound::Included((Millis(redelay.next_ms), redelay.next_sequence));
        let last = Bound::Included((Millis(redelay.last_ms), u64::MAX));
        let timers = self.backlog.timers.within(first, last);
        let portion: Vec<(Millis, u64)> = timers.take(PORTION).collect();
        for (_, sequence) in &portion {
            let message = self.backlog.get(*sequence);
            let state = message.and_then(|message| {
                let state = redelay.state(*sequence, &message, now);
                state.filter(|state| *state != message.state())
            });
            if let Some(state) = state {
                self.backlog.set_state(*sequence, state);
            }
        }
        self.timers_handled += portion.len() as u64;
        if let Some((deadline, sequence)) = portion.last().filter(|_| portion.len() == PORTION) {
            (redelay.next_ms, redelay.next_sequence) = (deadline.0, sequence + 1);
            self.redelay = Some(redelay);
        }
    }
}

#[cfg(test)]
mod tests;
