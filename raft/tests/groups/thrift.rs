//! A busy group sends entries at once only to a majority. The spare can take over at any time.

use std::sync::Arc;

use futures::future::join_all;
use raft::group::Group;
use raft::store::MemoryStore;

use crate::cluster::{NODES, caught_up, introduce, open, start, stop};
use crate::node::{PATIENCE, configure, send};
use crate::quiet::make_lead;

const BATCHES: u64 = 50;

/// Gives the group small batches, one after the other.
async fn keep_busy(leader: &Group, callers: u64) -> u64 {
    for _ in 0..BATCHES {
        let batch = join_all((0..callers).map(|_| send(leader, 100)));
        tokio::time::timeout(PATIENCE, batch).await.unwrap();
    }
    BATCHES * callers
}

#[tokio::test]
async fn a_spare_syncs_less_often_gets_all_entries_and_replaces_a_lost_follower() {
    lose_the_needed_follower(4).await;
}

#[tokio::test]
async fn a_single_caller_that_keeps_a_group_busy_has_a_spare_too() {
    lose_the_needed_follower(1).await;
}

async fn lose_the_needed_follower(callers: u64) {
    // In memory: on a slow disk, a pause is too short to gather several batches.
    let dirs = NODES.map(|_| tempfile::tempdir_in("/dev/shm").unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    introduce(&[&one, &two, &three]);
    let (leader, second, third) = tokio::join!(open(&one), open(&two), open(&three));
    let (leader, followers) = (leader.unwrap(), [second.unwrap(), third.unwrap()]);
    make_lead(&leader, &followers).await;
    configure(&leader).await;

    // Without a spare, each follower has a sync for each batch. On a stalled machine a spare has
    // as many, so there are several rounds.
    let syncs = || [&two, &three].map(|node| node.groups.wal().stats().batches);
    let mut sent = 0;
    let mut rounds = 0..40;
    let spare = loop {
        let before = syncs();
        sent += keep_busy(&leader, callers).await;
        let [of_two, of_three] = [0, 1].map(|at| syncs()[at] - before[at]);
        if of_two.min(of_three) < BATCHES * 2 / 3 {
            break usize::from(of_three < of_two);
        }
        assert!(rounds.next().is_some(), "{of_two} and {of_three} syncs");
    };

    let needed = if spare == 0 { three } else { two };
    let (more, ()) = tokio::join!(keep_busy(&leader, callers), stop(needed));
    sent += more + keep_busy(&leader, callers).await;
    caught_up(&followers[spare], &leader, sent).await;
}
