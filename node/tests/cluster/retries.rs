//! A call that an SDK repeats takes effect once.

use std::net::SocketAddr;

use harness::{TestCluster, raw};
use serde_json::{Value, json};

fn sqs(node: SocketAddr, operation: &str, input: &Value, invocation: u32) -> Value {
    let target = format!("AmazonSQS.{operation}");
    let invocation = format!("5f1c7a52-0000-4000-8000-{invocation:012}");
    let headers = [
        ("content-type", "application/x-amz-json-1.0"),
        ("x-amz-target", &target),
        ("amz-sdk-invocation-id", &invocation),
    ];
    let answer = raw(node, "POST", "/", &headers, input.to_string().as_bytes()).unwrap();
    assert_eq!(answer.status, 200, "{answer:?}");
    serde_json::from_str(&answer.body).unwrap()
}

#[test]
fn a_repeated_send_gets_its_first_reply_from_any_node_and_after_a_restart() {
    let mut cluster = TestCluster::start(3);
    let nodes = cluster.addresses();
    let url = &sqs(nodes[0], "CreateQueue", &json!({"QueueName": "once"}), 1)["QueueUrl"];
    let input = json!({"QueueUrl": url, "MessageBody": "same"});
    let send = |node: usize, invocation| sqs(nodes[node], "SendMessage", &input, invocation);
    let first = send(1, 2);
    assert_eq!(send(2, 2), first);

    (0..3).for_each(|node| cluster.kill(node));
    cluster.restart(&[0, 1, 2]);
    assert_eq!(send(0, 2), first);
    assert_ne!(send(0, 3)["MessageId"], first["MessageId"]);
}
