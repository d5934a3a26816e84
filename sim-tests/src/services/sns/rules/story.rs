//! Short histories written by hand: a topic, and a queue that has always been subscribed. Messages
//! are blue, of one group, and published from 10 ms on.

use std::ops::Range;
use std::time::Duration;

use serde_json::json;

use super::{Rule, RuleAllowance};
use crate::history::{CallOutcome, RecordedCall};
use crate::services::sns::SNS;
use crate::services::sns::facts::{SubscriptionFacts, TopicFacts};
use crate::services::sqs::facts::QueueHistory;
use crate::services::sqs::rules::story;

/// The sentences that a rule finds.
pub(super) fn found(rule: Rule, topic: &TopicFacts, queue: &QueueHistory) -> Vec<String> {
    let found = rule(topic, queue, &RuleAllowance::default()).into_iter();
    found.map(|finding| finding.description).collect()
}

/// Messages with these texts were published, one after the other.
pub(super) fn published(texts: &[&str]) -> (TopicFacts, QueueHistory) {
    let messages: Vec<(&str, &str, u128)> =
        (1..).zip(texts).map(|(sequence, text)| (*text, "group", sequence)).collect();
    let mut topic = TopicFacts {
        published: story::sent(&messages),
        subscriptions: vec![SubscriptionFacts {
            queue: "q".to_owned(),
            there: Some(Duration::ZERO),
            ..SubscriptionFacts::default()
        }],
        ..TopicFacts::default()
    };
    for (number, send) in (1..).zip(&mut topic.published.sends) {
        send.began = Duration::from_millis(10 * number);
        send.ended = send.began;
        topic.kinds.insert(send.body.clone(), "blue".to_owned());
    }
    let queue = QueueHistory { name: "q".to_owned(), ..QueueHistory::default() };
    (topic, queue)
}

/// The queue's next receive brought these.
pub(super) fn delivered(queue: &mut QueueHistory, texts: &[&str]) {
    let from = 1_000 + 10 * queue.deliveries.len() as u64;
    story::delivered(queue, from..from + 5, texts);
    for delivery in &mut queue.deliveries {
        delivery.group = Some("group".to_owned());
    }
}

/// The subscription's filter was set to let these kinds pass.
pub(super) fn filter(topic: &mut TopicFacts, ms: Range<u64>, kinds: &[&str]) {
    topic.subscriptions[0].change(&RecordedCall {
        number: 0,
        client: "c0".to_owned(),
        resource: SNS.resource("t"),
        operation: "SetSubscriptionAttributes",
        began: Duration::from_millis(ms.start),
        ended: Duration::from_millis(ms.end),
        attempts: 1,
        input: json!({
            "AttributeName": "FilterPolicy",
            "AttributeValue": json!({"kind": kinds}).to_string(),
        }),
        outcome: CallOutcome::Done(json!({})),
    });
}
