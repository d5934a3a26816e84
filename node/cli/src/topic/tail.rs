//! `millrace topic tail`: prints the messages published to a topic. It subscribes a temporary
//! queue, and deletes the queue at the end. If the process is killed, a later `tail` does that.

use clap::Args;
use node_client::api::SNS;
use node_client::exit::ExitKind;
use node_client::{ApiConnection, text};
use raft::env::Env;
use serde_json::json;

use crate::access::{SharedAccessFlags, items};

/// How long a receive waits for messages.
const WAIT_SECONDS: u64 = 20;
/// The minimum retention, in case this command fails to delete its queue.
const RETENTION_SECONDS: &str = "60";
const PREFIX: &str = "millrace-tail-";
/// The tags that say when a queue counts as abandoned, and what its subscription is.
const EXPIRY_TAG: &str = "millrace:tail-expiry";
const SUBSCRIPTION_TAG: &str = "millrace:tail-subscription";
const LEASE_MS: u64 = 15 * 60_000;

/// Flags of `tail`.
#[derive(Args, Debug)]
pub struct TopicTailFlags {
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
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    tail: &TopicTailFlags,
) -> anyhow::Result<()> {
    let topic = client.resolve("sns", &tail.topic).await?;
    // The caller may lack the rights for this, and for tags. Neither is needed to print messages.
    drop(remove_abandoned(env, client).await);
    let stop = node_client::stop_on_signal()?;
    // FIFO topics deliver to standard queues, too.
    let queue = format!("{PREFIX}{:016x}", env.random.next_u64());
    let attributes = json!({ "MessageRetentionPeriod": RETENTION_SECONDS });
    let create = json!({ "QueueName": queue, "Attributes": attributes });
    let created = client.call_sqs("CreateQueue", &create).await?;
    let (url, mut subscription) = (text(&created["QueueUrl"]), None);
    let printed = async {
        let queue = client.allow_topic(&topic, url).await?;
        let mut attributes = json!({ "RawMessageDelivery": true });
        if let Some(filter) = &tail.filter {
            attributes["FilterPolicy"] = json!(filter);
        }
        let arn = super::subscribe::subscribe(client, &topic, "sqs", &queue, attributes).await?;
        let print = print(env, client, shared, url, subscription.insert(arn), tail.count);
        stop.run_until_cancelled(print).await.unwrap_or(Ok(()))
    };
    let printed = printed.await;
    // An interrupted call still occupies the old connection.
    let client = &mut shared.target.client(env).await?;
    client.resolve("sns", &topic).await?;
    printed.and(remove(client, url, subscription.as_deref()).await)
}

async fn print(
    env: &Env,
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    url: &str,
    subscription: &str,
    count: Option<usize>,
) -> anyhow::Result<()> {
    let (mut left, mut expiry_ms) = (count.unwrap_or(usize::MAX), 0);
    while left > 0 {
        if env.clock.now().0 + LEASE_MS / 2 > expiry_ms {
            expiry_ms = env.clock.now().0 + LEASE_MS;
            let tags = json!({ EXPIRY_TAG: expiry_ms.to_string(), SUBSCRIPTION_TAG: subscription });
            drop(client.call_sqs("TagQueue", &json!({ "QueueUrl": url, "Tags": tags })).await);
        }
        let receive = json!({
            "QueueUrl": url,
            "MaxNumberOfMessages": left.min(10),
            "WaitTimeSeconds": WAIT_SECONDS,
            "MessageAttributeNames": ["All"],
        });
        for message in items(&client.call_sqs("ReceiveMessage", &receive).await?["Messages"]) {
            let is_open = shared.print_item(message, text(&message["Body"]));
            anyhow::ensure!(is_open, ExitKind::ClosedPipe.with_message("cannot write the output"));
            let delete = json!({ "QueueUrl": url, "ReceiptHandle": message["ReceiptHandle"] });
            client.call_sqs("DeleteMessage", &delete).await?;
            left = left.saturating_sub(1);
        }
    }
    Ok(())
}

async fn remove_abandoned(env: &Env, client: &mut ApiConnection) -> anyhow::Result<()> {
    let listed = client.call_sqs("ListQueues", &json!({ "QueueNamePrefix": PREFIX })).await?;
    for url in items(&listed["QueueUrls"]) {
        let tags = &client.call_sqs("ListQueueTags", &json!({ "QueueUrl": url })).await?["Tags"];
        if text(&tags[EXPIRY_TAG]).parse().is_ok_and(|ms: u64| ms < env.clock.now().0) {
            // Someone else may have written the tag, so the subscription must be this queue's.
            let input = json!({ "SubscriptionArn": tags[SUBSCRIPTION_TAG] });
            let found = client.invoke(SNS, "GetSubscriptionAttributes", &input).await;
            let is_own = items(&found.unwrap_or_default()["Attributes"]).any(|pair| {
                let name = text(&pair["value"]).rsplit(':').next();
                pair["key"] == "Endpoint" && name == text(url).rsplit('/').next()
            });
            remove(client, text(url), tags[SUBSCRIPTION_TAG].as_str().filter(|_| is_own)).await?;
        }
    }
    Ok(())
}

async fn remove(
    client: &mut ApiConnection,
    url: &str,
    subscription: Option<&str>,
) -> anyhow::Result<()> {
    let unsubscribed = match subscription {
        Some(arn) => client.notify("Unsubscribe", &[("SubscriptionArn", arn)]).await.map(drop),
        None => Ok(()),
    };
    client.call_sqs("DeleteQueue", &json!({ "QueueUrl": url })).await?;
    unsubscribed
}
