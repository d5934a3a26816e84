//! Tests the recovery of a group that has lost its majority (`src/group/epoch.rs`).
//!
//! Two of three nodes stop, and the third continues alone in a new epoch. The two then return, and
//! form a majority of the old epoch. Neither side may affect the other. An old replica must learn
//! that it is superseded, and can rejoin after it has deleted its data.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use raft::group::Group;
use raft::groups::ReplicaOrigin;
use raft::machine::MachineKind;
use raft::store::MemoryStore;

use crate::groups::cluster::{
    GROUP, NODES, TestNode, caught_up, connect_all, open, open_led, start, stop,
};
use crate::groups::node::{TIMEOUT, configure, messages, send};

/// Waits until this replica leads.
async fn leads(group: &Group) {
    let leads = async {
        let mut applied = group.replica().applied();
        loop {
            let seen = group.leadership();
            if seen.leads && group.is_ready_leader() {
                return;
            }
            tokio::select! {
                biased;
                () = group.leadership_changed(seen) => {}
                changed = applied.changed() => changed.unwrap(),
            }
        }
    };
    tokio::time::timeout(2 * TIMEOUT, leads).await.unwrap();
}

async fn start_node(at: usize, dir: &Path) -> TestNode {
    start(NODES[at], dir, Arc::new(MemoryStore::default())).await
}

/// Continues the group on this node alone, in epoch 1. Also checks that a repeated call changes
/// nothing.
async fn recover_alone(node: &TestNode) -> Arc<Group> {
    assert!(node.groups.begin_epoch(GROUP, MachineKind::Queue, 0, &BTreeSet::new()).await.is_ok());
    node.groups.close(GROUP).await;
    let before = node.groups.log_on_disk(GROUP).await.unwrap().unwrap();
    assert_eq!(before.epoch(), 0);
    node.groups.begin_epoch(GROUP, MachineKind::Queue, 1, &BTreeSet::new()).await.unwrap();
    let begun = node.groups.log_on_disk(GROUP).await.unwrap().unwrap();
    assert_eq!((begun.epoch(), begun.last.0), (1, before.last.0 + 1));
    node.groups.begin_epoch(GROUP, MachineKind::Queue, 1, &BTreeSet::new()).await.unwrap();
    assert_eq!(node.groups.log_on_disk(GROUP).await.unwrap(), Some(begun));
    let group = open(node).await.unwrap();
    leads(&group).await;
    group
}

/// Deletes the first node's replica, and adds the node to the group in its new epoch.
async fn rejoin(one: &TestNode, third: &Group) -> Arc<Group> {
    one.groups.leave(GROUP).await.unwrap();
    third.add_learner(NODES[0]).await.unwrap();
    let joins = one.groups.open(GROUP, MachineKind::Queue, &[NODES[2]], None, ReplicaOrigin::Joins);
    let first = joins.await.unwrap();
    third.set_members(BTreeSet::from([NODES[0], NODES[2]])).await.unwrap();
    first
}

#[tokio::test(start_paused = true)]
async fn one_replica_goes_on_and_those_of_the_old_epoch_are_fenced() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let [one, two, three] = [0, 1, 2].map(|at| start_node(at, dirs[at].path()));
    let (one, two, three) = tokio::join!(one, two, three);
    connect_all(&[&one, &two, &three]);
    let [leader, second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    for _ in 0..5 {
        send(&leader, 100).await;
    }
    caught_up(&third, &leader, 5).await;
    drop((leader, second, third));
    stop(one).await;
    stop(two).await;

    let third = recover_alone(&three).await;
    assert_eq!((third.epoch(), messages(&third)), (Some(1), 5));
    assert_eq!(third.members().0, BTreeSet::from([NODES[2]]));
    for _ in 0..3 {
        send(&third, 100).await;
    }

    // The others return, and are a majority of the old epoch. No entry passes between the epochs.
    let (one, two) = tokio::join!(start_node(0, dirs[0].path()), start_node(1, dirs[1].path()));
    connect_all(&[&one, &two, &three]);
    let (first, second) = tokio::join!(open(&one), open(&two));
    let (first, second) = (first.unwrap(), second.unwrap());
    let elected = async {
        tokio::select! {
            biased;
            () = leads(&first) => first.clone(),
            () = leads(&second) => second.clone(),
        }
    };
    let old = elected.await;
    send(&old, 100).await;
    assert_eq!((old.epoch(), messages(&old)), (Some(0), 6));
    // A follower applies late, and its leader is about to leave.
    caught_up(&second, &old, 6).await;
    send(&third, 100).await;
    assert_eq!((third.epoch(), messages(&third)), (Some(1), 9));
    assert!(third.is_ready_leader(), "an old leader has made it follow");

    // The first node deletes its replica, and joins the new epoch.
    drop((first, second, old));
    let first = rejoin(&one, &third).await;
    send(&third, 100).await;
    caught_up(&first, &third, 10).await;
    assert_eq!(first.epoch(), Some(1));
    // The second node is still in the old epoch. The new leader's first message supersedes it.
    third.add_learner(NODES[1]).await.unwrap();
    let second = two.groups.get(GROUP).unwrap();
    let epoch = tokio::time::timeout(TIMEOUT, second.superseded()).await;
    assert_eq!(epoch.unwrap(), 1);
    assert_eq!(messages(&second), 6);
    assert!(third.is_ready_leader());
    for node in [&one, &two, &three] {
        node.groups.check().unwrap();
    }
}
