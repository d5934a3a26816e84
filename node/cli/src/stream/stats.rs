//! `millrace stream stats`: shows the traffic into and out of a stream's shards. Values come from
//! the nodes' metrics, and rates from the difference between two scrapes.

use std::collections::BTreeMap;
use std::time::Duration;

use anyhow::Context;
use clap::Args;
use node_core::http_client;
use raft::env::Env;
use serde_json::{Value, json};
use tokio::time::Instant;

use super::{Client, text};
use crate::access::Shared;
use crate::print::{self, rate};

/// How long a node may take to answer.
const TIMEOUT: Duration = Duration::from_secs(5);
/// The prefix of shard metrics.
const PREFIX: &str = "millrace_stream_";

/// Flags of `stats`.
#[derive(Args, Debug)]
pub struct Stats {
    /// The stream's name.
    pub stream: String,
    /// `host:port` of any node's admin listener; the other nodes are discovered from it. If the
    /// nodes require TLS, run them with `--open-metrics` and list all of them here, separated by
    /// commas.
    #[arg(long, env = "MILLRACE_ADMIN", default_value = "127.0.0.1:4568")]
    pub admin: String,
    /// Sampling interval, in seconds.
    #[arg(long, default_value_t = 5)]
    pub seconds: u64,
}

/// A shard's values, by metric.
type Numbers = BTreeMap<String, f64>;

/// The values of all shards, by shard.
type Shards = BTreeMap<String, Numbers>;

pub(super) async fn run(
    env: &Env,
    mut client: Client,
    shared: &Shared,
    stats: &Stats,
) -> anyhow::Result<()> {
    let shards = client.shards(&stats.stream).await?;
    let region = client.0.region();
    let nodes = nodes(env, &stats.admin).await?;
    let begun = Instant::now();
    let before = look(env, &nodes, region, &stats.stream).await?;
    tokio::time::sleep(Duration::from_secs(stats.seconds.max(1))).await;
    let took = begun.elapsed();
    let mut after = look(env, &nodes, region, &stats.stream).await?;
    // An idle shard has no metrics.
    for shard in &shards {
        after.entry(text(&shard["ShardId"]).to_owned()).or_default();
    }
    let rates = rates(&before, &after, took);
    shared.print(&json!(rates), table(&rates));
    Ok(())
}

/// The admin listeners of all nodes.
async fn nodes(env: &Env, admin: &str) -> anyhow::Result<Vec<String>> {
    let named: Vec<String> = admin.split(',').map(|node| node.trim().to_owned()).collect();
    if named.len() > 1 {
        return Ok(named);
    }
    let status: Value = serde_json::from_str(&page(env, admin, "/status").await?)?;
    let members = status["members"].as_array().into_iter().flatten();
    let members = members.filter_map(|member| member["admin"].as_str());
    Ok(members.map(str::to_owned).collect())
}

async fn page(env: &Env, admin: &str, path: &str) -> anyhow::Result<String> {
    let asking = async {
        let stream = env.net.connect(admin).await?;
        http_client::get(stream, admin, path, &[]).await
    };
    let answer = tokio::time::timeout(TIMEOUT, asking).await;
    let answer = answer
        .with_context(|| format!("{admin} did not respond in time"))?
        .with_context(|| format!("no response from {admin}"))?;
    let text = String::from_utf8_lossy(answer.body()).into_owned();
    anyhow::ensure!(answer.status().is_success(), "{admin}{path}: {}", text.trim());
    Ok(text)
}

/// Scrapes all nodes and combines their values for a stream's shards.
async fn look(env: &Env, nodes: &[String], region: &str, stream: &str) -> anyhow::Result<Shards> {
    let mut shards = Shards::new();
    for node in nodes {
        for line in page(env, node, "/metrics").await?.lines() {
            add(&mut shards, line, region, stream);
        }
    }
    Ok(shards)
}

/// Adds a line's value if it belongs to a shard of the stream. Ages are not summed.
fn add(shards: &mut Shards, line: &str, region: &str, stream: &str) -> Option<()> {
    let (name, rest) = line.strip_prefix(PREFIX)?.split_once('{')?;
    let (labels, number) = rest.rsplit_once("} ")?;
    let label = |name: &str| {
        let mut labels = labels.split(',').filter_map(|label| label.split_once('='));
        let (_, value) = labels.find(|(label, _)| *label == name)?;
        Some(value.trim_matches('"'))
    };
    let is_meant = label("stream")? == stream && label("region")? == region;
    let shard = label("shard").filter(|_| is_meant)?;
    let number: f64 = number.parse().ok()?;
    let numbers = shards.entry(shard.to_owned()).or_default();
    let known = numbers.entry(name.to_owned()).or_default();
    *known = match name.ends_with("_age_seconds") {
        true => known.max(number),
        false => *known + number,
    };
    Some(())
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
fn rates(before: &Shards, after: &Shards, took: Duration) -> Vec<Value> {
    let mut rates = Vec::new();
    for (shard, numbers) in after {
        let number = |shards: &Shards, name| {
            let number = shards.get(shard).and_then(|numbers| numbers.get(name));
            number.copied().unwrap_or(0.0)
        };
        // A restarted node counts from zero.
        let rate = |name| {
            let more = number(after, name) - number(before, name);
            more.max(0.0) / took.as_secs_f64()
        };
        rates.push(json!({
            "ShardId": shard,
            "RecordsIn": rate("records_in_total"),
            "BytesIn": rate("in_bytes_total"),
            "RecordsOut": rate("records_out_total"),
            "BytesOut": rate("out_bytes_total"),
            "Throttled": rate("writes_throttled_total") + rate("reads_throttled_total"),
            "BehindSeconds": numbers.get("iterator_age_seconds"),
        }));
    }
    rates
}

#[cfg(test)]
mod tests {
    use super::*;

    fn page(records: u32, age: f32) -> Shards {
        let mut shards = Shards::new();
        let labels = r#"account="000000000000",region="r",stream="s",shard="shardId-000000000000""#;
        for _ in 0..2 {
            let line = format!("millrace_stream_records_in_total{{{labels}}} {records}");
            assert!(add(&mut shards, &line, "r", "s").is_some());
            let line = format!("millrace_stream_iterator_age_seconds{{{labels}}} {age}");
            assert!(add(&mut shards, &line, "r", "s").is_some());
            assert!(add(&mut shards, &line, "r", "other").is_none());
        }
        assert!(add(&mut shards, "# HELP millrace_stream_records_in_total", "r", "s").is_none());
        shards
    }

    #[test]
    fn rates_are_sums_over_nodes_and_ages_are_not() {
        let rates = rates(&page(100, 9.0), &page(150, 2.5), Duration::from_secs(10));
        let line = &table(&rates)[1];
        let cells: Vec<&str> = line.split_whitespace().collect();
        assert_eq!(cells, ["shardId-000000000000", "10", "0", "0", "0", "0", "2.5"]);
    }
}
