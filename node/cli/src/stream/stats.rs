//! `millrace stream stats`: shows the traffic into and out of a stream's shards. Rates come from
//! the difference between two calls of `InspectStream`.

use std::collections::BTreeMap;
use std::time::Duration;

use api_admin::{Shard, ShardTraffic, Stream};
use clap::Args;
use node_client::{ApiConnection, text};
use serde_json::{Value, json};
use tokio::time::Instant;

use crate::access::SharedAccessFlags;
use crate::print::{self, rate};

/// Flags of `stats`.
#[derive(Args, Debug)]
pub struct StreamStatsFlags {
    /// The stream's name or ARN.
    pub stream: String,
    /// Sampling interval, in seconds.
    #[arg(long, default_value_t = 5)]
    pub seconds: u64,
}

pub(super) async fn run(
    client: &mut ApiConnection,
    shared: &SharedAccessFlags,
    stats: &StreamStatsFlags,
) -> anyhow::Result<()> {
    let input = json!({ "Arn": client.resolve("kinesis", &stats.stream).await? });
    let before: Stream = client.admin("InspectStream", &input).await?;
    let started_at = Instant::now();
    tokio::time::sleep(Duration::from_secs(stats.seconds.max(1))).await;
    let after: Stream = client.admin("InspectStream", &input).await?;
    // One node's counters would pass for traffic of this interval, or hide it.
    anyhow::ensure!(
        before.nodes == after.nodes,
        "a node answered only one of two samples; try again"
    );
    let rates = rates(&before.shards, &after.shards, started_at.elapsed());
    shared.print(&json!(rates), table(&rates));
    Ok(())
}

fn table(rates: &[Value]) -> Vec<String> {
    let header = ["SHARD", "IN/S", "KIB/S IN", "OUT/S", "KIB/S OUT", "THROTTLED/S", "BEHIND S"];
    let row = |shard: &Value| {
        let whole =
            |name: &str, unit: f64| format!("{:.0}", shard[name].as_f64().unwrap_or(0.0) / unit);
        [
            text(&shard["ShardId"]).to_owned(),
            whole("RecordsIn", 1.0),
            whole("BytesIn", 1024.0),
            whole("RecordsOut", 1.0),
            whole("BytesOut", 1024.0),
            whole("Throttled", 1.0),
            rate(shard["BehindSeconds"].as_f64()),
        ]
    };
    print::table(header, rates.iter().map(row))
}

/// Each shard's traffic per second.
fn rates(before: &[Shard], after: &[Shard], took: Duration) -> Vec<Value> {
    let before = BTreeMap::from_iter(before.iter().map(|shard| (&shard.id, &shard.traffic)));
    let rates = after.iter().map(|Shard { id, traffic, .. }| {
        let rate = |counter: fn(&ShardTraffic) -> u64| {
            // A restarted node counts from zero.
            let more = counter(traffic).saturating_sub(before.get(id).map_or(0, |it| counter(it)));
            more as f64 / took.as_secs_f64()
        };
        json!({
            "ShardId": id,
            "RecordsIn": rate(|it| it.records_in),
            "BytesIn": rate(|it| it.bytes_in),
            "RecordsOut": rate(|it| it.records_out),
            "BytesOut": rate(|it| it.bytes_out),
            "Throttled": rate(|it| it.throttled),
            "BehindSeconds": traffic.behind_millis.map(|ms| ms as f64 / 1e3),
        })
    });
    rates.collect()
}

#[test]
fn rates_are_differences_and_lags_are_not() {
    let sample = |records_in, ms| {
        let traffic = ShardTraffic { records_in, behind_millis: Some(ms), ..Default::default() };
        [Shard { id: "shardId-000000000000".to_owned(), traffic, ..Shard::default() }]
    };
    let rates = rates(&sample(200, 9_000), &sample(300, 2_500), Duration::from_secs(10));
    let line = &table(&rates)[1];
    let cells: Vec<&str> = line.split_whitespace().collect();
    assert_eq!(cells, ["shardId-000000000000", "10", "0", "0", "0", "0", "2.5"]);
}
