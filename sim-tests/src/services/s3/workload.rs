//! Uploads objects whose events go to one queue, half of them through a topic.

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};

use super::rule::{LAST_CALL, events};
use super::{S3, create_bucket, done, objects, text};
use crate::history::CallOutcome;
use crate::now::now;
use crate::services::sns::SNS;
use crate::services::sqs::SQS;
use crate::services::{CallStyle, ClientRequest, SimService, Workload, WorkloadContext, pause};

/// It runs only if the scenario asks for it.
pub(super) const UPLOADS: Workload = Workload {
    name: "uploads",
    weight: 0,
    end_phase: Duration::from_secs(300),
    run: |context| Box::pin(upload(context)),
};

/// Calls to these are recorded as S3's. The rules of SQS and SNS know no messages from buckets.
const QUEUES: SimService = SimService { wire: SQS.wire, ..S3 };
const TOPICS: SimService = SimService { wire: SNS.wire, ..S3 };

/// Far longer than intents take to be settled once there are no faults.
const TIMEOUT: Duration = Duration::from_secs(120);

async fn upload(mut context: WorkloadContext) -> anyhow::Result<()> {
    let bucket = context.name.clone();
    if !create_bucket(&context, &context.name).await? {
        return Ok(());
    }
    let queue = configure(&context).await?;
    // An object's size identifies its write.
    let (mut size, mut awaited) = (0, BTreeSet::new());
    while context.is_loading() {
        size += 1;
        let prefix = *context.rng.pick(&["queue", "topic"]);
        // A write that is not retried leaves an object for which only its intent can speak.
        let (name, attempts) = *context.rng.pick(&[(0, 6), (size, 1)]);
        let request = ClientRequest {
            service: &S3,
            label: &bucket,
            operation: "PutObject",
            input: json!({"Path": format!("{bucket}/{prefix}/{name}"), "Body": "x".repeat(size)}),
        };
        match context
            .client
            .call_with(CallStyle { attempts, ..CallStyle::SDK_DEFAULT }, request)
            .await
        {
            CallOutcome::Done(_) => _ = awaited.insert(size),
            CallOutcome::Rejected(error) => anyhow::bail!("PutObject: {error}"),
            CallOutcome::Unknown(_) => {}
        }
        pause(&mut context.rng, 100).await;
    }
    context.phase("waits for events");
    awaited.extend(objects(&context, &bucket).await?.values().map(String::len));
    let until = now() + TIMEOUT;
    while now() < until {
        let input = json!({"QueueUrl": queue, "MaxNumberOfMessages": 10, "WaitTimeSeconds": 3});
        let reply = done(&context, &QUEUES, "ReceiveMessage", input).await?;
        if awaited.is_empty() && events(&reply).next().is_none() {
            break;
        }
        events(&reply).for_each(|event| _ = awaited.remove(&event.size));
    }
    done(&context, &QUEUES, LAST_CALL, json!({"QueueUrl": queue})).await.map(drop)
}

/// Creates the topic, the queue and the rules. Returns the queue's URL.
async fn configure(context: &WorkloadContext) -> anyhow::Result<Value> {
    let name = &context.name;
    let input = json!({"QueueName": name, "Attributes": {"VisibilityTimeout": "60"}});
    let created = done(context, &QUEUES, "CreateQueue", context.with_key("sqs", input)).await?;
    let input = context.with_key("sns", json!({"Name": name}));
    let topic = done(context, &TOPICS, "CreateTopic", input).await?;
    let topic = text(&topic["TopicArn"]);
    let queue = topic.replace(":sns:", ":sqs:");
    let input = json!({"TopicArn": topic, "Protocol": "sqs", "Endpoint": queue});
    done(context, &TOPICS, "Subscribe", input).await?;
    let rules = [("Queue", queue.as_str()), ("Topic", topic)].map(|(kind, arn)| {
        format!(
            "<{kind}Configuration><{kind}>{arn}</{kind}><Event>s3:ObjectCreated:*</Event><Filter>\
             <S3Key><FilterRule><Name>prefix</Name><Value>{}</Value></FilterRule></S3Key></Filter>\
             </{kind}Configuration>",
            kind.to_lowercase()
        )
    });
    let body = format!("<NotificationConfiguration>{}</NotificationConfiguration>", rules.concat());
    let input = json!({"Path": format!("{name}?notification"), "Body": body});
    done(context, &S3, "PutBucketNotificationConfiguration", input).await?;
    Ok(created["QueueUrl"].clone())
}
