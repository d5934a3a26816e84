//! Tests that a group can move away from a node and back to it safely.
//!
//! The node deletes its replica when it leaves, and so forgets its votes and acknowledgements. When
//! the group returns, the new replica must stay closed until it has a snapshot that the leader has
//! confirmed as the latest.

use std::collections::BTreeSet;
use std::sync::Arc;

use raft::group::{Group, OpenError};
use raft::groups::ReplicaOrigin;
use raft::machine::MachineKind;
use raft::store::MemoryStore;
use raft::types::NodeId;

use crate::groups::cluster::{GROUP, NODES, TestNode, caught_up, connect_all, open_led, start};
use crate::groups::node::{configure, messages, send};

async fn join(node: &TestNode) -> Result<Arc<Group>, OpenError> {
    node.groups.open(GROUP, MachineKind::Queue, &NODES, None, ReplicaOrigin::Joins).await
}

/// A follower's snapshot might lack entries that the returning node once helped to commit.
#[tokio::test(start_paused = true)]
async fn a_returning_replica_waits_for_a_snapshot_that_the_leader_has_confirmed() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let [one, two, three] =
        [0, 1, 2].map(|at| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default())));
    let (one, two, three) = tokio::join!(one, two, three);
    connect_all(&[&one, &two, &three]);
    let [leader, second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    for _ in 0..10 {
        send(&leader, 100).await;
    }

    drop(third);
    let rest = BTreeSet::from([NODES[0], NODES[1]]);
    leader.set_members(rest.clone()).await.unwrap();
    assert_eq!(leader.settled_members(), Some(rest));
    three.groups.leave(GROUP).await.unwrap();
    assert!(three.groups.on_disk().await.unwrap().is_empty(), "it kept something");
    caught_up(&second, &leader, 10).await;

    // Only the follower is reachable. It has all entries, but cannot confirm that.
    let [_, other] = [&one, &two].map(|node| node.address.clone());
    three.peers.set_address(NODES[0], "127.0.0.1:1");
    assert_eq!(three.peers.address(NODES[1]), Some(other));
    assert!(matches!(join(&three).await, Err(OpenError::NoState(GROUP))));
    assert!(three.groups.get(GROUP).is_none(), "it takes part in nothing");

    connect_all(&[&one, &three]);
    let third = join(&three).await.unwrap();
    assert_eq!(messages(&third), 10);
    assert!(!third.is_voter(), "it is no member yet");
    leader.add_learner(NODES[2]).await.unwrap();
    leader.set_members(BTreeSet::from(NODES)).await.unwrap();
    send(&leader, 100).await;
    caught_up(&third, &leader, 11).await;
    assert_eq!(leader.settled_members(), Some(NODES.into_iter().collect::<BTreeSet<NodeId>>()));
    for node in [&one, &two, &three] {
        node.groups.check().unwrap();
    }
}
