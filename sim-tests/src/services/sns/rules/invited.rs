//! A queue gets only messages published while it is subscribed (`raft/machine/src/topic`). It gets
//! none from before `Subscribe` began, or from after `Unsubscribe` was acknowledged.

use super::{RuleAllowance, RuleFinding, TopicFacts};
use crate::services::sqs::facts::QueueHistory;

pub(super) fn check(
    topic: &TopicFacts,
    queue: &QueueHistory,
    _: &RuleAllowance,
) -> Vec<RuleFinding> {
    let mut found = Vec::new();
    let published = topic.sends();
    for delivery in &queue.deliveries {
        // What was never published is for the rule about lost messages.
        let Some(send) = published.get(delivery.body.as_str()) else {
            continue;
        };
        let mut subscriptions = topic.of_queue(&queue.name);
        if !subscriptions.clone().any(|one| one.may_get(send)) {
            let description = format!("{:?} was published while it was not subscribed", send.body);
            let calls = subscriptions.by_ref().flat_map(|one| one.calls.clone());
            let calls = [send.call, delivery.call].into_iter().chain(calls);
            found.push(RuleFinding::new(description, calls));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn a_message_comes_after_the_end_of_its_subscription() {
        let (mut topic, mut queue) = story::published(&["a"]);
        story::delivered(&mut queue, &["a"]);
        let at = topic.published.sends[0].began;
        topic.subscriptions[0].ended = Some(at);
        assert_eq!(found(check, &topic, &queue), [""; 0]);
        topic.subscriptions[0].ended = Some(at - Duration::from_millis(1));
        assert_eq!(found(check, &topic, &queue).len(), 1);
    }

    #[test]
    fn a_message_is_older_than_the_subscription() {
        let (mut topic, mut queue) = story::published(&["a"]);
        story::delivered(&mut queue, &["a"]);
        topic.subscriptions[0].began = topic.published.sends[0].ended + Duration::from_millis(1);
        assert_eq!(found(check, &topic, &queue).len(), 1);
    }
}
