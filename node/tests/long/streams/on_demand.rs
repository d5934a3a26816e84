//! A stream on demand gets more shards with its load, and fewer once there is little. The order of
//! a key holds all the while.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::ops::Range;
use std::time::Duration;

use harness::streams::{STREAM, call};
use harness::{TestCluster, TestLoad, millrace_command, poll, run};
use serde_json::{Value, json};

const LIMIT: Duration = Duration::from_secs(120);
/// Shards that such a stream begins with, and that it keeps.
const AT_FIRST: usize = 4;
/// Partition keys, and records of a call: together far more than half of what a shard may take.
const KEYS: usize = 20;
const BATCH: usize = 500;
/// Between calls that are no load.
const PAUSE: Duration = Duration::from_millis(500);

#[test]
fn shards_follow_the_load() {
    TestLoad::Heavy.reserve();
    // Merges of the quiet shards would offset the splits, so they are switched on later.
    let flags = ["--split-after-seconds", "1", "--merge-after-seconds", "3600"];
    let mut cluster = TestCluster::start_with(3, &flags);
    let nodes = cluster.addresses();
    call(nodes[0], "CreateStream", &json!({ "StreamName": STREAM }));
    poll::until(LIMIT, "the first shards", || (open(nodes[1]) == AT_FIRST).then_some(())).unwrap();

    let mut put = 0;
    let mut put_some = |count| {
        put_records(nodes[put % nodes.len()], put..put + count);
        put += count;
        put
    };
    poll::until(LIMIT, "more shards", || {
        put_some(BATCH);
        (open(nodes[0]) >= 2 * AT_FIRST).then_some(())
    })
    .unwrap();
    for node in 0..3 {
        cluster.kill(node);
        cluster.set_flag(node, "--merge-after-seconds", Some("4"));
    }
    cluster.restart(&[0, 1, 2]);
    // Little, but something for each shard: those that nobody uses stay as they are.
    poll::until(LIMIT, "fewer shards", || {
        put_some(KEYS);
        std::thread::sleep(PAUSE);
        (open(nodes[2]) == AT_FIRST).then_some(())
    })
    .unwrap();

    let put = put_some(BATCH);
    let endpoint = format!("http://{}", nodes[0]);
    let mut tail = millrace_command();
    tail.args(["stream", "--endpoint", &endpoint, "tail", STREAM]);
    let printed = run(tail.args(["--from-beginning", "--count", &put.to_string()])).unwrap();
    let mut numbers: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for line in printed.lines() {
        let (key, number) = line.split_once(' ').unwrap();
        numbers.entry(key).or_default().push(number.parse().unwrap());
    }
    assert_eq!(numbers.len(), KEYS);
    for (key, numbers) in numbers {
        let first: usize = key.parse().unwrap();
        let expected = (first..put).step_by(KEYS);
        assert!(numbers.into_iter().eq(expected), "the records of {key}");
    }
}

/// Puts records with these numbers, each under the key that its number has.
fn put_records(node: SocketAddr, numbers: Range<usize>) {
    let record = |number: usize| {
        let key = number % KEYS;
        json!({
            "PartitionKey": key.to_string(),
            "ExplicitHashKey": hash_key(key).to_string(),
            "Data": base64(&number.to_string()),
        })
    };
    let records: Vec<Value> = numbers.map(record).collect();
    let input = json!({ "StreamName": STREAM, "Records": records });
    let put = call(node, "PutRecords", &input);
    assert_eq!(put["FailedRecordCount"], 0, "{put}");
}

/// Most keys crowd at the low end, and each split there separates another one. So one shard has
/// most of the load, and even a slow machine keeps it busy.
fn hash_key(key: usize) -> u128 {
    match key {
        0 => u128::MAX,
        1 => u128::MAX / 3 * 2,
        _ => u128::MAX >> (key - 1),
    }
}

fn base64(text: &str) -> String {
    use base64::Engine;
    base64::engine::general_purpose::STANDARD.encode(text)
}

/// How many shards take records; none while they change.
fn open(node: SocketAddr) -> usize {
    let summary = call(node, "DescribeStreamSummary", &json!({ "StreamName": STREAM }));
    let summary = &summary["StreamDescriptionSummary"];
    if summary["StreamStatus"] == "ACTIVE" {
        summary["OpenShardCount"].as_u64().unwrap_or(0) as usize
    } else {
        0
    }
}
