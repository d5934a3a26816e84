//! `millrace topic tail`: prints the messages published to a topic. It subscribes a temporary
//! queue, and deletes the queue at the end.

use anyhow::Context;
use clap::Args;
use raft::env::Env;
use serde_json::json;
use tokio_util::sync::CancellationToken;

use super::Client;

/// How long a receive waits for messages.
const WAIT_SECONDS: u64 = 20;
/// The minimum retention, in case this command fails to delete its queue.
const RETENTION_SECONDS: &str = "60";

/// Flags of `tail`.
#[derive(Args, Debug)]
pub struct Tail {
    /// The topic's name.
    pub topic: String,
    /// Print only messages that match this filter policy.
    #[arg(long, value_name = "JSON")]
    pub filter: Option<String>,
    /// Stop after this many messages.
    #[arg(long)]
    pub count: Option<usize>,
}

pub(super) async fn run(
    env: &Env,
    client: &mut Client,
    tail: &Tail,
    stop: CancellationToken,
) -> anyhow::Result<()> {
    // FIFO topics deliver to standard queues, too.
    let queue = format!("millrace-tail-{:016x}", env.random.next_u64());
    let attributes = json!({ "MessageRetentionPeriod": RETENTION_SECONDS });
    let create = json!({ "QueueName": queue, "Attributes": attributes });
    let created = client.connection.ask("CreateQueue", &create).await?;
    let url = created["QueueUrl"]
        .as_str()
        .context("CreateQueue returned no QueueUrl")?;
    let subscribed = async {
        client.allow_topic(&tail.topic, &queue).await?;
        client
            .subscribe(&tail.topic, &queue, true, tail.filter.as_deref())
            .await
    };
    let subscribed = subscribed.await;
    let mut printed = Ok(());
    if subscribed.is_ok() {
        let print = print(client, url, tail.count);
        if let Some(ended) = stop.run_until_cancelled(print).await {
            printed = ended;
        }
        // An interrupted call still occupies the old connection.
        client.connection = client.target.client(env).await?;
    }
    if let Ok(subscription) = &subscribed {
        let subscription = [("SubscriptionArn", subscription.as_str())];
        client.call("Unsubscribe", &subscription).await?;
    }
    client
        .connection
        .ask("DeleteQueue", &json!({ "QueueUrl": url }))
        .await?;
    subscribed?;
    printed
}

async fn print(client: &mut Client, url: &str, count: Option<usize>) -> anyhow::Result<()> {
    let mut left = count.unwrap_or(usize::MAX);
    while left > 0 {
        let receive = json!({
            "QueueUrl": url,
            "MaxNumberOfMessages": left.min(10),
            "WaitTimeSeconds": WAIT_SECONDS,
        });
        let received = client.connection.ask("ReceiveMessage", &receive).await?;
        let messages = received["Messages"].as_array().cloned().unwrap_or_default();
        for message in &messages {
            println!("{}", message["Body"].as_str().unwrap_or_default());
            let delete = json!({ "QueueUrl": url, "ReceiptHandle": message["ReceiptHandle"] });
            client.connection.ask("DeleteMessage", &delete).await?;
        }
        left -= messages.len();
    }
    Ok(())
}
