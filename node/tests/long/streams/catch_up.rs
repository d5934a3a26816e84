//! A follower that has missed a part of a shard receives little more than that part.

use std::time::{Duration, Instant};

use harness::streams::{STREAM, call, create_stream};
use harness::{TestCluster, TestLoad, poll, raw};
use serde_json::json;

const MIB: u64 = 1 << 20;
const LIMIT: Duration = Duration::from_secs(120);

#[test]
fn a_follower_receives_only_what_it_missed() {
    TestLoad::Busy.reserve();
    let (all_mib, missed_mib) = (24, 8);
    let mut cluster =
        TestCluster::start_with(3, &["--unlimited-shards", "--checkpoint-bytes=524288"]);
    create_stream(cluster.addresses()[0], 1);
    put(&cluster, all_mib - missed_mib);
    cluster.await_caught_up();
    let last = cluster.replica(2, STREAM).unwrap()["last"].as_u64().unwrap();
    // The bound below has no slack for what is only in the follower's log.
    cluster.await_checkpoint(2, STREAM, last - 1);
    cluster.kill(2);
    put(&cluster, missed_mib);
    (0..2).for_each(|node| cluster.await_purge(node, STREAM, last + 2));

    let sent = |cluster: &TestCluster| {
        [0, 1].map(|node| cluster.metric(node, "millrace_snapshot_sent_bytes_total"))
    };
    let (before, started) = (sent(&cluster), Instant::now());
    cluster.restart(&[2]);
    cluster.await_purge(2, STREAM, last + 2);
    cluster.await_caught_up();
    let after = sent(&cluster);
    let [first, second] = [0, 1].map(|node| after[node] - before[node]);
    println!(
        "missed {missed_mib} of {all_mib} MiB; received {} + {} KiB in {:.1?}",
        first >> 10,
        second >> 10,
        started.elapsed()
    );
    assert!((missed_mib * MIB * 9 / 10..missed_mib * MIB * 3 / 2).contains(&(first + second)));
    cluster.kill(2);
    cluster.restart(&[2]);
    cluster.await_caught_up();
    cluster.operate(0, &["transfer", STREAM, "3", "--wait"]).unwrap();
    // A call that was retried may have been stored twice.
    assert!(read_all(&cluster) >= all_mib * 64);
}

fn data() -> String {
    "YWJj".repeat((16 << 10) / 3)
}

/// Checks and counts the records, through the third node.
fn read_all(cluster: &TestCluster) -> u64 {
    let (node, data, mut count) = (cluster.addresses()[2], data(), 0);
    let start = json!({
        "StreamName": STREAM,
        "ShardId": "shardId-000000000000",
        "ShardIteratorType": "TRIM_HORIZON",
    });
    let mut next = call(node, "GetShardIterator", &start);
    loop {
        let read = call(node, "GetRecords", &next);
        let records = read["Records"].as_array().unwrap();
        if records.is_empty() {
            return count;
        }
        assert!(records.iter().all(|record| record["Data"] == data));
        count += records.len() as u64;
        next = json!({"ShardIterator": read["NextShardIterator"]});
    }
}

/// Writes through the first node, which may have to wait for a new leader.
fn put(cluster: &TestCluster, mib: u64) {
    let record = json!({"PartitionKey": "k", "Data": data()});
    let body = json!({"StreamName": STREAM, "Records": vec![record; 64]}).to_string();
    let headers = [
        ("content-type", "application/x-amz-json-1.1"),
        ("x-amz-target", "Kinesis_20131202.PutRecords"),
    ];
    for _ in 0..mib {
        let stored = poll::until(LIMIT, "records to be stored", || {
            let answer =
                raw(cluster.addresses()[0], "POST", "/", &headers, body.as_bytes()).ok()?;
            (answer.status == 200 && !answer.body.contains("ErrorCode")).then_some(())
        });
        stored.unwrap();
    }
}
