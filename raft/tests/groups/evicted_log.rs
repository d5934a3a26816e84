//! Tests that a quarantined replica's log is evicted from the shared WAL to a file, and restored
//! when the replica is retried (`src/groups/evicted_log.rs`).
//!
//! Without eviction, the replica would pin the WAL's segments for ever. A planted bug makes one
//! queue panic, and another queue then writes far more than the WAL's budget. The tests also damage
//! the file, and check that a key encrypts it.

use std::path::Path;
use std::sync::Arc;

use raft::env::Env;
use raft::env::encryption::Cipher;
use raft::groups::Groups;
use raft::machine::MachineKind;
use raft::planted::{POISON, PlantedBug, plant};
use raft::quarantine::QuarantineCause;
use raft::store::MemoryStore;
use raft::types::GroupId;

use crate::common::cipher::new_cipher;
use crate::groups::node::{configure, messages, open, options, send, send_body, start, start_in};

const BROKEN: GroupId = GroupId(1);
/// This many sends write several times the WAL's budget.
const SENDS: usize = 200;

/// Creates a replica with a vote, a purge mark and entries, and gets it quarantined. Returns the
/// number of its messages.
async fn quarantine_replica(groups: &Arc<Groups>) -> u64 {
    let group = open(groups, BROKEN.0).await;
    configure(&group).await;
    let mut sent = 0;
    while group.progress().first == 0 {
        send(&group, 1_000).await;
        groups.limit_log().await;
        sent += 1;
        assert!(sent < 1_000, "nothing is purged");
    }
    for _ in 0..5 {
        send(&group, 1_000).await;
    }
    plant(Some(PlantedBug::PoisonPanics));
    let poisoned = send_body(&group, POISON).await;
    assert!(poisoned.is_err(), "{poisoned:?}");
    drop(group);
    groups.handle_faults().await.unwrap();
    let quarantine = groups.quarantine_of(BROKEN).unwrap();
    assert_eq!(quarantine.broken.cause, QuarantineCause::Entry);
    // The count includes the poisoned message.
    sent + 6
}

/// Has another group write several times the WAL's budget. Returns the segments in use afterwards.
async fn overfill_wal(groups: &Arc<Groups>) -> u64 {
    let other = open(groups, 2).await;
    if other.progress().applied < 3 {
        configure(&other).await;
    }
    for _ in 0..SENDS {
        send(&other, 1_000).await;
        groups.limit_log().await;
    }
    groups.wal().stats().live_segments
}

fn file(dir: &Path) -> std::path::PathBuf {
    dir.join("quarantine").join("1.log")
}

async fn end(groups: Arc<Groups>) {
    groups.shutdown().await;
    groups.wal().close().await.unwrap();
}

#[tokio::test]
async fn a_quarantined_log_pins_nothing_and_comes_back_whole() {
    let dir = tempfile::tempdir().unwrap();
    let store = Arc::new(MemoryStore::default());
    let groups = start(dir.path(), store.clone());
    let sent = quarantine_replica(&groups).await;
    let budget = options().wal.live_segments_budget as u64;
    let in_use = overfill_wal(&groups).await;
    assert!(in_use <= 2 * budget, "{in_use} segments are in use");
    assert!(file(dir.path()).exists() && !groups.wal().groups().contains(&BROKEN));
    assert!(groups.on_disk().await.unwrap().contains(&BROKEN));
    end(groups).await;

    // The quarantine survives a restart. A query for the log restores it to the WAL.
    let groups = start(dir.path(), store.clone());
    assert!(groups.quarantine_of(BROKEN).is_some());
    assert!(groups.on_disk().await.unwrap().contains(&BROKEN));
    let had = groups.log_on_disk(BROKEN).await.unwrap().unwrap();
    assert!(!file(dir.path()).exists());
    let in_use = overfill_wal(&groups).await;
    assert!(in_use <= 2 * budget && file(dir.path()).exists(), "{in_use}");

    // Once the bug is gone, the replica resumes where it stopped.
    plant(None);
    assert!(groups.retry(BROKEN, false).is_some());
    let group = open(&groups, BROKEN.0).await;
    assert!(!file(dir.path()).exists());
    assert!(group.leadership().term > had.term(), "its vote is back");
    // The reply to this send proves that all earlier entries were applied.
    send(&group, 100).await;
    assert_eq!(messages(&group), sent + 1);
    drop(group);
    end(groups).await;
    let groups = start(dir.path(), store);
    let group = open(&groups, BROKEN.0).await;
    send(&group, 100).await;
    assert_eq!(messages(&group), sent + 2);
}

#[tokio::test]
async fn a_damaged_file_keeps_the_replica_closed_and_says_why() {
    let dir = tempfile::tempdir().unwrap();
    let groups = start(dir.path(), Arc::new(MemoryStore::default()));
    let sent = quarantine_replica(&groups).await;
    overfill_wal(&groups).await;
    plant(None);
    let bytes = std::fs::read(file(dir.path())).unwrap();
    for at in [3, 20, bytes.len() / 2, bytes.len() - 1] {
        let mut damaged = bytes.clone();
        damaged[at] ^= 1;
        std::fs::write(file(dir.path()), damaged).unwrap();
        groups.retry(BROKEN, false);
        let rejected = try_open(&groups).await;
        assert!(rejected.contains("the file of a quarantined replica's log"), "{rejected}");
        // The partly restored log must not make the replica usable.
        groups.limit_log().await;
        assert!(groups.get(BROKEN).is_none());
    }
    std::fs::write(file(dir.path()), &bytes[..bytes.len() - 9]).unwrap();
    groups.retry(BROKEN, false);
    assert!(try_open(&groups).await.contains("it is cut short"));
    std::fs::write(file(dir.path()), bytes).unwrap();
    groups.retry(BROKEN, false);
    let group = open(&groups, BROKEN.0).await;
    send(&group, 100).await;
    assert_eq!(messages(&group), sent + 1);
}

async fn try_open(groups: &Arc<Groups>) -> String {
    let origin = raft::groups::ReplicaOrigin::Learns;
    let replicas = [groups.node_id()];
    let opened = groups.open(BROKEN, MachineKind::Queue, &replicas, None, origin);
    let rejected = opened.await.err();
    rejected.map(|error| error.to_string()).unwrap_or_default()
}

#[tokio::test]
async fn a_key_encrypts_the_quarantine_and_the_evicted_log() {
    for cipher in [Cipher::default(), new_cipher()] {
        let (dir, store) = (tempfile::tempdir().unwrap(), Arc::new(MemoryStore::default()));
        let env = Env { cipher, ..Env::real().unwrap() };
        let start = || start_in(env.clone(), dir.path(), store.clone(), options());
        let groups = start();
        let sent = quarantine_replica(&groups).await;
        let quarantine = groups.quarantine_of(BROKEN).unwrap();
        overfill_wal(&groups).await;
        end(groups).await;
        for (name, secret) in [("1.log", POISON), ("1", quarantine.broken.reason.as_bytes())] {
            let bytes = std::fs::read(dir.path().join("quarantine").join(name)).unwrap();
            let is_readable = bytes.windows(secret.len()).any(|window| window == secret);
            assert_eq!(is_readable, !env.cipher.is_enabled(), "{name}");
        }

        plant(None);
        let groups = start();
        assert_eq!(groups.quarantine_of(BROKEN), Some(quarantine));
        assert!(groups.retry(BROKEN, false).is_some());
        let group = open(&groups, BROKEN.0).await;
        send(&group, 100).await;
        assert_eq!(messages(&group), sent + 1);
        drop(group);
        end(groups).await;
    }
}
