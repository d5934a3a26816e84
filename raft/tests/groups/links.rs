//! Tests that nodes find each other when addresses change or are unknown.
//!
//! A follower restarts at a new address, a follower does not know its leader's address, and a stale
//! address accepts connections but never answers. In each case the link must reach the right node
//! (`src/peers/address_book.rs`).

use std::sync::Arc;
use std::time::Duration;

use raft::store::MemoryStore;

use crate::groups::cluster::{NODES, caught_up, connect_all, fill, open, open_led, start, stop};
use crate::groups::node::{TICK, TIMEOUT, configure, send};
use crate::groups::simulated;

/// The process does not exit here, so the stopped node itself must close its old connections.
#[tokio::test(start_paused = true)]
async fn a_follower_that_comes_back_at_another_address_is_reached_there() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let stores = NODES.map(|_| Arc::new(MemoryStore::default()));
    let [one, two, three] =
        [0, 1, 2].map(|at| start(NODES[at], dirs[at].path(), stores[at].clone()));
    let (one, two, mut three) = tokio::join!(one, two, three);
    connect_all(&[&one, &two, &three]);
    let [leader, _second, mut third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    for restart in 1..=3 {
        send(&leader, 10).await;
        caught_up(&third, &leader, restart).await;
        drop(third);
        let groups = Arc::downgrade(&three.groups);
        stop(three).await;
        let released = async {
            while groups.strong_count() > 0 {
                tokio::time::sleep(TICK).await;
            }
        };
        // The WAL stays locked while any old stream still holds the stopped node's groups.
        tokio::time::timeout(TIMEOUT, released).await.unwrap();
        three = start(NODES[2], dirs[2].path(), stores[2].clone()).await;
        connect_all(&[&one, &two, &three]);
        third = open(&three).await.unwrap();
    }
    send(&leader, 10).await;
    caught_up(&third, &leader, 4).await;
    for node in [&one, &two, &three] {
        node.groups.check().unwrap();
    }
}

/// A joining node knows only its seeds, and the leader may not be one of them.
#[tokio::test(start_paused = true)]
async fn a_leader_announces_its_address_so_that_its_snapshot_can_be_fetched() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let store = Arc::new(MemoryStore::default());
    let new =
        |at: usize, store: &Arc<MemoryStore>| start(NODES[at], dirs[at].path(), store.clone());
    let (one, two) = (new(0, &Arc::default()).await, new(1, &Arc::default()).await);
    one.peers.set_own_address(&one.address);
    let three = new(2, &store).await;
    connect_all(&[&one, &two, &three]);
    let [leader, _second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    let mut sent = fill(&leader, &[&one, &two, &three], || third.progress().first > 0).await;
    let missed = third.progress().last;
    drop(third);
    stop(three).await;
    let purged = || leader.progress().first > missed + 5;
    sent += fill(&leader, &[&one, &two], purged).await;

    let three = new(2, &store).await;
    for node in [&one, &two] {
        node.peers.set_address(NODES[2], &three.address);
    }
    let third = open(&three).await.unwrap();
    caught_up(&third, &leader, sent).await;
    assert_eq!(three.peers.address(NODES[0]), Some(one.address.clone()));
}

/// Another server may now listen at a node's old address, accept every connection and never answer.
#[tokio::test(start_paused = true)]
async fn a_link_gives_up_an_address_where_nobody_answers() {
    let dirs = [0, 1].map(|_| tempfile::tempdir().unwrap());
    let one = start(NODES[0], dirs[0].path(), Arc::new(MemoryStore::default())).await;
    let two = start(NODES[1], dirs[1].path(), Arc::new(MemoryStore::default())).await;
    let silent = simulated::listen();
    one.peers.set_announced_address(NODES[1], &two.address);
    let old = silent.address.clone();
    one.peers.set_address(NODES[1], &old);
    assert_eq!(one.peers.address(NODES[1]), Some(old), "the latest news is tried first");
    one.peers.link(NODES[1]).unwrap();
    let connected = async {
        while !one.peers.is_connected(NODES[1]) {
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
    };
    tokio::time::timeout(TIMEOUT, connected).await.unwrap();
}
