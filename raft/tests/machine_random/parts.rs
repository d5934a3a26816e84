//! Tests that a snapshot is consistent, although it is read in parts while the state changes.
//!
//! A sender scans a live machine a few rows at a time. It also sends the *deltas*, which hold the
//! rows that changed meanwhile. The tests apply random commands between the parts. The receiver's
//! assembled state must equal the sender's at the last delta.

use std::collections::BTreeMap;

use bytes::Bytes;
use raft::command::CommandBatch;
use raft::machine::MachineReply;
use raft::machine::{Delta, Machine, MachineKind, StateRow};

use crate::common::random::SplitMix64;
use crate::machine_random::{
    SEEDS, catalog_history, items_history, queue_history, shard_history, topic_history,
};

/// Collects a snapshot. A row from a delta overrides the scanned row with the same key.
#[derive(Default)]
struct Receiver {
    rows: BTreeMap<Bytes, Bytes>,
    changed: BTreeMap<Bytes, Option<Bytes>>,
}

impl Receiver {
    fn follow(&mut self, delta: Delta) {
        let puts = delta.puts.into_iter();
        let puts = puts.map(|row| (row.key, Some(row.value.encode())));
        let gone = delta.deletes.into_iter().map(|key| (key, None));
        self.changed.extend(puts.chain(gone));
    }

    fn finish(mut self, kind: MachineKind) -> Machine {
        for (key, value) in self.changed {
            match value {
                Some(value) => drop(self.rows.insert(key, value)),
                None => drop(self.rows.remove(&key)),
            }
        }
        Machine::load(kind, self.rows).expect("it is a state")
    }
}

/// Takes 20 snapshots of a changing machine, and returns how many completed. A delta that clears
/// the state, as after a purge, aborts a snapshot.
fn scan_while_changing(
    kind: MachineKind,
    seed: u64,
    mut next: impl FnMut() -> CommandBatch,
    mut learn: impl FnMut(&MachineReply),
) -> usize {
    let mut random = SplitMix64(!seed);
    let mut machine = Machine::new(kind);
    let mut complete = 0;
    let mut apply = |machine: &mut Machine, batches: u64| {
        for _ in 0..batches {
            machine.apply(&next()).iter().for_each(&mut learn);
        }
    };
    for round in 0..20 {
        apply(&mut machine, random.below(30));
        if round > 0 {
            machine.take_delta();
        }
        apply(&mut machine, random.below(10));
        let mut parts = machine.scan();
        let mut receiver = Receiver::default();
        let mut has_failed = false;
        while !parts.is_done() {
            let rows = machine.next_rows(&mut parts, 200);
            receiver.rows.extend(rows.into_iter().map(|row| (row.key, row.value.encode())));
            apply(&mut machine, random.below(3));
            if random.chance(10) {
                let delta = machine.take_delta();
                has_failed |= delta.clear;
                receiver.follow(delta);
            }
        }
        let delta = machine.take_delta();
        if !has_failed && !delta.clear {
            receiver.follow(delta);
            assert_eq!(
                receiver.finish(kind).digest(),
                machine.digest(),
                "seed {seed}, round {round}"
            );
            complete += 1;
        }
    }
    complete
}

#[test]
fn a_queue_snapshot_in_parts_is_consistent() {
    let mut complete = 0;
    for seed in SEEDS {
        let history =
            std::cell::RefCell::new(queue_history::QueueCommandGenerator::with_transfers(seed));
        let next = || history.borrow_mut().next_batch().1;
        complete += scan_while_changing(MachineKind::Queue, seed, next, |reply| {
            history.borrow_mut().learn(reply)
        });
    }
    assert!(complete > SEEDS.count() * 10, "only {complete}");
}

#[test]
fn a_topic_snapshot_in_parts_is_consistent() {
    let mut complete = 0;
    for seed in SEEDS {
        let history = std::cell::RefCell::new(topic_history::TopicCommandGenerator::new(seed));
        let next = || history.borrow_mut().next_batch();
        complete += scan_while_changing(MachineKind::Topic, seed, next, |reply| {
            history.borrow_mut().learn(reply)
        });
    }
    assert!(complete > SEEDS.count() * 10, "only {complete}");
}

#[test]
fn a_shard_snapshot_in_parts_is_consistent() {
    let mut complete = 0;
    for seed in SEEDS {
        let mut history = shard_history::ShardCommandGenerator::new(seed).with_limits();
        complete += scan_while_changing(MachineKind::Shard, seed, || history.next_batch(), |_| {});
    }
    assert!(complete > SEEDS.count() * 10, "only {complete}");
}

#[test]
fn an_items_snapshot_in_parts_is_consistent() {
    let mut complete = 0;
    for seed in SEEDS {
        let history = std::cell::RefCell::new(items_history::ItemsCommandGenerator::new(seed));
        let next = || history.borrow_mut().next_batch();
        complete += scan_while_changing(MachineKind::Items, seed, next, |reply| {
            history.borrow_mut().learn(reply)
        });
    }
    assert!(complete > SEEDS.count() * 10, "only {complete}");
}

#[test]
fn a_catalog_snapshot_in_parts_is_consistent() {
    let mut complete = 0;
    for seed in SEEDS {
        let mut history = catalog_history::CatalogCommandGenerator::new(seed);
        complete +=
            scan_while_changing(MachineKind::Catalog, seed, || history.next_batch(), |_| {});
    }
    assert!(complete > SEEDS.count() * 10, "only {complete}");
}

#[test]
fn parts_of_a_catalog_are_bounded_and_have_each_row_once() {
    const BYTES_MAX: usize = 100;
    for seed in SEEDS {
        let mut history = catalog_history::CatalogCommandGenerator::new(seed);
        let mut machine = Machine::new(MachineKind::Catalog);
        for _ in 0..200 {
            machine.apply(&history.next_batch());
        }
        machine.take_delta();
        let (mut parts, mut keys) = (machine.scan(), Vec::new());
        while !parts.is_done() {
            let rows = machine.next_rows(&mut parts, BYTES_MAX);
            // The meta row is extra in the first part, and a part's last row may exceed the limit.
            let between = rows.iter().skip(1).rev().skip(1);
            assert!(
                between.map(StateRow::approximate_bytes).sum::<usize>() < BYTES_MAX,
                "seed {seed}"
            );
            keys.extend(rows.into_iter().map(|row| row.key));
        }
        let mut all: Vec<Bytes> = machine.rows().into_iter().map(|row| row.key).collect();
        keys.sort();
        all.sort();
        assert_eq!(keys, all, "seed {seed}");
    }
}
