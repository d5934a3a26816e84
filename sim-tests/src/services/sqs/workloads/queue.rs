//! A workload's queue, and the calls on it.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use super::Context;
use crate::history::Outcome;
use crate::services::sqs::SQS;
use crate::services::sqs::facts::COUNTS;
use crate::services::{Client, Manner, Request};

/// A queue; clones are the same one.
#[derive(Clone)]
pub struct Queue {
    /// What the history calls it.
    pub label: String,
    url: String,
    client: Arc<dyn Client>,
}

/// What a FIFO queue is made from: some are for high throughput, so that their groups are spread
/// over partitions.
pub(in crate::services) fn fifo(context: &Context, which: &str) -> Value {
    let mut rng = context.rng.child(&format!("throughput of {which}"));
    if rng.percent(50) {
        return json!({"FifoQueue": "true"});
    }
    json!({
        "FifoQueue": "true",
        "DeduplicationScope": "messageGroup",
        "FifoThroughputLimit": "perMessageGroupId",
    })
}

/// A creation that came to nothing is tried again: the workload cannot do without.
const PAUSE: Duration = Duration::from_millis(300);

impl Queue {
    /// Creates it, however long that takes. Attributes are texts or numbers.
    pub async fn create(
        context: &Context,
        name: &str,
        label: &str,
        attributes: Value,
    ) -> anyhow::Result<Queue> {
        let input = json!({"QueueName": name, "Attributes": texts(&attributes)});
        let input = context.with_key("sqs", input);
        loop {
            let creation = request(label, "CreateQueue", input.clone());
            match context.client.call_so(Manner::PATIENT, creation).await {
                Outcome::Done(reply) => {
                    return Ok(Queue {
                        label: label.to_owned(),
                        url: reply["QueueUrl"].as_str().unwrap_or_default().to_owned(),
                        client: context.client.clone(),
                    });
                }
                Outcome::Rejected(error) => anyhow::bail!("CreateQueue {name}: {error}"),
                Outcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
            }
        }
    }

    /// Calls an operation with the queue's URL added to the input.
    pub async fn call(&self, operation: &'static str, input: Value) -> Outcome {
        self.call_so(Manner::PATIENT, operation, input).await
    }

    /// The same in another manner.
    pub async fn call_so(
        &self,
        manner: Manner,
        operation: &'static str,
        mut input: Value,
    ) -> Outcome {
        input["QueueUrl"] = self.url.clone().into();
        let request = request(&self.label, operation, input);
        self.client.call_so(manner, request).await
    }

    /// Sets attributes, which are texts or numbers.
    pub async fn set(&self, attributes: Value) -> Outcome {
        let input = json!({"Attributes": texts(&attributes)});
        self.call("SetQueueAttributes", input).await
    }

    /// The name that policies and topics know it by.
    pub(in crate::services) async fn arn(&self) -> anyhow::Result<String> {
        loop {
            let input = json!({"AttributeNames": ["QueueArn"]});
            match self.call("GetQueueAttributes", input).await {
                Outcome::Done(reply) => {
                    let arn = reply["Attributes"]["QueueArn"].as_str();
                    return Ok(arn.unwrap_or_default().to_owned());
                }
                Outcome::Rejected(error) => anyhow::bail!("GetQueueAttributes: {error}"),
                Outcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
            }
        }
    }

    /// Whether the queue says that it has no message in any state; None if it does not say.
    pub async fn is_empty(&self) -> Option<bool> {
        let outcome = self.call("GetQueueAttributes", json!({"AttributeNames": COUNTS})).await;
        let attributes = &outcome.done()?["Attributes"];
        Some(COUNTS.iter().all(|name| attributes[*name] == "0"))
    }
}

fn request<'a>(label: &'a str, operation: &'static str, input: Value) -> Request<'a> {
    Request { service: &SQS, label, operation, input }
}

/// Puts what makes a queue FIFO to its other attributes.
pub(super) fn make_fifo(context: &Context, attributes: &mut Value) {
    for (name, value) in fifo(context, "it").as_object().into_iter().flatten() {
        attributes[name] = value.clone();
    }
}

/// SQS takes attributes as texts.
fn texts(attributes: &Value) -> Value {
    let object = attributes.as_object().cloned().unwrap_or_default();
    let text = |value: Value| match value {
        Value::String(text) => text,
        other => other.to_string(),
    };
    object.into_iter().map(|(name, value)| (name, Value::String(text(value)))).collect()
}
