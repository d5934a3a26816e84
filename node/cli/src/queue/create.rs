//! `millrace queue create` and `update`.

use anyhow::ensure;
use clap::{Args, value_parser};
use node_client::exit::usage;
use node_client::{ApiConnection, is_not_found, sibling_arn, text};
use serde_json::{Value, json};

use crate::access::SharedAccessFlags;
use crate::manage::QUEUE;
use crate::{parse, print};

/// The longest retention. A dead letter keeps its age, so it needs more than its source has.
const DEAD_LETTER_RETENTION_SECONDS: &str = "1209600";
const MAX_RECEIVES: u32 = 5;

/// Flags of `create`.
#[derive(Args, Debug)]
#[command(mut_arg("max_receives", |arg| arg.requires("dead_letter_queue")))]
pub struct CreateQueueFlags {
    /// The name. One that ends with .fifo makes a FIFO queue.
    queue: String,
    #[command(flatten)]
    settings: Settings,
}

/// Flags of `update`.
#[derive(Args, Debug)]
pub struct UpdateQueueFlags {
    /// The queue's name or ARN.
    queue: String,
    #[command(flatten)]
    settings: Settings,
    /// Remove the redrive policy. The dead-letter queue and its messages stay.
    #[arg(long, conflicts_with_all = ["dead_letter_queue", "max_receives"])]
    no_dead_letter_queue: bool,
}

#[derive(Args, Debug)]
struct Settings {
    /// Move failing messages to this queue. If it is missing, create it with 14 days of retention.
    #[arg(long, value_name = "QUEUE")]
    dead_letter_queue: Option<String>,
    /// How often a message is received before it becomes a dead letter. A new policy has 5.
    #[arg(long, value_parser = value_parser!(u32).range(1..=1000))]
    max_receives: Option<u32>,
    /// How long a received message is hidden. A new queue has 30.
    #[arg(long, value_name = "SECONDS")]
    visibility_timeout: Option<u32>,
    /// Any attribute of a queue, such as MessageRetentionPeriod=86400. Can be repeated.
    #[arg(long = "attribute", value_name = "NAME=VALUE", value_parser = parse::pair)]
    attributes: Vec<(String, String)>,
}

impl CreateQueueFlags {
    pub(super) async fn run(
        &self,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
    ) -> anyhow::Result<()> {
        let CreateQueueFlags { queue, settings } = self;
        let mut attributes = settings.attributes();
        if let Some(dead) = &settings.dead_letter_queue {
            let (arn, is_missing) = find_dead_letter_queue(client, queue, dead).await?;
            if is_missing {
                let exists =
                    client.call_sqs("GetQueueUrl", &json!({ "QueueName": queue })).await.is_ok();
                ensure!(!exists, "{queue} exists; change it with `millrace queue update`");
                create_dead_letter_queue(client, dead).await?;
            }
            attributes["RedrivePolicy"] = settings.policy(json!({ "deadLetterTargetArn": arn }));
        }
        let created = create(client, queue, attributes).await?;
        shared.print(&created, [text(&created["QueueUrl"]).to_owned()]);
        Ok(())
    }
}

impl UpdateQueueFlags {
    pub(super) async fn run(
        &self,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
    ) -> anyhow::Result<()> {
        let UpdateQueueFlags { queue, settings, no_dead_letter_queue } = self;
        let mut attributes = settings.attributes();
        if *no_dead_letter_queue {
            attributes["RedrivePolicy"] = "".into();
        } else if settings.dead_letter_queue.is_some() || settings.max_receives.is_some() {
            let current = QUEUE.describe(client, queue).await?;
            let mut policy = parse::object(text(&current["RedrivePolicy"])).unwrap_or_default();
            if let Some(dead) = &settings.dead_letter_queue {
                let (arn, is_missing) = find_dead_letter_queue(client, queue, dead).await?;
                if is_missing {
                    create_dead_letter_queue(client, dead).await?;
                }
                policy["deadLetterTargetArn"] = arn.into();
            }
            ensure!(!policy.is_null(), usage("the queue needs a --dead-letter-queue too"));
            attributes["RedrivePolicy"] = settings.policy(policy);
        }
        ensure!(attributes != json!({}), usage("name a change, such as --visibility-timeout 60"));
        let url = QUEUE.identify(client, queue).await?;
        let input = json!({ "QueueUrl": url, "Attributes": attributes });
        shared.print_result(
            "updated the queue",
            queue,
            client.call_sqs("SetQueueAttributes", &input).await?,
        )
    }
}

impl Settings {
    fn attributes(&self) -> Value {
        let mut attributes = Value::from_iter(self.attributes.iter().cloned());
        if let Some(seconds) = self.visibility_timeout {
            attributes["VisibilityTimeout"] = seconds.to_string().into();
        }
        attributes
    }

    /// Completes a redrive policy, and encodes it as an attribute.
    fn policy(&self, mut policy: Value) -> Value {
        if self.max_receives.is_some() || policy["maxReceiveCount"].is_null() {
            policy["maxReceiveCount"] = self.max_receives.unwrap_or(MAX_RECEIVES).into();
        }
        policy.to_string().into()
    }
}

/// The ARN of `dead`, and whether it must be created. One that is given by its ARN must exist.
async fn find_dead_letter_queue(
    client: &mut ApiConnection,
    queue: &str,
    dead: &str,
) -> anyhow::Result<(String, bool)> {
    let problem = "the names of both queues must end with .fifo, or neither";
    ensure!(is_fifo(dead) == is_fifo(queue), usage(problem));
    let arn = sibling_arn(&client.resolve("sqs", queue).await?, dead);
    match client.call_sqs("GetQueueUrl", &json!({ "QueueName": print::name(dead) })).await {
        Err(error) if is_not_found(&error) && arn != dead => Ok((arn, true)),
        found => found.map(|_| (arn, false)),
    }
}

async fn create_dead_letter_queue(client: &mut ApiConnection, name: &str) -> anyhow::Result<()> {
    create(client, name, json!({ "MessageRetentionPeriod": DEAD_LETTER_RETENTION_SECONDS }))
        .await?;
    eprintln!("created the dead-letter queue {name}");
    Ok(())
}

async fn create(
    client: &mut ApiConnection,
    name: &str,
    mut attributes: Value,
) -> anyhow::Result<Value> {
    if is_fifo(name) {
        attributes["FifoQueue"] = "true".into();
    }
    client.call_sqs("CreateQueue", &json!({ "QueueName": name, "Attributes": attributes })).await
}

fn is_fifo(name: &str) -> bool {
    name.ends_with(".fifo")
}
