//! A new retention reaches shards that get no records, and the archives of quiet topics.

use std::fs;

use harness::streams::{STREAM, call, create_stream, post};
use harness::{TestCluster, raw};
use serde_json::{Value, json};

const TOPIC: &str = "TopicArn=arn:aws:sns:us-east-1:000000000000:t.fifo";

#[test]
fn a_quiet_shard_has_a_new_retention_when_the_call_returns() {
    let cluster = TestCluster::start(1);
    let node = cluster.addresses()[0];
    create_stream(node, 1);
    call(node, "PutRecord", &json!({"StreamName": STREAM, "PartitionKey": "k", "Data": "YWJj"}));
    let longer = json!({"StreamName": STREAM, "RetentionPeriodHours": 777});
    call(node, "IncreaseStreamRetentionPeriod", &longer);
    assert_is_logged(cluster, 0, 777);
}

#[test]
fn a_read_brings_a_shard_the_retention_that_it_has_missed() {
    let mut cluster = TestCluster::start_with(3, &["--replicas", "1"]);
    let nodes = cluster.addresses();
    create_stream(nodes[0], 1);
    let record = json!({"StreamName": STREAM, "PartitionKey": "k", "Data": "YWJj"});
    call(nodes[0], "PutRecord", &record);
    let status = cluster.status(0);
    let mut groups = status["groups"].as_array().unwrap().iter();
    let shard = groups.find(|group| group["kind"] == "shard").unwrap();
    let home = shard["replicas"][0].as_u64().unwrap() as usize - 1;
    let other = nodes[(home + 1) % 3];

    cluster.kill(home);
    let longer = json!({"StreamName": STREAM, "RetentionPeriodHours": 777});
    let target = "Kinesis_20131202.IncreaseStreamRetentionPeriod";
    let failed = post(other, "application/x-amz-json-1.1", target, &longer);
    assert_eq!(failed.status, 503, "{failed:?}");
    cluster.restart(&[home]);
    let summary = call(nodes[home], "DescribeStreamSummary", &json!({"StreamName": STREAM}));
    assert_eq!(summary["StreamDescriptionSummary"]["RetentionPeriodHours"], 777);

    let latest = json!({"StreamName": STREAM, "ShardId": "shardId-000000000000",
                        "ShardIteratorType": "LATEST"});
    call(nodes[home], "GetShardIterator", &latest);
    assert_is_logged(cluster, home, 777);
}

#[test]
fn a_quiet_topic_has_a_new_archive_period_when_the_call_returns() {
    let cluster = TestCluster::start(1);
    create_archive(&cluster);
    assert_is_logged(cluster, 0, 77 * 24);
}

#[test]
fn a_quiet_topic_drops_an_archive_that_is_switched_off() {
    let cluster = TestCluster::start(1);
    create_archive(&cluster);
    let message = "Message=m&MessageGroupId=g&MessageDeduplicationId=d";
    notify(&cluster, &format!("Publish&{TOPIC}&{message}"));
    assert_ne!(topic_bytes(&cluster), 0);
    set_archive(&cluster, "{}");
    assert_eq!(topic_bytes(&cluster), 0);
}

fn topic_bytes(cluster: &TestCluster) -> u64 {
    let status: Value = serde_json::from_str(&cluster.admin_get(0, "/status").1).unwrap();
    let mut replicas = status["replicas"].as_array().unwrap().iter();
    let topic = replicas.find(|replica| replica["kind"] == "topic").unwrap();
    topic["bytes"].as_u64().unwrap()
}

fn create_archive(cluster: &TestCluster) {
    let fifo = "Attributes.entry.1.key=FifoTopic&Attributes.entry.1.value=true";
    notify(cluster, &format!("CreateTopic&Name=t.fifo&{fifo}"));
    set_archive(cluster, r#"{"MessageRetentionPeriod":77}"#);
}

fn set_archive(cluster: &TestCluster, policy: &str) {
    let attribute = format!("AttributeName=ArchivePolicy&AttributeValue={policy}");
    notify(cluster, &format!("SetTopicAttributes&{TOPIC}&{attribute}"));
}

/// Calls SNS.
fn notify(cluster: &TestCluster, action: &str) {
    let signed = "AWS4-HMAC-SHA256 Credential=test/20260101/us-east-1/sns/aws4_request, \
                  SignedHeaders=host, Signature=00";
    let headers =
        [("content-type", "application/x-www-form-urlencoded"), ("authorization", signed)];
    let form = format!("Version=2010-03-31&Action={action}");
    let answer = raw(cluster.addresses()[0], "POST", "/", &headers, form.as_bytes()).unwrap();
    assert_eq!(answer.status, 200, "{answer:?}");
}

/// No test can wait for days, so this looks for the group's command in the log. Only that has the
/// period in milliseconds.
fn assert_is_logged(mut cluster: TestCluster, node: usize, hours: u64) {
    cluster.kill(node);
    let mut retention_ms = Vec::new();
    prost::encoding::encode_varint(hours * 3_600_000, &mut retention_ms);
    let log = fs::read(cluster.data(node).join("wal/00000001.wal")).unwrap();
    assert!(log.windows(retention_ms.len()).any(|bytes| bytes == retention_ms));
}
