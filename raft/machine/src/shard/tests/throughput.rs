//! Tests a shard's write limits for records and bytes per second (`shard/throughput.rs`).
//!
//! Each test sets a tiny limit, puts records at chosen times, and checks which ones are accepted. A
//! record that exceeds the limit by itself must still get through, and uses up later seconds.

use super::*;

fn limited(records_per_second: u32, bytes_per_second: u64) -> Machine {
    let mut shard = Machine::new(MachineKind::Shard);
    let settings = ConfigureShard {
        version: 1,
        retention_ms: 1_000_000,
        records_per_second,
        bytes_per_second,
        ..ConfigureShard::default()
    };
    apply(&mut shard, 0, b"", ShardOp::Configure(settings));
    shard
}

fn is_throttled(shard: &Machine, now_ms: u64) -> bool {
    shard.as_shard().unwrap().is_throttled(Millis(now_ms))
}

#[test]
fn records_beyond_the_limit_wait_for_the_next_second() {
    let mut shard = limited(3, 0);
    assert_eq!(put(&mut shard, 5_000, &[1, 1]).numbers, [0, 1]);
    assert!(!is_throttled(&shard, 5_000));
    let mut shard = reloaded(&shard);
    assert_eq!(put(&mut shard, 5_500, &[1, 1, 1]).numbers, [0]);
    assert!(is_throttled(&shard, 5_999) && !is_throttled(&shard, 6_000));
    assert!(put(&mut shard, 5_999, &[1]).numbers.is_empty());
    assert_eq!(put(&mut shard, 6_000, &[1]).first, 3);
}

#[test]
fn each_record_is_rejected_by_itself() {
    let mut shard = limited(0, 10);
    // The partition key adds one byte to each record.
    assert_eq!(put(&mut shard, 5_000, &[5, 5, 3, 1]).numbers, [0, 2]);
    assert!(is_throttled(&shard, 5_000));
}

#[test]
fn an_oversized_record_uses_up_several_seconds() {
    let mut shard = limited(0, 10);
    assert_eq!(put(&mut shard, 5_000, &[24, 1]).numbers, [0]);
    assert!(is_throttled(&shard, 6_999) && !is_throttled(&shard, 7_000));
    assert_eq!(put(&mut shard, 7_000, &[5, 4]).numbers, [1]);
    assert_eq!(put(&mut shard, 8_000, &[24]).numbers, [0]);
}

#[test]
fn a_throttled_call_can_succeed_when_retried() {
    let mut shard = limited(1, 0);
    let put = |shard: &mut Machine, now_ms, call| match apply(
        shard,
        now_ms,
        call,
        ShardOp::Put(records_of(&[1])),
    ) {
        ShardAnswer::Placed(placed) => placed.numbers.len(),
        other => panic!("{other:?}"),
    };
    assert_eq!(put(&mut shard, 5_000, &[1; 16]), 1);
    assert_eq!(put(&mut shard, 5_000, &[2; 16]), 0);
    assert_eq!(put(&mut shard, 6_000, &[2; 16]), 1);
    assert_eq!(span(&shard, 6_000).end, 2);
}

#[test]
fn small_records_do_not_starve_one_that_exceeds_the_limit() {
    let mut shard = limited(0, 10);
    assert_eq!(put(&mut shard, 5_000, &[1, 24, 1]).numbers, [0, 1]);
    assert!(put(&mut shard, 6_000, &[24]).numbers.is_empty(), "its excess counts");
}

#[test]
fn envelopes_keep_their_mark_and_count_by_their_plain_size() {
    use crate::command::envelope::MARKER;

    let mut shard = Shard::new();
    shard.settings.bytes_per_second = 100;
    let mut put = records_of(&[0; 3]);
    for entry in &mut put.entries {
        entry.partition_key.clear();
        entry.data = [&MARKER[..], &[200, 0], &[7; 246]].concat().into();
    }
    let envelopes = ShardOp::PutEnvelopes(put.clone());
    shard.apply_op(Millis(1_000), b"", envelopes);
    // The same bytes from a client are plain, and count in full.
    shard.apply_op(Millis(2_000), b"", ShardOp::Put(put));
    let all = ReadRecords { records_max: 9, bytes_max: u64::MAX, ..ReadRecords::default() };
    let read = shard.read(&all, Millis(2_000)).read().unwrap().records;
    let found = read.iter().map(|record| (record.is_envelope, record.data.len()));
    assert_eq!(Vec::from_iter(found), [(true, 250), (true, 250), (false, 250)]);
}
