//! Tests that a follower recovers when the log alone cannot bring it up to date.
//!
//! One of three nodes is restarted without its checkpoint, after the leader has purged the entries
//! that it needs, or from an older copy of its disk. Each time it must end with all messages. The
//! last test breaks the connection during a slow snapshot, which must resume and not start over.

use std::path::Path;
use std::sync::Arc;

use raft::group::{Group, OpenError};
use raft::groups::GroupsOptions;
use raft::peers::snapshot::SnapshotOptions;
use raft::store::MemoryStore;
use raft::wal::WalOptions;

use super::{
    GROUP, NODES, TestNode, caught_up, connect_all, fill, open, open_led, start, start_with, stop,
};
use crate::groups::node::{TICK, TIMEOUT, configure, options, send};
use crate::groups::proxy::Proxy;

#[tokio::test(start_paused = true)]
async fn a_follower_gets_its_state_back_after_its_loss_and_after_a_long_absence() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let [one, two, three] =
        [0, 1, 2].map(|at| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default())));
    let (one, two, three) = tokio::join!(one, two, three);
    connect_all(&[&one, &two, &three]);
    let [leader, _second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    let mut sent = fill(&leader, &[&one, &two, &three], || third.progress().first > 0).await;
    drop(third);
    stop(three).await;

    // The node has lost its checkpoint, and knows no peer yet. Its replica must stay closed.
    let store = Arc::new(MemoryStore::default());
    let three = start(NODES[2], dirs[2].path(), store.clone()).await;
    assert!(matches!(open(&three).await, Err(OpenError::NoState(GROUP))));
    assert!(three.groups.get(GROUP).is_none());
    connect_all(&[&one, &two, &three]);
    let third = open(&three).await.unwrap();
    caught_up(&third, &leader, sent).await;

    // The others purge the entries that the node needs, so the leader sends a snapshot.
    let missed = third.progress().last;
    drop(third);
    stop(three).await;
    let purged = || leader.progress().first > missed + 5;
    sent += fill(&leader, &[&one, &two], purged).await;
    let three = start(NODES[2], dirs[2].path(), store).await;
    connect_all(&[&one, &two, &three]);
    let third = open(&three).await.unwrap();
    caught_up(&third, &leader, sent).await;
    for node in [&one, &two, &three] {
        node.groups.check().unwrap();
    }
}

/// Copies a directory whose files are not being written.
fn copy(from: &Path) -> tempfile::TempDir {
    fn into(from: &Path, to: &Path) {
        std::fs::create_dir_all(to).unwrap();
        for entry in std::fs::read_dir(from).unwrap() {
            let entry = entry.unwrap();
            let to = to.join(entry.file_name());
            if entry.file_type().unwrap().is_dir() {
                into(&entry.path(), &to)
            } else {
                std::fs::copy(entry.path(), to).unwrap();
            }
        }
    }
    let copy = tempfile::tempdir().unwrap();
    into(from, copy.path());
    copy
}

#[tokio::test(start_paused = true)]
async fn a_follower_that_lost_acknowledged_entries_is_reported_and_gets_them_again() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let [one, two, three] =
        [0, 1, 2].map(|at| start(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default())));
    let (one, two, three) = tokio::join!(one, two, three);
    connect_all(&[&one, &two, &three]);
    let proxy = Proxy::to(&three.address).await;
    one.peers.set_address(NODES[2], &proxy.address);
    let [leader, _second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    send(&leader, 10).await;
    caught_up(&third, &leader, 1).await;
    drop(third);
    stop(three).await;
    // The exit of a real process would close its connections too.
    proxy.break_connections();
    let before = copy(dirs[2].path());

    let three = start(NODES[2], dirs[2].path(), Arc::new(MemoryStore::default())).await;
    connect_all(&[&one, &two, &three]);
    let proxy = Proxy::to(&three.address).await;
    one.peers.set_address(NODES[2], &proxy.address);
    let third = open(&three).await.unwrap();
    for _ in 0..20 {
        send(&leader, 10).await;
    }
    caught_up(&third, &leader, 21).await;
    let last = leader.progress().last;
    let acknowledged = async {
        while leader.lags().iter().any(|(_, lag)| *lag != Some(0)) {
            tokio::time::sleep(TICK).await;
        }
    };
    tokio::time::timeout(TIMEOUT, acknowledged).await.unwrap();
    drop(third);
    stop(three).await;
    // The exit of a real process would close its connections too.
    proxy.break_connections();
    assert_eq!(one.groups.followers_reverted(), 0);

    // The node restarts from the older copy of its disk.
    let three = start(NODES[2], before.path(), Arc::new(MemoryStore::default())).await;
    connect_all(&[&one, &two, &three]);
    let proxy = Proxy::to(&three.address).await;
    one.peers.set_address(NODES[2], &proxy.address);
    let third = open(&three).await.unwrap();
    assert!(third.progress().last < last);
    send(&leader, 10).await;
    caught_up(&third, &leader, 22).await;
    assert_eq!(one.groups.followers_reverted(), 1);
    for node in [&one, &two, &three] {
        node.groups.check().unwrap();
    }
}

/// The rate limit on snapshots, in bytes per second.
const SLOW: u64 = 2 << 20;
/// The minimum size of the state that is sent.
const STATE_BYTES: u64 = 4 << 20;

fn slow() -> GroupsOptions {
    GroupsOptions {
        snapshots: SnapshotOptions { bytes_per_second: SLOW, ..SnapshotOptions::default() },
        // At twice its budget, the WAL would purge the entries after the snapshot, and force a
        // second one.
        wal: WalOptions { live_segments_budget: 256, ..options().wal },
        ..options()
    }
}

/// Sends messages of 10,000 bytes until the log no longer has what comes after `missed`, and the
/// state has [`STATE_BYTES`]. Returns their number.
async fn purge_past(leader: &Group, missed: u64, one: &TestNode, two: &TestNode) -> u64 {
    let mut sent = 0;
    while sent * 10_000 < STATE_BYTES || leader.progress().first <= missed + 5 {
        send(leader, 10_000).await;
        sent += 1;
        one.groups.limit_log().await;
        two.groups.limit_log().await;
    }
    sent
}

#[tokio::test(start_paused = true)]
async fn a_slow_snapshot_resumes_after_a_broken_connection_under_load() {
    let dirs = NODES.map(|_| tempfile::tempdir().unwrap());
    let [one, two, three] = [0, 1, 2]
        .map(|at| start_with(NODES[at], dirs[at].path(), Arc::new(MemoryStore::default()), slow()));
    let (one, two, three) = tokio::join!(one, two, three);
    connect_all(&[&one, &two, &three]);
    let old_proxy = Proxy::to(&three.address).await;
    one.peers.set_address(NODES[2], &old_proxy.address);
    let [leader, _second, third] = open_led([&one, &two, &three]).await;
    configure(&leader).await;
    let missed = third.progress().last;
    drop(third);
    stop(three).await;
    let mut sent = purge_past(&leader, missed, &one, &two).await;
    let state_bytes = sent * 10_000;

    // The node returns, and reaches the leader through a proxy that breaks the connection twice.
    let term = leader.leadership().term;
    let three = start(NODES[2], dirs[2].path(), Arc::new(MemoryStore::default())).await;
    connect_all(&[&one, &two, &three]);
    // The exit of a real process would close its connections too.
    old_proxy.break_connections();
    let proxy = Proxy::to(&one.address).await;
    three.peers.set_address(NODES[0], &proxy.address);
    let third = open(&three).await.unwrap();
    let begun = tokio::time::Instant::now();
    let mut meanwhile = 0;
    let mut cuts = vec![STATE_BYTES / 2, STATE_BYTES / 4];
    while third.progress().applied + 10 < leader.progress().applied {
        assert!(begun.elapsed() < TIMEOUT, "only {} bytes came", proxy.bytes_from_target());
        if cuts.pop_if(|at| *at < proxy.bytes_from_target()).is_some() {
            proxy.break_connections();
        }
        // The load is a tenth of the transfer.
        let bytes = (proxy.bytes_from_target() / 10).saturating_sub(meanwhile).max(2_000);
        // The leader purges as much as it may, which is beyond the snapshot that openraft was told
        // about.
        send(&leader, usize::try_from(bytes).unwrap()).await;
        sent += 1;
        meanwhile += bytes;
        one.groups.limit_log().await;
        two.groups.limit_log().await;
        // This sleep only keeps the load below the snapshot's rate. It waits for no event.
        tokio::time::sleep(std::time::Duration::from_millis(5)).await;
    }
    assert!(cuts.is_empty());
    assert!(meanwhile > 10 * options().checkpoint_bytes);
    caught_up(&third, &leader, sent).await;
    assert_eq!(leader.leadership().term, term);
    // Only the chunks in flight at a break, and the entries after the snapshot, may be sent twice.
    let came = proxy.bytes_from_target();
    assert_eq!(three.groups.checkpoints().installed, 1, "{came} bytes came");
    assert!(came < (state_bytes + meanwhile) * 5 / 4, "{came} bytes came");
}
