//! Tests of the shard machine's basic contract, and the helpers that its other tests share.
//!
//! Records are read in order from any index or time, and a retried call puts nothing. A closed
//! shard takes no more records. The tests apply commands directly, without Raft, at times that they
//! choose.

use super::*;
use crate::command::shard::{
    CloseShard, ExpireRecords, PlacedRecords, PutRecords, ReadRecords, RecallRecords, RecordEntry,
    RecordsPage, ShardRejection, ShardSpan,
};
use crate::{FromFiles, Machine, StateRow};

mod blocks;
mod buffer;
mod log_streams;
mod recovery;
mod retention;
mod throughput;

/// Creates a shard with this retention.
pub(super) fn shard(retention_ms: u64) -> Machine {
    let mut shard = Machine::new(MachineKind::Shard);
    configure(&mut shard, 0, 1, retention_ms);
    shard
}

fn configure(shard: &mut Machine, now_ms: u64, version: u64, retention_ms: u64) {
    let settings = ConfigureShard { version, retention_ms, ..ConfigureShard::default() };
    apply(shard, now_ms, b"", ShardOp::Configure(settings));
}

fn reply(shard: &mut Machine, now_ms: u64, invocation: &'static [u8], op: ShardOp) -> MachineReply {
    let command = ShardCommand { invocation: Bytes::from_static(invocation), op: Some(op) };
    let mut replies = shard.apply(&CommandBatch {
        now_ms,
        seed: now_ms,
        commands: vec![command.encode_to_vec().into()],
    });
    replies.pop().unwrap()
}

fn apply(shard: &mut Machine, now_ms: u64, invocation: &'static [u8], op: ShardOp) -> ShardAnswer {
    let reply = reply(shard, now_ms, invocation, op).into_message::<ShardReply>();
    reply.and_then(|reply| reply.answer).unwrap()
}

/// Puts records of these sizes, and returns their positions.
pub(super) fn put(shard: &mut Machine, now_ms: u64, sizes: &[usize]) -> PlacedRecords {
    match apply(shard, now_ms, b"", ShardOp::Put(records_of(sizes))) {
        ShardAnswer::Placed(placed) => placed,
        other => panic!("{other:?}"),
    }
}

fn records_of(sizes: &[usize]) -> PutRecords {
    let entries = sizes.iter().zip(0..).map(|(size, number)| RecordEntry {
        number,
        partition_key: "k".to_owned(),
        data: vec![b'a' + (size % 26) as u8; *size].into(),
    });
    PutRecords { entries: entries.collect() }
}

fn read(shard: &Machine, now_ms: u64, request: ReadRecords) -> RecordsPage {
    let found = shard.as_shard().unwrap().read(&request, Millis(now_ms));
    found.read().unwrap()
}

/// Returns the indexes of all readable records from `from` on.
fn indexes(shard: &Machine, now_ms: u64, from: u64) -> Vec<u64> {
    let everything =
        ReadRecords { from, records_max: u32::MAX, bytes_max: u64::MAX, ..ReadRecords::default() };
    let found = read(shard, now_ms, everything).records;
    found.iter().map(|record| record.index).collect()
}

fn span(shard: &Machine, now_ms: u64) -> ShardSpan {
    shard.as_shard().unwrap().span(Millis(now_ms))
}

fn encoded(rows: Vec<StateRow>) -> Vec<(Bytes, Bytes)> {
    let rows = rows.into_iter();
    rows.map(|row| (row.key, row.value.encode())).collect()
}

/// Reloads the shard from its rows, as a restart would, and checks that the state is equal.
fn reloaded(shard: &Machine) -> Machine {
    let loaded = Machine::load(MachineKind::Shard, encoded(shard.rows())).unwrap();
    assert_eq!(loaded.digest(), shard.digest());
    loaded
}

#[test]
fn records_are_read_in_order_from_any_position() {
    let mut shard = shard(1_000);
    let placed = put(&mut shard, 10, &[1, 2, 3]);
    assert_eq!((placed.first, placed.arrived_ms, &placed.numbers[..]), (0, 10, &[0, 1, 2][..]));
    assert_eq!(put(&mut shard, 20, &[4]).first, 3);
    let request = ReadRecords { from: 1, records_max: 2, bytes_max: 100, ..ReadRecords::default() };
    let found = read(&shard, 20, request);
    let sizes: Vec<usize> = found.records.iter().map(|record| record.data.len()).collect();
    assert_eq!((&sizes[..], found.next, found.next_arrived_ms), (&[2, 3][..], 3, 20));
    assert_eq!(found.records[0].key(), "k");
    // The first record that reaches the limit is the last one.
    let few_bytes = ReadRecords { records_max: 9, bytes_max: 4, ..request };
    assert_eq!(read(&shard, 20, few_bytes).next, 3);
    let none = ReadRecords { bytes_max: 0, ..few_bytes };
    assert_eq!(read(&shard, 20, none).next, 2);
    // A read at or beyond the end finds nothing, and keeps its position.
    for (from, next) in [(4, 4), (9, 9)] {
        let found = read(&shard, 20, ReadRecords { from, ..request });
        assert_eq!((found.records.len(), found.next, found.next_arrived_ms), (0, next, 0));
    }
    let since = ReadRecords { since_ms: 11, ..request };
    assert_eq!(read(&shard, 20, since).records[0].index, 3);
    let future = ReadRecords { since_ms: 21, ..request };
    assert_eq!(read(&shard, 20, future).next, 4);
}

#[test]
fn load_counts_the_records_since_a_time() {
    let mut shard = shard(1_000);
    put(&mut shard, 100, &[9; 10]);
    put(&mut shard, 200, &[19; 4_096]);
    put(&mut shard, 300, &[9; 20]);
    let load = |since| {
        let load = shard.as_shard().unwrap().load_since(Millis(since));
        (load.records, load.bytes)
    };
    assert_eq!(load(0), (4_126, 10 * 10 + 4_096 * 20 + 20 * 10));
    // The first block has the records of 100 ms and nearly all of 200 ms. Half of it counts.
    assert_eq!(load(150).0, 2_048 + 10 + 20);
    assert_eq!(load(300), (20, 200));
    assert_eq!(load(301), (0, 0));
}

#[test]
fn with_no_records_asked_for_there_is_only_the_span() {
    let mut shard = shard(1_000);
    put(&mut shard, 10, &[1, 2, 3]);
    let found = read(&shard, 15, ReadRecords::default());
    let expected =
        ShardSpan { first: 0, end: 3, last_arrived_ms: 10, is_closed: false, now_ms: 15 };
    assert_eq!((found.records.len(), found.span), (0, Some(expected)));
}

#[test]
fn a_repeated_call_puts_nothing_and_is_answered_as_before() {
    let mut shard = shard(1_000_000);
    let put = |shard: &mut Machine, now_ms, call| {
        apply(shard, now_ms, call, ShardOp::Put(records_of(&[1, 2])))
    };
    let recall = |shard: &mut Machine, now_ms, call| {
        apply(shard, now_ms, call, ShardOp::Recall(RecallRecords {}))
    };
    let first = put(&mut shard, 10, &[1; 16]);
    let mut shard = reloaded(&shard);
    assert_eq!(put(&mut shard, 20, &[1; 16]), first);
    assert_eq!(recall(&mut shard, 20, &[1; 16]), first);
    assert_eq!(recall(&mut shard, 20, &[2; 16]), ShardAnswer::Placed(PlacedRecords::default()));
    assert_eq!(span(&shard, 20).end, 2);

    // A closed shard still answers retries, but takes no new records.
    let ShardAnswer::Span(last) = apply(&mut shard, 30, b"", ShardOp::Close(CloseShard {})) else {
        panic!("not closed");
    };
    assert!(last.is_closed && last.end == 2);
    let mut shard = reloaded(&shard);
    assert_eq!(put(&mut shard, 40, &[1; 16]), first);
    let closed = ShardAnswer::Rejected(ShardRejection::Closed.into());
    assert_eq!(put(&mut shard, 40, &[2; 16]), closed);
    assert_eq!(recall(&mut shard, 40, &[2; 16]), ShardAnswer::Placed(PlacedRecords::default()));
    let again = apply(&mut shard, 30, b"", ShardOp::Close(CloseShard {}));
    assert_eq!(again, ShardAnswer::Span(ShardSpan { now_ms: 40, ..last }));
}

#[test]
fn reads_and_invalid_puts_are_not_applied() {
    let mut shard = shard(1_000);
    let long_key = RecordEntry { partition_key: "k".repeat(1 << 16), ..RecordEntry::default() };
    let put = PutRecords { entries: vec![long_key] };
    for op in [ShardOp::Read(ReadRecords::default()), ShardOp::Put(put)] {
        let reply = reply(&mut shard, 10, b"", op);
        assert!(matches!(reply, MachineReply::Unintelligible), "{reply:?}");
    }
    assert_eq!(span(&shard, 10).end, 0);
}

#[test]
fn only_newer_settings_count() {
    let mut shard = shard(1_000);
    configure(&mut shard, 0, 7, 2_000);
    configure(&mut shard, 0, 3, 1);
    put(&mut shard, 0, &[1]);
    assert_eq!(shard.as_shard().unwrap().config_version(), 7);
    assert_eq!(indexes(&shard, 1_999, 0), [0]);
}
