//! A long backlog takes little memory, and is served soon after a restart.
//!
//! `MILLRACE_TEST_FULL=1` sends ten million messages to three nodes. It restarts them twice: at
//! once, and after the five minutes for which they cache the replies.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::{Duration, Instant};

use harness::{Cluster, Load, poll, raw};
use serde_json::{Value, json};

const CONNECTIONS: u64 = 50;
const LIMIT: Duration = Duration::from_secs(120);
const MIB: u64 = 1 << 20;

#[test]
fn a_long_backlog_takes_little_memory() {
    Load::Busy.reserve();
    let is_full = std::env::var_os("MILLRACE_TEST_FULL").is_some();
    let (size, messages) = if is_full { (3, 10_000_000) } else { (1, 70_000) };
    let mut cluster = Cluster::start(size);
    let url = &call(&cluster, "CreateQueue", &json!({"QueueName": "long"}))["QueueUrl"];
    let began = Instant::now();
    fill(&cluster.addresses(), url, messages);
    println!("sent {messages} messages in {:.1?}", began.elapsed());
    // The log is far too short for a checkpoint, so the backlog has asked for this one.
    cluster.await_checkpoint(0, "long", 100);
    report(&cluster, "after the sends");
    restart(&mut cluster, url, messages);
    if is_full {
        let expired = poll::until(5 * LIMIT, "the cached replies to expire", || {
            (largest(&cluster, "millrace_calls_remembered_bytes") < 8 * MIB).then_some(())
        });
        expired.unwrap();
        let resident = report(&cluster, "once the replies have expired");
        restart(&mut cluster, url, messages);
        assert!(resident < 300 * MIB, "{resident} bytes");
    }
}

/// Kills all nodes, and receives as soon as they are ready again.
fn restart(cluster: &mut Cluster, url: &Value, messages: u64) {
    let all = Vec::from_iter(0..cluster.addresses().len());
    all.iter().for_each(|i| cluster.kill(*i));
    let began = Instant::now();
    cluster.restart(&all);
    let ready = began.elapsed();
    let receive = json!({"QueueUrl": url, "VisibilityTimeout": 0, "WaitTimeSeconds": 20});
    assert_eq!(call(cluster, "ReceiveMessage", &receive)["Messages"][0]["Body"], body(0));
    println!("ready after {ready:.2?}, first receive {:.2?} later", began.elapsed() - ready);
    let name = "ApproximateNumberOfMessages";
    let counted = poll::until(LIMIT, "all messages to be counted", || {
        let input = json!({"QueueUrl": url, "AttributeNames": [name]});
        let output = call(cluster, "GetQueueAttributes", &input);
        (output["Attributes"][name].as_str()?.parse() == Ok(messages)).then_some(())
    });
    counted.unwrap();
    report(cluster, "after a restart");
}

/// Prints the memory of the largest node, and returns its resident bytes.
fn report(cluster: &Cluster, when: &str) -> u64 {
    let resident = largest(cluster, "process_resident_memory_bytes");
    let replies = largest(cluster, "millrace_calls_remembered_bytes");
    println!("{when}: {} MiB resident, {} MiB of cached replies", resident / MIB, replies / MIB);
    resident
}

fn largest(cluster: &Cluster, metric: &str) -> u64 {
    let values = (0..cluster.addresses().len()).map(|i| {
        let (_, text) = cluster.admin_says(i, "/metrics");
        let value = text.lines().find_map(|line| line.strip_prefix(metric));
        value.unwrap().trim().parse::<f64>().unwrap() as u64
    });
    values.max().unwrap()
}

fn body(entry: usize) -> String {
    "x".repeat(55 + 10 * entry)
}

/// Sends batches of ten with invocation ids, as an SDK does, but fast in a debug build too.
fn fill(nodes: &[SocketAddr], url: &Value, messages: u64) {
    let entries = (0..10).map(|id| json!({"Id": id.to_string(), "MessageBody": body(id)}));
    let input = &json!({"QueueUrl": url, "Entries": Vec::from_iter(entries)}).to_string();
    let send = |connection: u64, node: &SocketAddr| {
        let mut stream = BufReader::new(TcpStream::connect(node).unwrap());
        stream.get_ref().set_read_timeout(Some(LIMIT)).unwrap();
        for batch in 0..messages / 10 / CONNECTIONS {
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
        for (connection, node) in (0..CONNECTIONS).zip(nodes.iter().cycle()) {
            scope.spawn(move || send(connection, node));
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

fn call(cluster: &Cluster, operation: &str, input: &Value) -> Value {
    let (target, input) = (format!("AmazonSQS.{operation}"), input.to_string());
    let headers = [("content-type", "application/x-amz-json-1.0"), ("x-amz-target", &target)];
    let answer = poll::until(LIMIT, operation, || {
        let answer = raw(cluster.addresses()[0], "POST", "/", &headers, input.as_bytes());
        answer.ok().filter(|answer| answer.status == 200)
    });
    serde_json::from_str(&answer.unwrap().body).unwrap()
}
