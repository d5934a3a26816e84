//! Strangers who hold on to a node, and send next to nothing, keep nobody else from using it.

use std::net::SocketAddr;
use std::time::Duration;

use harness::{TestCluster, raw};
use serde_json::json;
use tokio::io::AsyncWriteExt;
use tokio::net::TcpStream;
use tokio::task::JoinSet;

const OF_EACH_KIND: usize = 200;
/// The silent clients' polls end after 20 seconds. So new strangers come for each wave of rounds.
const WAVES: usize = 6;
const ROUNDS: usize = 50;
/// Between two bytes of a slow body.
const TRICKLE: Duration = Duration::from_millis(500);

#[tokio::test(flavor = "multi_thread")]
async fn strangers_lock_nobody_out() {
    let cluster = TestCluster::start(1);
    let node = cluster.addresses()[0];
    for queue in ["used", "polled"] {
        call(node, "CreateQueue", &json!({"QueueName": queue}));
    }
    use_queue(node);
    for _ in 0..WAVES {
        use_queue_during_flood(node).await;
    }
}

async fn use_queue_during_flood(node: SocketAddr) {
    // With these lengths, what is announced fills the room for bodies to the last byte.
    let small = head(node, "SendMessage", "content-length: 2097152");
    let large = head(node, "SendMessage", "content-length: 6291456");
    let request = r#"{"QueueUrl":"/000000000000/polled","WaitTimeSeconds":20}"#;
    let poll = head(node, "ReceiveMessage", "transfer-encoding: chunked")
        + &format!("{:x}\r\n{request}\r\n0\r\n\r\n", request.len());
    let (mut silent, mut slow) = (Vec::new(), JoinSet::new());
    for _ in 0..OF_EACH_KIND {
        silent.push(connect(node, &small).await);
        silent.push(connect(node, &poll).await);
        let mut stream = connect(node, &large).await;
        slow.spawn(async move {
            while stream.write_all(b" ").await.is_ok() {
                tokio::time::sleep(TRICKLE).await;
            }
        });
    }
    tokio::task::spawn_blocking(move || use_queue(node)).await.unwrap();
    // They were there all the time.
    assert!(slow.try_join_next().is_none(), "a slow body was rejected");
    for stream in &silent {
        let early = stream.try_read(&mut [0; 1024]);
        assert!(early.is_err(), "a silent client was answered: {early:?}");
    }
}

/// Sends and receives.
fn use_queue(node: SocketAddr) {
    for round in 0..ROUNDS {
        for (operation, input) in [
            (
                "SendMessage",
                json!({"QueueUrl": "/000000000000/used", "MessageBody": round.to_string()}),
            ),
            ("ReceiveMessage", json!({"QueueUrl": "/000000000000/used"})),
        ] {
            call(node, operation, &input);
        }
    }
}

fn call(node: SocketAddr, operation: &str, input: &serde_json::Value) {
    let headers = [
        ("content-type", "application/x-amz-json-1.0"),
        ("x-amz-target", &format!("AmazonSQS.{operation}")),
    ];
    let answer = raw(node, "POST", "/", &headers, input.to_string().as_bytes()).unwrap();
    assert_eq!(answer.status, 200, "{answer:?}");
}

fn head(node: SocketAddr, operation: &str, framing: &str) -> String {
    format!(
        "POST / HTTP/1.1\r\nhost: {node}\r\ncontent-type: application/x-amz-json-1.0\r\n\
         x-amz-target: AmazonSQS.{operation}\r\n{framing}\r\n\r\n"
    )
}

async fn connect(node: SocketAddr, request: &str) -> TcpStream {
    let mut stream = TcpStream::connect(node).await.unwrap();
    stream.write_all(request.as_bytes()).await.unwrap();
    stream
}
