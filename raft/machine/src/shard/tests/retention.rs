//! Tests how a shard expires records (`shard/retention.rs`).
//!
//! An expired record must be hidden at once, and must not return when the retention grows. Its
//! space is freed later, with its whole block. One `LARGE` record fills a block, which lets the
//! tests choose the block boundaries.

use super::*;
use crate::ParkedMessages;

const LARGE: usize = 600 << 10;

fn expire(shard: &mut Machine, now_ms: u64) {
    apply(shard, now_ms, b"", ShardOp::Expire(ExpireRecords {}));
}

fn has_expired(shard: &Machine, now_ms: u64) -> bool {
    shard.as_shard().unwrap().has_expired(Millis(now_ms))
}

#[test]
fn records_that_are_too_old_are_hidden_and_dropped_with_their_block() {
    let mut shard = shard(1_000);
    put(&mut shard, 10, &[1]);
    put(&mut shard, 20, &[LARGE]);
    put(&mut shard, 30, &[LARGE]);
    put(&mut shard, 40, &[1]);
    put(&mut shard, 50, &[1]);
    assert_eq!(indexes(&shard, 1_009, 0), [0, 1, 2, 3, 4]);
    assert_eq!(indexes(&shard, 1_010, 0), [1, 2, 3, 4]);
    // The first record is hidden, and the span says where its block begins.
    assert_eq!((span(&shard, 1_010).first, has_expired(&shard, 1_010)), (0, false));
    assert_eq!((span(&shard, 1_020).first, has_expired(&shard, 1_020)), (2, true));
    let before = shard.message_bytes();
    expire(&mut shard, 1_020);
    assert!(shard.message_bytes() < before / 2 + LARGE as u64 / 10);
    assert!(!has_expired(&shard, 1_020));
    let mut shard = reloaded(&shard);
    // In the open block, the first record is known exactly.
    expire(&mut shard, 1_040);
    assert_eq!((span(&shard, 1_040).first, has_expired(&shard, 1_040)), (4, false));
    assert_eq!(indexes(&shard, 1_040, 0), [4]);
    expire(&mut shard, 1_050);
    assert_eq!((shard.message_bytes(), shard.memory_bytes()), (0, 0));
    // The next record follows the last one, although nothing is left.
    let span = span(&shard, 1_050);
    assert_eq!((span.first, span.end, span.last_arrived_ms), (5, 5, 50));
    assert_eq!(put(&mut reloaded(&shard), 1_050, &[1]).first, 5);
}

#[test]
fn the_oldest_blocks_beyond_a_limit_of_bytes_are_dropped() {
    let mut shard = shard(1_000);
    let settings =
        ConfigureShard { version: 2, bytes_max: 5 * LARGE as u64 / 2, ..ConfigureShard::default() };
    apply(&mut shard, 10, b"", ShardOp::Configure(settings));
    for _ in 0..5 {
        put(&mut shard, 10, &[LARGE]);
    }
    let mut shard = reloaded(&shard);
    expire(&mut shard, 10);
    assert_eq!(indexes(&shard, 10, 0), [3, 4]);
}

#[test]
fn a_longer_retention_brings_nothing_back() {
    let mut shard = shard(1_000);
    put(&mut shard, 10, &[1]);
    put(&mut shard, 500, &[1]);
    configure(&mut shard, 600, 2, 200);
    assert_eq!(indexes(&shard, 600, 0), [1]);
    configure(&mut shard, 600, 3, 100_000);
    let mut shard = reloaded(&shard);
    assert_eq!(indexes(&shard, 600, 0), [1]);
    // A record that had not expired at the change gets the longer retention.
    expire(&mut shard, 5_000);
    assert_eq!(indexes(&shard, 5_000, 0), [1]);
}

/// Returns the records that an idle shard keeps. Its retention grew at 1,200 ms, but it learns of
/// that only at 5,000 ms.
fn kept_after_late_settings() -> Vec<u64> {
    let mut shard = Machine::new(MachineKind::Shard);
    let settings = |version, retention_ms, kept_since_ms| {
        ShardOp::Configure(ConfigureShard {
            version,
            retention_ms,
            kept_since_ms,
            ..ConfigureShard::default()
        })
    };
    let history = [
        (0, settings(1, 1_000, 0)),
        (10, ShardOp::Put(records_of(&[1]))),
        (500, ShardOp::Put(records_of(&[1]))),
        (5_000, settings(2, 100_000, 201)),
    ];
    for (now_ms, op) in history {
        shard.apply(&CommandBatch {
            now_ms,
            commands: vec![ShardCommand::encoded(op)],
            ..CommandBatch::default()
        });
    }
    indexes(&reloaded(&shard), 5_000, 0)
}

#[test]
fn a_longer_retention_counts_from_its_change_even_if_a_shard_hears_of_it_late() {
    assert_eq!(kept_after_late_settings(), [1]);
}

#[test]
fn a_batch_drops_a_bounded_number_of_blocks() {
    let mut shard = shard(1_000);
    (0..100).for_each(|_| drop(put(&mut shard, 10, &[LARGE])));
    expire(&mut shard, 2_000);
    assert!(has_expired(&shard, 2_000) && indexes(&shard, 2_000, 0).is_empty());
    expire(&mut shard, 2_000);
    assert!(!has_expired(&shard, 2_000));
    assert_eq!(shard.message_bytes(), 0);
}

#[test]
fn an_idle_shard_can_be_parked_until_a_block_is_too_old() {
    let mut shard = shard(100_000);
    assert_eq!(shard.parked_messages(Millis(0)), Some(ParkedMessages::default()));
    put(&mut shard, 10, &[1]);
    put(&mut shard, 20, &[LARGE]);
    put(&mut shard, 30, &[1]);
    let expected = ParkedMessages {
        count: 3,
        bytes: shard.message_bytes(),
        oldest_sent_ms: 20,
        newest_sent_ms: 30,
        untiered_ms: 20,
        retention_ms: 100_000,
        ..ParkedMessages::default()
    };
    assert_eq!(shard.parked_messages(Millis(100_019)), Some(expected));
    assert_eq!(shard.parked_messages(Millis(100_020)), None);
    let mut new = Machine::new(MachineKind::Shard);
    put(&mut new, 10, &[1]);
    assert_eq!(new.parked_messages(Millis(10)), None, "it does not know its settings");
}
