//! Tests replication of a 9 MiB entry through a proxy that slows one follower's connection.
//!
//! The append's timeout must grow with its size, or the leader would resend the entry again and
//! again. Heartbeats of other groups must overtake the entry on the control link, or their leaders
//! would lose their leases.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use raft::groups::{InitialMembers, ReplicaOrigin};
use raft::machine::MachineKind;
use raft::store::MemoryStore;
use raft::types::GroupId;

use super::{NODES, caught_up, connect_all, open_led, start};
use crate::groups::node::{TIMEOUT, configure, send, wait_until};
use crate::groups::proxy::Proxy;

const ENTRY_BYTES: usize = 9 << 20;
/// At this speed the entry takes 4.7 seconds, while the timeout of an empty append is 3 seconds.
const BYTE_TIME: Duration = Duration::from_nanos(500);

#[tokio::test(start_paused = true)]
async fn a_large_entry_is_sent_once_over_a_slow_link() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    let proxy = Proxy::slow(&three.address, BYTE_TIME).await;
    connect_all(&[&one, &two]);
    connect_all(&[&two, &three]);
    one.peers.set_address(NODES[2], &proxy.address);
    three.peers.set_address(NODES[0], &one.address);
    let [leader, _second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    // While a leader searches for the end of a follower's log, each probe carries entries.
    wait_until("a follower lags", || leader.lags().iter().all(|(_, lag)| *lag == Some(0))).await;
    send(&leader, ENTRY_BYTES).await;
    caught_up(&third, &leader, 1).await;
    // A second copy of the large entry would be sent before this one.
    send(&leader, 10).await;
    caught_up(&third, &leader, 2).await;
    assert_eq!(
        proxy.bytes_to_target() / ENTRY_BYTES as u64,
        1,
        "{} bytes were sent",
        proxy.bytes_to_target()
    );
}

#[tokio::test(start_paused = true)]
async fn heartbeats_of_a_group_do_not_wait_behind_the_entries_of_another() {
    // The large entry takes longer than any timeout of the test.
    let byte_time = 4 * TIMEOUT / ENTRY_BYTES as u32;
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let node = |at: usize| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()));
    let (one, two, three) = tokio::join!(node(0), node(1), node(2));
    let proxy = Proxy::slow(&three.address, byte_time).await;
    connect_all(&[&one, &two]);
    connect_all(&[&two, &three]);
    one.peers.set_address(NODES[2], &proxy.address);
    three.peers.set_address(NODES[0], &one.address);
    let [leader, _second, _third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    wait_until("a follower lags", || leader.lags().iter().all(|(_, lag)| *lag == Some(0))).await;
    send(&leader, ENTRY_BYTES).await;
    wait_until("no entry is sent", || proxy.bytes_to_target() > 64 << 10).await;

    // This group needs the third node. Its first entry waits behind the large one.
    let members = [NODES[0], NODES[2]];
    let open = async |node: &super::TestNode| {
        let origin = ReplicaOrigin::Bootstrap(InitialMembers {
            members: BTreeSet::from(members),
            first: node.peers.node_id() == NODES[0],
        });
        let opened = node.groups.open(GroupId(6), MachineKind::Queue, &members, None, origin);
        opened.await.unwrap()
    };
    let _follower = open(&three).await;
    let other = open(&one).await;
    wait_until("no heartbeat is answered", || other.is_confirmed() == Some(true)).await;
    assert!(proxy.bytes_to_target() < ENTRY_BYTES as u64);
}
