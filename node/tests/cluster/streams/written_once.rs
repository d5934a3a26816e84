//! Records that come in large batches stay in the log's segments.

use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

use harness::streams::{STREAM, call, create_stream};
use harness::{TestCluster, TestLoad};
use serde_json::{Value, json};

/// The bytes of all files in and below a directory.
fn bytes_in(directory: &Path) -> u64 {
    let entries = fs::read_dir(directory).into_iter().flatten().flatten();
    let sizes = entries.map(|entry| match entry.metadata() {
        Ok(file) if file.is_file() => file.len(),
        _ => bytes_in(&entry.path()),
    });
    sizes.sum()
}

/// 1 KiB in base64.
fn data(number: usize) -> String {
    format!("{number:08}").repeat(171)
}

#[test]
fn records_in_linked_segments_outlast_all_nodes() {
    TestLoad::Busy.reserve();
    let flags = ["--segment-bytes=4194304", "--checkpoint-bytes=8388608", "--unlimited-shards"];
    let mut cluster = TestCluster::start_with(3, &flags);
    let node = cluster.addresses()[0];
    create_stream(node, 1);
    let count = 10_000;
    for first in (0..count).step_by(500) {
        let record = |number| json!({"PartitionKey": "k", "Data": data(number)});
        let records: Vec<Value> = (first..first + 500).map(record).collect();
        let put = call(node, "PutRecords", &json!({"StreamName": STREAM, "Records": records}));
        assert_eq!(put["FailedRecordCount"], 0);
    }
    let deadline = Instant::now() + Duration::from_secs(120);
    for node in 0..3 {
        while bytes_in(&cluster.data(node).join("payloads")) < 100_000 {
            assert!(Instant::now() < deadline, "node {node} writes no checkpoint");
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    (0..3).for_each(|node| cluster.kill(node));
    // A slow follower may have needed a snapshot, which is copied.
    let copied = [0, 1, 2].map(|node| bytes_in(&cluster.data(node).join("payloads")));
    assert!(copied.iter().filter(|bytes| **bytes < 4 << 20).count() >= 2, "{copied:?}");
    cluster.restart(&[0, 1, 2]);
    let start = json!({"StreamName": STREAM, "ShardId": "0", "ShardIteratorType": "TRIM_HORIZON"});
    let (mut iterator, mut next) = (call(node, "GetShardIterator", &start), 0);
    while next < count {
        assert!(Instant::now() < deadline, "record {next} is missing");
        let read = call(node, "GetRecords", &iterator);
        for record in read["Records"].as_array().unwrap() {
            assert!(record["Data"] == data(next), "record {next}");
            next += 1;
        }
        iterator = json!({"ShardIterator": read["NextShardIterator"]});
    }
}
