//! Tests thrifty replication: a busy group sends each entry at once only to a majority.
//!
//! The remaining follower is the *spare*, and gets several entries together, which saves syncs. The
//! tests count the followers' syncs to find it. They then stop the other follower under load. The
//! spare must take its place, and end with all messages.

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use raft::group::Group;
use raft::store::MemoryStore;

use crate::groups::cluster::{NODES, caught_up, connect_all, open, start, stop};
use crate::groups::node::{TIMEOUT, configure, send};
use crate::groups::quiet::make_lead;

const BATCHES: u64 = 50;
/// A gap between batches that is too long for a group to count as busy.
const IDLE: Duration = Duration::from_millis(50);

/// Sends small batches without a pause, and returns the number of messages.
async fn keep_busy(leader: &Group, callers: u64) -> u64 {
    for _ in 0..BATCHES {
        let batch = join_all((0..callers).map(|_| send(leader, 100)));
        tokio::time::timeout(TIMEOUT, batch).await.unwrap();
    }
    BATCHES * callers
}

#[tokio::test(start_paused = true)]
async fn a_spare_syncs_less_often_gets_all_entries_and_replaces_a_lost_follower() {
    lose_the_needed_follower(4).await;
}

#[tokio::test(start_paused = true)]
async fn a_single_caller_that_keeps_a_group_busy_has_a_spare_too() {
    lose_the_needed_follower(1).await;
}

async fn lose_the_needed_follower(callers: u64) {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    connect_all(&[&one, &two, &three]);
    let (leader, second, third) = tokio::join!(open(&one), open(&two), open(&three));
    let (leader, followers) = (leader.unwrap(), [second.unwrap(), third.unwrap()]);
    make_lead(&leader, &followers).await;
    configure(&leader).await;

    let syncs = || [&two, &three].map(|node| node.groups.wal().stats().batches);
    let since = |before: [u64; 2]| [0, 1].map(|at| syncs()[at] - before[at]);
    // A group that is not busy has no spare: each follower syncs each batch.
    let before = syncs();
    for _ in 0..BATCHES {
        send(&leader, 100).await;
        tokio::time::sleep(IDLE).await;
    }
    assert!(since(before).iter().all(|syncs| *syncs >= BATCHES));

    let before = syncs();
    let mut sent = BATCHES + keep_busy(&leader, callers).await;
    let [of_two, of_three] = since(before);
    assert!(of_two.min(of_three) < BATCHES * 2 / 3, "{of_two} and {of_three} syncs");
    let spare = usize::from(of_three < of_two);

    let needed = if spare == 0 { three } else { two };
    let (more, ()) = tokio::join!(keep_busy(&leader, callers), stop(needed));
    sent += more + keep_busy(&leader, callers).await;
    caught_up(&followers[spare], &leader, sent).await;
}
