//! Tests that a stalled disk read delays only the callers that need its data.
//!
//! A gate (`gate.rs`) blocks the reads of payload files or of the WAL. Sends and reads from memory
//! must still finish. The runtime has one thread, so a read that blocked a runtime thread would
//! hang the test.

use std::sync::Arc;

use bytes::Bytes;
use openraft::RaftLogReader;
use raft::command::queue::{QueueAnswer, QueueOp, ReceiveMessages};
use raft::env::{Env, READS_MAX};
use raft::feature_level::FeatureLevel;
use raft::group::Group;
use raft::group::log::LogStore;
use raft::groups::GroupsOptions;
use raft::store::{BlobOptions, MemoryStore};
use raft::types::{GroupId, LogIndex};
use raft::wal::{Wal, WalOptions};

use crate::groups::gate::{GatedDisk, ReadGate};
use crate::groups::node::{TIMEOUT, configure, open, options, propose, send, start_in, wait_until};

/// Options with which a checkpoint moves every payload from memory to a file.
fn all_in_files() -> GroupsOptions {
    GroupsOptions {
        blobs: BlobOptions { bytes_min: 1, front: 0, ..BlobOptions::default() },
        ..options()
    }
}

async fn with_timeout<T>(future: impl Future<Output = T>) -> T {
    tokio::time::timeout(TIMEOUT, future).await.unwrap()
}

/// Sends messages, and has a checkpoint put their payloads into files.
async fn send_and_evict(group: &Group, messages: usize) {
    configure(group).await;
    for _ in 0..messages {
        send(group, 100).await;
    }
    group.checkpoint().await.unwrap();
    wait_until("no checkpoint is written", || {
        group.replica().checkpointed() == group.progress().applied
    })
    .await;
}

async fn receive(group: Arc<Group>) -> QueueAnswer {
    let receive = ReceiveMessages { max: 1, visibility_ms: 60_000, ..ReceiveMessages::default() };
    propose(&group, QueueOp::Receive(receive)).await
}

#[tokio::test]
async fn a_read_that_stands_still_stops_neither_other_groups_nor_its_own() {
    let (dir, gate) = (tempfile::tempdir().unwrap(), Arc::<ReadGate>::default());
    let mut env = Env::real().unwrap();
    env.disk = Arc::new(GatedDisk(gate.clone()));
    let store = Arc::new(MemoryStore::default());
    let groups = start_in(env.clone(), dir.path(), store, all_in_files());
    let (slow, other) = (open(&groups, 1).await, open(&groups, 2).await);
    send_and_evict(&slow, 20).await;
    configure(&other).await;

    gate.close("payloads");
    let receives: Vec<_> = (0..8).map(|_| tokio::spawn(receive(slow.clone()))).collect();
    wait_until("nothing is read", || gate.waiting() > 0).await;
    for _ in 0..10 {
        with_timeout(send(&other, 10)).await;
        with_timeout(send(&slow, 10)).await;
    }
    // Four callers leave, at whatever stage their replies are.
    let (gone, stay) = receives.split_at(4);
    gone.iter().for_each(|receive| receive.abort());
    wait_until("a receive goes on", || gone.iter().all(|receive| receive.is_finished())).await;
    assert!(stay.iter().all(|receive| !receive.is_finished()));

    gate.open();
    for received in receives.into_iter().skip(4) {
        let QueueAnswer::Received(received) = with_timeout(received).await.unwrap() else {
            panic!("no messages")
        };
        assert_eq!(received.messages[0].body, vec![b'm'; 100]);
    }
    wait_until("reads are left", || env.io.free() == READS_MAX && env.io.stats().waiting == 0)
        .await;
    groups.check().unwrap();
}

#[tokio::test]
async fn old_log_entries_are_read_while_others_go_on() {
    let (dir, gate) = (tempfile::tempdir().unwrap(), Arc::<ReadGate>::default());
    let mut env = Env::real().unwrap();
    env.disk = Arc::new(GatedDisk(gate.clone()));
    let options = WalOptions { group_cache_bytes: 1_000, ..WalOptions::default() };
    let wal = Wal::open(&env, &dir.path().join("wal"), options).unwrap();
    let (old, recent) = (wal.group(GroupId(1)), wal.group(GroupId(2)));
    for (log, entries) in [(&old, 100), (&recent, 1)] {
        let (done, durable) = tokio::sync::oneshot::channel();
        let bodies = (0..entries).map(entry).collect();
        let answer = Box::new(move |result| drop(done.send(result)));
        log.append(LogIndex(0), bodies, answer).unwrap();
        durable.await.unwrap().unwrap();
    }

    gate.close("wal");
    let (mut behind, mut up_to_date) =
        (LogStore::new(old, env.io.clone()), LogStore::new(recent, env.io.clone()));
    let reading = tokio::spawn(async move { behind.limited_get_log_entries(0, 50).await });
    wait_until("nothing is read", || gate.waiting() > 0).await;
    let entries = with_timeout(up_to_date.limited_get_log_entries(0, 1)).await;
    assert_eq!(entries.unwrap().len(), 1);
    assert!(!reading.is_finished());
    gate.open();
    let entries = with_timeout(reading).await.unwrap().unwrap();
    assert_eq!(entries.len(), 50);
}

fn entry(index: u64) -> Bytes {
    use openraft::EntryPayload;
    use raft::group::entry::{LogId, RaftLogEntry, encode_entry};
    use raft::group::types::BatchPayload;
    encode_entry(&RaftLogEntry {
        log_id: LogId::new_term_index(1, index),
        payload: EntryPayload::Normal(BatchPayload::new(
            Bytes::from(vec![7; 100]),
            FeatureLevel::FIRST,
        )),
    })
}
