//! A workload's topic, and the calls on it.

use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use super::{SimQueue, WorkloadContext};
use crate::history::CallOutcome;
use crate::services::sns::SNS;
use crate::services::{CallStyle, ClientRequest, WorkloadClient};

/// A topic; clones are the same one.
#[derive(Clone)]
pub(super) struct SimTopic {
    /// What the history calls it.
    pub(super) label: String,
    arn: String,
    client: Arc<dyn WorkloadClient>,
}

/// A call that came to nothing is made again: the workload cannot do without.
pub(super) const PAUSE: Duration = Duration::from_millis(300);

impl SimTopic {
    /// Creates it, however long that takes.
    pub(super) async fn create(context: &WorkloadContext, fifo: bool) -> anyhow::Result<SimTopic> {
        let mut topic = SimTopic {
            label: context.name.clone(),
            arn: String::new(),
            client: context.client.clone(),
        };
        let input = if fifo {
            json!({
                "Name": format!("{}.fifo", topic.label),
                "Attributes": {"FifoTopic": "true"},
            })
        } else {
            json!({"Name": topic.label})
        };
        let input = context.with_key("sns", input);
        loop {
            if let Some(reply) = topic.done_once("CreateTopic", input.clone()).await? {
                topic.arn = text(&reply["TopicArn"]);
                return Ok(topic);
            }
        }
    }

    /// Publishes, with the topic added to the input.
    pub(super) async fn publish(&self, operation: &'static str, mut input: Value) -> CallOutcome {
        input["TopicArn"] = self.arn.clone().into();
        self.call(operation, input).await
    }

    /// Subscribes a queue with these attributes, and returns the subscription's ARN.
    pub(super) async fn subscribe(
        &self,
        queue: &SimQueue,
        attributes: Value,
    ) -> anyhow::Result<String> {
        let input = json!({
            "TopicArn": self.arn,
            "Protocol": "sqs",
            "Endpoint": queue.arn().await?,
            "Attributes": attributes,
        });
        let reply = self.done("Subscribe", input).await?;
        Ok(text(&reply["SubscriptionArn"]))
    }

    /// Calls an operation until it is done.
    pub(super) async fn done(
        &self,
        operation: &'static str,
        input: Value,
    ) -> anyhow::Result<Value> {
        loop {
            if let Some(reply) = self.done_once(operation, input.clone()).await? {
                return Ok(reply);
            }
        }
    }

    /// The reply, or nothing after a pause if nobody knows what became of the call.
    async fn done_once(
        &self,
        operation: &'static str,
        input: Value,
    ) -> anyhow::Result<Option<Value>> {
        match self.call(operation, input).await {
            CallOutcome::Done(reply) => Ok(Some(reply)),
            CallOutcome::Rejected(error) => anyhow::bail!("{operation} {}: {error}", self.label),
            CallOutcome::Unknown(_) => {
                tokio::time::sleep(PAUSE).await;
                Ok(None)
            }
        }
    }

    async fn call(&self, operation: &'static str, input: Value) -> CallOutcome {
        let request = ClientRequest { service: &SNS, label: &self.label, operation, input };
        self.client.call_with(CallStyle::SDK_DEFAULT, request).await
    }
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
