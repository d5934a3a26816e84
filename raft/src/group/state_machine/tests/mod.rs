//! Tests that a checkpoint is consistent although entries and snapshots arrive while it is written.
//!
//! The tests call the adapter as openraft would, on a store in memory. They poll a checkpoint's
//! future by hand, and change the state between the polls. The state that the store then loads must
//! equal the machine's at the checkpoint's index.

use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use bytes::Bytes;
use openraft::RaftSnapshotBuilder;

use super::super::snapshot::{SnapshotFetches, full_state};
use super::super::types::{Membership, log_id};
use super::*;
use crate::command::queue::{
    ConfigureQueue, DeleteMessages, DeliveryReceipt, PurgeMessages, QueueCommand, QueueOp,
    ReceiveMessages, SendEntry, SendMessages,
};
use crate::env::Env;
use crate::store::{
    BlobOptions, BlobStore, Checkpoint, CheckpointStore, DamagedCheckpoint, MemoryStore,
};

mod full_disk;

const GROUP: GroupId = GroupId(7);

fn state_machine() -> StateMachineAdapter {
    state_machine_on(Arc::new(MemoryStore::default()))
}

fn state_machine_on(rows: Arc<dyn CheckpointStore>) -> StateMachineAdapter {
    let env = Env::real().unwrap();
    let directory = tempfile::tempdir().unwrap();
    let options = BlobOptions::default();
    let store = BlobStore::open(rows, env.disk.clone(), directory.path(), options).unwrap();
    StateMachineAdapter {
        group: GROUP,
        replica: Arc::new(LocalReplica::empty(MachineKind::Queue)),
        checkpointer: Checkpointer::start(&env, store),
        io: env.io.clone(),
        payload_log: None,
        front: options.front,
        installed: InstallCounter::default(),
        kind: MachineKind::Queue,
        level: FeatureLevel::LATEST,
        probe: None,
        wakes: WakeDispatcher::default(),
    }
}

/// Simulates the entry at `index`, which adds one message to the queue.
fn apply(state: &StateMachineAdapter, index: u64) {
    let configure = QueueOp::Configure(ConfigureQueue {
        version: 1,
        retention_ms: 60_000,
        ..ConfigureQueue::default()
    });
    let entry = SendEntry { body: Bytes::from(format!("message {index}")), ..SendEntry::default() };
    let send = QueueOp::Send(SendMessages { entries: vec![entry] });
    let commands = [configure, send].map(|op| {
        let command = QueueCommand { invocation: Bytes::new(), op: Some(op) };
        Bytes::from(command.encode_to_vec())
    });
    let batch = CommandBatch { now_ms: 1_000, seed: index, commands: commands.to_vec() };
    let updated = state.replica.update(None, |s| {
        s.machine.apply(&batch);
        s.applied = Some(log_id(1, index));
    });
    updated.unwrap();
}

/// Simulates an entry with these commands. Each has an invocation id, so its reply is cached.
fn apply_calls(state: &StateMachineAdapter, index: u64, ops: impl IntoIterator<Item = QueueOp>) {
    let commands = ops.into_iter().zip(0_u64..).map(|(op, call)| {
        let command = QueueCommand {
            invocation: [index.to_be_bytes(), call.to_be_bytes()].concat().into(),
            op: Some(op),
        };
        Bytes::from(command.encode_to_vec())
    });
    let batch = CommandBatch { now_ms: 1_000, seed: index, commands: commands.collect() };
    let updated = state.replica.update(None, |s| {
        s.machine.apply(&batch);
        s.applied = Some(log_id(1, index));
    });
    updated.unwrap();
}

#[tokio::test]
async fn a_checkpoint_after_a_purge_has_the_cached_replies_of_its_index() {
    let mut local = state_machine();
    let send = QueueOp::Send(SendMessages { entries: vec![SendEntry::default()] });
    apply_calls(&local, 1, vec![send.clone(); 3_000]);
    checkpoint(&mut local).await;
    apply_calls(&local, 2, [QueueOp::Purge(PurgeMessages::default()), send.clone()]);
    let digest = local.replica.read(Machine::digest);
    let mut builder = local.get_snapshot_builder().await;
    let mut built = std::pin::pin!(builder.build_snapshot());
    assert!(futures::poll!(built.as_mut()).is_pending(), "all rows under the lock");
    // Later commands are not in the checkpoint.
    apply_calls(&local, 3, vec![send; 2_000]);
    built.await.unwrap();
    assert_eq!(stored(&local).await, (Some(log_id(1, 2)), digest));
    checkpoint(&mut local).await;
    let digest = local.replica.read(Machine::digest);
    assert_eq!(stored(&local).await, (Some(log_id(1, 3)), digest));
}

/// Stages a snapshot in the store of `local`. It has `messages` messages, and ends at `index`.
async fn state(
    local: &StateMachineAdapter,
    messages: u64,
    index: u64,
) -> (SnapshotMeta, SnapshotRows) {
    let other = state_machine();
    for at in 0..messages {
        apply(&other, index - messages + at + 1);
    }
    let meta = SnapshotMeta {
        last_log_id: Some(log_id(1, index)),
        last_membership: StoredMembership::new(None, Membership::default()),
    };
    let rows = Delta::whole(other.replica.read(Machine::rows));
    local.checkpointer.stage(GROUP, rows).await.unwrap();
    (
        meta,
        SnapshotRows::Staged(SnapshotFetches::default().hold(GROUP).unwrap(), FeatureLevel::FIRST),
    )
}

/// Loads the checkpoint as a restarted node would. Returns its last entry and the machine's digest.
async fn stored(state: &StateMachineAdapter) -> (Option<LogId>, u64) {
    let loaded = state.checkpointer.load(GROUP, MachineKind::Queue).await;
    let (header, machine) = loaded.unwrap().unwrap();
    let (meta, _) = wire::decode_header(&header, FeatureLevel::LATEST).unwrap();
    (meta.last_log_id, machine.digest())
}

async fn checkpoint(state: &mut StateMachineAdapter) {
    state.get_snapshot_builder().await.build_snapshot().await.unwrap();
}

#[tokio::test]
async fn a_checkpoint_never_overwrites_a_snapshot_that_was_installed_later() {
    let mut local = state_machine();
    apply(&local, 1);
    checkpoint(&mut local).await;
    apply(&local, 2);
    let mut builder = local.get_snapshot_builder().await;
    let (meta, rows) = state(&local, 5, 500).await;
    local.install_snapshot(&meta, rows).await.unwrap();

    let built = builder.build_snapshot().await.unwrap();
    assert_eq!(built.meta.last_log_id, Some(log_id(1, 2)), "openraft is told the older one");
    let digest = local.replica.read(Machine::digest);
    assert_eq!(stored(&local).await, (Some(log_id(1, 500)), digest));

    // The next checkpoint builds on the installed snapshot.
    apply(&local, 501);
    checkpoint(&mut local).await;
    let digest = local.replica.read(Machine::digest);
    assert_eq!(stored(&local).await, (Some(log_id(1, 501)), digest));
    assert_eq!(local.replica.checkpointed(), 502);
}

#[tokio::test]
async fn a_store_that_lost_the_base_gets_everything() {
    let mut local = state_machine();
    apply(&local, 1);
    checkpoint(&mut local).await;
    local.checkpointer.forget(GROUP).await.unwrap();
    apply(&local, 2);
    let mut builder = local.get_snapshot_builder().await;
    apply(&local, 3);
    let built = builder.build_snapshot().await.unwrap();
    // openraft is told only the index that it requested, although the checkpoint covers more.
    assert_eq!(built.meta.last_log_id, Some(log_id(1, 2)));
    let digest = local.replica.read(Machine::digest);
    assert_eq!(stored(&local).await, (Some(log_id(1, 3)), digest));
    assert_eq!(local.replica.checkpointed(), 4);
}

/// A long backlog: entries from the first one on, with a thousand messages each.
fn apply_backlog(state: &StateMachineAdapter, entries: u64) {
    (0..entries).for_each(|index| apply_thousand(state, index + 1));
}

fn apply_thousand(state: &StateMachineAdapter, index: u64) {
    let entry = SendEntry { body: Bytes::from_static(&[b'm'; 500]), ..SendEntry::default() };
    let send = QueueOp::Send(SendMessages { entries: vec![entry; 1_000] });
    apply_calls(state, index, [send]);
}

#[tokio::test]
async fn entries_are_applied_while_changes_are_gathered() {
    for purges in [false, true] {
        let mut local = state_machine();
        apply_backlog(&local, 2);
        checkpoint(&mut local).await;
        // Some messages of the last checkpoint change, and many new ones arrive.
        let receive =
            ReceiveMessages { max: 10, visibility_ms: 1_000, ..ReceiveMessages::default() };
        apply_calls(&local, 3, vec![QueueOp::Receive(receive); 50]);
        (4..24).for_each(|index| apply_thousand(&local, index));
        let mut builder = local.get_snapshot_builder().await;
        let mut built = std::pin::pin!(builder.build_snapshot());
        for index in 24..=28 {
            assert!(futures::poll!(built.as_mut()).is_pending(), "gathered at once");
            let receipts = (0..700).map(|number| DeliveryReceipt {
                sequence: (index - 24) * 4_000 + number,
                delivery: 0,
            });
            let delete = QueueOp::Delete(DeleteMessages { receipts: receipts.collect() });
            let purge = (purges && index == 28).then(|| QueueOp::Purge(PurgeMessages::default()));
            apply_calls(&local, index, [delete].into_iter().chain(purge));
            apply(&local, index);
        }
        let digest = local.replica.read(Machine::digest);
        built.await.unwrap();
        assert_eq!(stored(&local).await, (Some(log_id(1, 28)), digest), "{purges}");
        let checkpointed = local.replica.checkpointed();
        assert_eq!(checkpointed, 29, "all in between");
    }
}

#[tokio::test]
async fn entries_are_applied_while_a_whole_state_is_gathered() {
    for purges in [false, true] {
        let mut local = state_machine();
        apply_backlog(&local, 20);
        checkpoint(&mut local).await;
        local.checkpointer.forget(GROUP).await.unwrap();
        let (replica, io) = (local.replica.clone(), local.io.clone());
        let mut whole = std::pin::pin!(full_state(&replica, &io));
        for index in 101..=105 {
            assert!(futures::poll!(whole.as_mut()).is_pending(), "gathered at once");
            // Messages are added and deleted during the scan.
            apply(&local, index);
            let receive =
                ReceiveMessages { max: 10, visibility_ms: 1_000, ..ReceiveMessages::default() };
            let receipts = (0..500)
                .map(|number| DeliveryReceipt { sequence: index * 100 + number, delivery: 1 });
            let delete = DeleteMessages { receipts: receipts.collect() };
            let purge = (purges && index == 104).then(|| QueueOp::Purge(PurgeMessages::default()));
            let ops = [QueueOp::Receive(receive), QueueOp::Delete(delete)];
            apply_calls(&local, index, ops.into_iter().chain(purge));
        }
        let whole = tokio::time::timeout(Duration::from_secs(60), whole).await;
        let (meta, level, delta) = whole.unwrap().unwrap();
        let header = wire::encode_header(&meta, level);
        local.checkpointer.write(GROUP, header, delta).await.unwrap();
        assert_eq!(meta.last_log_id, Some(log_id(1, 105)), "all in between");
        let digest = local.replica.read(Machine::digest);
        assert_eq!(stored(&local).await, (Some(log_id(1, 105)), digest), "{purges}");
    }
}
