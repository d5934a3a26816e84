//! A new retention reaches shards that get no records, and the archives of quiet topics.

use std::fs;

use serde_json::json;

use super::{STREAM, call, create_stream};
use crate::harness::{Cluster, raw};

#[test]
fn a_quiet_shard_has_a_new_retention_when_the_call_returns() {
    let cluster = Cluster::start(1);
    let node = cluster.addresses()[0];
    create_stream(node, 1);
    call(
        node,
        "PutRecord",
        &json!({"StreamName": STREAM, "PartitionKey": "k", "Data": "YWJj"}),
    );
    let longer = json!({"StreamName": STREAM, "RetentionPeriodHours": 777});
    call(node, "IncreaseStreamRetentionPeriod", &longer);
    assert_is_logged(cluster, 777);
}

#[test]
fn a_quiet_topic_has_a_new_archive_period_when_the_call_returns() {
    let cluster = Cluster::start(1);
    let forms = [
        "CreateTopic&Name=t.fifo&Attributes.entry.1.key=FifoTopic&Attributes.entry.1.value=true",
        "SetTopicAttributes&TopicArn=arn:aws:sns:us-east-1:000000000000:t.fifo\
         &AttributeName=ArchivePolicy&AttributeValue={\"MessageRetentionPeriod\":77}",
    ];
    let signed = "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/sns/aws4_request, \
                  SignedHeaders=host, Signature=00";
    let headers = [
        ("content-type", "application/x-www-form-urlencoded"),
        ("authorization", signed),
    ];
    for form in forms {
        let form = format!("Version=2010-03-31&Action={form}");
        let answer = raw(cluster.addresses()[0], "POST", "/", &headers, form.as_bytes()).unwrap();
        assert_eq!(answer.status, 200, "{answer:?}");
    }
    assert_is_logged(cluster, 77 * 24);
}

/// No test can wait for days, so this looks for the group's command in the log. Only that has the
/// period in milliseconds.
fn assert_is_logged(mut cluster: Cluster, hours: u64) {
    cluster.kill(0);
    let mut retention_ms = Vec::new();
    prost::encoding::encode_varint(hours * 3_600_000, &mut retention_ms);
    let log = fs::read(cluster.folder().join("node-1/wal/00000001.wal")).unwrap();
    assert!(log.windows(retention_ms.len()).any(|bytes| bytes == retention_ms));
}
