//! `millrace smoke`: sends a message through a cluster and receives it over HTTP, as a client
//! would. `helm test` runs it, so no second image with an AWS client is needed.

use std::time::{Duration, Instant};

use anyhow::Context;
use clap::Args;
use futures::future::BoxFuture;
use node_client::{ApiConnection, ApiTarget};
use raft::env::Env;
use serde_json::{Value, json};

/// The timeout for one call, including a receive's wait.
const CALL_TIMEOUT: Duration = Duration::from_secs(30);
/// How long a receive waits for the message.
const WAIT_SECONDS: u32 = 10;

/// Flags of `smoke`.
#[derive(Args, Debug)]
pub struct SmokeFlags {
    /// The endpoint to test.
    #[command(flatten)]
    pub target: ApiTarget,
}

/// Creates a queue of its own, sends, receives and deletes a message, and deletes the queue. Prints
/// each step.
///
/// # Errors
/// If a step fails, or the received message differs from the one sent.
pub fn run<'a>(env: &'a Env, flags: &'a SmokeFlags) -> BoxFuture<'a, anyhow::Result<()>> {
    Box::pin(smoke(env, flags))
}

async fn smoke(env: &Env, flags: &SmokeFlags) -> anyhow::Result<()> {
    let mut client = Client(flags.target.connect(env).await?);
    let name = format!("millrace-smoke-{:016x}", env.random.next_u64());
    let queue = client.call("CreateQueue", json!({ "QueueName": name })).await?;
    let queue = queue["QueueUrl"].as_str().context("CreateQueue returned no QueueUrl")?;
    let outcome = send_and_receive(&mut client, queue, &name).await;
    // Delete the queue even if the message was lost. That failure takes precedence over this one.
    let deleted = client.call("DeleteQueue", json!({ "QueueUrl": queue })).await;
    outcome?;
    deleted?;
    Ok(())
}

async fn send_and_receive(client: &mut Client, queue: &str, body: &str) -> anyhow::Result<()> {
    let send = json!({ "QueueUrl": queue, "MessageBody": body });
    let sent = client.call("SendMessage", send).await?;
    let receive = json!({ "QueueUrl": queue, "WaitTimeSeconds": WAIT_SECONDS });
    let received = client.call("ReceiveMessage", receive).await?;
    let message = &received["Messages"][0];
    anyhow::ensure!(
        message["Body"] == body && message["MessageId"] == sent["MessageId"],
        "sent {body} as {}, but received {received}",
        sent["MessageId"]
    );
    let delete = json!({ "QueueUrl": queue, "ReceiptHandle": message["ReceiptHandle"] });
    client.call("DeleteMessage", delete).await?;
    Ok(())
}

/// Prints how long each call took.
struct Client(ApiConnection);

impl Client {
    async fn call(&mut self, operation: &str, input: Value) -> anyhow::Result<Value> {
        let started_at = Instant::now();
        let answer = tokio::time::timeout(CALL_TIMEOUT, self.0.call_sqs(operation, &input))
            .await
            .with_context(|| format!("{operation}: request timed out"))?
            .with_context(|| format!("{operation} failed"))?;
        println!("{operation:<15} {:>6} ms", started_at.elapsed().as_millis());
        Ok(answer)
    }
}
