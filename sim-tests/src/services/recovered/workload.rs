//! A topic with two queues is recovered from a replica that has missed messages.
//!
//! The survivor is isolated while the others accept and deliver messages. Sometimes one queue also
//! unsubscribes and resubscribes meanwhile. Then the operator recovers the topic from the survivor
//! alone.

use std::collections::BTreeSet;
use std::time::Duration;

use node::admin::pb::Group;
use serde_json::{Value, json};

use super::{AFTER, QUEUES, RECOVERED, operator};
use crate::history::CallOutcome;
use crate::now::now;
use crate::services::{CallStyle, ClientRequest, SimService, Workload, WorkloadContext};

pub(super) const RECOVERY: Workload = Workload {
    name: "recovery",
    // Only `Scenario::with_recovery` has it.
    weight: 0,
    end_phase: Duration::from_secs(300),
    run: |context| Box::pin(run(context)),
};

const PAUSE: Duration = Duration::from_millis(300);
/// How long a queue may take to get its messages once the faults have ended.
const TIMEOUT: Duration = Duration::from_secs(60);

struct Story {
    context: WorkloadContext,
    is_fifo: bool,
    name: String,
    arn: Value,
    /// The only node that is called, if any.
    node: Option<u64>,
    published: u64,
}

struct Queue {
    name: String,
    url: Value,
    arn: Value,
}

async fn run(mut context: WorkloadContext) -> anyhow::Result<()> {
    let is_fifo = context.rng.percent(50);
    let mut story = Story {
        name: context.name.clone() + if is_fifo { ".fifo" } else { "" },
        context,
        is_fifo,
        arn: Value::Null,
        node: None,
        published: 0,
    };
    let mut input = json!({"Name": story.name});
    if is_fifo {
        input["Attributes"] = json!({"FifoTopic": "true"});
    }
    let input = story.context.with_key("sns", input);
    story.arn = story.done(&RECOVERED, &story.name, "CreateTopic", input).await?["TopicArn"].take();
    let queues = [story.queue("a").await?, story.queue("b").await?];
    let subscription = story.subscribe(&queues[0]).await?;
    story.subscribe(&queues[1]).await?;

    story.context.phase("recovers the topic");
    let mut group = story.whole().await;
    while group.epoch == 0 {
        story.lose_entries(&group, &queues[0], &subscription).await?;
        group = story.whole().await;
    }
    story.context.phase("publishes after the recovery");
    for queue in &queues {
        // The survivor may have missed the subscription.
        story.subscribe(queue).await?;
    }
    let mut expected = BTreeSet::new();
    while expected.len() < 10 || story.context.is_loading() {
        expected.extend(story.publish(AFTER).await);
        tokio::time::sleep(PAUSE).await;
    }
    for queue in &queues {
        story.receive(queue, expected.clone()).await;
    }
    Ok(())
}

impl Story {
    /// Waits until all nodes answer, and the topic has all its replicas in one epoch. From then on,
    /// no replica of an earlier epoch can acknowledge a message.
    async fn whole(&mut self) -> Group {
        loop {
            // A parked group shows no replicas.
            self.publish("before").await;
            let via_node = self.context.rng.range(1..self.context.setting.nodes + 1);
            if let Some((group, true)) = operator::group(via_node, &self.name).await
                && operator::is_fully_replicated(&group)
            {
                return group;
            }
            tokio::time::sleep(PAUSE).await;
        }
    }

    /// Has one replica miss entries, and tries once to recover the topic from it.
    async fn lose_entries(
        &mut self,
        group: &Group,
        queue: &Queue,
        subscription: &Value,
    ) -> anyhow::Result<()> {
        let nodes = self.context.setting.nodes;
        let survivor = *self.context.rng.pick(&group.replicas);
        let other = survivor % nodes + 1;
        self.context.phase(&format!("cuts off node {survivor}"));
        operator::isolate(survivor, nodes, true);
        self.node = Some(other);
        self.publish("lost").await;
        if self.context.rng.percent(40) {
            let input = json!({"SubscriptionArn": subscription});
            self.call(&RECOVERED, &queue.name, "Unsubscribe", input).await;
            self.subscribe(queue).await?;
        }
        for _ in 0..self.context.rng.range(1..20) {
            self.publish("lost").await;
        }
        tokio::time::sleep(PAUSE).await;
        operator::recover(other, group, survivor).await;
        // The other replicas close before the survivor can catch up with them.
        tokio::time::sleep(PAUSE).await;
        operator::isolate(survivor, nodes, false);
        self.node = None;
        Ok(())
    }

    async fn queue(&self, which: &str) -> anyhow::Result<Queue> {
        let name = format!("{which}-{}", self.name);
        let mut input = json!({"QueueName": name, "Attributes": {"VisibilityTimeout": "5"}});
        if self.is_fifo {
            input["Attributes"]["FifoQueue"] = "true".into();
        }
        let input = self.context.with_key("sqs", input);
        let url = self.done(&QUEUES, &name, "CreateQueue", input).await?["QueueUrl"].take();
        let input = json!({"QueueUrl": url, "AttributeNames": ["QueueArn"]});
        let mut reply = self.done(&QUEUES, &name, "GetQueueAttributes", input).await?;
        let arn = reply["Attributes"]["QueueArn"].take();
        Ok(Queue { name, url, arn })
    }

    /// Returns the subscription's ARN.
    async fn subscribe(&self, queue: &Queue) -> anyhow::Result<Value> {
        let input = json!({
            "TopicArn": self.arn, "Protocol": "sqs", "Endpoint": queue.arn,
            "Attributes": {"RawMessageDelivery": "true"},
        });
        let mut reply = self.done(&RECOVERED, &queue.name, "Subscribe", input).await?;
        Ok(reply["SubscriptionArn"].take())
    }

    /// Returns the message if it was acknowledged.
    async fn publish(&mut self, when: &str) -> Option<String> {
        self.published += 1;
        let body = format!("{when}-{}", self.published);
        let mut input = json!({"TopicArn": self.arn, "Message": body});
        if self.is_fifo {
            input["MessageGroupId"] = "group".into();
            input["MessageDeduplicationId"] = body.clone().into();
        }
        let outcome = self.call(&RECOVERED, &self.name, "Publish", input).await;
        outcome.done().map(|_| body)
    }

    /// Receives until all these messages have come, or it is too late. The rule reports the rest.
    async fn receive(&self, queue: &Queue, mut expected: BTreeSet<String>) {
        let until = now() + TIMEOUT;
        while !expected.is_empty() && now() < until {
            let input =
                json!({"QueueUrl": queue.url, "MaxNumberOfMessages": 10, "WaitTimeSeconds": 5});
            let outcome = self.call(&QUEUES, &queue.name, "ReceiveMessage", input).await;
            let messages = outcome.done().and_then(|reply| reply["Messages"].as_array());
            for message in messages.into_iter().flatten() {
                expected.remove(message["Body"].as_str().unwrap_or_default());
                let handle = &message["ReceiptHandle"];
                let input = json!({"QueueUrl": queue.url, "ReceiptHandle": handle});
                self.call(&QUEUES, &queue.name, "DeleteMessage", input).await;
            }
        }
    }

    /// Retries a call until it succeeds.
    async fn done(
        &self,
        service: &'static SimService,
        label: &str,
        operation: &'static str,
        input: Value,
    ) -> anyhow::Result<Value> {
        loop {
            match self.call(service, label, operation, input.clone()).await {
                CallOutcome::Done(reply) => return Ok(reply),
                CallOutcome::Rejected(error) => anyhow::bail!("{operation} {label}: {error}"),
                CallOutcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
            }
        }
    }

    async fn call(
        &self,
        service: &'static SimService,
        label: &str,
        operation: &'static str,
        input: Value,
    ) -> CallOutcome {
        let style = CallStyle { node: self.node, ..CallStyle::SDK_DEFAULT };
        let request = ClientRequest { service, label, operation, input };
        self.context.client.call_with(style, request).await
    }
}
