//! Tests that a shard does not load from rows that are incomplete or contradict each other.
//!
//! Each test takes the rows of a small valid shard, and changes, adds or removes one. Loading must
//! then fail, because readers would otherwise miss records or get wrong indexes.

use bytes::Bytes;

use super::*;
use crate::base::row::numbered_key;
use crate::shard::records::BlockSummary;
use crate::shard::tests::{put, shard};
use crate::{LoadError, Machine, MachineKind};

/// Returns the rows of a shard with two sealed blocks, and an open block of two pages.
fn rows() -> Vec<(Bytes, Bytes)> {
    let mut shard = shard(1_000_000);
    for now in 1..=2 {
        put(&mut shard, now, &[600 << 10]);
    }
    put(&mut shard, 3, &[40 << 10]);
    put(&mut shard, 4, &[1, 2]);
    let rows = shard.rows().into_iter();
    rows.map(|row| (row.key, row.value.encode())).collect()
}

fn load(rows: Vec<(Bytes, Bytes)>) -> Result<(), LoadError> {
    Machine::load(MachineKind::Shard, rows).map(drop)
}

/// Loads the shard after changing the row with this key.
fn load_with<T: prost::Message + Default>(
    key: &Bytes,
    change: impl FnOnce(&mut T),
) -> Result<(), LoadError> {
    let mut rows = rows();
    let (_, value) = rows.iter_mut().find(|(row_key, _)| row_key == key).unwrap();
    let mut record = T::decode(value.clone()).unwrap();
    change(&mut record);
    *value = record.encode_to_vec().into();
    load(rows)
}

#[track_caller]
fn assert_damaged(loaded: Result<(), LoadError>) {
    assert!(matches!(loaded, Err(LoadError::Damaged(_))), "{loaded:?}");
}

#[test]
fn counts_that_do_not_fit_the_rest_are_rejected() {
    let with = |change: fn(&mut ShardMetaRecord)| load_with(&single_key(tables::META), change);
    assert_eq!(with(|_| {}), Ok(()));
    assert_damaged(with(|meta| meta.open_first = 3));
    assert_damaged(with(|meta| meta.open_first = u64::MAX));
    assert_damaged(with(|meta| meta.last_arrived_ms = 3));
    assert_damaged(with(|meta| meta.now_ms = 3));
    assert_damaged(with(|meta| meta.blocks_end = 3));
    assert_damaged(with(|meta| meta.blocks_end = u64::MAX));
    assert_damaged(with(|meta| meta.invocations_end = u64::MAX));
    assert!(matches!(with(|meta| meta.format = 2), Err(LoadError::TooNew(_))));
}

#[test]
fn a_summary_of_other_records_is_rejected() {
    let second = numbered_key(tables::BLOCKS, 1);
    let with = |change: fn(&mut BlockSummary)| load_with(&second, change);
    assert_eq!(with(|_| {}), Ok(()));
    assert_damaged(with(|summary| summary.first = 0));
    assert_damaged(with(|summary| summary.count = 2));
    assert_damaged(with(|summary| summary.bytes += 1));
    assert_damaged(with(|summary| *summary = BlockSummary::default()));
}

#[test]
fn each_row_of_a_block_is_needed() {
    for (number, (key, _)) in rows().into_iter().enumerate() {
        let mut rows = rows();
        rows.remove(number);
        // No row counts the open block's records. The last arrival time reveals a missing page.
        assert!(load(rows).is_err(), "without {key:?}");
    }
}

#[test]
fn pages_with_invalid_records_are_rejected() {
    for number in 0..2 {
        let mut rows = rows();
        let key = numbered_key(tables::OPEN_RECORDS, number);
        let (_, value) = rows.iter_mut().find(|(row_key, _)| *row_key == key).unwrap();
        value.truncate(value.len() - 1);
        assert_damaged(load(rows));
    }
    let mut rows = rows();
    rows.push((numbered_key(tables::OPEN_RECORDS, 2), Bytes::new()));
    assert_damaged(load(rows));
}
