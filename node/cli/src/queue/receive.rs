//! `millrace queue receive`.

use anyhow::Context;
use clap::{Args, value_parser};
use node_client::exit::ExitKind;
use node_client::{ApiConnection, text};
use serde_json::{Value, json};

use crate::access::{SharedAccessFlags, items};
use crate::manage::QUEUE;
use crate::print::table;

/// Flags of `receive`.
#[derive(Args, Debug)]
pub struct ReceiveFlags {
    /// The queue's name or ARN.
    queue: String,
    /// At most this many messages, up to 10.
    #[arg(long, default_value_t = 1, value_parser = value_parser!(u32).range(1..=10))]
    count: u32,
    /// How long to wait for a message, up to 20.
    #[arg(long, value_name = "SECONDS", default_value_t = 1)]
    wait: u32,
    /// How long the messages stay hidden [default: the queue's timeout].
    #[arg(long, value_name = "SECONDS")]
    visibility_timeout: Option<u32>,
    /// Delete the messages after printing them.
    #[arg(long)]
    delete: bool,
}

impl ReceiveFlags {
    pub(super) async fn run(
        &self,
        client: &mut ApiConnection,
        shared: &SharedAccessFlags,
    ) -> anyhow::Result<()> {
        let url = QUEUE.identify(client, &self.queue).await?;
        let input = json!({
            "QueueUrl": url,
            "MaxNumberOfMessages": self.count,
            "WaitTimeSeconds": self.wait,
            "VisibilityTimeout": self.visibility_timeout,
            "MessageSystemAttributeNames": ["All"],
            "MessageAttributeNames": ["All"],
        });
        let received = client.call_sqs("ReceiveMessage", &input).await?;
        let messages = Vec::from_iter(items(&received["Messages"]));
        let row = |it: &&Value| {
            let count = &it["Attributes"]["ApproximateReceiveCount"];
            [&it["MessageId"], count, &it["Body"]].map(|cell| text(cell).to_owned())
        };
        shared.print(&json!(messages), table(["ID", "RECEIVES", "BODY"], messages.iter().map(row)));
        if messages.is_empty() {
            eprintln!("no message; `millrace queue why {}` gives the reason", self.queue);
        }
        for message in messages.iter().filter(|_| self.delete) {
            let input = json!({ "QueueUrl": url, "ReceiptHandle": message["ReceiptHandle"] });
            let deleted = client.call_sqs("DeleteMessage", &input).await;
            deleted.context(ExitKind::Partial.with_message("not all messages were deleted"))?;
        }
        Ok(())
    }
}
