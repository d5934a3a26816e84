//! Tests that a snapshot of a changing queue equals the queue's state at one checkpoint.
//!
//! The tests drive a sender by hand, without a network, while they apply commands and take deltas.
//! They load the sent rows into a new machine and compare digests. Other tests check when a
//! transfer fails or is dropped, and which log entries must be kept for its receiver.

use std::collections::BTreeMap;

use bytes::Bytes;
use prost::Message;

use super::super::senders::SnapshotSenders;
use super::*;
use crate::command::CommandBatch;
use crate::command::queue::{
    ConfigureQueue, PurgeMessages, QueueCommand, QueueOp, SendEntry, SendMessages,
};
use crate::group::replica::LocalReplica;
use crate::group::types::log_id;
use crate::machine::{Machine, MachineKind};

const TO: NodeId = NodeId(2);
const OTHER: NodeId = NodeId(3);

/// A queue's replica, to which a test applies commands as the state machine would.
struct TestReplica {
    replica: LocalReplica,
    next: u64,
}

impl TestReplica {
    fn new() -> TestReplica {
        let mut fixture = TestReplica { replica: LocalReplica::empty(MachineKind::Queue), next: 0 };
        fixture.apply(QueueOp::Configure(ConfigureQueue {
            version: 1,
            retention_ms: 60_000,
            ..ConfigureQueue::default()
        }));
        fixture
    }

    fn apply(&mut self, op: QueueOp) {
        let command = QueueCommand { invocation: Bytes::new(), op: Some(op) };
        let batch = CommandBatch {
            now_ms: 1_000 + self.next,
            seed: self.next,
            commands: vec![command.encode_to_vec().into()],
        };
        let updated = self.replica.update(None, |s| {
            s.machine.apply(&batch);
            s.applied = Some(log_id(1, self.next));
        });
        updated.unwrap();
        self.next += 1;
    }

    fn send(&mut self) {
        let entry = SendEntry {
            body: Bytes::from(format!("message {}", self.next)),
            ..SendEntry::default()
        };
        self.apply(QueueOp::Send(SendMessages { entries: vec![entry] }));
    }

    fn purge(&mut self) {
        self.apply(QueueOp::Purge(PurgeMessages { forced: true }));
    }

    /// Takes the delta of a checkpoint, which counts as durable at once.
    fn take_delta(&self) {
        let updated = self.replica.update(None, |s| {
            let (meta, delta) = (s.meta(), s.machine.take_delta());
            self.senders().add_delta(&meta, &delta);
            self.replica.set_checkpointed(&meta);
        });
        updated.unwrap();
    }

    fn senders(&self) -> &SnapshotSenders {
        self.replica.senders()
    }

    fn begin(&self, to: NodeId) -> std::sync::Arc<SnapshotSender> {
        self.replica.view(|s| self.senders().begin(to.0, to, 400, s))
    }

    /// Returns the next rows, an empty list at the end, or `None` if the sender waits for a delta.
    fn next(
        &self,
        sender: &SnapshotSender,
        progress: &mut SenderProgress,
    ) -> Option<Vec<RowUpdate>> {
        // The first round may only discover that nothing is left, and the second then seals.
        for _ in 0..2 {
            let read = |s: &LocalState| sender.read(s, self.replica.is_checkpointed(s));
            let updates = self.replica.view(read);
            if !updates.is_empty() {
                return Some(updates);
            }
            let end = sender.take_changes(progress);
            if end.is_some() || !progress.pending_rows.is_empty() {
                return Some(progress.pending_rows.drain(..).collect());
            }
        }
        None
    }

    fn digest(&self) -> u64 {
        self.replica.read(Machine::digest)
    }
}

fn apply_updates(rows: &mut BTreeMap<Bytes, Bytes>, updates: Vec<RowUpdate>) {
    for (key, value) in updates {
        match value {
            Some(value) => drop(rows.insert(key, value.encode())),
            None => drop(rows.remove(&key)),
        }
    }
}

fn digest(rows: &BTreeMap<Bytes, Bytes>) -> u64 {
    Machine::load(MachineKind::Queue, rows.clone()).unwrap().digest()
}

#[test]
fn the_first_delta_after_the_scan_seals_the_snapshot() {
    let mut fixture = TestReplica::new();
    (0..20).for_each(|_| fixture.send());
    fixture.take_delta();
    fixture.send();
    let (sender, mut progress, mut rows) =
        (fixture.begin(TO), SenderProgress::default(), BTreeMap::new());
    while let Some(updates) = fixture.next(&sender, &mut progress) {
        apply_updates(&mut rows, updates);
        fixture.send();
    }
    // The scan is over, but the receiver lacks the messages since the last delta.
    assert!(sender.sealed().is_none() && sender.first_needed().is_none());
    fixture.take_delta();
    let (applied, digest_then) = (fixture.next, fixture.digest());
    // Later changes are not part of the sealed snapshot.
    (0..5).for_each(|_| fixture.send());
    fixture.take_delta();
    while let Some(updates) =
        fixture.next(&sender, &mut progress).filter(|updates| !updates.is_empty())
    {
        apply_updates(&mut rows, updates);
    }
    assert!(sender.has_sent_all());
    assert_eq!(sender.first_needed(), Some(applied));
    assert_eq!(sender.sealed().unwrap().last_log_id, Some(log_id(1, applied - 1)));
    assert_eq!(digest(&rows), digest_then);
}

#[test]
fn a_large_delta_seals_the_snapshot_only_after_many_others() {
    let mut fixture = TestReplica::new();
    (0..20).for_each(|_| fixture.send());
    fixture.take_delta();
    let (sender, mut progress, mut rows) =
        (fixture.begin(TO), SenderProgress::default(), BTreeMap::new());
    let (mut cuts, mut digest_then) = (0, 0);
    loop {
        (0..200).for_each(|_| fixture.send());
        while let Some(updates) =
            fixture.next(&sender, &mut progress).filter(|updates| !updates.is_empty())
        {
            apply_updates(&mut rows, updates);
        }
        if sender.has_sent_all() {
            break;
        }
        fixture.take_delta();
        (cuts, digest_then) = (cuts + 1, fixture.digest());
    }
    assert_eq!(cuts, DELTAS_MAX + 1);
    assert_eq!(digest(&rows), digest_then);
}

#[test]
fn an_unchanged_state_needs_no_delta() {
    let mut fixture = TestReplica::new();
    (0..20).for_each(|_| fixture.send());
    fixture.take_delta();
    let (sender, mut progress, mut rows) =
        (fixture.begin(TO), SenderProgress::default(), BTreeMap::new());
    while let Some(updates) =
        fixture.next(&sender, &mut progress).filter(|updates| !updates.is_empty())
    {
        apply_updates(&mut rows, updates);
    }
    assert_eq!(digest(&rows), fixture.digest());
}

#[test]
fn a_purge_fails_the_transfer() {
    let mut fixture = TestReplica::new();
    (0..20).for_each(|_| fixture.send());
    fixture.take_delta();
    let sender = fixture.begin(TO);
    fixture.purge();
    fixture.take_delta();
    assert!(sender.has_failed());
}

#[test]
fn a_transfer_replaces_another_to_the_same_node() {
    let fixture = TestReplica::new();
    let (first, other) = (fixture.begin(TO), fixture.begin(OTHER));
    let second = fixture.begin(TO);
    assert!(first.has_failed() && !other.has_failed() && !second.has_failed());
    fixture.senders().fail_all();
    assert!(other.has_failed() && second.has_failed() && fixture.senders().is_empty());
}

#[test]
fn the_log_keeps_what_follows_a_state_until_its_receiver_has_come_far_enough() {
    let mut fixture = TestReplica::new();
    (0..20).for_each(|_| fixture.send());
    fixture.take_delta();
    let sent = fixture.next;
    for to in [TO, OTHER] {
        let (sender, mut progress) = (fixture.begin(to), SenderProgress::default());
        while fixture.next(&sender, &mut progress).is_some_and(|updates| !updates.is_empty()) {}
        assert!(sender.has_sent_all());
        (0..20).for_each(|_| fixture.send());
        fixture.take_delta();
    }
    let senders = fixture.senders();
    let covered = fixture.replica.checkpointed();
    let tick =
        |to: u64, other: u64| senders.tick(&BTreeMap::from([(TO, to), (OTHER, other)]), covered);
    // openraft is given the older snapshot, which both receivers have.
    assert_eq!(senders.oldest().unwrap().last_log_id, Some(log_id(1, sent - 1)));
    tick(0, 0);
    assert_eq!(senders.first_needed(), Some(sent));
    tick(sent + 7, 0);
    assert_eq!(senders.first_needed(), Some(sent + 7));
    // A snapshot no longer counts once its receiver has advanced past it.
    let oldest = || senders.oldest().and_then(|meta| meta.last_log_id).unwrap();
    assert_eq!(oldest(), log_id(1, sent + 19));
    assert!(oldest().index + 1 >= senders.first_needed().unwrap());
    tick(covered, 0);
    assert_eq!(senders.first_needed(), Some(sent + 20));
    // A forced purge drops the transfers that needed the purged entries.
    assert!(senders.drop_before(sent + 21));
    assert!(senders.is_empty() && senders.oldest().is_none());
}

#[tokio::test(start_paused = true)]
async fn an_idle_transfer_is_dropped() {
    let fixture = TestReplica::new();
    let (idle, used) = (fixture.begin(TO), fixture.begin(OTHER));
    for _ in 0..4 {
        tokio::time::advance(IDLE_MAX / 2).await;
        used.touch();
        fixture.senders().tick(&BTreeMap::new(), 0);
    }
    assert!(idle.has_failed() && !used.has_failed());
}

#[test]
fn a_checkpoint_merges_its_delta_without_a_request() {
    let mut fixture = TestReplica::new();
    fixture.take_delta();
    let sender = fixture.begin(TO);
    fixture.send();
    fixture.take_delta();
    assert_eq!(sender.core.lock().deltas.len(), 1);
    fixture.senders().stored(&[]);
    let core = sender.core.lock();
    assert!(core.deltas.is_empty() && core.stored.is_empty());
    assert!(!sender.progress.try_lock().unwrap().changed.is_empty());
}
