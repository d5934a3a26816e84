//! `millrace stream`: streams from the command line.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use clap::Subcommand;
use node_client::api::KINESIS;
use node_client::{ApiConnection, text};
use raft::env::Env;
use serde_json::{Value, json};

use crate::access::SharedAccessFlags;
use crate::manage::{CreateFlags, DeleteFlags, STREAM};
use crate::payload::InputPayloads;
use crate::peek::{PeekFlags, SelectorFlags};
use crate::print::{cell, fields, rate, section, word};

mod stats;
mod tail;

/// The subcommands of `stream`.
#[derive(Subcommand, Debug)]
pub enum StreamSubcommand {
    /// List the streams in the region.
    List,
    /// Create a stream (CreateStream).
    Create {
        /// The name and further settings.
        #[command(flatten)]
        create: CreateFlags,
        /// The number of shards [default: on demand].
        #[arg(long)]
        shards: Option<u32>,
    },
    /// Show a stream's settings, the load of its shards, and the lag of its consumers.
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
        #[command(flatten)]
        data: InputPayloads,
    },
    /// Show stored records.
    Peek {
        /// The stream's name or ARN.
        stream: String,
        /// Only this shard.
        #[arg(long)]
        shard: Option<String>,
        /// How to show messages.
        #[command(flatten)]
        viewer: PeekFlags,
        /// Which messages to show.
        #[command(flatten)]
        selector: SelectorFlags,
    },
    /// Show each shard's write and read throughput.
    Stats(stats::StreamStatsFlags),
    /// Print new records until interrupted.
    Tail(tail::StreamTailFlags),
    /// Delete a stream and its records.
    Delete(DeleteFlags),
}

impl StreamSubcommand {
    pub(crate) async fn run(&self, env: &Env, shared: &SharedAccessFlags) -> anyhow::Result<()> {
        let mut client = shared.target.client(env).await?;
        match self {
            StreamSubcommand::List => {
                let names =
                    client.list(KINESIS, "ListStreams", "StreamNames", ["NextToken"; 2]).await?;
                shared.print(&json!(names), names.iter().map(|name| text(name).to_owned()));
            }
            StreamSubcommand::Create { create, shards } => {
                let defaults = match shards {
                    Some(count) => json!({ "ShardCount": count }),
                    None => json!({ "StreamModeDetails": { "StreamMode": "ON_DEMAND" } }),
                };
                STREAM.create(&mut client, shared, create, defaults).await?;
            }
            StreamSubcommand::Show { stream } => show(&mut client, shared, stream).await?,
            StreamSubcommand::Put { stream, key, data } => {
                let put = async |data| {
                    let data = STANDARD.encode(data);
                    let put = json!({ "StreamName": stream, "PartitionKey": key, "Data": data });
                    let put = client.stream("PutRecord", &put).await?;
                    let line = [&put["ShardId"], &put["SequenceNumber"]].map(text).join(" ");
                    Ok((put, line))
                };
                data.send(shared, put).await?;
            }
            StreamSubcommand::Peek { stream, shard, viewer, selector } => {
                let mut peek = selector.of(client.resolve("kinesis", stream).await?);
                peek.shard_id = shard.clone();
                viewer.run(&mut client, shared, peek).await?;
            }
            StreamSubcommand::Stats(stats) => stats::run(&mut client, shared, stats).await?,
            StreamSubcommand::Tail(tail) => {
                let (stop, client) = (node_client::stop_on_signal()?, &mut Client(client));
                stop.run_until_cancelled(tail::run(client, shared, tail)).await.transpose()?;
            }
            StreamSubcommand::Delete(flags) => STREAM.delete(&mut client, shared, flags).await?,
        }
        Ok(())
    }
}

async fn show(
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    stream: &str,
) -> anyhow::Result<()> {
    let mut shown = STREAM.describe(client, stream).await?;
    let input = json!({ "Arn": shown["StreamARN"] });
    let stream: api_admin::Stream = client.admin("InspectStream", &input).await?;
    let mut lines = fields(&shown);
    let percent = |key: &str| key.parse().unwrap_or(0.0) / u128::MAX as f64 * 100.0;
    let shards = stream.shards.iter().map(|shard| {
        let (first, last) = (percent(&shard.starting_hash_key), percent(&shard.ending_hash_key));
        [
            shard.id.clone(),
            if shard.open { "open" } else { "closed" }.to_owned(),
            format!("{first:.1} to {last:.1} %"),
            cell(shard.stored_bytes.map(indicatif::HumanBytes)),
            rate(shard.record_rate),
            shard.parents.join(" "),
        ]
    });
    lines.extend(section(["SHARD", "STATE", "HASH KEYS", "STORED", "IN/S", "PARENTS"], shards));
    let consumers = stream.consumers.iter().map(|it| {
        let lag = it.lag_millis.map(|ms| format!("{:.1} s", ms as f64 / 1e3));
        [it.name.clone(), word(it.kind), cell(lag), cell(it.detail.as_ref())]
    });
    lines.extend(section(["CONSUMER", "KIND", "LAG", "DETAILS"], consumers));
    shown["Shards"] = json!(stream.shards);
    shown["Consumers"] = json!(stream.consumers);
    shared.print(&shown, lines);
    Ok(())
}

struct Client(ApiConnection);

impl Client {
    async fn call(&mut self, operation: &str, input: &Value) -> anyhow::Result<Value> {
        self.0.stream(operation, input).await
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
