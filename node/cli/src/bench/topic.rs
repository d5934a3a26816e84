//! Benchmark workloads for an SNS topic.

use std::time::Duration;

use anyhow::{Context, anyhow};
use node_client::ApiConnection;
use raft::env::Env;
use serde_json::json;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::BenchFlags;
use super::measures::BenchMeasurements;
use super::work::{BenchWorker, all_entries_succeeded};

/// The pause between two counts of the queues' messages.
const COUNT_PAUSE: Duration = Duration::from_millis(50);
/// How long deliveries may make no progress. AWS's counts lag by up to a minute.
const STALL_MAX: Duration = Duration::from_secs(90);
const COUNT: &str = "ApproximateNumberOfMessages";

/// Creates a topic and returns its ARN.
pub(super) async fn create(env: &Env, flags: &BenchFlags, run: &str) -> anyhow::Result<String> {
    let name = flags.name(run);
    let mut members = vec![("Name", name.as_str())];
    let fifo = flags.fifo.then_some(("FifoTopic", "true"));
    let key = flags.kms_key.as_deref().map(|key| ("KmsMasterKeyId", key));
    let entries = [
        ("Attributes.entry.1.key", "Attributes.entry.1.value"),
        ("Attributes.entry.2.key", "Attributes.entry.2.value"),
    ];
    for ((name, value), entry) in fifo.into_iter().chain(key).zip(entries) {
        members.extend([(entry.0, name), (entry.1, value)]);
    }
    let mut connection = flags.target.connect(env).await?;
    let created = connection.notify("CreateTopic", &members).await?;
    let arn = created["TopicArn"].as_str();
    Ok(arn.context("CreateTopic returned no TopicArn")?.to_owned())
}

/// Subscribes the queues with these URLs.
pub(super) async fn subscribe(
    env: &Env,
    flags: &BenchFlags,
    topic: &str,
    queues: &[String],
) -> anyhow::Result<()> {
    let mut connection = flags.target.connect(env).await?;
    for queue in queues {
        let arn = connection.allow_topic(topic, queue).await?;
        let members = [("TopicArn", topic), ("Protocol", "sqs"), ("Endpoint", &arn)];
        connection.notify("Subscribe", &members).await?;
    }
    Ok(())
}

/// Waits until each queue has the messages that `measures` counts as published. After a stall or
/// `stop`, it counts only those that all queues have.
pub(super) async fn wait_for_deliveries(
    env: &Env,
    flags: &BenchFlags,
    queues: &[String],
    measures: &mut BenchMeasurements,
    stop: &CancellationToken,
) -> anyhow::Result<()> {
    let mut connection = flags.target.connect(env).await?;
    let (mut delivered, mut progressed) = (0, Instant::now());
    loop {
        let mut least = measures.messages;
        for queue in queues {
            let input = json!({ "QueueUrl": queue, "AttributeNames": [COUNT] });
            let answer = connection.call_sqs("GetQueueAttributes", &input).await?;
            let count = answer["Attributes"][COUNT].as_str();
            least = least.min(count.context("GetQueueAttributes returned no count")?.parse()?);
        }
        if least > delivered {
            (delivered, progressed) = (least, Instant::now());
        }
        let has_stalled = progressed.elapsed() > STALL_MAX;
        if has_stalled {
            measures.failed(&anyhow!("{} messages were not delivered", measures.messages - least));
        }
        if least == measures.messages || has_stalled || stop.is_cancelled() {
            measures.messages = least;
            return Ok(());
        }
        tokio::time::sleep(COUNT_PAUSE).await;
    }
}

pub(super) async fn delete(env: &Env, flags: &BenchFlags, topic: &str) {
    let deleted = async {
        let mut connection = flags.target.connect(env).await?;
        connection.notify("DeleteTopic", &[("TopicArn", topic)]).await
    };
    if let Err(error) = deleted.await {
        eprintln!("could not delete the topic {topic}: {error:#}");
    }
}

impl BenchWorker {
    /// Publishes messages, and returns their number.
    pub(super) async fn publish(&mut self, connection: &mut ApiConnection) -> anyhow::Result<u64> {
        let mut members = vec![("TopicArn".to_owned(), self.queue.clone())];
        let is_batch = self.flags.batch > 1;
        for number in 1..=self.flags.batch {
            let mut entry = String::new();
            if is_batch {
                entry = format!("PublishBatchRequestEntries.member.{number}.");
                members.push((format!("{entry}Id"), number.to_string()));
            }
            members.push((format!("{entry}Message"), self.body.clone()));
            let ids = self.fifo_ids().into_iter().flatten();
            members.extend(ids.map(|(name, id)| (format!("{entry}{name}"), id)));
        }
        let members = members.iter().map(|(name, value)| (&name[..], &value[..]));
        let operation = if is_batch { "PublishBatch" } else { "Publish" };
        let started_at = Instant::now();
        let answer = connection.notify(operation, &members.collect::<Vec<_>>()).await?;
        self.measures.called(operation, started_at.elapsed());
        all_entries_succeeded(&answer)?;
        Ok(self.flags.batch as u64)
    }
}
