//! Tests the queue machine against a naive model, with random commands.
//!
//! The real machine has many indexes, evicts messages, and spreads large tasks over batches. The
//! model is one list of messages, searched from the front for everything, so it is easy to verify
//! by reading. Both must give the same replies and counts (`compare.rs`).

use std::collections::BTreeMap;

use bytes::Bytes;
use raft::command::queue::{ConfigureQueue, QueueOutcome};
use raft::machine::{Machine, MachineKind};

use crate::machine_random::SEEDS;
use crate::machine_random::queue_history::QueueCommandGenerator;

mod compare;
mod perform;
mod receive;
mod time;

use compare::{RareStateCounts, compare};

#[derive(Clone)]
struct ModelMessage {
    sequence: u64,
    body: Bytes,
    group: String,
    sent: u64,
    /// The end of the message's delay or visibility timeout.
    visible_at: u64,
    /// Whether the message is delayed or in flight. It stays set until a batch ends the timer.
    is_hidden: bool,
    received: bool,
    last_received: u64,
    count: u32,
    /// Whether the visibility was changed since the last receive.
    changed: bool,
    /// The position in the rotation of FIFO groups. It starts as `(sequence, 0)`. A message that
    /// becomes visible again gets the latest sequence, and the count of such returns.
    turn: (u64, u64),
}

/// The comparable part of a reply. It omits message ids, which the machine chooses.
#[derive(Clone, Debug, PartialEq)]
enum ComparableReply {
    Sent(Vec<u64>),
    Received(Vec<(u64, u32, Bytes)>),
    Outcomes(Vec<QueueOutcome>),
    Rejected(QueueOutcome),
}

#[derive(Clone, Copy)]
struct ModelRedelay {
    at: u64,
    delay: u64,
    end: u64,
    next: (u64, u64),
    last: u64,
}

#[derive(Clone)]
struct QueueModel {
    now: u64,
    settings: ConfigureQueue,
    /// When expiry last ran under the current settings.
    expiry_checked_at: u64,
    /// Messages sent by this time expired under an earlier retention.
    saved_cutoff: Option<u64>,
    /// A change of the delay that has not yet reached all delayed messages.
    redelay: Option<ModelRedelay>,
    next: u64,
    purged: Option<u64>,
    items: Vec<ModelMessage>,
    deduplication: BTreeMap<(String, String), (u64, u64)>,
    calls: BTreeMap<Bytes, (u64, ComparableReply)>,
    /// For each receive attempt id: its time, and the sequence and delivery number of each message.
    attempts: BTreeMap<String, (u64, Vec<(u64, u32)>)>,
    /// The message group of every delivery that hid its message, for fairness.
    deliveries: Vec<String>,
    /// How often a received message has become visible again.
    returned: u64,
}

impl QueueModel {
    fn new() -> QueueModel {
        let settings = ConfigureQueue { retention_ms: 345_600_000, ..ConfigureQueue::default() };
        let (deduplication, calls) = (BTreeMap::new(), BTreeMap::new());
        QueueModel {
            now: 0,
            settings,
            expiry_checked_at: 0,
            saved_cutoff: None,
            redelay: None,
            next: 1,
            purged: None,
            items: Vec::new(),
            deduplication,
            calls,
            attempts: BTreeMap::new(),
            deliveries: Vec::new(),
            returned: 0,
        }
    }

    /// Moves a message that is visible again to the back of the FIFO rotation.
    fn move_to_back(&mut self, sequence: u64) {
        self.returned += 1;
        let turn = (self.next - 1, self.returned);
        let item = self.items.iter_mut().find(|item| item.sequence == sequence);
        if let Some(item) = item {
            item.turn = turn;
        }
    }

    /// Returns a message, unless it has expired.
    fn item(&self, sequence: u64) -> Option<&ModelMessage> {
        let item = self.items.iter().find(|item| item.sequence == sequence);
        item.filter(|item| !self.is_stale(item))
    }
}

#[test]
fn a_queue_does_what_the_model_does() {
    let mut coverage = RareStateCounts::default();
    for seed in SEEDS {
        let machine = Machine::new(MachineKind::Queue);
        let history = QueueCommandGenerator::new(seed);
        compare(seed, history, machine, QueueModel::new(), 400, &mut coverage);
    }
    assert!(coverage.thawed > 300, "{coverage:?}");
}

/// Covers bursts, in which more messages expire or become visible than one batch can handle.
#[test]
fn a_queue_with_bursts_does_what_the_model_does() {
    let mut coverage = RareStateCounts::default();
    for seed in 100..104 {
        let machine = Machine::new(MachineKind::Queue);
        let model = QueueModel::new();
        let history = QueueCommandGenerator::new(seed).with_bursts();
        compare(seed, history, machine, model, 40, &mut coverage);
    }
    let RareStateCounts { with_expired: too_old, overdue, delays, thawed } = coverage;
    assert!(too_old > 5 && overdue > 5 && delays > 2 && thawed > 5, "{coverage:?}");
}
