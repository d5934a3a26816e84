//! What `millrace status` says, as far as tests use it. This is the only place that knows its JSON.

use std::net::SocketAddr;

use serde_json::Value;

use super::process::millrace_command;
use super::raw;

/// Who leads a queue's group.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum QueueLeader {
    /// The node with this number.
    Node(usize),
    /// Nobody, because nobody uses the queue.
    Parked,
}

/// Who leads `queue`'s group, as the node behind `admin` sees it; none if nobody is known to.
pub(crate) fn leader_of(admin: SocketAddr, queue: &str) -> Option<QueueLeader> {
    let out = millrace_command()
        .args(["status", "--output", "json", "--admin", &admin.to_string()])
        .output()
        .ok()?;
    leader_in(&serde_json::from_slice(&out.stdout).ok()?, queue)
}

fn leader_in(status: &Value, queue: &str) -> Option<QueueLeader> {
    let is_match = |group: &&Value| {
        group["queue"].as_str().and_then(|full| full.rsplit('/').next()) == Some(queue)
    };
    let group = status["groups"].as_array()?.iter().find(is_match)?;
    if group["parked"] == true {
        return Some(QueueLeader::Parked);
    }
    let leader = usize::try_from(group["leader"].as_u64()?).ok();
    leader.filter(|id| *id > 0).map(QueueLeader::Node)
}

/// Purges a queue that has no messages, so that it gets a leader.
pub(crate) fn purge(api: SocketAddr, queue: &str) {
    let input = format!(r#"{{"QueueUrl":"http://{api}/000000000000/{queue}"}}"#);
    let headers =
        [("content-type", "application/x-amz-json-1.0"), ("x-amz-target", "AmazonSQS.PurgeQueue")];
    // If it fails, the caller tries again.
    let _ = raw(api, "POST", "/", &headers, input.as_bytes());
}

#[test]
fn finds_the_group_of_a_queue() {
    let status = serde_json::json!({"groups": [
        {"id": 0, "kind": "catalog", "leader": 1},
        {"id": 1, "kind": "queue", "queue": "000000000000/us-east-1/other-orders", "leader": 3},
        {"id": 2, "kind": "queue", "queue": "000000000000/us-east-1/orders", "leader": 2},
        {"id": 3, "kind": "queue", "queue": "000000000000/us-east-1/headless", "leader": null},
        {"id": 4, "kind": "queue", "queue": "000000000000/us-east-1/unused", "parked": true},
    ]});
    assert_eq!(leader_in(&status, "orders"), Some(QueueLeader::Node(2)));
    assert_eq!(leader_in(&status, "unused"), Some(QueueLeader::Parked));
    assert_eq!(leader_in(&status, "headless"), None);
    assert_eq!(leader_in(&status, "absent"), None);
}
