//! A history grouped by topic: the published messages and the subscriptions over time.
//!
//! A topic's messages are facts of the same type as a queue's, so the rules about sending apply to
//! both.

use std::collections::BTreeMap;

use crate::history::{CallHistory, RecordedCall};
use crate::services::published::messages;
use crate::services::sns::SNS;
use crate::services::sqs::facts::{CallResult, QueueHistory, SendFact};

mod subscription;

pub(super) use subscription::SubscriptionFacts;

/// What happened to one topic.
#[derive(Clone, Debug, Default)]
pub(super) struct TopicFacts {
    /// What was published, as if it had been sent to a queue.
    pub(super) published: QueueHistory,
    /// The kinds of messages, by text: filters ask for them.
    pub(super) kinds: BTreeMap<String, String>,
    /// In the order in which they began.
    pub(super) subscriptions: Vec<SubscriptionFacts>,
}

/// What happened, by topic.
pub(super) fn of(history: &CallHistory) -> BTreeMap<String, TopicFacts> {
    let mut all: BTreeMap<String, TopicFacts> = BTreeMap::new();
    for call in history.of(SNS.name) {
        let topic = all.entry(call.resource.label.clone()).or_default();
        topic.published.take(&as_sent(call));
        topic.take(call);
    }
    all
}

/// A call as a queue would have got it.
fn as_sent(call: &RecordedCall) -> RecordedCall {
    let mut call = call.clone();
    let rename = |value: &mut serde_json::Value, from: &str, to: &str| {
        if let Some(members) = value.as_object_mut()
            && let Some(member) = members.remove(from)
        {
            members.insert(to.to_owned(), member);
        }
    };
    call.operation = match call.operation {
        "Publish" => "SendMessage",
        "PublishBatch" => "SendMessageBatch",
        other => other,
    };
    rename(&mut call.input, "Message", "MessageBody");
    rename(&mut call.input, "PublishBatchRequestEntries", "Entries");
    for entry in call.input["Entries"].as_array_mut().into_iter().flatten() {
        rename(entry, "Message", "MessageBody");
    }
    call
}

impl TopicFacts {
    fn take(&mut self, call: &RecordedCall) {
        for message in messages(call) {
            let kind = &message["MessageAttributes"]["kind"]["StringValue"];
            if let (Some(text), Some(kind)) = (message["Message"].as_str(), kind.as_str()) {
                self.kinds.insert(text.to_owned(), kind.to_owned());
            }
        }
        match call.operation {
            "Subscribe" => subscription::begin(&mut self.subscriptions, call),
            "Unsubscribe" | "SetSubscriptionAttributes" => {
                let arn = call.input["SubscriptionArn"].as_str().unwrap_or_default();
                let mut all = self.subscriptions.iter_mut();
                if let Some(subscription) = all.find(|one| one.arn == arn) {
                    subscription.change(call);
                }
            }
            _ => {}
        }
    }

    /// The subscriptions of a queue, by its name.
    pub(super) fn of_queue(&self, name: &str) -> impl Iterator<Item = &SubscriptionFacts> + Clone {
        self.subscriptions.iter().filter(move |one| one.queue == name)
    }

    /// A message's kind.
    pub(super) fn kind(&self, text: &str) -> &str {
        self.kinds.get(text).map_or("", String::as_str)
    }

    /// What was published, by text.
    pub(super) fn sends(&self) -> BTreeMap<&str, &SendFact> {
        let sends = self.published.sends.iter();
        sends.map(|send| (send.body.as_str(), send)).collect()
    }

    /// What was published under one key: see [`SendFact::key`]. Without one it is the text.
    pub(super) fn by_key(&self) -> BTreeMap<&str, Vec<&SendFact>> {
        let mut all: BTreeMap<&str, Vec<&SendFact>> = BTreeMap::new();
        let sends = self.published.sends.iter();
        for send in sends.filter(|send| send.result != CallResult::Rejected) {
            let key = send.key().unwrap_or(&send.body);
            all.entry(key).or_default().push(send);
        }
        all
    }
}
