//! A stream doubles and halves while it takes records.

use std::net::SocketAddr;
use std::thread;
use std::time::{Duration, Instant};

use harness::streams::{STREAM, call, create_stream, until_active};
use harness::{TestCluster, TestLoad};
use serde_json::{Value, json};

#[test]
fn a_stream_doubles_and_halves_without_a_failed_put() {
    TestLoad::Busy.reserve();
    let counts = [100, 200, 100, 75];
    let mut cluster = TestCluster::start_with(3, &["--unlimited-shards"]);
    let node = cluster.addresses()[0];
    create_stream(node, counts[0]);
    for count in &counts[1..] {
        scale(node, *count);
    }

    let before = shards(node);
    let is_open = |shard: &&Value| shard["SequenceNumberRange"]["EndingSequenceNumber"].is_null();
    assert_eq!(Some(&before.iter().filter(is_open).count()), counts.last());
    assert!(before.len() >= counts.iter().sum());
    (0..3).for_each(|node| cluster.kill(node));
    cluster.restart(&[0, 1, 2]);
    assert_eq!(shards(node), before);
}

/// Changes the shard count, and puts records until that is done.
fn scale(node: SocketAddr, count: usize) {
    let began = Instant::now();
    let scaling = thread::spawn(move || {
        let update = json!({
            "StreamName": STREAM,
            "TargetShardCount": count,
            "ScalingType": "UNIFORM_SCALING",
        });
        call(node, "UpdateShardCount", &update);
        until_active(node);
    });
    let mut slowest = Duration::ZERO;
    for key in (0..20).cycle().take_while(|_| !scaling.is_finished()) {
        let record = json!({"StreamName": STREAM, "PartitionKey": key.to_string(), "Data": "YQ=="});
        let sent = Instant::now();
        call(node, "PutRecord", &record);
        slowest = slowest.max(sent.elapsed());
    }
    scaling.join().unwrap();
    println!("to {count} shards in {:.1?}; slowest put {slowest:.1?}", began.elapsed());
}

fn shards(node: SocketAddr) -> Vec<Value> {
    let (mut shards, mut request) = (Vec::new(), json!({"StreamName": STREAM, "MaxResults": 200}));
    loop {
        let page = call(node, "ListShards", &request);
        shards.extend_from_slice(page["Shards"].as_array().unwrap());
        if page["NextToken"].is_null() {
            return shards;
        }
        request = json!({"NextToken": page["NextToken"]});
    }
}
