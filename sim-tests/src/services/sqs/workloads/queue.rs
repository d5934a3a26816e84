//! A workload's queue, and the calls on it.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use super::WorkloadContext;
use crate::history::CallOutcome;
use crate::services::sqs::SQS;
use crate::services::sqs::facts::COUNTS;
use crate::services::{CallStyle, ClientRequest, WorkloadClient};

/// A queue; clones are the same one.
#[derive(Clone)]
pub struct SimQueue {
    /// What the history calls it.
    pub label: String,
    url: String,
    client: Arc<dyn WorkloadClient>,
}

/// What a FIFO queue is made from: some are for high throughput, so that their groups are spread
/// over partitions.
pub(in crate::services) fn fifo(context: &WorkloadContext, which: &str) -> Value {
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

impl SimQueue {
    /// Creates it, however long that takes. Attributes are texts or numbers.
    pub async fn create(
        context: &WorkloadContext,
        name: &str,
        label: &str,
        attributes: Value,
    ) -> anyhow::Result<SimQueue> {
        let input = json!({"QueueName": name, "Attributes": texts(&attributes)});
        let input = context.with_key("sqs", input);
        loop {
            let creation = request(label, "CreateQueue", input.clone());
            match context.client.call_with(CallStyle::SDK_DEFAULT, creation).await {
                CallOutcome::Done(reply) => {
                    return Ok(SimQueue {
                        label: label.to_owned(),
                        url: reply["QueueUrl"].as_str().unwrap_or_default().to_owned(),
                        client: context.client.clone(),
                    });
                }
                CallOutcome::Rejected(error) => anyhow::bail!("CreateQueue {name}: {error}"),
                CallOutcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
            }
        }
    }

    /// Calls an operation with the queue's URL added to the input.
    pub async fn call(&self, operation: &'static str, input: Value) -> CallOutcome {
        self.call_with(CallStyle::SDK_DEFAULT, operation, input).await
    }

    /// The same in another manner.
    pub async fn call_with(
        &self,
        style: CallStyle,
        operation: &'static str,
        mut input: Value,
    ) -> CallOutcome {
        input["QueueUrl"] = self.url.clone().into();
        let request = request(&self.label, operation, input);
        self.client.call_with(style, request).await
    }

    /// Sets attributes, which are texts or numbers.
    pub async fn set(&self, attributes: Value) -> CallOutcome {
        let input = json!({"Attributes": texts(&attributes)});
        self.call("SetQueueAttributes", input).await
    }

    /// The name that policies and topics know it by.
    pub(in crate::services) async fn arn(&self) -> anyhow::Result<String> {
        loop {
            let input = json!({"AttributeNames": ["QueueArn"]});
            match self.call("GetQueueAttributes", input).await {
                CallOutcome::Done(reply) => {
                    let arn = reply["Attributes"]["QueueArn"].as_str();
                    return Ok(arn.unwrap_or_default().to_owned());
                }
                CallOutcome::Rejected(error) => anyhow::bail!("GetQueueAttributes: {error}"),
                CallOutcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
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

fn request<'a>(label: &'a str, operation: &'static str, input: Value) -> ClientRequest<'a> {
    ClientRequest { service: &SQS, label, operation, input }
}

/// Puts what makes a queue FIFO to its other attributes.
pub(super) fn make_fifo(context: &WorkloadContext, attributes: &mut Value) {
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
