//! A message that is published once arrives in each subscribed queue once.
//!
//! - One `Publish` call is one message, however often the SDK retries it (`node/README.md`: every
//!   call has an idempotency key).
//! - On a FIFO topic, calls with one deduplication id within five minutes are one message (SNS:
//!   message deduplication for FIFO topics).
//! - Queues track what they have received from a topic (`raft/machine/src/queue/send.rs`).

use std::collections::BTreeMap;
use std::time::Duration;

use super::{RuleAllowance, RuleFinding, TopicFacts};
use crate::services::sqs::facts::{DeliveryFact, QueueHistory};

/// Calls under one id that are nearer to each other are one message.
const INTERVAL: Duration = Duration::from_secs(5 * 60);

pub(super) fn check(
    topic: &TopicFacts,
    queue: &QueueHistory,
    allowance: &RuleAllowance,
) -> Vec<RuleFinding> {
    let mut texts: BTreeMap<&str, Vec<&DeliveryFact>> = BTreeMap::new();
    for delivery in &queue.deliveries {
        texts.entry(&delivery.body).or_default().push(delivery);
    }
    let mut found = Vec::new();
    for (key, sends) in topic.by_key() {
        let from = sends.iter().map(|send| send.began).min().unwrap_or_default();
        let to = sends.iter().map(|send| send.ended).max().unwrap_or_default();
        if to - from + allowance.clock_slack >= INTERVAL {
            continue;
        }
        let deliveries = sends.iter().filter_map(|send| texts.get(send.body.as_str()));
        let mut ids: BTreeMap<&str, usize> = BTreeMap::new();
        for delivery in deliveries.flatten() {
            ids.entry(&delivery.message_id).or_insert(delivery.call);
        }
        if ids.len() > 1 {
            let description = format!("{key:?} was published once and has {} ids", ids.len());
            let calls = sends.iter().map(|send| send.call).chain(ids.into_values());
            found.push(RuleFinding::new(description, calls));
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::super::story::{self, found};
    use super::check;

    #[test]
    fn a_message_arrives_twice() {
        let (topic, mut queue) = story::published(&["a"]);
        story::delivered(&mut queue, &["a"]);
        story::delivered(&mut queue, &["a"]);
        assert_eq!(found(check, &topic, &queue), [""; 0], "it was not deleted");
        queue.deliveries[1].message_id = "id-again".to_owned();
        assert_eq!(found(check, &topic, &queue).len(), 1);
    }

    #[test]
    fn a_duplicate_arrives() {
        let (mut topic, mut queue) = story::published(&["a", "b"]);
        story::delivered(&mut queue, &["a", "b"]);
        assert_eq!(found(check, &topic, &queue), [""; 0]);
        for send in &mut topic.published.sends {
            send.deduplication = Some("id".to_owned());
        }
        assert_eq!(found(check, &topic, &queue).len(), 1);
    }
}
