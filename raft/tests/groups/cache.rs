//! Entries stay in memory only while a replica needs them.

use std::sync::Arc;

use raft::store::MemoryStore;

use crate::cluster::{GROUP, NODES, Node, introduce, open, start, stop};
use crate::elections::until;
use crate::node::{configure, send};
use crate::quiet::make_lead;

fn has_in_memory(node: &Node, index: u64) -> bool {
    let log = node.groups.wal().group(GROUP);
    log.read_from_memory(index..index + 1, 0).is_some()
}

#[tokio::test]
async fn applied_entries_leave_memory_unless_a_follower_lacks_them() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    introduce(&[&one, &two, &three]);
    let (leader, second, third) = tokio::join!(open(&one), open(&two), open(&three));
    let leader = leader.unwrap();
    make_lead(&leader, &[second.unwrap(), third.unwrap()]).await;
    configure(&leader).await;
    let (index, _) = leader.last_entry().unwrap();
    until("the leader keeps what all have", || !has_in_memory(&one, index)).await;

    stop(three).await;
    send(&leader, 100).await;
    let (index, _) = leader.last_entry().unwrap();
    until("a follower keeps what it applied", || !has_in_memory(&two, index)).await;
    assert!(has_in_memory(&one, index));
}
