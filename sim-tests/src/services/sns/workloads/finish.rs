//! Ends a workload. It publishes a final message, which every queue gets after all others, and
//! empties the queues once they have it.

use std::time::Duration;

use futures::future::join_all;
use serde_json::{Value, json};

use super::publish::{FOR_ALL, message};
use super::topic::PAUSE;
use super::{SimQueue, SimTopic, WorkloadContext, now};
use crate::history::CallOutcome;
use crate::services::published::text;
use crate::services::sqs::{delete_batch, drain, received};

/// Far longer than a queue takes to catch up once there are no faults any more. Without the last
/// message after that, the rule about missing ones says so.
const TIMEOUT: Duration = Duration::from_secs(200);

/// Waits until the subscribed queues have got everything, and nothing is left in them.
pub(super) async fn finish(
    context: &WorkloadContext,
    topic: &SimTopic,
    fifo: bool,
    queues: &[SimQueue],
) -> anyhow::Result<()> {
    context.phase("publishes the last message");
    let last = last_message(topic, fifo).await?;
    context.phase("waits for the last message");
    join_all(queues.iter().map(|queue| empty(context, queue, &last))).await;
    Ok(())
}

/// Publishes until that is acknowledged, each time another message, and returns its text.
async fn last_message(topic: &SimTopic, fifo: bool) -> anyhow::Result<String> {
    let mut number = 0;
    loop {
        number += 1;
        let last = format!("{}-last{number}", topic.label);
        let mut input = message(&last, FOR_ALL);
        if fifo {
            input["MessageGroupId"] = "last".into();
            input["MessageDeduplicationId"] = last.clone().into();
        }
        match topic.publish("Publish", input).await {
            CallOutcome::Done(_) => return Ok(last),
            CallOutcome::Rejected(error) => anyhow::bail!("Publish {last}: {error}"),
            CallOutcome::Unknown(_) => tokio::time::sleep(PAUSE).await,
        }
    }
}

async fn empty(context: &WorkloadContext, queue: &SimQueue, last: &str) {
    let is_last = |message: &Value| message["Body"].as_str().is_some_and(|body| text(body) == last);
    let until = now() + TIMEOUT;
    while now() < until {
        let input = json!({
            "MaxNumberOfMessages": 10, "WaitTimeSeconds": 5, "MessageSystemAttributeNames": ["All"],
        });
        let messages = received(queue, input).await;
        delete_batch(queue, &messages).await;
        if messages.iter().any(is_last) {
            break;
        }
    }
    drain(context, queue).await;
}
