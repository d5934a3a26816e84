//! Tests that a failed replica is quarantined: its data stays, and its node serves its other groups
//! (`src/quarantine`).
//!
//! The tests cause a panic while an entry is applied, while a checkpoint is written, and while the
//! state is read. They also report a file as unreadable. A quarantine must survive a restart, and
//! no message may be missing once the cause is gone.

use std::collections::BTreeSet;
use std::sync::Arc;

use bytes::Bytes;
use futures::future::select_all;
use prost::Message;
use raft::command::queue::{QueueCommand, QueueOp, SendEntry, SendMessages};
use raft::group::{Group, OpenError, ProposeError};
use raft::groups::{GroupsOptions, InitialMembers, ReplicaOrigin};
use raft::machine::{Machine, MachineKind};
use raft::planted::{POISON, PlantedBug, plant};
use raft::quarantine::QuarantineCause;
use raft::store::{BlobOptions, MemoryStore};
use raft::types::GroupId;
use raft::wal::WalOptions;

use crate::groups::cluster::{
    GROUP, NODES, TestNode, caught_up, connect_all, open, open_led, start, start_with, stop,
};
use crate::groups::node::{TICK, TIMEOUT, configure, messages, options, send};

const OTHER: GroupId = GroupId(6);

async fn open_other(node: &TestNode) -> Arc<Group> {
    let initial =
        InitialMembers { members: BTreeSet::from(NODES), first: node.peers.node_id() == NODES[0] };
    let origin = ReplicaOrigin::Bootstrap(initial);
    let opened = node.groups.open(OTHER, MachineKind::Queue, &NODES, None, origin);
    opened.await.unwrap()
}

/// Waits until one of the replicas leads and has applied all that was acknowledged. Returns it.
async fn leader_of(replicas: [&Arc<Group>; 3]) -> Arc<Group> {
    replicas[0].campaign().await.unwrap();
    let leads = async {
        loop {
            let seen = replicas.map(|group| group.leadership());
            let leads = replicas.iter().zip(seen).find(|(_, seen)| seen.leads);
            if let Some((leader, _)) = leads {
                if leader.confirm_leadership().await.is_ok() {
                    return Arc::clone(leader);
                }
                tokio::time::sleep(TICK).await;
                continue;
            }
            let changes = replicas.iter().zip(seen);
            select_all(changes.map(|(group, seen)| Box::pin(group.leadership_changed(seen)))).await;
        }
    };
    tokio::time::timeout(TIMEOUT, leads).await.unwrap()
}

async fn poison(leader: &Group, entry: SendEntry) -> Result<(), ProposeError> {
    let command = QueueCommand {
        invocation: Bytes::new(),
        op: Some(QueueOp::Send(SendMessages { entries: vec![entry] })),
    };
    let command = leader.propose(command.encode_to_vec().into());
    tokio::time::timeout(TIMEOUT, command).await.unwrap().map(drop)
}

/// Handles the nodes' faults until `enough` is true. It repeats whenever a replica applies an entry
/// or stops.
async fn handle_faults_until(nodes: &[&TestNode], enough: impl Fn() -> bool) {
    let tended = async {
        loop {
            let replicas = nodes.iter().flat_map(|node| node.groups.list());
            let mut applied: Vec<_> = replicas.map(|group| group.replica().applied()).collect();
            for node in nodes {
                node.groups.handle_faults().await.unwrap();
            }
            if enough() {
                return;
            }
            // A closed replica counts as changed once, and is then no longer listed.
            let _ = select_all(applied.iter_mut().map(|applied| Box::pin(applied.changed()))).await;
        }
    };
    tokio::time::timeout(TIMEOUT, tended).await.unwrap();
}

/// Waits until a majority has quarantined the group because of the entry at index `at`. Returns
/// which nodes have done so. The last replica may never learn that the entry is committed, because
/// each leader fails as soon as it knows. That replica waits before the entry.
async fn majority_quarantined(nodes: [&TestNode; 3], at: u64) -> [bool; 3] {
    let quarantined = || nodes.map(|node| node.groups.quarantine_of(GROUP).is_some());
    handle_faults_until(&nodes, || quarantined().into_iter().filter(|is| *is).count() >= 2).await;
    for node in nodes {
        let Some(quarantine) = node.groups.quarantine_of(GROUP) else {
            assert!(node.groups.get(GROUP).unwrap().progress().applied <= at);
            continue;
        };
        assert!(node.groups.get(GROUP).is_none());
        assert_eq!(
            (quarantine.broken.cause, quarantine.broken.index),
            (QuarantineCause::Entry, Some(at))
        );
        assert!(quarantine.to_string().contains("a poisoned message was sent"), "{quarantine}");
    }
    quarantined()
}

#[tokio::test(start_paused = true)]
async fn a_poisoned_entry_stops_one_group_everywhere_and_nothing_else() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let stores = NODES.map(|_| Arc::new(MemoryStore::default()));
    let begin = async || {
        let [one, two, three] =
            [0, 1, 2].map(|at| start(NODES[at], dirs[at].path(), stores[at].clone()));
        let nodes = tokio::join!(one, two, three);
        connect_all(&[&nodes.0, &nodes.1, &nodes.2]);
        nodes
    };
    let (one, two, three) = begin().await;
    let (first, second, third) = tokio::join!(open(&one), open(&two), open(&three));
    let leader = leader_of([&first.unwrap(), &second.unwrap(), &third.unwrap()]).await;
    let (first, second, third) =
        tokio::join!(open_other(&one), open_other(&two), open_other(&three));
    let other = leader_of([&first, &second, &third]).await;
    for group in [&leader, &other] {
        configure(group).await;
        send(group, 100).await;
    }
    plant(Some(PlantedBug::PoisonPanics));
    let entry = SendEntry { body: Bytes::from_static(POISON), ..SendEntry::default() };
    assert_eq!(poison(&leader, entry).await, Err(ProposeError::Quarantined));
    let at = leader.progress().last - 1;
    let quarantined = majority_quarantined([&one, &two, &three], at).await;
    send(&other, 100).await;
    caught_up(&second, &other, 2).await;

    // After a restart, the other group serves, and the quarantined replicas stay closed.
    drop((leader, other, first, second, third));
    for node in [one, two, three] {
        stop(node).await;
    }
    let (one, two, three) = begin().await;
    for (node, was_quarantined) in [&one, &two, &three].into_iter().zip(quarantined) {
        assert!(node.groups.on_disk().await.unwrap().contains(&GROUP));
        if was_quarantined {
            let rejected = open(node).await.err();
            assert!(matches!(rejected, Some(OpenError::Quarantined(_))), "{rejected:?}");
        }
    }
    let (other, second, third) =
        tokio::join!(open_other(&one), open_other(&two), open_other(&three));
    let other = leader_of([&other, &second, &third]).await;
    assert_eq!(messages(&other), 2);

    // A retry fails again while the bug is still there.
    let retried = [&one, &two, &three].map(|node| node.groups.retry(GROUP, false).is_some());
    assert_eq!(retried, quarantined);
    let _opened = tokio::join!(open(&one), open(&two), open(&three));
    majority_quarantined([&one, &two, &three], at).await;

    // Once the bug is gone, no message is missing.
    plant(None);
    for node in [&one, &two, &three] {
        // The third replica may have failed in the meantime.
        node.groups.handle_faults().await.unwrap();
        node.groups.retry(GROUP, false);
    }
    let (healed, second, third) = tokio::join!(open(&one), open(&two), open(&three));
    let healed = leader_of([&healed.unwrap(), &second.unwrap(), &third.unwrap()]).await;
    assert_eq!(messages(&healed), 2, "the first message, and the poisoned one");
    assert!(one.groups.quarantined().is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_replica_whose_files_cannot_be_read_gets_anothers_state_and_deletes_nothing_before() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let [one, two, three] =
        [0, 1, 2].map(|at| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default())));
    let (one, two, three) = tokio::join!(one, two, three);
    connect_all(&[&one, &two, &three]);
    let [leader, _two, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    let mut sent = 0;
    while third.progress().first == 0 {
        send(&leader, 1_000).await;
        sent += 1;
        for node in [&one, &two, &three] {
            node.groups.limit_log().await;
        }
        assert!(sent < 2_000, "nothing is purged");
    }
    third.replica().fail(&std::io::Error::other("a block cannot be read"));
    drop(third);
    three.groups.handle_faults().await.unwrap();
    let quarantine = three.groups.quarantine_of(GROUP).unwrap();
    assert_eq!(quarantine.broken.cause, QuarantineCause::Files);
    assert!(three.groups.get(GROUP).is_none());
    send(&leader, 1_000).await;
    sent += 1;

    // Until a peer provides a snapshot, the replica stays quarantined, even across a restart.
    let store = Arc::new(MemoryStore::default());
    stop(three).await;
    let three = start(NODES[2], dirs[2].path(), store).await;
    assert!(matches!(open(&three).await, Err(OpenError::NoState(GROUP))));
    assert!(three.groups.quarantine_of(GROUP).is_some());
    connect_all(&[&one, &two, &three]);
    let third = open(&three).await.unwrap();
    caught_up(&third, &leader, sent).await;
    assert!(three.groups.quarantined().is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_panic_while_a_checkpoint_is_written_or_the_state_is_read_concerns_one_group() {
    let dir = tempfile::tempdir().unwrap();
    let blobs = BlobOptions { bytes_min: 1, ..BlobOptions::default() };
    // The entry has to fit into a segment.
    let wal = WalOptions { segment_bytes: 1 << 20, ..options().wal };
    let options = GroupsOptions { blobs, wal, ..options() };
    let node = start_with(NODES[0], dir.path(), Arc::new(MemoryStore::default()), options).await;
    let written = crate::groups::node::open(&node.groups, 1).await;
    let read = crate::groups::node::open(&node.groups, 2).await;
    for group in [&written, &read] {
        configure(group).await;
        send(group, 100).await;
    }
    // This group name makes the checkpoint panic. A client is limited to 128 characters, but a peer
    // is not.
    let entry = SendEntry { group: "x".repeat(70_000), ..SendEntry::default() };
    poison(&written, entry).await.unwrap();
    written.checkpoint().await.unwrap();
    let seen = read.replica().read(|machine: &Machine| {
        assert!(machine.message_bytes() == 0, "a reader panics");
        machine.message_bytes()
    });
    assert_eq!(seen, 0, "a broken machine is empty for its readers");
    handle_faults_until(&[&node], || node.groups.quarantined().len() == 2).await;
    let reasons = node.groups.quarantined().into_iter().map(|q| q.broken.reason);
    let reasons: Vec<String> = reasons.collect();
    assert!(reasons[0].contains("the node's log has the message"), "{reasons:?}");
    assert!(reasons[1].contains("a reader panics"), "{reasons:?}");
    assert!(crate::groups::node::open(&node.groups, 3).await.leadership().leads);
}
