//! A new retention reaches shards that get no records.

use std::fs;

use serde_json::json;

use super::{STREAM, call, create_stream};
use crate::harness::Cluster;

/// No test can wait for a day, so this one looks for the shard's command in the log. The catalog
/// has the retention in hours, and only shards have it in milliseconds.
#[test]
fn a_quiet_shard_has_a_new_retention_when_the_call_returns() {
    let mut cluster = Cluster::start(1);
    let node = cluster.addresses()[0];
    create_stream(node, 1);
    call(
        node,
        "PutRecord",
        &json!({"StreamName": STREAM, "PartitionKey": "k", "Data": "YWJj"}),
    );
    let longer = json!({"StreamName": STREAM, "RetentionPeriodHours": 777});
    call(node, "IncreaseStreamRetentionPeriod", &longer);
    cluster.kill(0);

    let mut retention_ms = Vec::new();
    prost::encoding::encode_varint(777 * 3_600_000, &mut retention_ms);
    let log = fs::read(cluster.folder().join("node-1/wal/00000001.wal")).unwrap();
    assert!(log.windows(retention_ms.len()).any(|bytes| bytes == retention_ms));
}
