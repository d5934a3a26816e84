//! A queue gets only messages that match its filter policy (SNS: subscription filter policies). On
//! AWS a changed policy takes up to 15 minutes to apply. Here it applies once the call returns.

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
        let Some(send) = published.get(delivery.body.as_str()) else {
            continue;
        };
        let kind = topic.kind(&send.body);
        let mut there = topic.of_queue(&queue.name).filter(|one| one.may_get(send));
        let is_wanted = there.clone().any(|one| one.may_want(kind, send.began));
        if let Some(subscription) = there.next().filter(|_| !is_wanted) {
            let description = format!("no filter lets {:?} pass, which is {kind}", send.body);
            let calls = [send.call, delivery.call].into_iter();
            found.push(RuleFinding::new(description, calls.chain(subscription.calls.clone())));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn a_message_passes_its_filter() {
        let (mut topic, mut queue) = story::published(&["a"]);
        story::delivered(&mut queue, &["a"]);
        story::filter(&mut topic, 3..4, &["red"]);
        assert_eq!(found(check, &topic, &queue).len(), 1);
        // A change that overlaps may come first or last.
        story::filter(&mut topic, 5..1_000, &["blue"]);
        assert_eq!(found(check, &topic, &queue), [""; 0]);
    }
}
