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
use crate::command::Batch;
use crate::command::queue::{Configure, Purge, QueueCommand, QueueOp, Send, SendEntry};
use crate::group::replica::Replica;
use crate::group::types::log_id;
use crate::machine::{Machine, MachineKind};

const TO: NodeId = NodeId(2);
const OTHER: NodeId = NodeId(3);

/// A queue's replica, to which a test applies commands as the state machine would.
struct Life {
    replica: Replica,
    next: u64,
}

impl Life {
    fn new() -> Life {
        let mut life = Life { replica: Replica::empty(MachineKind::Queue), next: 0 };
        life.apply(QueueOp::Configure(Configure {
            version: 1,
            retention_ms: 60_000,
            ..Configure::default()
        }));
        life
    }

    fn apply(&mut self, op: QueueOp) {
        let command = QueueCommand { invocation: Bytes::new(), op: Some(op) };
        let batch = Batch {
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
        self.apply(QueueOp::Send(Send { entries: vec![entry] }));
    }

    fn purge(&mut self) {
        self.apply(QueueOp::Purge(Purge { forced: true }));
    }

    /// Takes the delta of a checkpoint, which counts as durable at once.
    fn cut(&self) {
        let updated = self.replica.update(None, |s| {
            let (meta, delta) = (s.meta(), s.machine.take_delta());
            self.senders().cut(&meta, &delta);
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
    fn next(&self, sender: &SnapshotSender, progress: &mut Progress) -> Option<Vec<RowUpdate>> {
        // The first round may only discover that nothing is left, and the second then seals.
        for _ in 0..2 {
            let read = |s: &State| sender.read(s, self.replica.is_checkpointed(s));
            let words = self.replica.view(read);
            if !words.is_empty() {
                return Some(words);
            }
            let end = sender.draw_changed(progress);
            if end.is_some() || !progress.drawn.is_empty() {
                return Some(progress.drawn.drain(..).collect());
            }
        }
        None
    }

    fn digest(&self) -> u64 {
        self.replica.read(Machine::digest)
    }
}

fn apply_words(rows: &mut BTreeMap<Bytes, Bytes>, words: Vec<RowUpdate>) {
    for (key, value) in words {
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
fn it_ends_with_the_first_cut_after_everything_was_read() {
    let mut life = Life::new();
    (0..20).for_each(|_| life.send());
    life.cut();
    life.send();
    let (sender, mut progress, mut rows) = (life.begin(TO), Progress::default(), BTreeMap::new());
    while let Some(words) = life.next(&sender, &mut progress) {
        apply_words(&mut rows, words);
        life.send();
    }
    // The scan is over, but the receiver lacks the messages since the last delta.
    assert!(sender.sealed().is_none() && sender.needs().is_none());
    life.cut();
    let (applied, digest_then) = (life.next, life.digest());
    // Later changes are not part of the sealed snapshot.
    (0..5).for_each(|_| life.send());
    life.cut();
    while let Some(words) = life.next(&sender, &mut progress).filter(|words| !words.is_empty()) {
        apply_words(&mut rows, words);
    }
    assert!(sender.has_all());
    assert_eq!(sender.needs(), Some(applied));
    assert_eq!(sender.sealed().unwrap().last_log_id, Some(log_id(1, applied - 1)));
    assert_eq!(digest(&rows), digest_then);
}

#[test]
fn it_does_not_end_with_a_cut_that_changes_much_unless_there_is_always_one() {
    let mut life = Life::new();
    (0..20).for_each(|_| life.send());
    life.cut();
    let (sender, mut progress, mut rows) = (life.begin(TO), Progress::default(), BTreeMap::new());
    let (mut cuts, mut digest_then) = (0, 0);
    loop {
        (0..200).for_each(|_| life.send());
        while let Some(words) = life.next(&sender, &mut progress).filter(|words| !words.is_empty())
        {
            apply_words(&mut rows, words);
        }
        if sender.has_all() {
            break;
        }
        life.cut();
        (cuts, digest_then) = (cuts + 1, life.digest());
    }
    assert_eq!(cuts, CUTS_MAX + 1);
    assert_eq!(digest(&rows), digest_then);
}

#[test]
fn a_state_without_news_needs_no_cut() {
    let mut life = Life::new();
    (0..20).for_each(|_| life.send());
    life.cut();
    let (sender, mut progress, mut rows) = (life.begin(TO), Progress::default(), BTreeMap::new());
    while let Some(words) = life.next(&sender, &mut progress).filter(|words| !words.is_empty()) {
        apply_words(&mut rows, words);
    }
    assert_eq!(digest(&rows), life.digest());
}

#[test]
fn a_cut_that_mentions_nothing_by_name_ends_it() {
    let mut life = Life::new();
    (0..20).for_each(|_| life.send());
    life.cut();
    let sender = life.begin(TO);
    life.purge();
    life.cut();
    assert!(sender.has_failed());
}

#[test]
fn one_to_the_same_node_takes_the_place_of_another() {
    let life = Life::new();
    let (first, other) = (life.begin(TO), life.begin(OTHER));
    let second = life.begin(TO);
    assert!(first.has_failed() && !other.has_failed() && !second.has_failed());
    life.senders().give_up();
    assert!(other.has_failed() && second.has_failed() && life.senders().is_empty());
}

#[test]
fn the_log_keeps_what_follows_a_state_until_its_receiver_has_come_far_enough() {
    let mut life = Life::new();
    (0..20).for_each(|_| life.send());
    life.cut();
    let sent = life.next;
    for to in [TO, OTHER] {
        let (sender, mut progress) = (life.begin(to), Progress::default());
        while life.next(&sender, &mut progress).is_some_and(|words| !words.is_empty()) {}
        assert!(sender.has_all());
        (0..20).for_each(|_| life.send());
        life.cut();
    }
    let senders = life.senders();
    let covered = life.replica.checkpointed();
    let tick =
        |to: u64, other: u64| senders.tick(&BTreeMap::from([(TO, to), (OTHER, other)]), covered);
    // openraft is given the older snapshot, which both receivers have.
    assert_eq!(senders.oldest().unwrap().last_log_id, Some(log_id(1, sent - 1)));
    tick(0, 0);
    assert_eq!(senders.needs(), Some(sent));
    tick(sent + 7, 0);
    assert_eq!(senders.needs(), Some(sent + 7));
    // A snapshot no longer counts once its receiver has advanced past it.
    let oldest = || senders.oldest().and_then(|meta| meta.last_log_id).unwrap();
    assert_eq!(oldest(), log_id(1, sent + 19));
    assert!(oldest().index + 1 >= senders.needs().unwrap());
    tick(covered, 0);
    assert_eq!(senders.needs(), Some(sent + 20));
    // A forced purge drops the transfers that needed the purged entries.
    assert!(senders.log_begins(sent + 21));
    assert!(senders.is_empty() && senders.oldest().is_none());
}

#[tokio::test(start_paused = true)]
async fn nobody_waits_for_who_went_away() {
    let life = Life::new();
    let (idle, used) = (life.begin(TO), life.begin(OTHER));
    for _ in 0..4 {
        tokio::time::advance(IDLE_MAX / 2).await;
        used.touch();
        life.senders().tick(&BTreeMap::new(), 0);
    }
    assert!(idle.has_failed() && !used.has_failed());
}

#[test]
fn a_checkpoint_merges_its_cut_without_a_request() {
    let mut life = Life::new();
    life.cut();
    let sender = life.begin(TO);
    life.send();
    life.cut();
    assert_eq!(sender.core.lock().cuts.len(), 1);
    life.senders().stored(&[]);
    let core = sender.core.lock();
    assert!(core.cuts.is_empty() && core.stored.is_empty());
    assert!(!sender.progress.try_lock().unwrap().changed.is_empty());
}
