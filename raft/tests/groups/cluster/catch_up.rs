//! Tests that a snapshot sends only the payloads that its receiver lacks.
//!
//! A follower has 55 messages, stops, and misses 40 more while the others purge their logs. When it
//! returns, the bytes sent must be close to those of the 40. That must also hold if its disk is
//! short of space at first, or if the leader changes during the transfer.

use std::sync::Arc;

use raft::command::queue::{QueueOp, ReceiveMessages};
use raft::group::Group;
use raft::groups::GroupsOptions;
use raft::machine::Machine;
use raft::peers::pb;
use raft::peers::snapshot::SnapshotOptions;
use raft::store::{BlobOptions, MemoryStore};
use tempfile::TempDir;
use tonic::Code;

use super::{GROUP, NODES, TestNode, connect_all, open, open_led, start_with, stop};
use crate::groups::node::{configure, options, propose, send, wait_until};
use crate::groups::proxy::Proxy;
use crate::groups::quiet::make_lead;

const MESSAGE_BYTES: u64 = 20_000;
const HELD_BYTES: u64 = 55 * MESSAGE_BYTES;
const MISSED_BYTES: u64 = 40 * MESSAGE_BYTES;

/// Three nodes, of which the third has just returned and is behind the purged log.
struct LaggingCluster {
    nodes: [TestNode; 3],
    groups: [Arc<Group>; 3],
    _dirs: [TempDir; 3],
}

fn small() -> GroupsOptions {
    GroupsOptions {
        blobs: BlobOptions { bytes_min: 1, ..BlobOptions::default() },
        snapshots: SnapshotOptions {
            bytes_per_second: 200_000,
            chunk_bytes: 8 << 10,
            part_bytes: 32 << 10,
        },
        ..options()
    }
}

/// Sends messages, and receives a few old ones, which changes their histories.
async fn work(leader: &Group, nodes: &[&TestNode], bytes: u64) {
    let receive = ReceiveMessages { max: 5, ..ReceiveMessages::default() };
    for count in 0..bytes / MESSAGE_BYTES {
        send(leader, MESSAGE_BYTES as usize).await;
        if count == 20 {
            propose(leader, QueueOp::Receive(receive.clone())).await;
        }
        for node in nodes {
            node.groups.limit_log().await;
        }
        // Lets time pass, so that all replicas apply, checkpoint and purge.
        tokio::time::sleep(std::time::Duration::from_millis(25)).await;
    }
}

impl LaggingCluster {
    async fn with_room(room_bytes: u64) -> LaggingCluster {
        let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
        let stores = NODES.map(|_| Arc::new(MemoryStore::default()));
        let start = |at: usize| start_with(NODES[at], dirs[at].path(), stores[at].clone(), small());
        let (one, two, three) = tokio::join!(start(0), start(1), start(2));
        connect_all(&[&one, &two, &three]);
        let proxy = Proxy::to(&three.address).await;
        for node in [&one, &two] {
            node.peers.set_address(NODES[2], &proxy.address);
        }
        let [leader, second, third] = open_led([&one, &two, &three]).await;
        configure(&leader).await;
        work(&leader, &[&one, &two, &three], HELD_BYTES).await;
        let last = third.progress().last;
        drop(third);
        stop(three).await;
        work(&leader, &[&one, &two], MISSED_BYTES).await;
        assert!(leader.progress().first > last + 1);
        let three = start(2).await;
        three.groups.shortages().set_snapshot_room(room_bytes);
        connect_all(&[&one, &two, &three]);
        proxy.break_connections();
        wait_until("no connection", || three.peers.is_connected(NODES[1])).await;
        let third = open(&three).await.unwrap();
        LaggingCluster { nodes: [one, two, three], groups: [leader, second, third], _dirs: dirs }
    }

    fn sent(&self, at: usize) -> u64 {
        self.nodes[at].groups.snapshot_bytes_sent()
    }

    async fn catches_up(&self) {
        let [first, _, third] = &self.groups;
        wait_until("it stays behind", || third.progress().applied == first.progress().applied)
            .await;
        let digest = |group: &Group| group.replica().read(Machine::digest);
        assert_eq!(digest(third), digest(first));
        let sent = self.sent(0) + self.sent(1);
        assert!(sent < MISSED_BYTES * 13 / 10, "{sent} bytes were sent");
    }
}

#[tokio::test(start_paused = true)]
async fn it_waits_for_room_for_what_it_lacks_and_gets_that_from_a_follower() {
    let behind = LaggingCluster::with_room(MISSED_BYTES / 2).await;
    let third = &behind.nodes[2].groups;
    wait_until("it does not wait", || third.snapshot_bytes_without_room() > 0).await;
    assert!(third.snapshot_bytes_without_room().abs_diff(MISSED_BYTES) < MISSED_BYTES / 10);
    wait_until("the leader is not told", || behind.groups[0].is_too_large_for_a_follower()).await;
    third.shortages().set_snapshot_room(MISSED_BYTES * 12 / 10);
    behind.catches_up().await;
    assert!(behind.sent(0) < MISSED_BYTES / 5, "the leader sent {}", behind.sent(0));
    assert_eq!(third.snapshot_bytes_without_room(), 0);
}

#[tokio::test(start_paused = true)]
async fn a_new_leader_does_not_start_at_zero() {
    let behind = LaggingCluster::with_room(u64::MAX).await;
    wait_until("nothing is sent", || behind.sent(1) > MISSED_BYTES / 2).await;
    make_lead(&behind.groups[1], &behind.groups[..1]).await;
    assert_eq!(behind.nodes[2].groups.checkpoints().installed, 0);
    behind.catches_up().await;
}

#[tokio::test(start_paused = true)]
async fn only_a_state_that_continues_the_receiver_s_omits_payloads() {
    let behind = LaggingCluster::with_room(0).await;
    let omits = async |term, index, bounds: &[u64]| {
        let request = pb::SnapshotRequest {
            from: 9,
            level: u32::MAX,
            held: Some(pb::HeldPayloads {
                as_of: Some(pb::LogId { term, index }),
                bounds: bounds.to_vec(),
            }),
            ..Default::default()
        };
        let chunk = behind.nodes[1].groups.service(GROUP).read_snapshot(request).await;
        let chunk = chunk.map_err(|status| status.code())?;
        assert_eq!(chunk.omits, chunk.rows.iter().any(|row| row.omitted));
        Ok(chunk.omits)
    };
    assert_eq!(omits(1, 50, &[0, 9]).await, Ok(true));
    assert_eq!(omits(1 << 32, 50, &[0, 9]).await, Ok(false), "another epoch");
    assert_eq!(omits(1, 5_000, &[0, 9]).await, Err(Code::FailedPrecondition));
    for bounds in [&[9, 0][..], &[0], &[0, 4, 4, 9]] {
        assert_eq!(omits(1, 50, bounds).await, Err(Code::InvalidArgument));
    }
}
