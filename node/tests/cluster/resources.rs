//! A node that is short of file descriptors or of memory.

use std::time::Duration;

use harness::{TestCluster, TestLoad, client, poll, raw};
use serde_json::{Value, json};

use crate::recovery::{create, receive_exactly};

const LIMIT: Duration = Duration::from_secs(60);

#[tokio::test(flavor = "multi_thread")]
async fn a_checkpoint_waits_for_a_descriptor() {
    let mut cluster = TestCluster::start_with(1, &["--checkpoint-bytes", "4096"]);
    let sqs = client(&cluster.endpoint(0));
    let url = create(&sqs, "kept", 30).await;
    let send = async |body: String| {
        let sent = sqs.send_message().queue_url(&url).message_body(&body).send().await;
        (body, sent.unwrap().message_id.unwrap())
    };
    // The first send opens the replica. The second one uses the same connection.
    let first = send("first".to_owned()).await;
    let before = cluster.limit_descriptors(0, 1);
    let second = tokio::time::timeout(LIMIT, send("x".repeat(10_000))).await;
    let waits = || cluster.log(0).contains("waiting for a free file descriptor").then_some(());
    poll::until(LIMIT, "the node to run out of descriptors", waits).unwrap();
    cluster.limit_descriptors(0, before);
    cluster.await_checkpoint(0, "kept", 3);
    receive_exactly(&sqs, &url, &[first, second.unwrap()].into()).await;
    assert!(cluster.is_running(0));
}

/// Whether a call succeeds. Throttling is the only error that it may get.
fn is_taken(cluster: &TestCluster, target: &str, body: &Value) -> bool {
    let headers = [("x-amz-target", target), ("content-type", "application/x-amz-json-1.1")];
    let body = body.to_string();
    let answer = raw(cluster.addresses()[0], "POST", "/", &headers, body.as_bytes()).unwrap();
    assert!(answer.status == 200 || answer.body.contains("Throttl"), "{answer:?}");
    answer.status == 200
}

/// Waits until the memory that the node counts is as `is_so` wants it.
fn await_memory(cluster: &TestCluster, description: &str, is_so: impl Fn(f64) -> bool) {
    let counted = || {
        let page = raw(cluster.admin(0), "GET", "/metrics", &[], b"").ok()?.body;
        let mut lines = page.lines();
        let value = lines.find_map(|line| line.strip_prefix("millrace_memory_stored_bytes "))?;
        is_so(value.parse().unwrap()).then_some(())
    };
    poll::until(LIMIT, description, counted).unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_backlog_of_large_messages_leaves_memory() {
    TestLoad::Busy.reserve();
    const MEMORY: usize = 64 << 20;
    const MESSAGE: usize = 1 << 20;
    // A parked queue would give its memory back, too.
    let flags = ["--memory-limit-bytes", &MEMORY.to_string(), "--park-after-seconds", "3600"];
    let cluster = TestCluster::start_with(1, &flags);
    let sqs = client(&cluster.endpoint(0));
    let url = create(&sqs, "large", 30).await;
    let body = "x".repeat(MESSAGE);
    let send = json!({"QueueUrl": url, "MessageBody": body});
    // Together they are above the mark for throttling.
    for _ in 0..MEMORY / MESSAGE * 2 / 3 {
        let sent = || is_taken(&cluster, "AmazonSQS.SendMessage", &send).then_some(());
        poll::until(LIMIT, "room for a message", sent).unwrap();
    }
    await_memory(&cluster, "payloads to leave", |bytes| bytes < MEMORY as f64 / 2.0);
    let received = sqs.receive_message().queue_url(&url).send().await.unwrap();
    assert!(received.messages()[0].body() == Some(&*body));
}

#[test]
fn open_replicas_count_as_memory() {
    const SHARDS: u128 = 20;
    let cluster = TestCluster::start(1);
    let stream = json!({"StreamName": "tiny", "ShardCount": SHARDS as u64});
    assert!(is_taken(&cluster, "Kinesis_20131202.CreateStream", &stream));
    let records = (0..SHARDS).map(|shard| {
        let hash = (u128::MAX / SHARDS * shard + 1_000).to_string();
        json!({"Data": "eA==", "PartitionKey": "k", "ExplicitHashKey": hash})
    });
    let put = json!({"StreamName": "tiny", "Records": records.collect::<Vec<_>>()});
    assert!(is_taken(&cluster, "Kinesis_20131202.PutRecords", &put));
    await_memory(&cluster, "replicas to count", |bytes| bytes > SHARDS as f64 * 128e3);
}
