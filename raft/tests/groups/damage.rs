//! Tests how replicas repair each other when they open with damaged files (`src/group/open`).
//!
//! Three nodes store six messages and stop. Each test then flips bits in their logs, truncates
//! them, or deletes payload files. If any node has a good copy, no message may be lost. Otherwise
//! the replicas must stay closed and name the loss, and a new epoch must lose only those messages.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use raft::command::queue::{QueueOp, SendEntry, SendMessages};
use raft::group::{Group, OpenError, ReplicaLoss};
use raft::groups::GroupsOptions;
use raft::machine::MachineKind;
use raft::store::{BlobOptions, MemoryStore};
use raft::wal::WalOptions;
use tempfile::TempDir;

use crate::groups::cluster::{
    GROUP, NODES, TestNode, connect_all, open, open_led, start_with, stop,
};
use crate::groups::node::{configure, messages, options, propose, wait_until};

struct Disks {
    dirs: [TempDir; 3],
    stores: [Arc<MemoryStore>; 3],
}

fn body(number: u64) -> String {
    format!("message {number:04}")
}

async fn send(group: &Group, number: u64) {
    let entry = SendEntry { body: body(number).into(), ..SendEntry::default() };
    propose(group, QueueOp::Send(SendMessages { entries: vec![entry] })).await;
}

impl Disks {
    /// Stores messages 1 to 6 on all nodes, and stops them. With `checkpoints`, each message is in
    /// its own payload file, and the log is purged.
    async fn filled(checkpoints: bool) -> Disks {
        let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
        let disks = Disks { dirs, stores: Default::default() };
        let nodes = disks.start().await;
        let replicas = open_led(nodes.each_ref()).await;
        configure(&replicas[0]).await;
        for number in 1..=6 {
            send(&replicas[0], number).await;
            for (node, replica) in nodes.iter().zip(&replicas) {
                wait_until("a replica lags", || messages(replica) == number).await;
                node.groups.set_disk_pressure(checkpoints);
                while checkpoints && replica.progress().first < replica.progress().applied {
                    replica.checkpoint().await.unwrap();
                    node.groups.limit_log().await;
                    tokio::time::sleep(Duration::from_millis(5)).await;
                }
            }
        }
        stop_all(nodes).await;
        disks
    }

    async fn start(&self) -> [TestNode; 3] {
        let nodes: [TestNode; 3] = tokio::join!(self.node(0), self.node(1), self.node(2)).into();
        connect_all(&nodes.each_ref());
        nodes
    }

    async fn node(&self, at: usize) -> TestNode {
        let blobs = BlobOptions { bytes_min: 1, front: 0, file_bytes: 1, chunk_span: 8 };
        let wal = WalOptions { segment_bytes: 1 << 20, ..options().wal };
        let options = GroupsOptions { blobs, wal, ..options() };
        start_with(NODES[at], self.dirs[at].path(), self.stores[at].clone(), options).await
    }

    fn segment(&self, node: usize) -> PathBuf {
        self.dirs[node].path().join("wal/00000001.wal")
    }

    fn payloads(&self, node: usize, number: u64) -> PathBuf {
        self.dirs[node].path().join(format!("payloads/{}/{number}", GROUP.0))
    }

    /// Truncates a node's WAL at a message, and removes the outline and manifest that record what
    /// was lost. The log is then in doubt.
    fn truncate_log(&self, node: usize, number: u64) {
        let (bytes, body) = (fs::read(self.segment(node)).unwrap(), body(number).into_bytes());
        let at = bytes.windows(body.len()).position(|there| there == body).unwrap();
        fs::write(self.segment(node), &bytes[..at]).unwrap();
        for lost in ["wal/00000001.outline", "wal/wal.manifest"] {
            fs::remove_file(self.dirs[node].path().join(lost)).unwrap();
        }
    }

    /// Flips a bit of a message in a node's log.
    fn corrupt_entry(&self, node: usize, number: u64) {
        flip(&self.segment(node), number);
    }
}

fn flip(file: &PathBuf, number: u64) {
    let (mut bytes, body) = (fs::read(file).unwrap(), body(number).into_bytes());
    let at = bytes.windows(body.len()).position(|there| there == body).unwrap();
    bytes[at] ^= 1;
    fs::write(file, bytes).unwrap();
}

async fn stop_all(nodes: [TestNode; 3]) {
    for node in nodes {
        stop(node).await;
    }
}

/// Waits until a replica leads, and returns the numbers of its messages.
async fn leader_messages(replicas: &[Arc<Group>]) -> Vec<u64> {
    wait_until("nobody leads", || replicas.iter().any(|group| group.is_ready_leader())).await;
    let leader = replicas.iter().find(|group| group.is_ready_leader()).unwrap();
    let sequences = (1..10).chain((1..10).map(|sequence| sequence + (1 << 40)));
    let unread = leader.replica().read(|it| it.as_queue().unwrap().peek(sequences.clone()));
    let found = leader.read_payloads(unread).await.unwrap();
    let number = |body: &[u8]| str::from_utf8(&body[8..]).unwrap().parse().unwrap();
    found.iter().map(|message| number(&message.body)).collect()
}

/// Opens all replicas, one after the other.
async fn open_all(nodes: &[TestNode]) -> Vec<Arc<Group>> {
    let mut replicas = Vec::new();
    for node in nodes {
        replicas.push(open(node).await.unwrap());
    }
    replicas
}

/// Asserts that the replica cannot open, and returns what it has lost.
async fn losses(node: &TestNode) -> Vec<ReplicaLoss> {
    assert!(matches!(open(node).await, Err(OpenError::NoState(GROUP))));
    let reason = node.groups.quarantine_of(GROUP).unwrap().broken.reason;
    assert!(reason.contains("millrace cluster accept-loss 5"), "{reason}");
    node.groups.damage_of(GROUP).unwrap().losses
}

async fn recover_alone(node: &TestNode) -> Vec<u64> {
    node.groups.begin_epoch(GROUP, MachineKind::Queue, 1, &BTreeSet::new()).await.unwrap();
    leader_messages(&[open(node).await.unwrap()]).await
}

#[tokio::test(start_paused = true)]
async fn closed_replicas_give_each_other_their_entries() {
    let disks = Disks::filled(false).await;
    for (node, number) in [(0, 2), (1, 2), (1, 4), (2, 4), (2, 6), (0, 6)] {
        disks.corrupt_entry(node, number);
    }
    assert_eq!(leader_messages(&open_all(&disks.start().await).await).await, [1, 2, 3, 4, 5, 6]);
}

#[tokio::test(start_paused = true)]
async fn an_entry_that_a_checkpoint_covers_needs_no_other_replica() {
    let disks = Disks::filled(false).await;
    let nodes = disks.start().await;
    let replicas = open_all(&nodes).await;
    wait_until("it lags", || messages(&replicas[1]) == 6).await;
    replicas[1].checkpoint().await.unwrap();
    wait_until("no checkpoint is written", || replicas[1].progress().checkpointed > 0).await;
    stop_all(nodes).await;
    disks.corrupt_entry(1, 3);
    assert_eq!(messages(&open(&disks.node(1).await).await.unwrap()), 6);
}

/// Returns disks on which only nodes 1 and 2 have message 7.
async fn third_lags() -> Disks {
    let disks = Disks::filled(false).await;
    let nodes = disks.start().await;
    let replicas = open_all(&nodes[..2]).await;
    leader_messages(&replicas).await;
    send(replicas.iter().find(|group| group.is_ready_leader()).unwrap(), 7).await;
    stop_all(nodes).await;
    disks
}

#[tokio::test(start_paused = true)]
async fn a_replica_that_lost_an_entry_waits_for_the_node_that_has_it() {
    let disks = third_lags().await;
    disks.corrupt_entry(1, 7);
    let (two, three) = (disks.node(1).await, disks.node(2).await);
    connect_all(&[&two, &three]);
    assert!(matches!(losses(&two).await[..], [ReplicaLoss::Entries(_)]));
    assert_eq!(two.groups.damage_of(GROUP).unwrap().silent, [NODES[0]]);
    let nodes = [disks.node(0).await, two, three];
    connect_all(&nodes.each_ref());
    assert_eq!(leader_messages(&open_all(&nodes[1..]).await).await, [1, 2, 3, 4, 5, 6, 7]);
}

#[tokio::test(start_paused = true)]
async fn a_replica_in_doubt_elects_no_shorter_log() {
    let disks = third_lags().await;
    disks.truncate_log(1, 6);
    let (two, three) = (disks.node(1).await, disks.node(2).await);
    connect_all(&[&two, &three]);
    assert_eq!(losses(&two).await, [ReplicaLoss::End]);
    let nodes = [disks.node(0).await, two, three];
    connect_all(&nodes.each_ref());
    let mut replicas = open_all(&nodes[1..]).await;
    tokio::time::sleep(Duration::from_secs(60)).await;
    assert!(replicas.iter().all(|group| !group.leadership().leads));
    replicas.push(open(&nodes[0]).await.unwrap());
    assert_eq!(leader_messages(&replicas).await, [1, 2, 3, 4, 5, 6, 7]);
    nodes[1].groups.end_doubt(vec![GROUP], |_| Some(NODES.into())).await.unwrap();
    assert!(!nodes[1].groups.wal().is_in_doubt());
}

#[tokio::test(start_paused = true)]
async fn a_damaged_entry_that_no_other_replica_had_is_dropped() {
    let disks = Disks::filled(false).await;
    let nodes = disks.start().await;
    let [leader, ..] = open_led(nodes.each_ref()).await;
    for node in &nodes[1..] {
        node.groups.close(GROUP).await;
    }
    tokio::time::timeout(Duration::from_secs(1), send(&leader, 7)).await.unwrap_err();
    stop_all(nodes).await;
    disks.corrupt_entry(0, 7);
    assert_eq!(leader_messages(&open_all(&disks.start().await).await).await, [1, 2, 3, 4, 5, 6]);
}

#[tokio::test(start_paused = true)]
async fn an_entry_without_a_copy_costs_only_its_messages() {
    let disks = Disks::filled(false).await;
    (0..3).for_each(|node| disks.corrupt_entry(node, 3));
    let nodes = disks.start().await;
    for node in &nodes {
        assert!(matches!(losses(node).await[..], [ReplicaLoss::Entries(_)]));
    }
    assert_eq!(recover_alone(&nodes[0]).await, [1, 2, 4, 5, 6]);
}

#[tokio::test(start_paused = true)]
async fn closed_replicas_give_each_other_their_payloads() {
    let disks = Disks::filled(true).await;
    for (node, number) in [(0, 2), (1, 2), (1, 4), (2, 4), (2, 6), (0, 6)] {
        fs::remove_file(disks.payloads(node, number)).unwrap();
    }
    let nodes = disks.start().await;
    assert_eq!(leader_messages(&open_all(&nodes).await).await, [1, 2, 3, 4, 5, 6]);
    assert!(nodes.iter().all(|node| node.groups.checkpoints().installed == 0));
}

#[tokio::test(start_paused = true)]
async fn replicas_without_a_checkpoint_keep_and_give_their_payloads() {
    let mut disks = Disks::filled(true).await;
    disks.stores[1..].fill_with(Arc::default);
    fs::remove_file(disks.payloads(0, 3)).unwrap();
    let nodes = disks.start().await;
    for node in &nodes[1..] {
        assert!(matches!(losses(node).await[..], [ReplicaLoss::Checkpoint(_)]));
    }
    tokio::time::sleep(Duration::from_secs(30)).await;
    assert_eq!(leader_messages(&open_all(&nodes).await).await, [1, 2, 3, 4, 5, 6]);
}

#[tokio::test(start_paused = true)]
async fn a_payload_file_without_a_copy_costs_only_its_messages() {
    let disks = Disks::filled(true).await;
    (0..3).for_each(|node| fs::remove_file(disks.payloads(node, 3)).unwrap());
    let nodes = disks.start().await;
    assert_eq!(losses(&nodes[0]).await, [ReplicaLoss::Payloads(3..4)]);
    assert_eq!(recover_alone(&nodes[0]).await, [1, 2, 4, 5, 6]);
}

#[tokio::test(start_paused = true)]
async fn replicas_that_are_all_in_doubt_go_on_only_in_a_new_epoch() {
    let disks = Disks::filled(false).await;
    (0..3).for_each(|node| disks.truncate_log(node, 6));
    let nodes = disks.start().await;
    for node in &nodes {
        assert_eq!(losses(node).await, [ReplicaLoss::End]);
    }
    assert_eq!(recover_alone(&nodes[0]).await, [1, 2, 3, 4, 5]);
    stop_all(nodes).await;
    let alone = disks.node(0).await;
    assert!(alone.groups.wal().is_in_doubt());
    open(&alone).await.unwrap();
}
