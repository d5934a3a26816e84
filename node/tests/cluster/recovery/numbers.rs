//! A survivor that has missed writes reuses none of their numbers.

use std::collections::BTreeSet;
use std::net::SocketAddr;

use aws_sdk_sqs::Client;
use harness::calls::{LIMIT, kinesis, sns, try_kinesis};
use harness::{TestCluster, client, poll};
use serde_json::{Value, json};

use super::unsafe_recover::{group, recover_all, recover_catalog, replicas};
use super::{create, delete, receive};

const TOPIC: &str = "TopicArn=arn:aws:sns:us-east-1:000000000000:news";

fn subscribe(node: SocketAddr, queue: &str) -> Value {
    let endpoint = format!("Protocol=sqs&Endpoint=arn:aws:sqs:us-east-1:000000000000:{queue}");
    let raw = "Attributes.entry.1.key=RawMessageDelivery&Attributes.entry.1.value=true";
    sns(node, "Subscribe", &format!("{TOPIC}&{endpoint}&{raw}"))["SubscriptionArn"].take()
}

/// Publishes messages, and waits until the queue has had them all.
async fn all_arrive(node: SocketAddr, sqs: &Client, url: &str, name: &str, count: usize) {
    let mut missing: BTreeSet<String> = (0..count).map(|n| format!("{name}-{n}")).collect();
    for body in &missing {
        sns(node, "Publish", &format!("{TOPIC}&Message={body}"));
    }
    while !missing.is_empty() {
        let messages = receive(sqs, url, 10, 20).await;
        assert!(!messages.is_empty(), "{missing:?} never arrived");
        for message in messages {
            missing.remove(message.body().unwrap());
            delete(sqs, url, &message).await;
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn all_messages_arrive_that_are_published_after_a_topics_recovery() {
    let mut cluster = TestCluster::start(5);
    let nodes = cluster.addresses();
    sns(nodes[0], "CreateTopic", "Name=news");
    let had = replicas(&group(&cluster, 0, "news"));
    let others: Vec<usize> = (0..5).filter(|node| !had.contains(node)).collect();
    let (node, sqs) = (nodes[others[0]], client(&cluster.endpoint(others[0])));
    // The queue must keep its majority, and so its memory of the topic's numbers.
    let url = create(&sqs, "readers", 30).await;
    let of_queue = replicas(&group(&cluster, others[0], "readers"));
    assert!(others.iter().all(|node| of_queue.contains(node)), "{of_queue:?}");
    let subscription = subscribe(node, "readers");
    all_arrive(node, &sqs, &url, "before", 3).await;
    cluster.await_caught_up();

    // The survivor misses messages. It also misses that the queue has seen its subscription end.
    cluster.kill(had[2]);
    all_arrive(node, &sqs, &url, "missed", 10).await;
    let arn = subscription.as_str().unwrap();
    sns(node, "Unsubscribe", &format!("SubscriptionArn={arn}"));
    assert_ne!(subscribe(node, "readers"), subscription);
    all_arrive(node, &sqs, &url, "resubscribed", 1).await;
    cluster.kill(had[0]);
    cluster.kill(had[1]);
    cluster.restart(&[had[2]]);
    recover_all(&cluster, others[0]);
    all_arrive(node, &sqs, &url, "after", 15).await;
}

/// Puts a record and sends a FIFO message. Returns their sequence numbers.
async fn write(cluster: &TestCluster, node: usize, url: &str, key: &str) -> [String; 2] {
    let record = json!({"StreamName": "clicks", "PartitionKey": key, "Data": "eA=="});
    let put = kinesis(cluster.addresses()[node], "PutRecord", &record);
    let send = client(&cluster.endpoint(node)).send_message().queue_url(url);
    let send = send.message_body(key).message_group_id("g");
    let sent = send.message_deduplication_id(key).send().await.unwrap();
    let numbers = [put["SequenceNumber"].as_str(), sent.sequence_number()];
    numbers.map(|number| format!("{:0>60}", number.unwrap()))
}

#[tokio::test(flavor = "multi_thread")]
async fn sequence_numbers_rise_over_a_recovery_and_readers_miss_no_new_record() {
    let mut cluster = TestCluster::start(3);
    let nodes = cluster.addresses();
    let url = create(&client(&cluster.endpoint(0)), "orders.fifo", 30).await;
    kinesis(nodes[0], "CreateStream", &json!({"StreamName": "clicks", "ShardCount": 1}));
    write(&cluster, 0, &url, "before").await;
    cluster.await_caught_up();
    cluster.kill(0);
    write(&cluster, 1, &url, "missed").await;
    let lost = write(&cluster, 1, &url, "missed-too").await;
    cluster.kill(1);
    cluster.kill(2);
    let (done, output) = recover_catalog(&cluster, 0, "--yes");
    assert!(done, "{output}");
    cluster.restart(&[0]);
    recover_all(&cluster, 0);

    // A consumer resumes from its checkpoint, which is a lost record.
    let checkpoint = json!({
        "StreamName": "clicks", "ShardId": "shardId-000000000000",
        "ShardIteratorType": "AFTER_SEQUENCE_NUMBER",
        "StartingSequenceNumber": lost[0].trim_start_matches('0'),
    });
    let iterator = kinesis(nodes[0], "GetShardIterator", &checkpoint);
    let new = write(&cluster, 0, &url, "after").await;
    assert!(new[0] > lost[0] && new[1] > lost[1], "{new:?} after {lost:?}");
    let read = kinesis(nodes[0], "GetRecords", &iterator);
    assert_eq!(read["Records"][0]["PartitionKey"], "after", "{read}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_shard_ends_although_its_survivor_has_missed_the_split() {
    let mut cluster = TestCluster::start(5);
    let nodes = cluster.addresses();
    let stream = json!({"StreamName": "clicks", "ShardCount": 1});
    kinesis(nodes[0], "CreateStream", &stream);
    let had = replicas(&group(&cluster, 0, "clicks"));
    let other = (0..5).find(|node| !had.contains(node)).unwrap();
    let call = |operation, input: Value| kinesis(nodes[other], operation, &input);
    let record = json!({"StreamName": "clicks", "PartitionKey": "k", "Data": "eA=="});
    call("PutRecord", record.clone());
    cluster.await_caught_up();

    cluster.kill(had[2]);
    call("PutRecord", record);
    let parent = "shardId-000000000000";
    let split = json!({"StreamName": "clicks", "ShardToSplit": parent, "NewStartingHashKey": "9"});
    call("SplitShard", split);
    poll::until(LIMIT, "the parent to close", || {
        let shards = call("ListShards", json!({"StreamName": "clicks"}));
        let end = &shards["Shards"][0]["SequenceNumberRange"]["EndingSequenceNumber"];
        end.is_string().then_some(())
    })
    .unwrap();
    cluster.kill(had[0]);
    cluster.kill(had[1]);
    cluster.restart(&[had[2]]);
    // A child may have lost its majority before it was ever used.
    let recover = || cluster.operate(other, &["unsafe-recover", "all", "--empty", "--yes"]).ok();
    poll::until(LIMIT, "the stream to be recovered", recover).unwrap();

    let start =
        json!({"StreamName": "clicks", "ShardId": parent, "ShardIteratorType": "TRIM_HORIZON"});
    let mut iterator = call("GetShardIterator", start)["ShardIterator"].take();
    let children = poll::until(LIMIT, "the end of the parent", || {
        let input = json!({"ShardIterator": iterator});
        let answer = try_kinesis(nodes[other], "GetRecords", &input);
        // A shard answers only five reads a second.
        let answer = Some(answer).filter(|answer| answer.status == 200)?;
        let mut read: Value = serde_json::from_str(&answer.body).unwrap();
        iterator = read["NextShardIterator"].take();
        read["ChildShards"].as_array().map(Vec::len)
    });
    assert_eq!(children.unwrap(), 2);
}
