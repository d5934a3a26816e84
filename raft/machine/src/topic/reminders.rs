//! Limits how often an endpoint is asked to confirm one subscription.
//!
//! Each repeated `Subscribe` sends another request or email to an address that has not agreed to
//! get any. Without a limit, a caller could use the cluster to flood it.

use raft_types::Millis;

use super::Topic;
use super::subscribe::refused;
use crate::command::topic::{Subscription, TopicAnswer, TopicRefusal};
use crate::level::Level;

/// Reminders that are allowed from the start.
const AT_FIRST: u64 = 10;
/// One more is allowed after each such interval.
const INTERVAL: Millis = Millis(10 * 60 * 1000);

impl Topic {
    /// Answers a `Subscribe` with the subscription as it was found, and counts the reminder.
    pub(super) fn subscribe_again(&mut self, now: Millis, found: Subscription) -> TopicAnswer {
        if !found.is_pending() || self.level < Level::NINE {
            return TopicAnswer::Subscription(found);
        }
        let waited_ms = now.0.saturating_sub(found.waits_since_ms);
        if found.reminders >= AT_FIRST + waited_ms / INTERVAL.0 {
            return refused(TopicRefusal::TooManyReminders);
        }
        self.subscriptions.put(Subscription {
            reminders: found.reminders + 1,
            ..found.clone()
        });
        TopicAnswer::Subscription(found)
    }
}

#[cfg(test)]
mod tests {
    use super::super::tests::apply;
    use super::*;
    use crate::command::topic::{Confirm, Subscribe, TopicOp};
    use crate::{Machine, MachineKind};

    /// How many of 20 calls of `Subscribe` succeed.
    fn accepted(topic: &mut Machine, now_ms: u64) -> usize {
        let subscribe = TopicOp::Subscribe(Subscribe {
            subscription: Some(Subscription {
                token: "token".into(),
                ..Subscription::default()
            }),
            ..Subscribe::default()
        });
        let answers = (0..20).map(|_| apply(topic, now_ms, b"", subscribe.clone()));
        let too_many = refused(TopicRefusal::TooManyReminders);
        answers.filter(|answer| *answer != too_many).count()
    }

    #[test]
    fn an_endpoint_is_reminded_ten_times_and_then_every_ten_minutes() {
        let mut topic = Machine::new(MachineKind::Topic);
        assert_eq!(accepted(&mut topic, 1_000), 11);
        assert_eq!(accepted(&mut topic, 600_999), 0);
        assert_eq!(accepted(&mut topic, 601_000), 1);
        let confirm = Confirm {
            token: "token".into(),
            ..Confirm::default()
        };
        apply(&mut topic, 601_000, b"", TopicOp::Confirm(confirm));
        assert_eq!(accepted(&mut topic, 601_000), 20);
    }
}
