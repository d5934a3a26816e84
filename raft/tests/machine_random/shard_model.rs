//! Tests the shard machine against a naive model, with random commands and reads.
//!
//! The real shard packs records into blocks, and evicts them to files. The model is one list of
//! records, searched from the front. The test checkpoints and restarts the real shard at random.
//! Both must give the same replies and records, wherever the blocks are.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;
use prost::Message;
use raft::command::CommandBatch;
use raft::command::shard::{
    ConfigureShard, PlacedRecords, PutRecords, ReadRecords, RecordsPage, ShardAnswer, ShardCommand,
    ShardOp, ShardRejection, ShardReply, ShardSpan, StoredRecord,
};
use raft::env::real::StdDisk;
use raft::machine::{FromFiles, Machine, MachineKind};
use raft::store::{BlobOptions, BlobStore, CheckpointStore, MemoryStore};
use raft::types::{GroupId, Millis};

use crate::common::random::SplitMix64;
use crate::machine_random::SEEDS;
use crate::machine_random::shard_history::ShardCommandGenerator;

const GROUP: GroupId = GroupId(7);
/// How long a reply stays cached after its call's last attempt. A retry renews the reply only if it
/// is at least `RENEWED_AFTER_MS` old.
const CACHED_MS: u64 = 300_000;
const RENEWED_AFTER_MS: u64 = 15_000;

/// The naive shard.
#[derive(Default)]
struct ShardModel {
    now: u64,
    settings: ConfigureShard,
    is_closed: bool,
    /// Every record ever put, and whether it has expired.
    records: Vec<(StoredRecord, bool)>,
    /// The cached replies by invocation id, each with the time of its last renewal.
    answers: BTreeMap<Bytes, (PlacedRecords, u64)>,
}

impl ShardModel {
    fn begin(&mut self, batch: &CommandBatch) {
        self.now = self.now.max(batch.now_ms);
        let now = self.now;
        self.answers.retain(|_, (_, at)| *at + CACHED_MS > now);
        // Settings at the start of a batch, after `SetLevel`, apply before records expire.
        let first = ShardCommand::decode(batch.commands[1].clone()).expect("a command");
        if matches!(first.op, Some(ShardOp::Configure(_))) {
            self.apply(first);
        }
        self.hide();
    }

    fn is_too_old(&self, record: &StoredRecord, now: u64) -> bool {
        let retention = self.settings.retention_ms;
        record.arrived_ms < self.settings.kept_since_ms
            || retention > 0 && record.arrived_ms + retention <= now
    }

    fn hide(&mut self) {
        let mut records = std::mem::take(&mut self.records);
        for (record, is_hidden) in &mut records {
            *is_hidden |= self.is_too_old(record, self.now);
        }
        self.records = records;
    }

    /// Applies a command. Returns the expected reply, or `None` if the test does not compare it.
    fn apply(&mut self, command: ShardCommand) -> Option<ShardAnswer> {
        match command.op? {
            ShardOp::Put(put) => Some(self.put(command.invocation, put)),
            ShardOp::Recall(_) => {
                let first = self.first_answer(&command.invocation);
                Some(ShardAnswer::Placed(first.unwrap_or_default()))
            }
            ShardOp::Close(_) => {
                self.is_closed = true;
                None
            }
            ShardOp::Configure(settings) => {
                if settings.version > self.settings.version {
                    self.settings = settings;
                    self.hide();
                }
                None
            }
            _ => None,
        }
    }

    fn first_answer(&mut self, invocation: &Bytes) -> Option<PlacedRecords> {
        let now = self.now;
        let (placed, at) = self.answers.get_mut(invocation)?;
        if *at + RENEWED_AFTER_MS <= now {
            *at = now;
        }
        Some(placed.clone())
    }

    fn put(&mut self, invocation: Bytes, put: PutRecords) -> ShardAnswer {
        if let Some(first) = self.first_answer(&invocation) {
            return ShardAnswer::Placed(first);
        }
        if self.is_closed {
            return ShardAnswer::Rejected(ShardRejection::Closed.into());
        }
        let placed = PlacedRecords {
            first: self.records.len() as u64,
            arrived_ms: self.now,
            numbers: put.entries.iter().map(|entry| entry.number).collect(),
        };
        for entry in put.entries {
            let record = StoredRecord {
                index: self.records.len() as u64,
                arrived_ms: self.now,
                partition_key: entry.partition_key.into(),
                data: entry.data,
                is_envelope: false,
            };
            self.records.push((record, false));
        }
        if !placed.numbers.is_empty() {
            self.answers.insert(invocation, (placed.clone(), self.now));
        }
        ShardAnswer::Placed(placed)
    }

    fn read(&self, read_request: &ReadRecords, now: u64) -> RecordsPage {
        let now = self.now.max(now);
        let mut rest = self
            .records
            .iter()
            .filter(|(record, is_hidden)| !is_hidden && !self.is_too_old(record, now))
            .map(|(record, _)| record)
            .filter(|record| record.index >= read_request.from)
            .filter(|record| record.arrived_ms >= read_request.since_ms)
            .peekable();
        let mut records = Vec::new();
        let mut bytes = 0;
        while records.len() < read_request.records_max as usize
            && (bytes < read_request.bytes_max || records.is_empty())
            && let Some(record) = rest.next()
        {
            bytes += (record.partition_key.len() + record.data.len()) as u64;
            records.push(record.clone());
        }
        let end = self.records.len() as u64;
        RecordsPage {
            records,
            next: rest.peek().map_or(end.max(read_request.from), |next| next.index),
            span: None,
            next_arrived_ms: rest.peek().map_or(0, |next| next.arrived_ms),
            load: None,
            buffer: None,
        }
    }

    /// Checks the range of indexes that the machine reports. Its start may be early by under a
    /// block.
    fn check_span(&self, span: &ShardSpan, now: u64) {
        let everything = ReadRecords { records_max: 1, ..ReadRecords::default() };
        let end = self.records.len() as u64;
        let kept = self.read(&everything, now).records;
        let first = kept.first().map_or(end, |record| record.index);
        assert!(span.first <= first && first - span.first < 4_096, "{span:?}");
        let last = self.records.last().map_or(0, |(record, _)| record.arrived_ms);
        let expected = ShardSpan {
            first: span.first,
            end,
            last_arrived_ms: last,
            is_closed: self.is_closed,
            now_ms: self.now.max(now),
        };
        assert_eq!(*span, expected);
    }
}

/// The real shard, with its checkpoints.
struct ShardReplica {
    machine: Machine,
    rows: Arc<MemoryStore>,
    store: BlobStore,
    /// The batches since the last checkpoint, which a restart replays.
    log: Vec<CommandBatch>,
    /// The first block number that is not yet in a file.
    stored_end: u64,
}

fn open(rows: &Arc<MemoryStore>, directory: &Path) -> BlobStore {
    let rows: Arc<dyn CheckpointStore> = rows.clone();
    let options = BlobOptions { file_bytes: 1 << 20, ..BlobOptions::default() };
    BlobStore::open(rows, Arc::new(StdDisk), directory, options).expect("the directory can be read")
}

impl ShardReplica {
    fn new(directory: &Path) -> ShardReplica {
        let rows = Arc::new(MemoryStore::default());
        ShardReplica {
            machine: Machine::new(MachineKind::Shard),
            store: open(&rows, directory),
            rows,
            log: Vec::new(),
            stored_end: 0,
        }
    }

    fn checkpoint(&mut self, is_first: bool) {
        let mut delta = self.machine.take_delta();
        delta.clear |= is_first;
        let stored = self.store.write(GROUP, Bytes::new(), delta).expect("the store works");
        for (number, _) in &stored {
            assert!(*number >= self.stored_end, "block {number} is written twice");
            self.stored_end = number + 1;
        }
        self.machine.evict_payloads(stored, 1);
        self.log.clear();
    }

    fn restart(&mut self, directory: &Path) {
        let digest = self.machine.digest();
        self.store = open(&self.rows, directory);
        let loaded = self.store.load_machine(GROUP, MachineKind::Shard);
        (_, self.machine) = loaded.expect("the store works").expect("there is a checkpoint");
        for batch in &self.log {
            self.machine.apply(batch);
        }
        assert_eq!(self.machine.digest(), digest);
    }
}

fn read_request(random: &mut SplitMix64, end: u64, now: u64) -> ReadRecords {
    ReadRecords {
        from: if random.chance(30) { 0 } else { random.below(end + 10) },
        since_ms: if random.chance(50) { 0 } else { now.saturating_sub(random.below(300_000)) },
        records_max: 1 + random.below(8_000) as u32,
        bytes_max: random.below(2 << 20),
        ..ReadRecords::default()
    }
}

#[test]
fn a_shard_answers_as_a_list_of_records_does() {
    let (mut from_files, mut most) = (0, 0);
    for seed in SEEDS {
        let mut history = ShardCommandGenerator::new(seed).with_large_records();
        let mut random = SplitMix64(!seed);
        let dir = tempfile::tempdir().expect("there is room");
        let (mut replica, mut model) = (ShardReplica::new(dir.path()), ShardModel::default());
        for step in 0..150 {
            let batch = history.next_batch();
            model.begin(&batch);
            let replies = replica.machine.apply(&batch);
            replica.log.push(batch.clone());
            for (command, reply) in batch.commands.iter().zip(&replies).skip(1) {
                let command = ShardCommand::decode(command.clone()).expect("a command");
                let answer = reply.message::<ShardReply>();
                let answer = answer.and_then(|reply| reply.answer.as_ref());
                if let Some(expected) = model.apply(command) {
                    assert!(answer == Some(&expected), "seed {seed}, step {step}");
                }
            }
            if step == 0 || random.chance(20) {
                replica.checkpoint(step == 0);
            }
            if random.chance(5) {
                replica.restart(dir.path());
            }
            for _ in 0..3 {
                let now = model.now + random.below(20_000);
                let read_request = read_request(&mut random, model.records.len() as u64, now);
                let shard = replica.machine.as_shard().expect("a shard");
                let found = shard.read(&read_request, Millis(now));
                from_files += usize::from(!found.has_all_data());
                let mut found = found.read().expect("files can be read");
                model.check_span(&found.span.take().expect("a span"), now);
                let expected = model.read(&read_request, now);
                assert!(found == expected, "seed {seed}, step {step}: {read_request:?}");
            }
            most = most.max(replica.machine.message_bytes());
        }
    }
    assert!(from_files > 100, "only {from_files} reads from files");
    assert!(most > 4 << 20, "no shard had more than {most} bytes");
}
