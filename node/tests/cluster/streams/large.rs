//! The largest record. It is longer than a segment of the log on a small disk.

use harness::streams::{STREAM, call, until_active};
use harness::{TestCluster, TestLoad};
use serde_json::json;

#[test]
fn a_record_that_exceeds_a_segment_outlasts_all_nodes() {
    TestLoad::Busy.reserve();
    let flags = ["--segment-bytes=4194304", "--unlimited-shards"];
    let mut cluster = TestCluster::start_with(3, &flags);
    let node = cluster.addresses()[0];
    let stream = json!({"StreamName": STREAM, "ShardCount": 1, "MaxRecordSizeInKiB": 10_240});
    call(node, "CreateStream", &stream);
    until_active(node);
    // With its key, it has exactly 10 MiB.
    let data = "YWJj".repeat((10 << 20) / 3);
    let put =
        call(node, "PutRecord", &json!({"StreamName": STREAM, "PartitionKey": "k", "Data": data}));

    (0..3).for_each(|node| cluster.kill(node));
    cluster.restart(&[0, 1, 2]);
    let start = json!({
        "StreamName": STREAM,
        "ShardId": put["ShardId"],
        "ShardIteratorType": "TRIM_HORIZON",
    });
    let read = call(node, "GetRecords", &call(node, "GetShardIterator", &start));
    assert!(read["Records"][0]["Data"] == data);
}
