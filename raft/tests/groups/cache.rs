//! Tests that entries and payloads stay in memory only while a replica needs them.
//!
//! On three nodes, the WAL's cache must drop applied entries, except those that the leader still
//! has to send to an absent follower. Followers serve no reads, so they must also drop a
//! checkpoint's payloads from the page cache. A wrapped disk records those calls.

use std::sync::Arc;

use raft::env::Env;
use raft::groups::GroupsOptions;
use raft::store::{BlobOptions, MemoryStore};

use crate::groups::cluster::{
    GROUP, NODES, TestNode, caught_up, connect_all, open, open_led, start, start_in, stop,
};
use crate::groups::gate::{GatedDisk, ReadGate};
use crate::groups::node::{configure, options, send, wait_until};
use crate::groups::quiet::make_lead;
use crate::groups::simulated;

fn has_in_memory(node: &TestNode, index: u64) -> bool {
    let log = node.groups.wal().group(GROUP);
    log.read_from_memory(index..index + 1, 0).is_some()
}

#[tokio::test(start_paused = true)]
async fn applied_entries_leave_memory_unless_a_follower_lacks_them() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    connect_all(&[&one, &two, &three]);
    let (leader, second, third) = tokio::join!(open(&one), open(&two), open(&three));
    let leader = leader.unwrap();
    make_lead(&leader, &[second.unwrap(), third.unwrap()]).await;
    configure(&leader).await;
    let (index, _) = leader.last_entry().unwrap();
    wait_until("the leader keeps what all have", || !has_in_memory(&one, index)).await;

    stop(three).await;
    send(&leader, 100).await;
    let (index, _) = leader.last_entry().unwrap();
    wait_until("a follower keeps what it applied", || !has_in_memory(&two, index)).await;
    assert!(has_in_memory(&one, index));
}

#[tokio::test(start_paused = true)]
async fn payloads_of_a_checkpoint_stay_in_the_page_cache_of_the_leader_only() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let gates = NODES.map(|_| Arc::<ReadGate>::default());
    let node = |at: usize| {
        let disk = Arc::new(GatedDisk(gates[at].clone()));
        let env = Env { disk, ..simulated::env() };
        let blobs = BlobOptions { bytes_min: 1, ..BlobOptions::default() };
        let (store, options) = (MemoryStore::default(), GroupsOptions { blobs, ..options() });
        start_in(env, NODES[at], dirs[at].path(), Arc::new(store), options)
    };
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    connect_all(&[&one, &two, &three]);
    let replicas = open_led([&one, &two, &three]).await;
    configure(&replicas[0]).await;
    for _ in 0..10 {
        send(&replicas[0], 1_000).await;
    }
    for replica in &replicas {
        caught_up(replica, &replicas[0], 10).await;
        replica.checkpoint().await.unwrap();
        wait_until("no checkpoint is written", || replica.progress().checkpointed > 0).await;
    }
    assert_eq!(gates.map(|gate| gate.has_uncached("payloads")), [false, true, true]);
}
