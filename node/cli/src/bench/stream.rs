//! Benchmark workloads for a Kinesis stream.

use std::sync::LazyLock;
use std::time::Duration;

use anyhow::Context;
use api_wire::protocol::EventReader;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use futures::StreamExt;
use http_body_util::BodyExt;
use node_client::ApiConnection;
use raft::env::Env;
use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::BenchFlags;
use super::work::BenchWorker;

/// Bytes of a partition key.
pub(super) const KEY_BYTES: usize = 20;
const CONSUMER: &str = "bench";
/// How long a stream may take to become active, or to be filled.
const TIMEOUT: Duration = Duration::from_secs(30);
const PAUSE: Duration = Duration::from_millis(50);

/// The origin of the timestamps in records.
static TIME_ORIGIN: LazyLock<Instant> = LazyLock::new(Instant::now);

/// Creates the stream and prepares it for the workload.
pub(super) async fn create(env: &Env, flags: &BenchFlags, name: &str) -> anyhow::Result<()> {
    let mut connection = flags.target.connect(env).await?;
    let input = json!({ "StreamName": name, "ShardCount": flags.shards });
    connection.stream("CreateStream", &input).await?;
    let summary = wait_until_active(&mut connection, name).await?;
    let stream = &summary["StreamARN"];
    // A provisioned stream limits its shards' throughput, but only that mode accepts a shard count
    // at creation.
    let on_demand =
        json!({ "StreamARN": stream, "StreamModeDetails": { "StreamMode": "ON_DEMAND" }});
    connection.stream("UpdateStreamMode", &on_demand).await?;
    wait_until_active(&mut connection, name).await?;
    if let Some(key) = &flags.kms_key {
        let input = json!({ "StreamARN": stream, "EncryptionType": "KMS", "KeyId": key });
        connection.stream("StartStreamEncryption", &input).await?;
        wait_until_active(&mut connection, name).await?;
    }
    if flags.work == super::BenchWorkload::KinesisFanOut {
        let input = json!({ "StreamARN": stream, "ConsumerName": CONSUMER });
        connection.stream("RegisterStreamConsumer", &input).await?;
    }
    if flags.work == super::BenchWorkload::KinesisGet {
        let batch = 500.min((4 << 20) / (flags.size + KEY_BYTES)).max(1);
        let input = put_input(name, &"x".repeat(flags.size), batch, 0);
        for _ in 0..flags.records.div_ceil(batch) {
            let answer = connection.stream_bytes("PutRecords", input.clone()).await?;
            all_put(&answer)?;
        }
    }
    Ok(())
}

async fn wait_until_active(connection: &mut ApiConnection, name: &str) -> anyhow::Result<Value> {
    let end = Instant::now() + TIMEOUT;
    while Instant::now() < end {
        let input = json!({ "StreamName": name });
        let mut answer = connection.stream("DescribeStreamSummary", &input).await?;
        let summary = answer["StreamDescriptionSummary"].take();
        if summary["StreamStatus"] == "ACTIVE" {
            return Ok(summary);
        }
        tokio::time::sleep(PAUSE).await;
    }
    anyhow::bail!("the stream did not become active")
}

pub(super) async fn delete(env: &Env, flags: &BenchFlags, name: &str) {
    let deleted = async {
        let mut connection = flags.target.connect(env).await?;
        let input = json!({ "StreamName": name, "EnforceConsumerDeletion": true });
        connection.stream("DeleteStream", &input).await
    };
    if let Err(error) = deleted.await {
        eprintln!("could not delete the stream {name}: {error:#}");
    }
}

/// The input of a call that puts records. Their keys are spread over all shards.
fn put_input(stream: &str, data: &str, batch: usize, number: usize) -> Bytes {
    let data = STANDARD.encode(data);
    let record = |position: usize| {
        let key = format!("{number:010}{position:010}");
        json!({ "PartitionKey": key, "Data": data })
    };
    let mut input = match batch {
        1 => record(0),
        _ => json!({ "Records": (0..batch).map(record).collect::<Vec<Value>>() }),
    };
    input["StreamName"] = stream.into();
    input.to_string().into()
}

/// Checks that no record of a batch was rejected.
fn all_put(answer: &[u8]) -> anyhow::Result<()> {
    let answer: Value = serde_json::from_slice(answer)?;
    let mut records = answer["Records"].as_array().into_iter().flatten();
    match records.find(|record| record["ErrorCode"].is_string()) {
        Some(rejected) => anyhow::bail!("a record was rejected: {}", rejected["ErrorMessage"]),
        None => Ok(()),
    }
}

/// The relevant fields of a GetRecords response.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Read {
    records: Vec<IgnoredAny>,
    next_shard_iterator: Option<String>,
}

impl BenchWorker {
    /// The input of a put.
    pub(super) fn put_input(&self) -> Bytes {
        put_input(&self.queue, &self.body, self.flags.batch, self.number)
    }

    /// Puts records, and returns their number.
    pub(super) async fn put(&mut self, connection: &mut ApiConnection) -> anyhow::Result<u64> {
        let input = self.prepared.clone().unwrap_or_else(|| self.put_input());
        self.put_batch(connection, input).await
    }

    /// Like `put`, but each record carries its send time.
    pub(super) async fn put_timestamped(
        &mut self,
        connection: &mut ApiConnection,
    ) -> anyhow::Result<u64> {
        let date = TIME_ORIGIN.elapsed().as_micros();
        let data = format!("{date:0>width$}", width = self.flags.size.max(16));
        let input = put_input(&self.queue, &data, self.flags.batch, self.number);
        self.put_batch(connection, input).await
    }

    async fn put_batch(
        &mut self,
        connection: &mut ApiConnection,
        input: Bytes,
    ) -> anyhow::Result<u64> {
        let operation = match self.flags.batch {
            1 => "PutRecord",
            _ => "PutRecords",
        };
        let started_at = Instant::now();
        let answer = connection.stream_bytes(operation, input).await?;
        self.measures.called(operation, started_at.elapsed());
        if self.flags.batch > 1 {
            all_put(&answer)?;
        }
        Ok(self.flags.batch as u64)
    }

    fn shard(&self) -> String {
        format!("shardId-{:012}", self.number % self.flags.shards)
    }

    /// Reads the next records of a shard, and starts over at the end.
    pub(super) async fn get(&mut self, connection: &mut ApiConnection) -> anyhow::Result<u64> {
        let iterator = match self.iterator.take() {
            Some(iterator) => iterator,
            None => {
                let input = json!({
                    "StreamName": self.queue,
                    "ShardId": self.shard(),
                    "ShardIteratorType": "TRIM_HORIZON",
                });
                let answer = connection.stream("GetShardIterator", &input).await?;
                let iterator = answer["ShardIterator"].as_str();
                iterator.context("GetShardIterator returned no iterator")?.to_owned()
            }
        };
        let started_at = Instant::now();
        let input = json!({ "ShardIterator": iterator }).to_string();
        let answer = connection.stream_bytes("GetRecords", input.into()).await?;
        self.measures.called("GetRecords", started_at.elapsed());
        let read: Read = serde_json::from_slice(&answer)?;
        self.iterator = read.next_shard_iterator.filter(|_| !read.records.is_empty());
        Ok(read.records.len() as u64)
    }

    /// Measures the delivery latency of records until the subscription ends.
    pub(super) async fn listen(&mut self, connection: &mut ApiConnection) -> anyhow::Result<u64> {
        let stream = json!({ "StreamName": self.queue });
        let summary = connection.stream("DescribeStreamSummary", &stream).await?;
        let arn = &summary["StreamDescriptionSummary"]["StreamARN"];
        let consumer = json!({ "StreamARN": arn, "ConsumerName": CONSUMER });
        let described = connection.stream("DescribeStreamConsumer", &consumer).await?;
        let input = json!({
            "ConsumerARN": described["ConsumerDescription"]["ConsumerARN"],
            "ShardId": self.shard(),
            "StartingPosition": { "Type": "TRIM_HORIZON" },
        });
        let body = connection.events("SubscribeToShard", &input).await?;
        let mut body = body.into_data_stream();
        let mut events = EventReader::default();
        let mut records = 0;
        while let Some(bytes) = body.next().await {
            events.add(&bytes?);
            while let Some(event) = events.next_message()? {
                if let Some(error) = event.header(":exception-type") {
                    anyhow::bail!("the subscription ended with {error}");
                }
                let event: Value = serde_json::from_slice(&event.payload)?;
                for record in event["Records"].as_array().into_iter().flatten() {
                    let data = STANDARD.decode(record["Data"].as_str().unwrap_or_default())?;
                    let put: u64 = std::str::from_utf8(&data)?.parse()?;
                    let latency = TIME_ORIGIN.elapsed().saturating_sub(Duration::from_micros(put));
                    self.measures.called("put to consumer", latency);
                    records += 1;
                }
            }
        }
        Ok(records)
    }
}
