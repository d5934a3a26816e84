//! A queue is filled, and nothing is received. Once its gauge has shown the whole backlog, every
//! later point must show it too. Source: `node/services/cloudwatch/service-metrics.md`.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::{Result, ensure};
use serde_json::{Value, json};
use tokio::time::sleep;

use super::CLOUDWATCH;
use super::alarms::QUEUES;
use crate::now::now;
use crate::services::WorkloadContext;
use crate::services::s3::done;

const BACKLOG: u64 = 10;
/// Far longer than a node takes to report a queue once there are no faults.
const TIMEOUT: Duration = Duration::from_secs(150);

/// Spreads the backlog over the queue's partitions. Duplicates then keep opening them, so that a
/// fault can silence one.
pub(super) async fn load(context: &WorkloadContext) -> Result<()> {
    let attributes = json!({
        "FifoQueue": "true", "ContentBasedDeduplication": "true",
        "DeduplicationScope": "messageGroup", "FifoThroughputLimit": "perMessageGroupId",
    });
    let input = json!({"QueueName": name(context), "Attributes": attributes});
    let queue = done(context, &QUEUES, "CreateQueue", input).await?["QueueUrl"].take();
    send(context, &queue).await?;
    let mut rng = context.rng.child("gauges");
    while context.is_loading() {
        send(context, &queue).await?;
        context.pause(&mut rng, 1_000).await;
    }
    Ok(())
}

async fn send(context: &WorkloadContext, queue: &Value) -> Result<()> {
    let entry = |n: String| json!({"Id": n, "MessageBody": n, "MessageGroupId": n});
    let entries = Vec::from_iter((0..BACKLOG).map(|n| entry(n.to_string())));
    let input = json!({"QueueUrl": queue, "Entries": entries});
    while !done(context, &QUEUES, "SendMessageBatch", input.clone()).await?["Failed"][0].is_null() {
        sleep(Duration::from_millis(300)).await;
    }
    Ok(())
}

/// Waits for a point after `now_seconds` on the cluster's clock, and checks all points.
pub(super) async fn check(context: &WorkloadContext, now_seconds: f64) -> Result<()> {
    context.phase("waits for a gauge");
    let input = json!({
        "Namespace": "AWS/SQS", "MetricName": "ApproximateNumberOfMessagesVisible",
        "Dimensions": [{"Name": "QueueName", "Value": name(context)}], "Statistics": ["Sum"],
        "StartTime": now_seconds - 3600.0, "EndTime": now_seconds + 3600.0, "Period": 10,
    });
    let until = now() + TIMEOUT;
    loop {
        let reply = done(context, &CLOUDWATCH, "GetMetricStatistics", input.clone()).await?;
        let number = |value: &Value| value.as_f64().unwrap_or_default() as u64;
        let points = reply["Datapoints"].as_array().into_iter().flatten();
        let points =
            BTreeMap::from_iter(points.map(|p| (number(&p["Timestamp"]), number(&p["Sum"]))));
        let mut later = points.values().skip_while(|sum| **sum < BACKLOG);
        ensure!(
            later.all(|sum| *sum == BACKLOG),
            "whole gauge: {BACKLOG} messages gave {points:?}"
        );
        if points.range(now_seconds as u64..).any(|(_, sum)| *sum == BACKLOG) {
            return Ok(());
        }
        ensure!(now() < until, "whole gauge: no new point after {points:?}");
        sleep(Duration::from_secs(2)).await;
    }
}

fn name(context: &WorkloadContext) -> String {
    format!("{}.fifo", context.name)
}
