//! Tests that a machine's rows hold its whole state, so that a restarted replica cannot diverge.
//!
//! A checkpoint saves *rows*, which are keys and values, as *deltas* of the changed ones. Each test
//! applies random commands to several copies of a machine, and reloads one of them at random. All
//! copies must give the same replies and digests, and the deltas must add up to the full rows.

use std::collections::BTreeMap;

use bytes::Bytes;
use raft::command::CommandBatch;
use raft::command::catalog::ResourceType;
use raft::machine::MachineReply;
use raft::machine::{Delta, Machine, MachineKind, RowValue};

use crate::common::random::SplitMix64;
use crate::machine_random::{
    SEEDS, catalog_history, items_history, queue_history, shard_history, topic_history,
};

type StoredRowMap = BTreeMap<Bytes, Bytes>;

fn rows_of(machine: &Machine) -> StoredRowMap {
    let rows = machine.rows();
    assert!(rows.is_sorted_by(|left, right| left.key < right.key), "rows are not in order");
    rows.into_iter().map(|row| (row.key, row.value.encode())).collect()
}

fn load(kind: MachineKind, rows: &StoredRowMap) -> Machine {
    Machine::load(kind, rows.clone()).expect("its own rows can be loaded")
}

/// Applies a delta to the stored rows, and returns how many rows it touched.
fn store(stored: &mut StoredRowMap, delta: Delta) -> usize {
    let size = delta.puts.len() + delta.deletes.len();
    if delta.clear {
        stored.clear();
    }
    for key in delta.deletes {
        stored.remove(&key);
    }
    for row in delta.puts {
        stored.insert(row.key, row.value.encode());
    }
    size
}

/// Recounts the bytes of all messages from the rows, to check the machine's running total.
pub(crate) fn counted_bytes(machine: &Machine) -> u64 {
    let messages = machine.rows().into_iter().map(|row| match row.value {
        RowValue::Message(message) => message.approximate_bytes(),
        // These rows are the pages of a shard's open block.
        RowValue::Encoded(value) if row.key[0] == 0x41 => value.len() as u64,
        RowValue::Encoded(_) => 0,
    });
    messages.sum()
}

/// Completes replies from files, and formats them for comparison.
pub(crate) fn comparable_replies(replies: Vec<MachineReply>) -> Vec<String> {
    let whole = replies.into_iter().map(|reply| match reply {
        MachineReply::Pending(pending) => pending.read().expect("files can be read"),
        reply => reply,
    });
    whole.map(|reply| format!("{reply:?}")).collect()
}

/// Runs one history through three machines. Two only apply it, which checks determinism. The third
/// is checkpointed and reloaded at random. Its deltas are sometimes taken in portions, or
/// postponed.
fn run(seed: u64, kind: MachineKind, batches: impl IntoIterator<Item = CommandBatch>) {
    let mut random = SplitMix64(!seed);
    let mut plain = Machine::new(kind);
    let mut twin = Machine::new(kind);
    let mut restarted = Machine::new(kind);
    let (mut stored, mut unwritten) = (StoredRowMap::new(), Delta::default());
    for batch in batches {
        let replies = comparable_replies(plain.apply(&batch));
        assert_eq!(comparable_replies(twin.apply(&batch)), replies, "seed {seed}");
        assert_eq!(comparable_replies(restarted.apply(&batch)), replies, "seed {seed}");
        assert_eq!(plain.digest(), twin.digest(), "seed {seed}");
        assert_eq!(plain.digest(), restarted.digest(), "seed {seed}");
        for machine in [&plain, &restarted] {
            assert_eq!(machine.message_bytes(), counted_bytes(machine), "seed {seed}");
        }
        // Take a portion of a delta. More batches may be applied before the rest.
        let portion =
            random.chance(30).then(|| restarted.take_partial_delta(random.below(6) as usize));
        if let Some(portion) = portion.flatten() {
            unwritten = std::mem::take(&mut unwritten).then(portion);
        }
        if random.chance(30) {
            let delta = std::mem::take(&mut unwritten).then(restarted.take_delta());
            if random.chance(30) {
                unwritten = delta;
                continue;
            }
            store(&mut stored, delta);
            assert_eq!(stored, rows_of(&plain), "seed {seed}: the deltas give another state");
            let again = store(&mut stored, restarted.take_delta());
            assert_eq!(again, 0, "seed {seed}: a delta without changes");
        }
        if random.chance(5) {
            // After a crash, the replica restarts from a snapshot of another replica.
            (stored, unwritten) = (rows_of(&plain), Delta::default());
            restarted = load(kind, &stored);
        }
    }
}

#[test]
fn queues_are_what_their_rows_say() {
    for seed in SEEDS {
        let mut history = queue_history::QueueCommandGenerator::with_transfers(seed);
        let mut guide = Machine::new(MachineKind::Queue);
        let batches = (0..400).map(|_| {
            let (_, batch) = history.next_batch();
            guide.apply(&batch).iter().for_each(|reply| history.learn(reply));
            batch
        });
        run(seed, MachineKind::Queue, batches);
    }
}

/// More messages expire at once than a batch drops. A reloaded machine must drop the same ones.
#[test]
fn queues_with_bursts_are_what_their_rows_say() {
    for seed in 100..102 {
        let mut history = queue_history::QueueCommandGenerator::with_transfers(seed).with_bursts();
        let mut guide = Machine::new(MachineKind::Queue);
        let batches = (0..40).map(|_| {
            let (_, batch) = history.next_batch();
            guide.apply(&batch).iter().for_each(|reply| history.learn(reply));
            batch
        });
        run(seed, MachineKind::Queue, batches);
    }
}

#[test]
fn catalogs_are_what_their_rows_say() {
    for seed in SEEDS {
        let mut history = catalog_history::CatalogCommandGenerator::new(seed);
        run(seed, MachineKind::Catalog, (0..300).map(|_| history.next_batch()));
    }
}

#[test]
fn catalogs_with_transactions_are_what_their_rows_say() {
    let mut users = 0;
    for seed in SEEDS {
        let mut history = catalog_history::CatalogCommandGenerator::with_transactions(seed);
        let mut guide = Machine::new(MachineKind::Catalog);
        let batches = (0..40).map(|_| history.next_batch());
        run(seed, MachineKind::Catalog, batches.inspect(|batch| drop(guide.apply(batch))));
        // No row stores the memory total, so a loaded catalog must recount it correctly.
        let of_records =
            |machine: &Machine| machine.memory_bytes() - machine.reply_cache_stats().bytes;
        let loaded = load(MachineKind::Catalog, &rows_of(&guide));
        assert_eq!(of_records(&guide), of_records(&loaded), "seed {seed}");
        users += guide.as_catalog().map_or(0, |catalog| catalog.all(ResourceType::User).count());
    }
    assert!(users > SEEDS.count(), "the histories are too tame");
}

#[test]
fn topics_are_what_their_rows_say() {
    for seed in SEEDS {
        let mut history = topic_history::TopicCommandGenerator::new(seed);
        let mut guide = Machine::new(MachineKind::Topic);
        let batches = (0..400).map(|_| {
            let batch = history.next_batch();
            guide.apply(&batch).iter().for_each(|reply| history.learn(reply));
            batch
        });
        run(seed, MachineKind::Topic, batches);
    }
}

#[test]
fn shards_are_what_their_rows_say() {
    for seed in SEEDS {
        let mut history = shard_history::ShardCommandGenerator::new(seed).with_limits();
        run(seed, MachineKind::Shard, (0..100).map(|_| history.next_batch()));
    }
}

#[test]
fn items_are_what_their_rows_say() {
    for seed in SEEDS {
        let mut history = items_history::ItemsCommandGenerator::new(seed);
        let mut guide = Machine::new(MachineKind::Items);
        let batches = (0..400).map(|_| {
            let batch = history.next_batch();
            guide.apply(&batch).iter().for_each(|reply| history.learn(reply));
            batch
        });
        run(seed, MachineKind::Items, batches);
    }
}

#[test]
fn a_delta_is_as_small_as_the_changes() {
    let mut history = queue_history::QueueCommandGenerator::new(0);
    let mut machine = Machine::new(MachineKind::Queue);
    let mut stored = StoredRowMap::new();
    let (mut largest, mut commands) = (0, 0);
    for _ in 0..400 {
        let (_, batch) = history.next_batch();
        commands += batch.commands.len();
        machine.apply(&batch).iter().for_each(|reply| history.learn(reply));
        largest = largest.max(machine.rows().len());
        store(&mut stored, machine.take_delta());
    }
    assert!(largest > 48, "the state never grew: {largest} rows");
    let (_, batch) = history.next_batch();
    machine.apply(&CommandBatch { commands: batch.commands[..1].to_vec(), now_ms: 0, ..batch });
    let last = store(&mut stored, machine.take_delta());
    // One command changes at most ten messages, its cached reply, and the meta row.
    assert!(last <= 12, "{last} rows for one of {commands} commands");
}

#[test]
fn damaged_rows_are_rejected() {
    let mut history = queue_history::QueueCommandGenerator::new(1);
    let mut machine = Machine::new(MachineKind::Queue);
    let count = |rows: &StoredRowMap, table: u8| rows.keys().filter(|key| key[0] == table).count();
    for batch in 0..5_000 {
        machine.apply(&history.next_batch().1);
        let rows = rows_of(&machine);
        if batch > 50 && count(&rows, 2) > 2 && count(&rows, 0x21) > 0 {
            break;
        }
    }
    let rows = rows_of(&machine);
    assert!(Machine::load(MachineKind::Queue, StoredRowMap::new()).is_err(), "no rows at all");
    assert!(Machine::load(MachineKind::Catalog, rows.clone()).is_err(), "of another machine");
    let mut damaged = rows.clone();
    damaged.insert(Bytes::from_static(&[0x7f]), Bytes::new());
    assert!(Machine::load(MachineKind::Queue, damaged).is_err(), "an unknown table");
    let answers: Vec<Bytes> = rows.keys().filter(|key| key[0] == 2).cloned().collect();
    let mut damaged = rows.clone();
    damaged.remove(&answers[1]);
    assert!(Machine::load(MachineKind::Queue, damaged).is_err(), "a gap in the window");
    let message = rows.iter().find(|(key, _)| key[0] == 0x21);
    let (key, value) = message.expect("there are messages");
    let twice = rows.clone().into_iter().chain([(key.clone(), value.clone())]);
    assert!(Machine::load(MachineKind::Queue, twice).is_err(), "a message twice");
    let mut damaged = rows;
    damaged.insert(Bytes::from_static(&[1]), Bytes::from_static(b"\x08\x63"));
    assert!(Machine::load(MachineKind::Queue, damaged).is_err(), "format 99");
}
