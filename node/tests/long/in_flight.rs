//! SQS's limit of messages in flight: what a receive is told that comes after it, and that there is
//! room again.

use std::net::SocketAddr;
use std::time::Duration;

use aws_sdk_sqs::Client;
use aws_sdk_sqs::types::QueueAttributeName;
use bytes::Bytes;
use futures::StreamExt;
use harness::{TestCluster, TestLoad, client};
use http_body_util::{BodyExt, Full};
use hyper_util::client::legacy;
use hyper_util::rt::TokioExecutor;
use serde_json::{Value, json};

const LIMIT: usize = 120_000;
/// Calls at a time.
const AT_ONCE: usize = 48;

#[tokio::test(flavor = "multi_thread")]
async fn no_more_than_120_000_messages_are_in_flight() {
    TestLoad::Heavy.reserve();
    // One replica, because two more would only triple the work.
    let mut cluster = TestCluster::start_with(3, &["--replicas", "1"]);
    let sqs = client(&cluster.endpoint(0));
    let create = sqs.create_queue().queue_name("in-flight");
    let create = create.attributes(QueueAttributeName::VisibilityTimeout, "43200");
    let url = create.send().await.unwrap().queue_url.unwrap();
    let leader = cluster.leader_of("in-flight");
    let node = cluster.addresses()[leader];
    let entries = (0..10).map(|n| json!({"Id": n.to_string(), "MessageBody": "m"}));
    let ten = json!({"QueueUrl": url, "Entries": entries.collect::<Vec<_>>()});
    // A few more than may be in flight.
    call_repeatedly(node, "SendMessageBatch", &ten, LIMIT / 10 + AT_ONCE).await;
    let poll = json!({"QueueUrl": url, "MaxNumberOfMessages": 10, "WaitTimeSeconds": 20});
    let replies = call_repeatedly(node, "ReceiveMessage", &poll, LIMIT / 10).await;
    let handles = replies.iter().flat_map(|reply| reply.split(r#""ReceiptHandle":""#).skip(1));
    let handles: Vec<&str> = handles.map(|rest| rest.split_once('"').unwrap().0).collect();
    assert_eq!(handles.len(), LIMIT, "so many may be in flight");
    let mut diagnosis = harness::millrace_command();
    harness::root::sign_in(&mut diagnosis).env("AWS_ENDPOINT_URL", cluster.endpoint(0));
    let diagnosis =
        diagnosis.args(["queue", "why", "in-flight", "--output", "json"]).output().unwrap();
    assert!(String::from_utf8_lossy(&diagnosis.stdout).contains("InFlightLimit"), "{diagnosis:?}");

    let sqs = client(&cluster.endpoint((leader + 1) % 3));
    let short = sqs.receive_message().queue_url(&url).wait_time_seconds(0);
    let rejected = short.send().await.unwrap_err().into_service_error();
    assert!(rejected.is_over_limit(), "{rejected:?}");
    assert_eq!(receive(&sqs, &url, 1).await, [""; 0], "a long poll is not rejected");
    let mut waiting = Box::pin(receive(&sqs, &url, 20));
    let early = tokio::time::timeout(Duration::from_millis(300), &mut waiting).await;
    assert!(early.is_err(), "there is no room: {early:?}");
    let delete = sqs.delete_message().queue_url(&url).receipt_handle(handles[0]);
    delete.send().await.unwrap();
    assert_eq!(waiting.await.len(), 1, "room for one");
}

/// Repeats a call, and returns the replies. An unoptimised SDK would take longer than the node.
async fn call_repeatedly(
    node: SocketAddr,
    operation: &str,
    input: &Value,
    times: usize,
) -> Vec<String> {
    let http = legacy::Client::builder(TokioExecutor::new()).build_http();
    let body = Bytes::from(input.to_string());
    let calls = futures::stream::iter(0..times).map(async |_| {
        let request = http::Request::post(format!("http://{node}/"))
            .header("content-type", "application/x-amz-json-1.0")
            .header("x-amz-target", format!("AmazonSQS.{operation}"));
        let request = request.body(Full::new(body.clone())).unwrap();
        let (head, reply) = http.request(request).await.unwrap().into_parts();
        let reply = String::from_utf8(reply.collect().await.unwrap().to_bytes().into()).unwrap();
        assert_eq!(head.status, 200, "{reply}");
        reply
    });
    calls.buffer_unordered(AT_ONCE).collect().await
}

/// The receipt handles of what a poll of so many seconds brings.
async fn receive(sqs: &Client, url: &str, wait: i32) -> Vec<String> {
    let receive = sqs.receive_message().queue_url(url).wait_time_seconds(wait);
    let reply = receive.max_number_of_messages(10).send().await.unwrap();
    let messages = reply.messages.unwrap_or_default().into_iter();
    messages.filter_map(|message| message.receipt_handle).collect()
}
