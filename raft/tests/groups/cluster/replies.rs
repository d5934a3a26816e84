//! Tests that a follower whose memory is full of cached replies can recover.
//!
//! A leader withholds entries from a full follower, but only entries drop expired replies. Without
//! an exception, the follower would stay full for ever (`src/group/backpressure.rs`). The test
//! caches 3,000 replies, reports the follower as full, and lets the replies expire.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures::future::join_all;
use prost::Message as _;
use raft::command::queue::{ChangeVisibility, QueueCommand, QueueOp};
use raft::group::{Group, NodeShortage};
use raft::machine::Machine;
use raft::store::MemoryStore;

use super::{NODES, caught_up, connect_all, open_led, start, stop};
use crate::groups::node::{configure, messages, send};

fn reply_bytes(group: &Group) -> u64 {
    group.replica().read(Machine::reply_cache_stats).bytes
}

#[tokio::test(start_paused = true)]
async fn a_follower_without_memory_catches_up_once_its_replies_have_expired() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let [one, two, three] =
        [0, 1, 2].map(|at| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default())));
    let (one, two, three) = tokio::join!(one, two, three);
    connect_all(&[&one, &two, &three]);
    let [leader, _second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    for round in 0..30_u128 {
        let calls = (100 * round..100 * (round + 1)).map(|call| {
            let invocation = Bytes::copy_from_slice(&call.to_be_bytes());
            let op = Some(QueueOp::ChangeVisibility(ChangeVisibility::default()));
            leader.propose(QueueCommand { invocation, op }.encode_to_vec().into())
        });
        assert!(join_all(calls).await.iter().all(Result::is_ok));
    }
    caught_up(&third, &leader, 0).await;

    for node in [&one, &two, &three] {
        let full = NodeShortage::Full { free_bytes: u64::MAX, only_memory: true };
        node.groups.shortages().report(NODES[2], Some(full));
    }
    // The reply to the first entry tells the leader the follower's size.
    send(&leader, 1).await;
    tokio::time::sleep(Duration::from_secs(5)).await;
    send(&leader, 1).await;
    // The replies expire in this simulated time.
    tokio::time::sleep(Duration::from_secs(300)).await;
    assert!(messages(&third) < 2 && reply_bytes(&third) > 0, "entries were not withheld");

    // The backlog has only grown, so the replies are the only reason to catch up.
    send(&leader, 1).await;
    caught_up(&third, &leader, 3).await;
    assert_eq!(reply_bytes(&third), 0);
    for node in [one, two, three] {
        stop(node).await;
    }
}
