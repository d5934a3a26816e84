//! `millrace stream`: streams from the command line, over the API that all clients use.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use clap::{Args, Subcommand};
use raft::env::Env;
use serde_json::{Value, json};
use tokio_util::sync::CancellationToken;

use super::client::{Connection, Target, text};

mod stats;
mod tail;

/// Flags of `stream`.
#[derive(Args, Debug)]
pub struct Stream {
    /// The endpoint to call.
    #[command(flatten)]
    pub target: Target,
    /// The subcommand.
    #[command(subcommand)]
    pub command: Command,
}

/// The subcommands of `stream`.
#[derive(Subcommand, Debug)]
pub enum Command {
    /// List the streams in the region.
    List,
    /// Show a stream's settings and shards.
    Show {
        /// The name.
        stream: String,
    },
    /// Put a record.
    Put {
        /// The stream's name.
        stream: String,
        /// The partition key, which selects the shard.
        key: String,
        /// The record's data.
        data: String,
    },
    /// Show each shard's write and read throughput.
    Stats(stats::Stats),
    /// Print new records until interrupted.
    Tail(tail::Tail),
}

/// Runs the subcommand.
///
/// # Errors
/// If a call fails, with the cluster's response.
pub async fn run(env: &Env, stream: &Stream, stop: CancellationToken) -> anyhow::Result<()> {
    let mut client = Client(stream.target.client(env).await?);
    match &stream.command {
        Command::List => client.list().await,
        Command::Show { stream } => client.show(stream).await,
        Command::Put { stream, key, data } => {
            let data = STANDARD.encode(data);
            let put = json!({ "StreamName": stream, "PartitionKey": key, "Data": data });
            let put = client.call("PutRecord", &put).await?;
            println!("{} {}", text(&put["ShardId"]), text(&put["SequenceNumber"]));
            Ok(())
        }
        Command::Stats(stats) => stats::run(env, client.0.region(), stats).await,
        Command::Tail(tail) => {
            let tail = tail::run(&mut client, tail);
            stop.run_until_cancelled(tail).await.unwrap_or(Ok(()))
        }
    }
}

struct Client(Connection);

impl Client {
    async fn call(&mut self, operation: &str, input: &Value) -> anyhow::Result<Value> {
        self.0.stream(operation, input).await
    }

    async fn list(&mut self) -> anyhow::Result<()> {
        let mut input = json!({});
        loop {
            let page = self.call("ListStreams", &input).await?;
            for name in page["StreamNames"].as_array().into_iter().flatten() {
                println!("{}", text(name));
            }
            match page["NextToken"].as_str() {
                Some(token) => input = json!({ "NextToken": token }),
                None => return Ok(()),
            }
        }
    }

    async fn show(&mut self, stream: &str) -> anyhow::Result<()> {
        let of = json!({ "StreamName": stream });
        let mut shown = self.call("DescribeStreamSummary", &of).await?;
        let summary = shown["StreamDescriptionSummary"].take();
        for (name, value) in summary.as_object().into_iter().flatten() {
            match value.as_str() {
                Some(value) => println!("{name}: {value}"),
                None => println!("{name}: {value}"),
            }
        }
        println!("Shards:");
        for shard in self.shards(stream).await? {
            let keys = &shard["HashKeyRange"];
            let is_closed = shard["SequenceNumberRange"]["EndingSequenceNumber"].is_string();
            let state = if is_closed { "closed" } else { "open" };
            let (first, last) = (text(&keys["StartingHashKey"]), text(&keys["EndingHashKey"]));
            println!(
                "  {} {state}, hash keys {first} to {last}",
                text(&shard["ShardId"])
            );
        }
        Ok(())
    }

    async fn shards(&mut self, stream: &str) -> anyhow::Result<Vec<Value>> {
        let (mut shards, mut input) = (Vec::new(), json!({ "StreamName": stream }));
        loop {
            let mut page = self.call("ListShards", &input).await?;
            if let Value::Array(more) = page["Shards"].take() {
                shards.extend(more);
            }
            match page["NextToken"].as_str() {
                Some(token) => input = json!({ "NextToken": token }),
                None => return Ok(shards),
            }
        }
    }
}
