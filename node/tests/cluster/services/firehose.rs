//! A delivery stream copies a Kinesis stream into a bucket.

use harness::poll;

use super::{LIMIT, WithStore, millrace, s3};

const RESOURCES: &str = r#"
[streams.clicks]
ShardCount = 2

[buckets.lake]

[delivery-streams.copy]
DeliveryStreamType = "KinesisStreamAsSource"
KinesisStreamSourceConfiguration = { KinesisStreamARN = "streams.clicks", RoleARN = "roles.app" }

[delivery-streams.copy.ExtendedS3DestinationConfiguration]
BucketARN = "buckets.lake"
RoleARN = "roles.app"
Prefix = "clicks/"
BufferingHints = { IntervalInSeconds = 0, SizeInMBs = 1 }
"#;

#[test]
fn each_record_of_a_stream_reaches_the_bucket_once() {
    let cluster = WithStore::start(RESOURCES);
    let records = Vec::from_iter((0..6).map(|number| format!("click-{number};")));
    for (record, node) in records.iter().zip(cluster.nodes.iter().cycle()) {
        millrace(*node, &["stream", "put", "clicks", record, record]);
    }

    let node = cluster.nodes[1];
    let delivered = poll::until(LIMIT, "the records in the bucket", || {
        let listing = s3(node, "GET", "/lake?list-type=2&prefix=clicks/", "");
        let keys = listing.split("<Key>").skip(1).map(|rest| rest.split_once('<').unwrap().0);
        let contents =
            String::from_iter(keys.map(|key| s3(node, "GET", &format!("/lake/{key}"), "")));
        records.iter().all(|record| contents.contains(record)).then_some(contents)
    });
    let delivered = delivered.unwrap();
    let mut delivered = Vec::from_iter(delivered.split_inclusive(';'));
    delivered.sort_unstable();
    assert_eq!(delivered, records);
}
