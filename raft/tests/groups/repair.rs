//! Tests the repair of damaged payload files while the replicas run (`src/groups/repair.rs`).
//!
//! Three nodes write eight messages to one file each, and the tests flip bits in it or delete it.
//! Any read, including the scrubber's, must trigger a repair from a peer. Without a good copy, only
//! the reads of that payload may fail. A replica that has lost a file may close only if its group
//! can spare it.

use std::fs;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use raft::command::queue::{QueueAnswer, QueueOp, ReceiveMessages, SendEntry, SendMessages};
use raft::group::{Group, ProposeError};
use raft::groups::{GroupsOptions, RepairStats, ScrubOptions};
use raft::machine::Machine;
use raft::peers::pb;
use raft::store::{BlobOptions, MemoryStore};
use tempfile::TempDir;

use crate::groups::cluster::{
    GROUP, NODES, TestNode, caught_up, connect_all, open, open_led, start_with,
};
use crate::groups::node::{configure, options, propose, wait_until};

const MESSAGES: u64 = 8;
const LIST_BYTES: usize = 26 * MESSAGES as usize;

struct Cluster {
    dirs: [TempDir; 3],
    nodes: [TestNode; 3],
    replicas: [Arc<Group>; 3],
}

fn body(sequence: u64) -> String {
    format!("message {sequence}")
}

impl Cluster {
    /// Starts three nodes that each have all messages in one chunk. The messages differ only in
    /// their ids and one byte.
    async fn start() -> Cluster {
        let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
        let blobs = BlobOptions { bytes_min: 1, front: 0, ..BlobOptions::default() };
        let node = |at: usize| {
            let options = GroupsOptions { blobs, ..options() };
            start_with(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()), options)
        };
        let nodes: [TestNode; 3] = tokio::join!(node(0), node(1), node(2)).into();
        connect_all(&nodes.each_ref());
        let replicas = open_led(nodes.each_ref()).await;
        configure(&replicas[0]).await;
        let entry = |sequence| SendEntry { body: body(sequence).into(), ..SendEntry::default() };
        let entries = (1..=MESSAGES).map(entry).collect();
        propose(&replicas[0], QueueOp::Send(SendMessages { entries })).await;
        for (node, replica) in nodes.iter().zip(&replicas) {
            caught_up(replica, &replicas[0], MESSAGES).await;
            replica.checkpoint().await.unwrap();
            wait_until("no checkpoint is written", || replica.progress().checkpointed > 0).await;
            let groups = node.groups.clone();
            tokio::spawn(async move { groups.repair_payloads().await });
        }
        Cluster { dirs, nodes, replicas }
    }

    fn path(&self, node: usize, name: &str) -> PathBuf {
        self.dirs[node].path().join(format!("payloads/{}/{name}", GROUP.0))
    }

    fn flip(&self, node: usize, find: impl Fn(&[u8]) -> usize) {
        let mut bytes = fs::read(self.path(node, "1")).unwrap();
        let at = find(&bytes);
        bytes[at] ^= 1;
        fs::write(self.path(node, "1"), bytes).unwrap();
    }

    /// Flips the bit before a body. A second call undoes it.
    fn damage(&self, node: usize, sequence: u64) {
        let body = body(sequence).into_bytes();
        self.flip(node, |bytes| {
            bytes.windows(body.len()).position(|there| there == body).unwrap() - 1
        });
    }

    async fn read(&self, node: usize, sequence: u64) -> Result<(), ProposeError> {
        let peek = |machine: &Machine| machine.as_queue().unwrap().peek(sequence..=sequence);
        let group = &self.replicas[node];
        let messages = group.read_payloads(group.replica().read(peek)).await?;
        assert_eq!(messages[0].body, body(sequence));
        Ok(())
    }

    /// Runs a scrubber with a pause of an hour for ten simulated seconds.
    async fn scrub(&self, node: usize, bytes_per_second: u64) -> RepairStats {
        let options = ScrubOptions { bytes_per_second, pause: Duration::from_secs(3_600) };
        let scrub = self.nodes[node].groups.scrub(self.dirs[node].path(), options);
        tokio::time::timeout(Duration::from_secs(10), scrub).await.unwrap_err();
        self.stats(node)
    }

    fn stats(&self, node: usize) -> RepairStats {
        self.nodes[node].groups.repair_stats()
    }
}

#[tokio::test(start_paused = true)]
async fn a_receive_a_snapshot_and_a_comparison_repair_what_they_meet() {
    let cluster = Cluster::start().await;
    for (node, sequence) in [(0, 1), (0, 2), (1, 3), (2, 4)] {
        cluster.damage(node, sequence);
    }
    let receive = ReceiveMessages { max: 10, visibility_ms: 60_000, ..ReceiveMessages::default() };
    let QueueAnswer::Received(received) =
        propose(&cluster.replicas[0], QueueOp::Receive(receive)).await
    else {
        panic!("no messages")
    };
    assert!(received.messages.into_iter().map(|message| message.body).eq((1..=MESSAGES).map(body)));

    let request = pb::SnapshotRequest { from: 3, level: u32::MAX, ..Default::default() };
    cluster.nodes[1].groups.service(GROUP).read_snapshot(request).await.unwrap();
    assert_eq!([0, 1, 2].map(|node| cluster.stats(node).repaired), [2, 1, 0]);

    cluster.replicas[0].verify(Duration::ZERO).await.unwrap();
    wait_until("the comparison repairs nothing", || cluster.stats(2).repaired == 1).await;
    let digests = cluster.replicas.each_ref().map(|group| group.replica().read(Machine::digest));
    assert_eq!(digests, [digests[0]; 3]);
    assert!(cluster.replicas.iter().all(|group| group.fault().is_none()));
}

#[tokio::test(start_paused = true)]
async fn without_a_good_copy_only_reads_of_that_payload_fail() {
    let cluster = Cluster::start().await;
    (0..3).for_each(|node| cluster.damage(node, 2));
    assert_eq!(cluster.read(0, 2).await, Err(ProposeError::Damaged));
    assert_eq!(cluster.stats(0).unrepaired, 1);
    cluster.read(0, 3).await.unwrap();
    assert!(cluster.replicas.iter().all(|group| group.fault().is_none()));

    cluster.damage(2, 2);
    wait_until("no repair is retried", || (0..3).all(|node| cluster.stats(node).unrepaired == 0))
        .await;
    cluster.read(0, 2).await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn a_torn_patch_is_written_again_and_goes_with_its_file() {
    let cluster = Cluster::start().await;
    cluster.damage(0, 1);
    cluster.read(0, 1).await.unwrap();
    let patch = cluster.path(0, "patches/1.16");
    let whole = fs::read(&patch).unwrap();
    for length in [0, 4, whole.len() - 1] {
        fs::write(&patch, &whole[..length]).unwrap();
        cluster.read(0, 1).await.unwrap();
        assert_eq!(fs::read(&patch).unwrap(), whole);
    }
    cluster.nodes[0].groups.remove(GROUP).await.unwrap();
    assert!(!patch.exists());
}

#[tokio::test(start_paused = true)]
async fn a_replica_of_another_epoch_gives_no_copy() {
    let cluster = Cluster::start().await;
    for (epoch, number, is_given) in [(0, 1, true), (1, 1, false), (0, u64::MAX, false)] {
        let request = pb::PayloadRequest { epoch, numbers: vec![number], ..Default::default() };
        let reply = cluster.nodes[1].groups.service(GROUP).serve_payload_request(request).await;
        let has_record = reply.as_ref().is_ok_and(|reply| !reply.records[0].is_empty());
        assert_eq!(has_record, is_given, "{reply:?}");
    }
    assert_eq!(cluster.replicas[1].fault(), None);
}

#[tokio::test(start_paused = true)]
async fn the_scrubber_keeps_its_pace_and_its_pause_and_needs_no_open_replica() {
    let cluster = Cluster::start().await;
    cluster.nodes[1].groups.close(GROUP).await;
    cluster.flip(1, |_| 0);
    cluster.flip(1, |bytes| bytes.len() - 1);
    assert_eq!(cluster.scrub(1, 10).await.scrubbed_bytes, 0);
    for _restart in 0..2 {
        let stats = cluster.scrub(1, 1 << 20).await;
        assert_eq!((stats.scrub_passes, stats.repaired), (1, 2));
    }
    // The patch is now the only good copy of the list.
    cluster.flip(1, |bytes| bytes.len() - LIST_BYTES - 1);
    open(&cluster.nodes[1]).await.unwrap();
    assert_eq!(cluster.nodes[1].groups.damaged_checkpoints(), []);
}

#[tokio::test(start_paused = true)]
async fn a_replica_that_lost_a_file_stops_only_when_the_others_are_intact() {
    let cluster = Cluster::start().await;
    fs::write(cluster.path(1, "1"), []).unwrap();
    cluster.nodes[2].groups.close(GROUP).await;
    assert_eq!(cluster.read(1, 1).await, Err(ProposeError::Busy));
    assert_eq!(cluster.replicas[1].fault(), None);
    open(&cluster.nodes[2]).await.unwrap();
    wait_until("it is not replaced", || cluster.replicas[1].fault().is_some()).await;
}

#[tokio::test(start_paused = true)]
async fn replicas_that_all_lost_a_file_close_one_at_a_time() {
    let cluster = Cluster::start().await;
    for node in 0..3 {
        fs::remove_file(cluster.path(node, "1")).unwrap();
    }
    futures::future::join_all((0..3).map(|node| cluster.scrub(node, 1 << 20))).await;
    assert_eq!(cluster.replicas.iter().filter(|group| group.fault().is_some()).count(), 1);
}
