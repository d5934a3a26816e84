//! A node that was paused while resources were deleted and created again.

use harness::calls::{LIMIT, kinesis, sns, try_kinesis, try_sns};
use harness::{TestCluster, poll};
use serde_json::json;

const TOPIC: &str = "TopicArn=arn:aws:sns:us-east-1:000000000000:news";

#[test]
fn a_paused_node_denies_no_resource_that_was_created_again() {
    let cluster = TestCluster::start(3);
    let (awake, paused) = (cluster.addresses()[0], cluster.addresses()[2]);
    let create = || {
        let stream = json!({"StreamName": "clicks", "ShardCount": 1});
        let both = || {
            let has_topic = try_sns(awake, "CreateTopic", "Name=news").status == 200;
            (has_topic && try_kinesis(awake, "CreateStream", &stream).status == 200).then_some(())
        };
        poll::until(LIMIT, "the names to be free", both).unwrap();
    };
    let record = json!({"StreamName": "clicks", "PartitionKey": "k", "Data": "eA=="});
    let start = json!({
        "StreamName": "clicks", "ShardId": "shardId-000000000000", "ShardIteratorType": "TRIM_HORIZON",
    });
    let put = || kinesis(paused, "PutRecord", &record);
    let publish = || sns(paused, "Publish", &format!("{TOPIC}&Message=m"));
    let iterator = || kinesis(paused, "GetShardIterator", &start);
    create();
    put();
    publish();

    cluster.freeze(2);
    kinesis(awake, "DeleteStream", &json!({"StreamName": "clicks"}));
    sns(awake, "DeleteTopic", TOPIC);
    create();
    let new = kinesis(awake, "GetShardIterator", &start);
    let (put, given) = std::thread::scope(|scope| {
        // These calls wait in the node's sockets, so it reads them before it has caught up.
        let (put, given) = (scope.spawn(put), scope.spawn(iterator));
        scope.spawn(publish);
        scope.spawn(|| kinesis(paused, "GetRecords", &new));
        kinesis(awake, "GetRecords", &new);
        cluster.thaw(2);
        (put.join().unwrap(), given.join().unwrap())
    });
    let read = kinesis(awake, "GetRecords", &given);
    assert_eq!(read["Records"][0]["SequenceNumber"], put["SequenceNumber"]);
}
