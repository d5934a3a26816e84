//! Changes of a bucket are announced in a queue.

use harness::client;
use serde_json::{Value, json};

use super::{WithStore, s3};

const RESOURCES: &str = r#"
[queues.changes]
VisibilityTimeout = 3600

[[buckets.files.Notifications]]
DestinationArn = "queues.changes"
Events = ["s3:ObjectCreated:*", "s3:ObjectRemoved:*"]
Prefix = "in/"
"#;

#[tokio::test(flavor = "multi_thread")]
async fn an_upload_and_a_deletion_raise_their_events() {
    let cluster = WithStore::start(RESOURCES);
    let [first, second, third] = cluster.nodes;
    s3(first, "PUT", "/files/out/ignored", "no event");
    s3(first, "PUT", "/files/in/report", "seven b");
    assert_eq!(s3(second, "GET", "/files/in/report", ""), "seven b");
    s3(second, "DELETE", "/files/in/report", "");

    let sqs = client(&format!("http://{third}"));
    let mut events = Vec::new();
    while events.len() < 2 {
        let receive =
            sqs.receive_message().queue_url(format!("http://{third}/000000000000/changes"));
        let reply = receive.max_number_of_messages(10).wait_time_seconds(20).send().await.unwrap();
        assert!(!reply.messages().is_empty(), "only these events came: {events:?}");
        for message in reply.messages() {
            let body: Value = serde_json::from_str(message.body().unwrap()).unwrap();
            // The test event of a new configuration has no records.
            for record in body["Records"].as_array().into_iter().flatten() {
                let object = &record["s3"]["object"];
                events.push(json!([record["eventName"], object["key"], object["size"]]));
            }
        }
    }
    events.sort_by_key(Value::to_string);
    let created = json!(["ObjectCreated:Put", "in/report", 7]);
    assert_eq!(events, [created, json!(["ObjectRemoved:Delete", "in/report", null])]);
}
