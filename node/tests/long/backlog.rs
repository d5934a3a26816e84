//! A long backlog takes little memory, also after a restart.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use harness::{TestCluster, TestLoad, poll, raw};
use serde_json::{Value, json};

const MESSAGES: u64 = 400_000;
/// In memory, the messages would take about 350 bytes each. This is the room for buffers, cached
/// replies and the messages since the last checkpoint.
const GROWTH_BYTES_MAX: u64 = 250 * MESSAGES;
const CONNECTIONS: u64 = 50;
const LIMIT: Duration = Duration::from_secs(120);

#[test]
fn a_long_backlog_takes_little_memory() {
    TestLoad::Busy.reserve();
    // A parked queue would give its memory back, too.
    let mut cluster = TestCluster::start_with(1, &["--park-after-seconds=3600"]);
    let url = &call(&cluster, "CreateQueue", &json!({"QueueName": "long"}))["QueueUrl"];
    let empty = resident_bytes(&cluster);
    fill(cluster.addresses()[0], url);
    // The log is far too short for a checkpoint, so the backlog has asked for this one.
    cluster.await_checkpoint(0, "long", 100);
    await_little_growth(&cluster, empty);

    cluster.kill(0);
    cluster.restart(&[0]);
    let receive = json!({"QueueUrl": url, "VisibilityTimeout": 0, "WaitTimeSeconds": 20});
    assert_eq!(call(&cluster, "ReceiveMessage", &receive)["Messages"][0]["Body"], body(0));
    let name = "ApproximateNumberOfMessages";
    let counted = poll::until(LIMIT, "all messages to be counted", || {
        let input = json!({"QueueUrl": url, "AttributeNames": [name]});
        let output = call(&cluster, "GetQueueAttributes", &input);
        (output["Attributes"][name].as_str()?.parse() == Ok(MESSAGES)).then_some(())
    });
    counted.unwrap();
    await_little_growth(&cluster, empty);
}

/// A checkpoint needs more memory for a moment.
fn await_little_growth(cluster: &TestCluster, empty: u64) {
    let mut growth = 0;
    let shrunk = poll::until(LIMIT, "little resident memory", || {
        growth = resident_bytes(cluster).saturating_sub(empty);
        (growth < GROWTH_BYTES_MAX).then_some(())
    });
    println!("the node has grown by {} MiB", growth >> 20);
    shrunk.unwrap();
}

fn resident_bytes(cluster: &TestCluster) -> u64 {
    cluster.metric(0, "process_resident_memory_bytes")
}

fn body(entry: usize) -> String {
    "x".repeat(55 + 10 * entry)
}

/// Sends batches of ten with invocation ids, as an SDK does, but fast in a debug build too.
fn fill(node: SocketAddr, url: &Value) {
    let entries = (0..10).map(|id| json!({"Id": id.to_string(), "MessageBody": body(id)}));
    let input = &json!({"QueueUrl": url, "Entries": Vec::from_iter(entries)}).to_string();
    let send = |connection: u64| {
        let mut stream = BufReader::new(TcpStream::connect(node).unwrap());
        stream.get_ref().set_read_timeout(Some(LIMIT)).unwrap();
        for batch in 0..MESSAGES / 10 / CONNECTIONS {
            let request = format!(
                "POST / HTTP/1.1\r\nhost: {node}\r\ncontent-type: application/x-amz-json-1.0\r\n\
                 x-amz-target: AmazonSQS.SendMessageBatch\r\ncontent-length: {}\r\n\
                 amz-sdk-invocation-id: {connection:08}-0000-4000-8000-{batch:012}\r\n\r\n{input}",
                input.len()
            );
            poll::until(LIMIT, "a send", || exchange(&mut stream, &request).then_some(())).unwrap();
        }
    };
    std::thread::scope(|scope| {
        for connection in 0..CONNECTIONS {
            scope.spawn(move || send(connection));
        }
    });
}

/// Returns whether the request succeeded.
fn exchange(stream: &mut BufReader<TcpStream>, request: &str) -> bool {
    stream.get_mut().write_all(request.as_bytes()).unwrap();
    let (mut line, mut length, mut is_ok) = (String::new(), 0, false);
    while line != "\r\n" {
        line.clear();
        assert!(stream.read_line(&mut line).unwrap() > 0, "the connection was closed");
        is_ok |= line.starts_with("HTTP/1.1 200");
        if let Some(value) = line.strip_prefix("content-length: ") {
            length = value.trim().parse().unwrap();
        }
    }
    stream.read_exact(&mut vec![0; length]).unwrap();
    is_ok
}

fn call(cluster: &TestCluster, operation: &str, input: &Value) -> Value {
    let (target, input) = (format!("AmazonSQS.{operation}"), input.to_string());
    let headers = [("content-type", "application/x-amz-json-1.0"), ("x-amz-target", &target)];
    let answer = poll::until(LIMIT, operation, || {
        let answer = raw(cluster.addresses()[0], "POST", "/", &headers, input.as_bytes());
        answer.ok().filter(|answer| answer.status == 200)
    });
    serde_json::from_str(&answer.unwrap().body).unwrap()
}
