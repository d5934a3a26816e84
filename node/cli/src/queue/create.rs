//! `millrace queue create`.

use anyhow::ensure;
use clap::{Args, value_parser};
use node_client::exit::Exit;
use node_client::{Connection, beside, is_not_found, text};
use serde_json::{Value, json};

use crate::access::Shared;
use crate::{parse, print};

/// The longest retention. A dead letter keeps its age, so it needs more than its source has.
const DEAD_LETTER_RETENTION_SECONDS: &str = "1209600";

/// Flags of `create`.
#[derive(Args, Debug)]
pub struct Create {
    /// The name. One that ends with .fifo makes a FIFO queue.
    queue: String,
    /// Move failing messages to this queue. If it is missing, create it with 14 days of retention.
    #[arg(long, value_name = "QUEUE")]
    dead_letter_queue: Option<String>,
    /// How often a message is received before it becomes a dead letter.
    #[arg(long, default_value_t = 5, requires = "dead_letter_queue")]
    #[arg(value_parser = value_parser!(u32).range(1..=1000))]
    max_receives: u32,
    /// How long a received message is hidden [default: 30].
    #[arg(long, value_name = "SECONDS")]
    visibility_timeout: Option<u32>,
    /// Any attribute of CreateQueue, such as ContentBasedDeduplication=true. Can be repeated.
    #[arg(long = "attribute", value_name = "NAME=VALUE", value_parser = parse::pair)]
    attributes: Vec<(String, String)>,
}

impl Create {
    pub(super) async fn run(&self, client: &mut Connection, shared: &Shared) -> anyhow::Result<()> {
        let mut attributes = Value::from_iter(self.attributes.iter().cloned());
        if let Some(seconds) = self.visibility_timeout {
            attributes["VisibilityTimeout"] = seconds.to_string().into();
        }
        if let Some(dead) = &self.dead_letter_queue {
            let problem = "the names of both queues must end with .fifo, or neither";
            ensure!(is_fifo(dead) == is_fifo(&self.queue), Exit::Usage.because(problem));
            let arn = beside(&client.resolve("sqs", &self.queue).await?, dead);
            match client.ask("GetQueueUrl", &json!({ "QueueName": print::name(dead) })).await {
                Err(error) if is_not_found(&error) && arn != *dead => {
                    let input = json!({ "QueueName": self.queue });
                    let exists = client.ask("GetQueueUrl", &input).await.is_ok();
                    ensure!(!exists, "{} exists; change it with `millrace apply`", self.queue);
                    let own = json!({ "MessageRetentionPeriod": DEAD_LETTER_RETENTION_SECONDS });
                    create(client, dead, own).await?;
                    eprintln!("created the dead-letter queue {dead}");
                }
                found => drop(found?),
            }
            let policy =
                json!({ "deadLetterTargetArn": arn, "maxReceiveCount": self.max_receives });
            attributes["RedrivePolicy"] = policy.to_string().into();
        }
        let created = create(client, &self.queue, attributes).await?;
        shared.print(&created, [text(&created["QueueUrl"]).to_owned()]);
        Ok(())
    }
}

async fn create(
    client: &mut Connection,
    name: &str,
    mut attributes: Value,
) -> anyhow::Result<Value> {
    if is_fifo(name) {
        attributes["FifoQueue"] = "true".into();
    }
    client.ask("CreateQueue", &json!({ "QueueName": name, "Attributes": attributes })).await
}

fn is_fifo(name: &str) -> bool {
    name.ends_with(".fifo")
}
