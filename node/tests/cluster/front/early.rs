//! Answers that come before the request was read: the client sees them, and knows that the
//! connection ends.

use std::io::{Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use harness::TestCluster;

/// Of one body. More of them than fit into the room that a node has for bodies, which keeps a
/// quarter for small ones.
const BODY_BYTES: usize = 6 << 20;
const BODIES: usize = 80;

/// Sends a whole request on a connection that is to live on, and returns what comes back until it
/// ends.
fn exchange(node: SocketAddr, body: &[u8]) -> String {
    let mut stream = TcpStream::connect(node).unwrap();
    stream.set_read_timeout(Some(Duration::from_secs(30))).unwrap();
    stream.write_all(&head(node, body.len())).unwrap();
    stream.write_all(body).expect("the node reads on while it answers");
    let mut answer = Vec::new();
    stream.read_to_end(&mut answer).expect("the connection ends in order");
    String::from_utf8(answer).unwrap().to_lowercase()
}

fn head(node: SocketAddr, length: usize) -> Vec<u8> {
    format!(
        "POST / HTTP/1.1\r\nhost: {node}\r\ncontent-type: application/x-amz-json-1.0\r\n\
         x-amz-target: AmazonSQS.ListQueues\r\ncontent-length: {length}\r\n\r\n"
    )
    .into_bytes()
}

#[test]
fn a_body_that_is_too_long_gets_its_answer() {
    let cluster = TestCluster::start(1);
    let answer = exchange(cluster.addresses()[0], &vec![b' '; 3 * BODY_BYTES]);
    assert!(answer.starts_with("http/1.1 413 "), "{answer}");
    assert!(answer.contains("\r\nconnection: close\r\n"), "{answer}");
}

#[test]
fn only_what_has_come_takes_room() {
    let cluster = TestCluster::start_with(1, &["--memory-limit-bytes=1073741824"]);
    let node = cluster.addresses()[0];
    let large = [b"{", &vec![b' '; 1 << 20][..], b"}"].concat();
    let announced: Vec<_> = (0..BODIES)
        .map(|_| {
            let mut stream = TcpStream::connect(node).unwrap();
            stream.write_all(&head(node, BODY_BYTES)).unwrap();
            stream
        })
        .collect();
    // Nothing has come of these bodies.
    let served = |body: &[u8]| {
        let mut stream = TcpStream::connect(node).unwrap();
        stream.write_all(&[&head(node, body.len()), body].concat()).unwrap();
        let mut status = [0; 12];
        stream.read_exact(&mut status).unwrap();
        let mut answer = String::from_utf8(status.to_vec()).unwrap();
        if answer != "HTTP/1.1 200" {
            stream.read_to_string(&mut answer).expect("the connection ends in order");
        }
        answer
    };
    assert_eq!(served(&large), "HTTP/1.1 200");

    // All but the last byte of each.
    let part = vec![b' '; BODY_BYTES - 1];
    let mut filled: Vec<_> = announced
        .into_iter()
        .map(|mut stream| {
            // One that has no room any more is answered, and may break.
            let _ = stream.write_all(&part);
            stream
        })
        .collect();
    // Those that were throttled have left a gap.
    let throttled = (0..BODIES).find_map(|_| {
        let mut stream = TcpStream::connect(node).unwrap();
        let _ = stream.write_all(&[&head(node, large.len() + 1), &large[..]].concat());
        filled.push(stream);
        Some(served(&large).to_lowercase()).filter(|answer| answer != "http/1.1 200")
    });
    let throttled = throttled.expect("the room runs out");
    assert!(throttled.contains("#requestthrottled\""), "{throttled}");
    assert!(throttled.contains("\r\nconnection: close\r\n"), "{throttled}");
    assert_eq!(served(b"{}"), "HTTP/1.1 200");

    drop(filled);
    let free = harness::poll::until(Duration::from_secs(60), "the room to be free", || {
        (served(&large) == "HTTP/1.1 200").then_some(())
    });
    free.unwrap();
}
