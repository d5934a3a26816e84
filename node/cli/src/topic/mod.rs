//! `millrace topic`: topics from the command line.

use anyhow::Context;
use clap::Subcommand;
use node_client::api::SNS;
use node_client::{Connection, text};
use raft::env::Env;
use serde_json::json;

use crate::access::Shared;
use crate::manage::{Create, Delete, TOPIC};
use crate::parse::{Content, Outgoing};
use crate::peek::{Selector, Viewer};
use crate::print;

mod inspect;
mod tail;

/// The subcommands of `topic`.
#[derive(Subcommand, Debug)]
pub enum Topic {
    /// List the topics in the region.
    List,
    /// Create a topic (CreateTopic). A name that ends with .fifo makes a FIFO topic.
    Create(Create),
    /// Show a topic's attributes, and the deliveries and trouble of each subscription.
    Show {
        /// The name.
        topic: String,
    },
    /// Publish a message.
    Publish {
        /// The topic's name.
        topic: String,
        /// The message.
        #[command(flatten)]
        message: Outgoing,
    },
    /// Show which subscriptions would get a message, and why. Nothing is published.
    TestFilters {
        /// The topic's name.
        topic: String,
        /// The message.
        #[command(flatten)]
        message: Content,
    },
    /// Show messages in a FIFO topic's archive. For other topics, use `tail`.
    Peek {
        /// The topic's name or ARN.
        topic: String,
        /// How to show messages.
        #[command(flatten)]
        viewer: Viewer,
        /// Which messages to show.
        #[command(flatten)]
        selector: Selector,
    },
    /// Subscribe a queue to a topic, and allow the topic in the queue's policy.
    Subscribe {
        /// The topic's name.
        topic: String,
        /// The queue's name.
        queue: String,
        /// Deliver messages without the JSON envelope.
        #[arg(long)]
        raw: bool,
        /// Deliver only messages that match this filter policy.
        #[arg(long, value_name = "JSON")]
        filter: Option<String>,
    },
    /// Print published messages until interrupted.
    Tail(tail::Tail),
    /// Delete a topic with its subscriptions and its archive.
    Delete(Delete),
}

impl Topic {
    pub(crate) async fn run(&self, env: &Env, shared: &Shared) -> anyhow::Result<()> {
        let client = &mut shared.target.client(env).await?;
        match self {
            Topic::List => {
                let topics = client.list(SNS, "ListTopics", "Topics", ["NextToken"; 2]).await?;
                let names = topics.iter().map(|topic| print::name(text(&topic["TopicArn"])));
                shared.print(&json!(topics), names.map(str::to_owned));
            }
            Topic::Create(flags) => {
                let fifo = flags.name.ends_with(".fifo").then(|| json!({ "FifoTopic": "true" }));
                TOPIC.create(client, shared, flags, json!({ "Attributes": fifo })).await?;
            }
            Topic::Show { topic } => inspect::show(client, shared, topic).await?,
            Topic::Publish { topic, message } => {
                let mut input = message.input("Message");
                input["TopicArn"] = TOPIC.identify(client, topic).await?;
                let published = client.invoke(SNS, "Publish", &input).await?;
                shared.print(&published, [text(&published["MessageId"]).to_owned()]);
            }
            Topic::TestFilters { topic, message } => {
                inspect::test_filters(client, shared, topic, message).await?
            }
            Topic::Peek { topic, viewer, selector } => {
                let peek = selector.of(client.resolve("sns", topic).await?);
                viewer.run(client, shared, peek).await?;
            }
            Topic::Subscribe { topic, queue, raw, filter } => {
                // The two may be in different regions, so each has its own connection.
                let sqs = &mut shared.target.client(env).await?;
                let queue = sqs.resolve("sqs", queue).await?;
                let topic = client.resolve("sns", topic).await?;
                let arn = subscribe(client, &topic, &queue, *raw, filter.as_deref()).await?;
                shared.print(&json!({ "SubscriptionArn": arn }), [arn]);
                if let Err(error) = allow_topic(sqs, &topic, &queue).await {
                    eprintln!(
                        "could not change the queue's policy, so deliveries may fail: {error:#}"
                    );
                }
            }
            Topic::Tail(tail) => tail::run(env, client, shared, tail).await?,
            Topic::Delete(flags) => TOPIC.delete(client, shared, flags).await?,
        }
        Ok(())
    }
}

async fn allow_topic(client: &mut Connection, topic: &str, queue: &str) -> anyhow::Result<()> {
    let url = client.queue_url(queue)?;
    client.allow_topic(topic, &url).await?;
    let asked = json!({ "QueueUrl": url, "AttributeNames": ["KmsMasterKeyId"] });
    let reply = client.ask("GetQueueAttributes", &asked).await?;
    if let Some(key) = reply["Attributes"]["KmsMasterKeyId"].as_str() {
        eprintln!(
            "deliveries fail unless the policy of the queue's key {key} allows \
             kms:GenerateDataKey and kms:Decrypt for sns.amazonaws.com"
        );
    }
    Ok(())
}

/// Subscribes a queue and returns the subscription's ARN.
async fn subscribe(
    client: &mut Connection,
    topic: &str,
    queue: &str,
    raw: bool,
    filter: Option<&str>,
) -> anyhow::Result<String> {
    let mut input = json!({ "TopicArn": topic, "Protocol": "sqs", "Endpoint": queue });
    input["Attributes"]["RawMessageDelivery"] = raw.into();
    if let Some(filter) = filter {
        input["Attributes"]["FilterPolicy"] = filter.into();
    }
    let subscribed = client.invoke(SNS, "Subscribe", &input).await?;
    let arn = subscribed["SubscriptionArn"].as_str();
    Ok(arn.context("Subscribe returned no SubscriptionArn")?.to_owned())
}
