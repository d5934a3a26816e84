//! `chaos run --restore`: backups under load, the loss of all data directories, and a restore.
//!
//! A restore undoes acknowledged calls, which the rules of other runs forbid. So this scenario has
//! its own clients, which delete nothing until the end. All that they had acknowledged before the
//! last backup began must be there afterwards, and so must all that they write after the restore.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, bail, ensure};
use futures::future::{join, join_all, try_join, try_join_all};
use serde_json::{Value, json};
use sim_tests::history::CallOutcome;
use sim_tests::services::{CallStyle, ClientRequest, SERVICES, WorkloadClient};
use tokio::time::{MissedTickBehavior, interval, sleep, timeout};

use super::sdk::{NamedClient, SharedSdk};
use crate::plan::ChaosPlan;
use crate::record::HistoryWriter;
use crate::target::local::LocalTarget;

/// Where clients write, and the queues in which that must be found.
const FLOWS: [(&str, &[&str]); 6] = [
    ("plain", &["plain"]),
    ("ordered.fifo", &["ordered.fifo"]),
    ("topic", &["subscriber"]),
    // Dead letters move during the backup.
    ("failing", &["failing", "failing-dead"]),
    // So does a redrive, against the order in which the backup copies queues.
    ("redriven-dead", &["redriven-dead", "redriven"]),
    ("stream", &[]),
];
const TOPIC: &str = "arn:aws:sns:us-east-1:000000000000:topic";
/// The numbers of the writes after the restore.
const AFTERWARDS: std::ops::Range<u64> = 1_000_000_000..1_000_000_020;

/// Runs the scenario.
///
/// # Errors
/// If a step fails, or anything is missing or out of order.
pub async fn run(plan: &ChaosPlan, directory: &Path, local: &LocalTarget) -> anyhow::Result<()> {
    sim_tests::now::begin();
    let sdk = Arc::new(SharedSdk::new(plan, Arc::new(HistoryWriter::create(directory)?)));
    let user = &User(sdk.client("c0".to_owned()));
    user.create().await?;
    let acknowledged = FLOWS.map(|_| RefCell::new(BTreeSet::new()));
    let flows = FLOWS.iter().zip(&acknowledged);
    let producers = flows.map(|((flow, _), done)| user.produce(flow, plan.rate, done));
    let disaster = async {
        let half = Duration::from_millis(plan.load_ms / 2);
        sleep(half).await;
        local.backup().await?;
        sleep(half).await;
        user.redrive().await?;
        let promised = acknowledged.clone().map(RefCell::into_inner);
        let disruption = async {
            user.split().await?;
            local.crash(plan.nodes).await
        };
        try_join(local.backup(), disruption).await?;
        local.destroy().await.map(|()| promised)
    };
    let promised = tokio::select! {
        // The load runs until the cluster is gone.
        biased;
        promised = disaster => promised?,
        _ = join(join_all(producers), user.fail_messages()) => bail!("the load has ended"),
    };
    local.restore().await?;
    let limit = Duration::from_millis(plan.drain_ms);
    let flows = FLOWS.into_iter().zip(promised);
    try_join_all(flows.map(|((flow, queues), all)| user.check(flow, queues, all, limit))).await?;
    Ok(())
}

struct User(NamedClient);

impl User {
    async fn create(&self) -> anyhow::Result<()> {
        let dead_letters = |queue: &str| {
            let policy = json!({"deadLetterTargetArn": arn(queue), "maxReceiveCount": 1});
            json!({"RedrivePolicy": policy.to_string()})
        };
        for (name, attributes) in [
            ("plain", json!({})),
            ("ordered.fifo", json!({"FifoQueue": "true"})),
            ("subscriber", json!({})),
            ("failing-dead", json!({})),
            ("failing", dead_letters("failing-dead")),
            ("redriven-dead", json!({})),
            ("redriven", dead_letters("redriven-dead")),
        ] {
            let input = json!({"QueueName": name, "Attributes": attributes});
            self.call("sqs", "CreateQueue", input).await?;
        }
        self.call("sns", "CreateTopic", json!({"Name": "topic"})).await?;
        let subscription = json!({
            "TopicArn": TOPIC, "Protocol": "sqs", "Endpoint": arn("subscriber"),
            "Attributes": {"RawMessageDelivery": "true"},
        });
        self.call("sns", "Subscribe", subscription).await?;
        self.stream("CreateStream", json!({"ShardCount": 1})).await.map(drop)
    }

    async fn produce(&self, flow: &str, rate: u64, acknowledged: &RefCell<BTreeSet<u64>>) {
        let mut pace = interval(Duration::from_micros(1_000_000 / rate.max(1)));
        pace.set_missed_tick_behavior(MissedTickBehavior::Delay);
        for number in 0..AFTERWARDS.start {
            pace.tick().await;
            if self.write(flow, number).await.is_ok() {
                acknowledged.borrow_mut().insert(number);
            }
        }
    }

    async fn write(&self, flow: &str, number: u64) -> anyhow::Result<Value> {
        // These digits are also valid base64.
        let body = format!("{number:01024}");
        let mut message = json!({"MessageBody": body});
        if flow.ends_with(".fifo") {
            message["MessageGroupId"] = "g".into();
            message["MessageDeduplicationId"] = number.to_string().into();
        }
        match flow {
            "topic" => {
                self.call("sns", "Publish", json!({"TopicArn": TOPIC, "Message": body})).await
            }
            "stream" => self.stream("PutRecord", json!({"PartitionKey": "k", "Data": body})).await,
            queue => self.queue(queue, "SendMessage", message).await,
        }
    }

    /// Receives without deleting, which makes dead letters.
    async fn fail_messages(&self) {
        loop {
            let input = json!({"VisibilityTimeout": 0});
            drop(self.queue("failing", "ReceiveMessage", input).await);
            sleep(Duration::from_millis(100)).await;
        }
    }

    async fn redrive(&self) -> anyhow::Result<Value> {
        let input = json!({
            "SourceArn": arn("redriven-dead"), "DestinationArn": arn("redriven"),
            "MaxNumberOfMessagesPerSecond": 20,
        });
        self.call("sqs", "StartMessageMoveTask", input).await
    }

    async fn split(&self) -> anyhow::Result<Value> {
        let middle = (1_u128 << 127).to_string();
        let input = json!({"ShardToSplit": "shardId-000000000000", "NewStartingHashKey": middle});
        self.stream("SplitShard", input).await
    }

    async fn check(
        &self,
        flow: &str,
        queues: &[&str],
        mut missing: BTreeSet<u64>,
        limit: Duration,
    ) -> anyhow::Result<()> {
        let promised = missing.len();
        ensure!(promised > 0, "{flow}: nothing was acknowledged before the backup");
        for number in AFTERWARDS {
            self.write(flow, number).await?;
            missing.insert(number);
        }
        let is_ordered = flow == "stream" || flow.ends_with(".fifo");
        let search = async {
            while !missing.is_empty() {
                let found = match flow {
                    "stream" => self.records().await?,
                    _ => try_join_all(queues.iter().map(|queue| self.take(queue))).await?.concat(),
                };
                for number in found {
                    if missing.remove(&number) && is_ordered {
                        let earlier = missing.first().filter(|first| **first < number);
                        ensure!(earlier.is_none(), "{flow}: {number} came before {earlier:?}");
                    }
                }
            }
            Ok(())
        };
        let found = timeout(limit, search).await;
        found.with_context(|| format!("{flow} has lost {missing:?}"))??;
        println!("{flow}: all {promised} writes from before the backup are there, and new ones");
        Ok(())
    }

    /// Receives and deletes some messages.
    async fn take(&self, queue: &str) -> anyhow::Result<Vec<u64>> {
        let input = json!({"MaxNumberOfMessages": 10});
        let reply = self.queue(queue, "ReceiveMessage", input).await?;
        for message in items(&reply["Messages"]) {
            let input = json!({"ReceiptHandle": message["ReceiptHandle"]});
            self.queue(queue, "DeleteMessage", input).await?;
        }
        numbers(&reply["Messages"], "Body")
    }

    /// Reads all shards, parents first.
    async fn records(&self) -> anyhow::Result<Vec<u64>> {
        let mut found = Vec::new();
        for shard in items(&self.stream("ListShards", json!({})).await?["Shards"]) {
            let input = json!({"ShardId": shard["ShardId"], "ShardIteratorType": "TRIM_HORIZON"});
            let mut next = self.stream("GetShardIterator", input).await?["ShardIterator"].take();
            while next.is_string() {
                let input = json!({"ShardIterator": next});
                let mut reply = self.call("kinesis", "GetRecords", input).await?;
                let some = numbers(&reply["Records"], "Data")?;
                if some.is_empty() {
                    break;
                }
                found.extend(some);
                next = reply["NextShardIterator"].take();
            }
        }
        Ok(found)
    }

    async fn queue(&self, name: &str, op: &'static str, mut input: Value) -> anyhow::Result<Value> {
        input["QueueUrl"] = format!("http://localhost/000000000000/{name}").into();
        self.call("sqs", op, input).await
    }

    async fn stream(&self, op: &'static str, mut input: Value) -> anyhow::Result<Value> {
        input["StreamName"] = "stream".into();
        self.call("kinesis", op, input).await
    }

    async fn call(&self, name: &str, op: &'static str, input: Value) -> anyhow::Result<Value> {
        let request = ClientRequest {
            service: SERVICES.iter().find(|it| it.name == name).context("no such service")?,
            label: "restore",
            operation: op,
            input,
        };
        match self.0.call_with(CallStyle::SDK_DEFAULT, request).await {
            CallOutcome::Done(reply) => Ok(reply),
            other => bail!("{op}: {other:?}"),
        }
    }
}

fn arn(queue: &str) -> String {
    format!("arn:aws:sqs:us-east-1:000000000000:{queue}")
}

fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

fn numbers(list: &Value, field: &str) -> anyhow::Result<Vec<u64>> {
    let number = |item: &Value| item[field].as_str()?.parse().ok();
    items(list).map(|item| number(item).context("nobody wrote this body")).collect()
}
