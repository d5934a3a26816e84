//! A publisher that publishes singly and in batches. Each message has a kind that filters can
//! match.

use std::time::Duration;

use serde_json::{Value, json};

use super::{RunningWorkload, SimTopic, WorkloadContext, now, pause};
use crate::rng::Rng;

/// What kinds of messages there are.
pub(super) const KINDS: [&str; 3] = ["red", "green", "blue"];
/// The kind of messages that every filter lets pass.
pub(super) const FOR_ALL: &str = "for all";

/// What a publisher does.
#[derive(Clone, Copy, Debug)]
struct Publishing {
    /// FIFO: from how many groups; 0 for a standard topic.
    groups: usize,
    /// So many of a hundred calls are batches.
    batch_percent: u64,
    /// FIFO: so many of a hundred messages have the deduplication id of an earlier one.
    again_percent: u64,
    /// Pause between two calls, at most.
    pause_ms: u64,
}

impl Publishing {
    fn draw(rng: &mut Rng, fifo: bool) -> Publishing {
        Publishing {
            groups: if fifo { 1 + rng.below(4) } else { 0 },
            batch_percent: *rng.pick(&[0, 20, 70]),
            again_percent: *rng.pick(&[0, 10]),
            pause_ms: *rng.pick(&[50, 200, 1_000]),
        }
    }
}

/// The publishers of a topic until then.
pub(super) fn publishers(
    context: &WorkloadContext,
    topic: &SimTopic,
    fifo: bool,
    until: Duration,
) -> Vec<RunningWorkload> {
    let count = 1 + context.rng.child("publishers").below(2);
    let all = (0..count).map(|number| {
        let mut rng = context.rng.child(&format!("publisher {number}"));
        let description = Publishing::draw(&mut rng, fifo);
        let publisher =
            Publisher { name: format!("{}-p{number}", topic.label), description, rng, messages: 0 };
        let topic = topic.clone();
        let run: RunningWorkload = Box::pin(async move {
            publisher.run(&topic, until).await;
            Ok(())
        });
        run
    });
    all.collect()
}

/// A publisher at work. Its message groups are its own, so that the order of its calls is theirs.
struct Publisher {
    name: String,
    description: Publishing,
    rng: Rng,
    messages: u64,
}

impl Publisher {
    async fn run(mut self, topic: &SimTopic, until: Duration) {
        while now() < until {
            if self.rng.percent(self.description.batch_percent) {
                let entries = 0..self.rng.range(1..11);
                let entries: Vec<Value> = entries
                    .map(|id| {
                        let mut entry = self.message();
                        entry["Id"] = id.to_string().into();
                        entry
                    })
                    .collect();
                let input = json!({"PublishBatchRequestEntries": entries});
                topic.publish("PublishBatch", input).await;
            } else {
                let message = self.message();
                topic.publish("Publish", message).await;
            }
            pause(&mut self.rng, self.description.pause_ms).await;
        }
    }

    fn message(&mut self) -> Value {
        self.messages += 1;
        let (text, kind) = (format!("{}-{}", self.name, self.messages), *self.rng.pick(&KINDS));
        let mut message = message(&text, kind);
        if self.description.groups > 0 {
            let again = self.rng.percent(self.description.again_percent);
            let id = if again { self.rng.range(1..self.messages + 1) } else { self.messages };
            message["MessageDeduplicationId"] = format!("{}-{id}", self.name).into();
            let group = format!("{}-g{}", self.name, self.rng.below(self.description.groups));
            message["MessageGroupId"] = group.into();
        }
        message
    }
}

/// A message of a kind.
pub(super) fn message(text: &str, kind: &str) -> Value {
    let kind = json!({"DataType": "String", "StringValue": kind});
    json!({"Message": text, "MessageAttributes": {"kind": kind}})
}

/// The filter policy that lets these kinds pass.
pub(super) fn filter(kinds: &[&str]) -> String {
    let kinds = kinds.iter().chain([&FOR_ALL]);
    json!({"kind": kinds.collect::<Vec<_>>()}).to_string()
}
