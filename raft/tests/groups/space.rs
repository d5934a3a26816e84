//! Tests that the WAL of a single node stays bounded (`src/group/log_compaction.rs`).
//!
//! All groups share its segments, so a quiet group must not pin those that a busy group fills.
//! Compaction must go by bytes, without a checkpoint for every few entries. A command that is too
//! large to replicate must never enter the log.

use std::sync::Arc;

use raft::group::{COMMAND_BYTES_MAX, ProposeError};
use raft::store::MemoryStore;

use crate::groups::node::{configure, messages, open, send, start};
use crate::groups::store::ScriptedStore;

#[tokio::test]
async fn a_command_that_no_peer_could_take_stays_out_of_the_log() {
    let dir = tempfile::tempdir().unwrap();
    let groups = start(dir.path(), Arc::new(MemoryStore::default()));
    let group = open(&groups, 1).await;
    configure(&group).await;
    let rejected = group.propose(vec![0; COMMAND_BYTES_MAX + 1].into()).await;
    assert!(matches!(rejected, Err(ProposeError::TooLarge)));
    send(&group, 1).await;
}

#[tokio::test]
async fn a_quiet_group_does_not_hold_the_log_of_a_busy_one() {
    let dir = tempfile::tempdir().unwrap();
    let store = Arc::new(MemoryStore::default());
    let groups = start(dir.path(), store.clone());
    let (quiet, busy) = (open(&groups, 1).await, open(&groups, 2).await);
    configure(&quiet).await;
    configure(&busy).await;
    send(&quiet, 10).await;
    let mut worst = 0;
    for round in 0..400 {
        send(&busy, 1_000).await;
        if round % 5 == 0 {
            groups.limit_log().await;
        }
        if round > 100 {
            worst = worst.max(groups.wal().stats().live_segments);
        }
    }
    // 400 kB were written to segments of 16 kB, with a budget of 4 segments.
    assert!(worst <= 10, "{worst} segments, {:?} {:?}", quiet.progress(), busy.progress());

    // After a restart, the checkpoints provide everything that was purged.
    groups.shutdown().await;
    groups.wal().close().await.unwrap();
    drop((groups, quiet, busy));
    let groups = start(dir.path(), store);
    let (quiet, busy) = (open(&groups, 1).await, open(&groups, 2).await);
    quiet.wait_applied(quiet.progress().last).await.unwrap();
    busy.wait_applied(busy.progress().last).await.unwrap();
    assert_eq!((messages(&quiet), messages(&busy)), (1, 400));
}

#[tokio::test]
async fn large_entries_do_not_stay_and_do_not_cause_one_checkpoint_after_the_other() {
    let dir = tempfile::tempdir().unwrap();
    let store = Arc::new(ScriptedStore::default());
    let groups = start(dir.path(), store.clone());
    let group = open(&groups, 1).await;
    configure(&group).await;
    for _ in 0..40 {
        send(&group, 2_000).await;
        groups.limit_log().await;
    }
    for _ in 0..200 {
        send(&group, 1).await;
        groups.limit_log().await;
    }
    // A limit on the number of entries would keep all of these, but the limit on bytes does not.
    let bytes = groups.wal().bytes_since_purge(group.id());
    assert!(bytes <= 40 << 10, "{bytes} bytes, {:?}", group.progress());
    // A checkpoint is due every 16 kB, and 80 kB and 200 small entries were written.
    let checkpoints = store.writes();
    assert!((2..=8).contains(&checkpoints), "{checkpoints} checkpoints");
}
