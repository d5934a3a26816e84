//! Streams with the Rust SDK, each call to another node than the one before: records are put and
//! read, and pushed to a subscriber.

use std::time::{Duration, Instant};

use aws_sdk_kinesis::config::{BehaviorVersion, Credentials, Region};
use aws_sdk_kinesis::error::ProvideErrorMetadata;
use aws_sdk_kinesis::primitives::Blob;
use aws_sdk_kinesis::types::{
    PutRecordsRequestEntry, Record, ShardIteratorType, StartingPosition, StreamStatus,
    SubscribeToShardEventStream,
};
use aws_sdk_kinesis::{Client, Config};
use harness::SharedCluster;

const STREAM: &str = "sdk";
const SHARD: &str = "shardId-000000000000";
const LIMIT: Duration = Duration::from_secs(30);

#[tokio::test(flavor = "multi_thread")]
async fn rust_sdk_for_streams() {
    let cluster = SharedCluster::join();
    let nodes = [0, 1, 2].map(|i| client(&cluster.endpoint(i)));
    let arn = create(&nodes).await;
    records_are_read_in_order(&nodes).await;
    records_are_pushed(&nodes, &arn).await;
}

fn client(endpoint: &str) -> Client {
    let config = Config::builder()
        .behavior_version(BehaviorVersion::latest())
        .http_client(aws_smithy_http_client::Builder::new().build_http())
        .region(Region::new("us-east-1"))
        .credentials_provider(Credentials::new("test", "test", None, None, "tests"))
        .endpoint_url(endpoint)
        .build();
    Client::from_conf(config)
}

async fn create([a, b, c]: &[Client; 3]) -> String {
    let create = || a.create_stream().stream_name(STREAM).shard_count(1);
    create().send().await.unwrap();
    let rejected = create().send().await.unwrap_err();
    assert_eq!(rejected.code(), Some("ResourceInUseException"));
    let started = Instant::now();
    loop {
        let summary = b.describe_stream_summary().stream_name(STREAM).send().await;
        let summary = summary.unwrap().stream_description_summary.unwrap();
        if summary.stream_status == StreamStatus::Active {
            break;
        }
        assert!(started.elapsed() < LIMIT, "{summary:?}");
    }
    let summary = c.describe_stream_summary().stream_name(STREAM).send().await;
    summary.unwrap().stream_description_summary.unwrap().stream_arn
}

fn data(records: &[Record]) -> Vec<&[u8]> {
    records.iter().map(|record| record.data().as_ref()).collect()
}

async fn records_are_read_in_order([a, b, c]: &[Client; 3]) {
    let entry = |text: &str| {
        let entry = PutRecordsRequestEntry::builder().partition_key("k");
        entry.data(Blob::new(text)).build().unwrap()
    };
    let put = a.put_records().stream_name(STREAM);
    let put = put.records(entry("one")).records(entry("two")).send().await.unwrap();
    assert_eq!(put.failed_record_count(), Some(0));
    let iterator = b.get_shard_iterator().stream_name(STREAM).shard_id(SHARD);
    let iterator = iterator.shard_iterator_type(ShardIteratorType::TrimHorizon);
    let iterator = iterator.send().await.unwrap().shard_iterator;
    let read = c.get_records().set_shard_iterator(iterator).send().await.unwrap();
    assert_eq!(data(read.records()), [b"one", b"two"]);
    assert_eq!(read.millis_behind_latest(), Some(0));
}

async fn records_are_pushed([a, b, c]: &[Client; 3], arn: &str) {
    let registered = a.register_stream_consumer().stream_arn(arn).consumer_name("sdk");
    let consumer = registered.send().await.unwrap().consumer.unwrap();
    let position = StartingPosition::builder().r#type(ShardIteratorType::TrimHorizon);
    let subscription = b
        .subscribe_to_shard()
        .consumer_arn(consumer.consumer_arn())
        .shard_id(SHARD)
        .starting_position(position.build().unwrap());
    let mut events = subscription.send().await.unwrap().event_stream;
    c.put_record()
        .stream_name(STREAM)
        .partition_key("k")
        .data(Blob::new("three"))
        .send()
        .await
        .unwrap();
    let mut pushed: Vec<Record> = Vec::new();
    while pushed.len() < 3 {
        let event = tokio::time::timeout(LIMIT, events.recv()).await.expect("an event in time");
        match event.unwrap() {
            Some(SubscribeToShardEventStream::SubscribeToShardEvent(event)) => {
                pushed.extend(event.records);
            }
            other => panic!("the subscription has ended with {other:?}"),
        }
    }
    assert_eq!(data(&pushed), [&b"one"[..], b"two", b"three"]);
}
