//! Tests that moving message payloads from memory to files never changes a queue's behaviour.
//!
//! Two queues apply the same random commands. One keeps everything in memory. The other writes
//! checkpoints, evicts payloads, installs snapshots and restarts, all at random moments. Their
//! replies and digests must stay equal.

use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;
use raft::env::Disk;
use raft::env::real::StdDisk;
use raft::machine::{Delta, Machine, MachineKind, StateRow};
use raft::store::{BlobOptions, BlobStore, CheckpointStore, MemoryStore};
use raft::types::GroupId;

use crate::common::random::SplitMix64;
use crate::machine_random::SEEDS;
use crate::machine_random::queue_history::QueueCommandGenerator;
use crate::machine_random::rows::{comparable_replies, counted_bytes};

const GROUP: GroupId = GroupId(7);
/// These limits are tiny, so that chunks and files are created and removed all the time.
const OPTIONS: BlobOptions =
    BlobOptions { bytes_min: 600, chunk_span: 6, file_bytes: 3_000, front: 2 };

fn open(rows: &Arc<MemoryStore>, directory: &Path) -> BlobStore {
    let rows: Arc<dyn CheckpointStore> = rows.clone();
    BlobStore::open(rows, Arc::new(StdDisk), directory, OPTIONS).expect("the directory can be read")
}

fn load(store: &BlobStore) -> Machine {
    let loaded = store.load(GROUP).expect("the store works");
    let loaded = loaded.expect("there is a checkpoint");
    Machine::load_with(MachineKind::Queue, loaded.rows, loaded.chunks)
        .expect("what was written can be loaded")
}

/// Checkpoints and restarts a queue at random, so that other tests cover evicted messages too.
pub(crate) struct RandomCheckpoints {
    store: BlobStore,
    random: SplitMix64,
    is_first: bool,
    _directory: tempfile::TempDir,
}

impl RandomCheckpoints {
    pub(crate) fn new(seed: u64) -> RandomCheckpoints {
        let directory = tempfile::tempdir().expect("there is room");
        let options = BlobOptions { chunk_span: 300, file_bytes: 100_000, ..OPTIONS };
        let rows = Arc::new(MemoryStore::default());
        let store = BlobStore::open(rows, Arc::new(StdDisk), directory.path(), options);
        RandomCheckpoints {
            store: store.expect("the directory can be read"),
            random: SplitMix64(!seed),
            is_first: true,
            _directory: directory,
        }
    }

    pub(crate) fn maybe_checkpoint(&mut self, machine: &mut Machine) {
        if self.random.chance(25) {
            let mut delta = machine.take_delta();
            delta.clear |= std::mem::take(&mut self.is_first);
            let stored = self.store.write(GROUP, Bytes::new(), delta);
            machine.evict_payloads(stored.expect("the store works"), 0);
            if self.random.chance(30) {
                *machine = load(&self.store);
            }
        }
    }
}

/// Stages a snapshot in parts and commits it. Some rows are sent twice, or deleted and sent again.
fn install_in_parts(store: &BlobStore, random: &mut SplitMix64, rows: Vec<StateRow>) -> Machine {
    let mut part = Delta { clear: true, ..Delta::default() };
    let mut again: Vec<StateRow> = Vec::new();
    for row in rows {
        if random.chance(20) {
            again.push(row.clone());
        }
        part.puts.push(row);
        if random.chance(10) {
            let part = std::mem::take(&mut part);
            store.stage(GROUP, part).expect("the store works");
            for row in again.drain(..) {
                if random.chance(50) {
                    let gone = Delta { deletes: vec![row.key.clone()], ..Delta::default() };
                    store.stage(GROUP, gone).expect("the store works");
                }
                let back = Delta { puts: vec![row], ..Delta::default() };
                store.stage(GROUP, back).expect("the store works");
            }
        }
    }
    store.stage(GROUP, part).expect("the store works");
    let machine = store.commit(GROUP, Bytes::new(), MachineKind::Queue);
    machine.expect("it is a state")
}

/// Installs another replica's state as a snapshot, either whole or in parts.
fn install(store: &BlobStore, random: &mut SplitMix64, other: &Machine) -> Machine {
    let mut machine =
        Machine::load(MachineKind::Queue, encoded(other)).expect("its own rows can be loaded");
    let rows = if random.chance(50) {
        machine.rows()
    } else {
        encoded(other).into_iter().map(StateRow::from).collect()
    };
    if random.chance(50) {
        return install_in_parts(store, random, rows);
    }
    let stored = store.write(GROUP, Bytes::new(), Delta::whole(rows));
    machine.evict_payloads(stored.expect("the store works"), OPTIONS.front);
    machine
}

fn encoded(machine: &Machine) -> Vec<(Bytes, Bytes)> {
    let rows = machine.rows().into_iter();
    rows.map(|row| (row.key, row.value.encode())).collect()
}

fn files(directory: &Path) -> usize {
    StdDisk.list(&directory.join("7")).map_or(0, |files| files.len())
}

#[test]
fn payloads_in_files_are_the_same_payloads() {
    let mut most = 0;
    for seed in SEEDS {
        let mut history = QueueCommandGenerator::with_transfers(seed);
        let mut random = SplitMix64(!seed);
        let dir = tempfile::tempdir().expect("there is room");
        let rows = Arc::new(MemoryStore::default());
        let mut store = open(&rows, dir.path());
        let mut plain = Machine::new(MachineKind::Queue);
        let mut with_blobs = Machine::new(MachineKind::Queue);
        let mut begun = false;
        // The batches since the last checkpoint. A restart replays them, as it would the log.
        let mut log = Vec::new();
        for _ in 0..600 {
            let (_, batch) = history.next_batch();
            let replies = plain.apply(&batch);
            replies.iter().for_each(|reply| history.learn(reply));
            assert_eq!(
                comparable_replies(with_blobs.apply(&batch)),
                comparable_replies(replies),
                "seed {seed}"
            );
            // The byte count must not depend on where the payloads are.
            assert_eq!(with_blobs.message_bytes(), counted_bytes(&with_blobs), "seed {seed}");
            assert_eq!(with_blobs.message_bytes(), plain.message_bytes(), "seed {seed}");
            log.push(batch);
            if random.chance(20) {
                let mut delta = with_blobs.take_delta();
                delta.clear |= !begun;
                begun = true;
                let stored = store.write(GROUP, Bytes::new(), delta).expect("the store works");
                with_blobs.evict_payloads(stored, OPTIONS.front);
                log.clear();
                most = most.max(files(dir.path()));
                assert_eq!(with_blobs.digest(), plain.digest(), "seed {seed}: after a checkpoint");
                assert_eq!(load(&store).digest(), plain.digest(), "seed {seed}: as it is loaded");
            }
            if begun && random.chance(3) {
                with_blobs = install(&store, &mut random, &plain);
                log.clear();
            }
            if begun && random.chance(10) {
                store = open(&rows, dir.path());
                with_blobs = load(&store);
                for batch in &log {
                    with_blobs.apply(batch);
                }
            }
        }
        store.forget(GROUP).expect("the store works");
        assert_eq!(files(dir.path()), 0, "seed {seed}: files of nobody");
    }
    assert!(most > 3, "there were never more than {most} files");
}
