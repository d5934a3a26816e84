//! `millrace topic`: topics from the command line, over the API that all clients use.

use anyhow::Context;
use api_wire::arn::Arn;
use clap::{Args, Subcommand};
use raft::env::Env;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use super::client::{Connection, Target, text};

mod tail;

/// Flags of `topic`.
#[derive(Args, Debug)]
pub struct Topic {
    /// The endpoint to call.
    #[command(flatten)]
    pub target: Target,
    /// The subcommand.
    #[command(subcommand)]
    pub command: Command,
}

/// The subcommands of `topic`.
#[derive(Subcommand, Debug)]
pub enum Command {
    /// List the topics in the region.
    List,
    /// Show a topic's attributes and subscriptions.
    Show {
        /// The name.
        topic: String,
    },
    /// Publish a message.
    Publish {
        /// The topic's name.
        topic: String,
        /// The message.
        message: String,
        /// A string attribute, as NAME=VALUE. Can be repeated.
        #[arg(long = "attribute", value_name = "NAME=VALUE")]
        attributes: Vec<String>,
        /// The message group id, which FIFO topics require.
        #[arg(long)]
        group: Option<String>,
        /// The deduplication id, for FIFO topics without content-based deduplication.
        #[arg(long)]
        deduplication_id: Option<String>,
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
}

/// Runs the subcommand.
///
/// # Errors
/// If a call fails, with the cluster's response.
pub async fn run(env: &Env, topic: &Topic, stop: CancellationToken) -> anyhow::Result<()> {
    let mut connection = topic.target.client(env).await?;
    let mut client = Client {
        account: text(&connection.identity().await?["Account"]).to_owned(),
        connection,
        target: topic.target.clone(),
    };
    match &topic.command {
        Command::List => client.list().await,
        Command::Show { topic } => client.show(topic).await,
        Command::Publish {
            topic,
            message,
            attributes,
            group,
            deduplication_id,
        } => {
            let ids = [
                ("MessageGroupId", group.as_deref()),
                ("MessageDeduplicationId", deduplication_id.as_deref()),
            ];
            client.publish(topic, message, attributes, ids).await
        }
        Command::Subscribe {
            topic,
            queue,
            raw,
            filter,
        } => {
            let arn = client.subscribe(topic, queue, *raw, filter.as_deref()).await?;
            println!("{arn}");
            if let Err(error) = client.allow_topic(topic, queue).await {
                eprintln!("could not change the queue's policy, so deliveries may fail: {error:#}");
            }
            Ok(())
        }
        Command::Tail(tail) => tail::run(env, &mut client, tail, stop).await,
    }
}

/// A connection, and the context for expanding short names.
struct Client {
    account: String,
    connection: Connection,
    target: Target,
}

impl Client {
    async fn call(&mut self, operation: &str, members: &[(&str, &str)]) -> anyhow::Result<Value> {
        self.connection.notify(operation, members).await
    }

    fn arn(&self, service: &str, name: &str) -> String {
        Arn::new(service, self.connection.region(), &self.account, name).to_string()
    }

    /// All pages of a list.
    async fn pages(
        &mut self,
        operation: &str,
        list: &str,
        of: &[(&str, &str)],
    ) -> anyhow::Result<Vec<Value>> {
        let (mut items, mut token) = (Vec::new(), String::new());
        loop {
            let members = [of, &[("NextToken", token.as_str())]].concat();
            let mut page = self.call(operation, &members).await?;
            if let Value::Array(more) = page[list].take() {
                items.extend(more);
            }
            match page["NextToken"].as_str() {
                Some(next) => token = next.to_owned(),
                None => return Ok(items),
            }
        }
    }

    async fn list(&mut self) -> anyhow::Result<()> {
        for topic in self.pages("ListTopics", "Topics", &[]).await? {
            let arn = topic["TopicArn"].as_str().unwrap_or_default();
            println!("{}", arn.rsplit(':').next().unwrap_or_default());
        }
        Ok(())
    }

    async fn show(&mut self, topic: &str) -> anyhow::Result<()> {
        let arn = self.arn("sns", topic);
        let of = [("TopicArn", arn.as_str())];
        let shown = self.call("GetTopicAttributes", &of).await?;
        // The query protocol writes a map as a list of pairs.
        for pair in shown["Attributes"].as_array().into_iter().flatten() {
            let [name, value] =
                ["key", "value"].map(|part| pair[part].as_str().unwrap_or_default());
            println!("{name}: {value}");
        }
        let list = self.pages("ListSubscriptionsByTopic", "Subscriptions", &of);
        println!("Subscriptions:");
        for subscription in list.await? {
            let text = |name: &str| subscription[name].as_str().unwrap_or_default().to_owned();
            let [protocol, endpoint] = ["Protocol", "Endpoint"].map(text);
            let warning = match protocol == "sqs" && !self.has_queue(&endpoint).await? {
                true => ": the queue does not exist, or you may not see it",
                false => "",
            };
            println!("  {protocol} {endpoint} ({}){warning}", text("SubscriptionArn"));
        }
        Ok(())
    }

    async fn has_queue(&mut self, arn: &str) -> anyhow::Result<bool> {
        let [_, _, _, region, account, name] = arn.split(':').collect::<Vec<_>>()[..] else {
            return Ok(false);
        };
        self.connection.has_queue(region, account, name).await
    }

    async fn publish(
        &mut self,
        topic: &str,
        message: &str,
        attributes: &[String],
        ids: [(&'static str, Option<&str>); 2],
    ) -> anyhow::Result<()> {
        let arn = self.arn("sns", topic);
        let mut members = vec![
            ("TopicArn".to_owned(), arn.as_str()),
            ("Message".to_owned(), message),
        ];
        for (number, attribute) in (1..).zip(attributes) {
            let (name, value) = attribute.split_once('=').context("expected NAME=VALUE")?;
            let entry = format!("MessageAttributes.entry.{number}");
            members.push((format!("{entry}.Name"), name));
            members.push((format!("{entry}.Value.DataType"), "String"));
            members.push((format!("{entry}.Value.StringValue"), value));
        }
        let ids = ids
            .into_iter()
            .filter_map(|(name, id)| Some((name.to_owned(), id?)));
        members.extend(ids);
        let members: Vec<(&str, &str)> = members
            .iter()
            .map(|(name, value)| (name.as_str(), *value))
            .collect();
        let published = self.call("Publish", &members).await?;
        println!("{}", published["MessageId"].as_str().unwrap_or_default());
        Ok(())
    }

    async fn allow_topic(&mut self, topic: &str, queue: &str) -> anyhow::Result<()> {
        let (topic, name) = (self.arn("sns", topic), json!({ "QueueName": queue }));
        let found = self.connection.ask("GetQueueUrl", &name).await?;
        self.connection
            .allow_topic(&topic, text(&found["QueueUrl"]))
            .await?;
        let asked = json!({ "QueueUrl": found["QueueUrl"], "AttributeNames": ["KmsMasterKeyId"] });
        let reply = self.connection.ask("GetQueueAttributes", &asked).await?;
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
        &mut self,
        topic: &str,
        queue: &str,
        raw: bool,
        filter: Option<&str>,
    ) -> anyhow::Result<String> {
        let (topic, queue) = (self.arn("sns", topic), self.arn("sqs", queue));
        let mut members = vec![
            ("TopicArn", topic.as_str()),
            ("Protocol", "sqs"),
            ("Endpoint", queue.as_str()),
            ("Attributes.entry.1.key", "RawMessageDelivery"),
            ("Attributes.entry.1.value", if raw { "true" } else { "false" }),
        ];
        if let Some(filter) = filter {
            members.push(("Attributes.entry.2.key", "FilterPolicy"));
            members.push(("Attributes.entry.2.value", filter));
        }
        let subscribed = self.call("Subscribe", &members).await?;
        let arn = subscribed["SubscriptionArn"].as_str();
        Ok(arn.context("Subscribe returned no SubscriptionArn")?.to_owned())
    }
}
