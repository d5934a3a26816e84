//! Tests the queue machine against a naive model, with random commands.
//!
//! The real machine has many indexes, evicts messages, and spreads large tasks over batches. The
//! model is one list of messages, searched from the front for everything, so it is easy to verify
//! by reading. Both must give the same replies and counts (`compare.rs`).

use std::collections::BTreeMap;

use bytes::Bytes;
use raft::command::queue::{Configure, Outcome};
use raft::machine::{Machine, MachineKind};

use crate::machine_random::SEEDS;
use crate::machine_random::queue_history::History;

mod compare;
mod perform;
mod receive;
mod time;

use compare::{Left, compare};

#[derive(Clone)]
struct Item {
    sequence: u64,
    body: Bytes,
    group: String,
    sent: u64,
    /// The end of the message's delay or visibility timeout.
    from: u64,
    /// Whether the message is delayed or in flight. It stays set until a batch ends the timer.
    is_out: bool,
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
enum Told {
    Sent(Vec<u64>),
    Received(Vec<(u64, u32, Bytes)>),
    Outcomes(Vec<Outcome>),
    Rejected(Outcome),
}

#[derive(Clone, Copy)]
struct Redelay {
    at: u64,
    delay: u64,
    end: u64,
    next: (u64, u64),
    last: u64,
}

#[derive(Clone)]
struct Model {
    now: u64,
    settings: Configure,
    /// When expiry last ran under the current settings.
    judged: u64,
    /// Messages sent by this time expired under an earlier retention.
    gone: Option<u64>,
    /// A change of the delay that has not yet reached all delayed messages.
    redelay: Option<Redelay>,
    next: u64,
    purged: Option<u64>,
    items: Vec<Item>,
    seen: BTreeMap<(String, String), (u64, u64)>,
    calls: BTreeMap<Bytes, (u64, Told)>,
    /// For each receive attempt id: its time, and the sequence and delivery number of each message.
    attempts: BTreeMap<String, (u64, Vec<(u64, u32)>)>,
    /// The message group of every delivery that hid its message, for fairness.
    deliveries: Vec<String>,
    /// How often a received message has become visible again.
    returned: u64,
}

impl Model {
    fn new() -> Model {
        let settings = Configure { retention_ms: 345_600_000, ..Configure::default() };
        let (seen, calls) = (BTreeMap::new(), BTreeMap::new());
        Model {
            now: 0,
            settings,
            judged: 0,
            gone: None,
            redelay: None,
            next: 1,
            purged: None,
            items: Vec::new(),
            seen,
            calls,
            attempts: BTreeMap::new(),
            deliveries: Vec::new(),
            returned: 0,
        }
    }

    /// Moves a message that is visible again to the back of the FIFO rotation.
    fn came_back(&mut self, sequence: u64) {
        self.returned += 1;
        let turn = (self.next - 1, self.returned);
        let item = self.items.iter_mut().find(|item| item.sequence == sequence);
        if let Some(item) = item {
            item.turn = turn;
        }
    }

    /// Returns a message, unless it has expired.
    fn item(&self, sequence: u64) -> Option<&Item> {
        let item = self.items.iter().find(|item| item.sequence == sequence);
        item.filter(|item| !self.is_stale(item))
    }
}

#[test]
fn a_queue_does_what_the_model_does() {
    let mut left = Left::default();
    for seed in SEEDS {
        let machine = Machine::new(MachineKind::Queue);
        let history = History::new(seed);
        compare(seed, history, machine, Model::new(), 400, &mut left);
    }
    assert!(left.thawed > 300, "{left:?}");
}

/// Covers bursts, in which more messages expire or become visible than one batch can handle.
#[test]
fn a_queue_with_bursts_does_what_the_model_does() {
    let mut left = Left::default();
    for seed in 100..104 {
        let machine = Machine::new(MachineKind::Queue);
        let model = Model::new();
        let history = History::new(seed).with_bursts();
        compare(seed, history, machine, model, 40, &mut left);
    }
    let Left { too_old, overdue, delays, thawed } = left;
    assert!(too_old > 5 && overdue > 5 && delays > 2 && thawed > 5, "{left:?}");
}
