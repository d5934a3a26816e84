//! A queue partition written down as plainly as possible: one list, searched from the front for
//! everything. What it answers must be what the machine answers.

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
    /// Ready from then on, if it is not overdue.
    from: u64,
    /// Delayed or in flight, until that has been worked off.
    is_out: bool,
    received: bool,
    last_received: u64,
    count: u32,
    /// Its visibility was changed since it was last received.
    changed: bool,
    /// FIFO: the last message that had been sent when this one came back,
    /// and how many had come back by then; its own number if it never did.
    turn: (u64, u64),
}

/// What an answer is compared by: message ids are the machine's own choice.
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
    /// When they last decided what is too old.
    judged: u64,
    /// What was sent until then was too old by earlier ones.
    gone: Option<u64>,
    /// Delayed messages that were sent before a sequence get another delay, a portion with each
    /// batch: the timers from one to another.
    redelay: Option<Redelay>,
    next: u64,
    purged: Option<u64>,
    items: Vec<Item>,
    seen: BTreeMap<(String, String), (u64, u64)>,
    calls: BTreeMap<Bytes, (u64, Told)>,
    /// When each was made, and what it gave out: sequences and deliveries.
    attempts: BTreeMap<String, (u64, Vec<(u64, u32)>)>,
    /// The groups of all messages that were delivered and hidden.
    deliveries: Vec<String>,
    /// How many messages have come back.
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

    /// A message that was received is visible again, and stands behind all others.
    fn came_back(&mut self, sequence: u64) {
        self.returned += 1;
        let turn = (self.next - 1, self.returned);
        let item = self.items.iter_mut().find(|item| item.sequence == sequence);
        if let Some(item) = item {
            item.turn = turn;
        }
    }

    /// A message that is there for all who do something with it.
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

/// More becomes too old, or visible, at a time than a batch works off.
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
