//! FIFO: a FIFO queue gets the messages of a group in the order in which they were published (SNS:
//! message ordering for FIFO topics).

use super::{RuleAllowance, RuleFinding, TopicFacts};
use crate::services::sqs::facts::QueueHistory;
use crate::services::sqs::rules::out_of_order;

pub(super) fn check(
    topic: &TopicFacts,
    queue: &QueueHistory,
    _: &RuleAllowance,
) -> Vec<RuleFinding> {
    if !queue.name.ends_with(".fifo") {
        return Vec::new();
    }
    out_of_order(&topic.published, queue, |delivery| delivery.count == 1)
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn a_group_arrives_out_of_order() {
        let (topic, mut queue) = story::published(&["a", "b"]);
        story::delivered(&mut queue, &["b"]);
        story::delivered(&mut queue, &["a"]);
        assert_eq!(found(check, &topic, &queue), [""; 0], "the queue is a standard one");
        queue.name = "q.fifo".to_owned();
        let (mut topic, mut fifo) = (topic, queue);
        topic.subscriptions[0].queue.clone_from(&fifo.name);
        assert_eq!(found(check, &topic, &fifo).len(), 1);
        fifo.deliveries.reverse();
        fifo.deliveries[1].count = 2;
        assert_eq!(found(check, &topic, &fifo), [""; 0]);
    }
}
