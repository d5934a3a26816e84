//! A node that is short of file descriptors or of memory.

use std::time::Duration;

use crate::harness::{Cluster, client, poll};
use crate::recovery::{create, receive_exactly};

const LIMIT: Duration = Duration::from_secs(60);

#[tokio::test(flavor = "multi_thread")]
async fn a_checkpoint_waits_for_a_descriptor() {
    let mut cluster = Cluster::start_with(1, &["--checkpoint-bytes", "4096"]);
    cluster.await_level(0);
    let sqs = client(&cluster.endpoint(0));
    let url = create(&sqs, "kept", 30).await;
    let send = async |body: String| {
        let sent = sqs
            .send_message()
            .queue_url(&url)
            .message_body(&body)
            .send()
            .await;
        (body, sent.unwrap().message_id.unwrap())
    };
    // The first send opens the replica. The second one uses the same connection.
    let first = send("first".to_owned()).await;
    let before = cluster.limit_descriptors(0, 1);
    let second = tokio::time::timeout(LIMIT, send("x".repeat(10_000))).await;
    let waits = || {
        cluster
            .log(0)
            .contains("waiting for a free file descriptor")
            .then_some(())
    };
    poll::until(LIMIT, "the node to run out of descriptors", waits).unwrap();
    cluster.limit_descriptors(0, before);
    cluster.await_checkpoint(0, "kept", 3);
    receive_exactly(&sqs, &url, &[first, second.unwrap()].into()).await;
    assert!(cluster.runs(0));
}
