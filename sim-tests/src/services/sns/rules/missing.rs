//! Each subscribed queue gets every acknowledged message that matches its filter (Millrace: a topic
//! delivers at least once, whatever fails; `raft/machine/src/topic`).
//!
//! Messages published before the subscription is acknowledged are exempt. So are messages still
//! undelivered when an unsubscribe begins, or from before the queue is recreated. During a filter
//! change, either filter may apply.

use std::collections::BTreeSet;

use super::{RuleAllowance, RuleFinding, TopicFacts};
use crate::services::sqs::facts::{CallResult, QueueHistory};

pub(super) fn check(
    topic: &TopicFacts,
    queue: &QueueHistory,
    _: &RuleAllowance,
) -> Vec<RuleFinding> {
    if queue.deleted {
        return Vec::new();
    }
    let got = queue.deliveries.iter().chain(&queue.repeats);
    let got: BTreeSet<&str> = got.map(|delivery| delivery.body.as_str()).collect();
    let mut found = Vec::new();
    for sends in topic.by_key().into_values() {
        let Some(send) = sends.iter().find(|send| send.result == CallResult::Done) else {
            continue;
        };
        // Any of them may be the one that was published, and the others its duplicates.
        let began = sends.iter().map(|send| send.began).min().unwrap_or_default();
        let must_get = topic.of_queue(&queue.name).any(|subscription| {
            let mut kinds = sends.iter().map(|send| topic.kind(&send.body));
            subscription.must_get(began) && kinds.all(|kind| subscription.must_want(kind, began))
        });
        let is_there = sends.iter().any(|send| got.contains(send.body.as_str()));
        if must_get && !is_there && began > queue.created {
            let description = format!("{:?} was published and never received", send.body);
            let calls = topic.of_queue(&queue.name).flat_map(|one| one.calls.clone());
            found.push(RuleFinding::new(description, [send.call].into_iter().chain(calls)));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn a_message_is_missing() {
        let (topic, mut queue) = story::published(&["a", "b"]);
        story::delivered(&mut queue, &["a"]);
        assert!(found(check, &topic, &queue)[0].contains("\"b\""));
        story::delivered(&mut queue, &["b"]);
        assert_eq!(found(check, &topic, &queue), [""; 0]);
    }

    #[test]
    fn what_was_published_before_the_subscription_may_be_missing() {
        let (mut topic, queue) = story::published(&["a"]);
        topic.subscriptions[0].there = Some(topic.published.sends[0].began);
        assert_eq!(found(check, &topic, &queue), [""; 0]);
    }

    #[test]
    fn what_no_filter_wants_may_be_missing() {
        let (mut topic, queue) = story::published(&["a"]);
        story::filter(&mut topic, 1..2, &["red"]);
        assert_eq!(found(check, &topic, &queue), [""; 0]);
        story::filter(&mut topic, 3..4, &["blue"]);
        assert_eq!(found(check, &topic, &queue).len(), 1);
    }
}
