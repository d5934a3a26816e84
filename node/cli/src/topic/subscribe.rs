//! `millrace topic subscribe`.

use anyhow::{Context, ensure};
use api_wire::arn::Arn;
use clap::Args;
use http::Request;
use node_client::api::SNS;
use node_client::exit::usage;
use node_client::{ApiConnection, has_code, text};
use raft::env::Env;
use ring::digest::{SHA256, digest};
use serde_json::{Value, json};

use crate::access::{SharedAccessFlags, role_arn};
use crate::{function, parse};

const PROTOCOLS: [&str; 9] =
    ["sqs", "lambda", "firehose", "http", "https", "email", "email-json", "sms", "application"];

/// Flags of `subscribe`.
#[derive(Args, Debug)]
pub struct SubscribeFlags {
    /// The topic's name or ARN.
    topic: String,
    /// A queue's name, an ARN, a URL, an email address, or a phone number such as +15550100.
    subscriber: String,
    /// The protocol. With lambda or firehose, the subscriber may be a name [default: what the
    /// subscriber looks like].
    #[arg(long, value_parser = PROTOCOLS)]
    protocol: Option<String>,
    /// Deliver messages without the JSON envelope.
    #[arg(long)]
    raw: bool,
    /// Deliver only messages that match this filter policy.
    #[arg(long, value_name = "JSON")]
    filter: Option<String>,
    /// The name or ARN of the role that puts into a delivery stream.
    #[arg(long)]
    role: Option<String>,
    /// Any attribute of a subscription, such as FilterPolicyScope=MessageBody. Can be repeated.
    #[arg(long = "attribute", value_name = "NAME=VALUE", value_parser = parse::pair)]
    attributes: Vec<(String, String)>,
}

impl SubscribeFlags {
    pub(super) async fn run(
        &self,
        env: &Env,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
    ) -> anyhow::Result<()> {
        let protocol = self.protocol.as_deref().unwrap_or(protocol_of(&self.subscriber));
        let has_role = protocol != "firehose" || self.role.is_some();
        ensure!(has_role, usage("a delivery stream needs a --role that may put records into it"));
        // The two may be in different regions, so each has its own connection.
        let other = &mut shared.target.client(env).await?;
        let endpoint = match protocol {
            "sqs" | "lambda" | "firehose" => other.resolve(protocol, &self.subscriber).await?,
            _ => self.subscriber.clone(),
        };
        let topic = client.resolve("sns", &self.topic).await?;
        let mut attributes = Value::from_iter(self.attributes.iter().cloned());
        if self.raw {
            attributes["RawMessageDelivery"] = true.into();
        }
        if let Some(filter) = &self.filter {
            attributes["FilterPolicy"] = json!(filter);
        }
        if let Some(role) = &self.role {
            attributes["SubscriptionRoleArn"] = role_arn(client, role.clone()).await?.into();
        }
        let arn = subscribe(client, &topic, protocol, &endpoint, attributes).await?;
        if !arn.starts_with("arn:") {
            eprintln!("the subscriber gets a link, and no messages until it confirms");
        }
        shared.print(&json!({ "SubscriptionArn": arn }), [arn]);
        let (noun, allowed) = match protocol {
            "sqs" => ("queue", allow_in_queue(other, &topic, &endpoint).await),
            "lambda" => ("function", allow_in_function(other, &topic, &endpoint).await),
            _ => return Ok(()),
        };
        if let Err(error) = allowed {
            eprintln!("could not change the {noun}'s policy, so deliveries may fail: {error:#}");
        }
        Ok(())
    }
}

/// Returns the subscription's ARN, or a text that says that it awaits its confirmation.
pub(super) async fn subscribe(
    client: &mut ApiConnection,
    topic: &str,
    protocol: &str,
    endpoint: &str,
    attributes: Value,
) -> anyhow::Result<String> {
    let mut input = json!({ "TopicArn": topic, "Protocol": protocol, "Endpoint": endpoint });
    input["Attributes"] = attributes;
    let subscribed = client.invoke(SNS, "Subscribe", &input).await?;
    let arn = subscribed["SubscriptionArn"].as_str();
    Ok(arn.context("Subscribe returned no SubscriptionArn")?.to_owned())
}

fn protocol_of(subscriber: &str) -> &str {
    let is_account = |text: &str| text.len() == 12 && text.bytes().all(|it| it.is_ascii_digit());
    match (Arn::parse(subscriber), &Vec::from_iter(subscriber.split('/'))[..]) {
        (Some(Arn { service: "sns", .. }), _) => "application",
        (Some(arn), _) => arn.service,
        // This is a queue's URL.
        (_, ["http:" | "https:", "", _, account, _]) if is_account(account) => "sqs",
        (_, ["http:", ..]) => "http",
        (_, ["https:", ..]) => "https",
        _ if subscriber.contains('@') => "email",
        _ if subscriber.starts_with('+') => "sms",
        _ => "sqs",
    }
}

async fn allow_in_queue(
    client: &mut ApiConnection,
    topic: &str,
    queue: &str,
) -> anyhow::Result<()> {
    let url = client.queue_url(queue)?;
    client.allow_topic(topic, &url).await?;
    let request = json!({ "QueueUrl": url, "AttributeNames": ["KmsMasterKeyId"] });
    let reply = client.call_sqs("GetQueueAttributes", &request).await?;
    let key = text(&reply["Attributes"]["KmsMasterKeyId"]);
    if !key.is_empty() {
        eprintln!(
            "deliveries fail unless the policy of the queue's key {key} allows \
             kms:GenerateDataKey and kms:Decrypt for sns.amazonaws.com"
        );
    }
    Ok(())
}

async fn allow_in_function(
    client: &mut ApiConnection,
    topic: &str,
    arn: &str,
) -> anyhow::Result<()> {
    // An id cannot hold an ARN. With the topic's hash, a second run finds its statement.
    let hash = digest(&SHA256, topic.as_bytes());
    let input = json!({
        "StatementId": format!("sns-{}", hex::encode(&hash.as_ref()[..8])),
        "Action": "lambda:InvokeFunction",
        "Principal": "sns.amazonaws.com",
        "SourceArn": topic,
    });
    let request = Request::post(function::path(arn, "/policy"));
    match client.send("lambda", request, input.to_string().into()).await {
        Err(error) if has_code(&error, "ResourceConflictException") => Ok(()),
        added => added.map(drop),
    }
}
