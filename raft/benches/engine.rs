//! Measures each step of a write on its own, to show which one limits the engine's throughput.
//!
//! The steps are encoding a log entry, applying it to a queue or a shard, and syncing it to the
//! write-ahead log. Run it with `cargo bench -p raft`. `deploy/docs/benchmarks.md` has the results.

#![allow(clippy::unwrap_used)]

use std::hint::black_box;
use std::sync::mpsc;

use bytes::Bytes;
use criterion::{BatchSize, Criterion, Throughput, criterion_group, criterion_main};
use prost::Message as _;
use raft::command::CommandBatch;
use raft::command::queue::{ConfigureQueue, QueueCommand, QueueOp, SendEntry, SendMessages};
use raft::command::shard::{self, PutRecords, RecordEntry, ShardCommand, ShardOp};
use raft::env::Env;
use raft::feature_level::FeatureLevel;
use raft::group::entry::{RaftLogEntry, decode_entry, encode_entry};
use raft::group::types::{BatchPayload, log_id};
use raft::machine::{Machine, MachineKind};
use raft::types::{GroupId, LogIndex};
use raft::wal::{Wal, WalOptions};

/// The number of messages in a batch, as a Raft group gathers them under load.
const MESSAGES: u64 = 16;
const BODY: &[u8] = &[b'x'; 1_024];

fn command(op: QueueOp) -> Bytes {
    let command = QueueCommand { invocation: Bytes::new(), op: Some(op) };
    command.encode_to_vec().into()
}

fn batch(commands: Vec<Bytes>) -> CommandBatch {
    CommandBatch { now_ms: 1_000, seed: 1, commands }
}

fn sends() -> CommandBatch {
    let entry = SendEntry { body: Bytes::from_static(BODY), ..SendEntry::default() };
    let send = || command(QueueOp::Send(SendMessages { entries: vec![entry.clone()] }));
    batch((0..MESSAGES).map(|_| send()).collect())
}

fn entry(index: u64) -> RaftLogEntry {
    let payload = BatchPayload::new(sends().encode_to_vec().into(), FeatureLevel::LATEST);
    RaftLogEntry { log_id: log_id(1, index), payload: openraft::EntryPayload::Normal(payload) }
}

fn encoding(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("entry of 16 sends");
    group.throughput(Throughput::Elements(MESSAGES));
    let entry = entry(1);
    group.bench_function("encode", |bench| bench.iter(|| encode_entry(black_box(&entry))));
    let bytes = encode_entry(&entry);
    group.bench_function("decode", |bench| {
        bench.iter(|| {
            let entry = decode_entry(black_box(bytes.clone())).unwrap();
            let openraft::EntryPayload::Normal(payload) = entry.payload else {
                panic!("another kind of entry")
            };
            CommandBatch::decode(payload.batch()).unwrap()
        });
    });
    group.finish();
}

fn applying(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("queue");
    group.throughput(Throughput::Elements(MESSAGES));
    let configure =
        ConfigureQueue { version: 1, retention_ms: 1_000_000, ..ConfigureQueue::default() };
    let first = batch(vec![command(QueueOp::Configure(configure))]);
    let new = || {
        let mut machine = Machine::new(MachineKind::Queue);
        machine.apply(&first);
        machine
    };
    let sends = sends();
    group.bench_function("apply 16 sends", |bench| {
        bench.iter_batched_ref(new, |machine| machine.apply(&sends), BatchSize::LargeInput);
    });
    group.finish();
}

fn putting(criterion: &mut Criterion) {
    let command = |op| ShardCommand { invocation: Bytes::new(), op: Some(op) };
    let entry =
        RecordEntry { number: 0, partition_key: "key".to_owned(), data: Bytes::from_static(BODY) };
    let put = command(ShardOp::Put(PutRecords { entries: vec![entry] }));
    let mut puts = batch(vec![put.encode_to_vec().into(); MESSAGES as usize]);
    // The short retention drops blocks as fast as they are written, so the state stays small.
    let settings = command(ShardOp::Configure(shard::ConfigureShard {
        version: 1,
        retention_ms: 1_000,
        ..shard::ConfigureShard::default()
    }));
    let mut machine = Machine::new(MachineKind::Shard);
    machine.apply(&batch(vec![settings.encode_to_vec().into()]));
    let mut group = criterion.benchmark_group("shard");
    group.throughput(Throughput::Elements(MESSAGES));
    group.bench_function("apply 16 puts", |bench| {
        bench.iter(|| {
            puts.now_ms += 1;
            machine.apply(&puts)
        });
    });
    group.finish();
}

fn appending(criterion: &mut Criterion) {
    let directory = tempfile::tempdir().unwrap();
    let wal = Wal::open(&Env::real().unwrap(), directory.path(), WalOptions::default()).unwrap();
    let log = wal.group(GroupId(1));
    let mut index = 0;
    let body = encode_entry(&entry(1));
    let mut group = criterion.benchmark_group("log");
    group.throughput(Throughput::Elements(MESSAGES));
    group.bench_function("append 16 sends, and sync", |bench| {
        bench.iter(|| {
            let (done, durable) = mpsc::channel();
            let done = Box::new(move |result| done.send(result).unwrap());
            log.append(LogIndex(index), vec![body.clone()], done).unwrap();
            durable.recv().unwrap().unwrap();
            index += 1;
            if index % 1_000 == 0 {
                log.purge(LogIndex(index - 1), Bytes::new()).unwrap();
            }
        });
    });
    group.finish();
}

criterion_group!(benches, encoding, applying, putting, appending);
criterion_main!(benches);
