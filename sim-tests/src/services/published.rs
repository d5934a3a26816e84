//! The facts about published messages that the queue rules need.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::history::{CallHistory, RecordedCall};

/// The name of the service that has topics.
pub(super) const TOPICS: &str = "sns";

/// The texts that a queue may get from topics, by the queue's name: all that was ever published to
/// a topic to which it was ever subscribed.
pub(super) fn texts(history: &CallHistory) -> BTreeMap<String, BTreeSet<String>> {
    let mut topics: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    let calls = || {
        let calls = history.of(TOPICS);
        calls.filter_map(|call| Some((call, call.input["TopicArn"].as_str()?)))
    };
    for (call, topic) in calls() {
        let texts = messages(call).filter_map(|message| message["Message"].as_str());
        topics.entry(topic).or_default().extend(texts);
    }
    let mut queues: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for (call, topic) in calls().filter(|(call, _)| call.operation == "Subscribe") {
        let texts = topics[topic].iter().map(|text| (*text).to_owned());
        queues.entry(endpoint(call)).or_default().extend(texts);
    }
    queues
}

/// The messages that a call publishes.
pub(super) fn messages(call: &RecordedCall) -> impl Iterator<Item = &Value> {
    let single = (call.operation == "Publish").then_some(&call.input);
    let batch = call.input["PublishBatchRequestEntries"].as_array();
    single.into_iter().chain(batch.into_iter().flatten())
}

/// The name of the queue that a call subscribes.
pub(super) fn endpoint(call: &RecordedCall) -> String {
    let arn = call.input["Endpoint"].as_str().unwrap_or_default();
    arn.rsplit(':').next().unwrap_or_default().to_owned()
}

/// A message's text as it was sent or published: what comes from a topic may have an envelope.
pub(super) fn text(body: &str) -> String {
    let envelope = || serde_json::from_str::<Value>(body).ok();
    let envelope = body.starts_with('{').then(envelope).flatten();
    let envelope = envelope.filter(|envelope| envelope["Type"] == "Notification");
    let text = envelope.as_ref().and_then(|envelope| envelope["Message"].as_str());
    text.unwrap_or(body).to_owned()
}

#[cfg(test)]
mod tests {
    use super::text;

    #[test]
    fn an_envelope_is_opened() {
        assert_eq!(text("a"), "a");
        assert_eq!(text(r#"{"Type": "Notification", "Message": "a"}"#), "a");
        assert_eq!(text(r#"{"Message": "a"}"#), r#"{"Message": "a"}"#);
    }
}
