//! Deliveries whose consumers have not said anything yet.

use std::ops::Bound;

use raft_types::Millis;

use super::Queue;
use crate::base::message::MessageState;
use crate::command::queue::Receipt;

impl Queue {
    /// The messages in flight that are invisible as their last receive said, and `within` this time
    /// no longer. A message whose visibility was changed since is none of them.
    pub fn unanswered(&self, now: Millis, within: Millis) -> Vec<Receipt> {
        let now = self.clock.clamp(now);
        let first = Bound::Excluded((now, u64::MAX));
        let last = Bound::Included((now.after(within), u64::MAX));
        let timers = self.backlog.timers.within(first, last);
        let unanswered = timers.filter_map(|(_, sequence)| {
            let history = self.backlog.get(sequence)?.history();
            let is_in_flight = matches!(history.state, MessageState::InFlight(_));
            (is_in_flight && !history.changed).then_some(Receipt {
                sequence,
                delivery: history.receive_count,
            })
        });
        unanswered.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{apply, queue, receive, send};
    use super::*;
    use crate::command::queue::{ChangeVisibility, Delete, QueueOp, VisibilityEntry};

    #[test]
    fn a_changed_timeout_is_an_answer() {
        let mut queue = queue(100_000);
        send(&mut queue, 1_000, 5);
        let mut taken = receive(&mut queue, 2_000, 4, 30_000).into_iter();
        let mut next = || taken.next().and_then(|message| message.receipt).unwrap();
        let (deleted, paused, first, second) = (next(), next(), next(), next());
        let receipts = vec![deleted];
        apply(&mut queue, 2_000, QueueOp::Delete(Delete { receipts }));
        let entries = vec![VisibilityEntry {
            receipt: Some(paused),
            visibility_ms: 20_000,
        }];
        let change = QueueOp::ChangeVisibility(ChangeVisibility { entries });
        apply(&mut queue, 2_000, change);
        let unanswered = |now, within| queue.unanswered(Millis(now), Millis(within));
        assert_eq!(unanswered(2_000, 30_000), [first, second]);
        assert_eq!(unanswered(2_000, 29_999), []);
        // They are visible again.
        assert_eq!(unanswered(32_000, 30_000), []);
        // Time does not go back.
        assert_eq!(unanswered(0, 30_000), [first, second]);
    }
}
