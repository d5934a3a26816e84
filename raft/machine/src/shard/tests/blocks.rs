//! Tests that a shard's memory and checkpoint rows grow with its blocks, not with its records.
//!
//! The tests put many small records or a few huge ones, and measure rows, deltas and memory. A
//! helper plays the checkpoint's part, and writes payloads to a real file so that they are evicted.

use std::sync::Arc;

use raft_env::real::StdDisk;
use raft_types::DiskFile;

use super::*;
use crate::base::chunk::ChunkWriter;
use crate::base::payload::StoredPayload;
use crate::{Delta, RowValue};

fn file(dir: &tempfile::TempDir) -> Arc<dyn DiskFile> {
    use raft_env::Disk;
    StdDisk.open(&dir.path().join("payloads"), true).unwrap()
}

/// Puts the payloads of a delta into a file, as a checkpoint does.
fn store(file: &Arc<dyn DiskFile>, delta: &Delta) -> Vec<(u64, StoredPayload)> {
    let start = u32::try_from(file.len().unwrap()).unwrap();
    let mut chunk = ChunkWriter::default();
    for row in &delta.puts {
        if let RowValue::Message(message) = &row.value {
            let number = crate::base::row::number_in_key(&row.key).unwrap();
            chunk.add(number, message, file, start).unwrap();
        }
    }
    let (records, _, stored) = chunk.finish();
    file.write_all_at(&records, u64::from(start)).unwrap();
    stored
}

#[test]
fn memory_and_rows_do_not_grow_with_records() {
    let dir = tempfile::tempdir().unwrap();
    let file = file(&dir);
    let mut shard = shard(1_000_000);
    for round in 0..200 {
        put(&mut shard, 10 + round, &[100; 500]);
        if round % 20 == 19 {
            let delta = shard.take_delta();
            // A delta has two rows for each new block, the open block's pages, and the meta row.
            assert!(delta.puts.len() < 30, "{} rows", delta.puts.len());
            shard.evict_payloads(store(&file, &delta), 1);
        }
    }
    let rows = shard.rows().len();
    assert!(rows < 2 * 100_000 / 4_096 + 20, "{rows} rows of 100,000 records");
    assert!(shard.message_bytes() > 10 << 20);
    // The newest blocks and the open one are in memory.
    let memory = shard.memory_bytes();
    assert!((1 << 20..3 << 20).contains(&memory), "{memory} bytes");
    let everything = indexes(&shard, 1_000, 0);
    assert!(everything.into_iter().eq(0..100_000));
    let has_all = |from| {
        let request =
            ReadRecords { from, records_max: 10, bytes_max: u64::MAX, ..ReadRecords::default() };
        let found = shard.as_shard().unwrap().read(&request, Millis(1_000));
        found.has_all_data()
    };
    assert!(has_all(90_000) && !has_all(50_000));
}

#[test]
fn an_open_block_that_has_not_changed_costs_nothing() {
    let mut shard = shard(1_000_000);
    put(&mut shard, 10, &[1_000; 100]);
    shard.take_delta();
    assert!(shard.take_delta().is_empty());
    put(&mut shard, 10, &[1_000]);
    // The delta has one page, and the meta row with the throughput.
    let delta = shard.take_delta();
    let bytes: usize = delta.puts.iter().map(StateRow::approximate_bytes).sum();
    assert!(delta.puts.len() == 2 && bytes < 40 << 10, "{bytes} bytes");
}

#[test]
fn a_large_record_fills_a_block() {
    let mut shard = shard(1_000_000);
    put(&mut shard, 10, &[1, 10 << 20, 1]);
    let blocks = shard.rows().iter().filter(|row| row.key[0] == 0x21).count();
    assert_eq!((blocks, indexes(&shard, 10, 1)), (1, vec![1, 2]));
    let mut shard = reloaded(&shard);
    assert_eq!(put(&mut shard, 10, &[1]).first, 3);
}

#[test]
fn large_records_take_no_answer_beyond_ten_mebibytes() {
    let mut shard = shard(1_000_000);
    put(&mut shard, 10, &[4 << 20, 4 << 20, 4 << 20, 10 << 20]);
    let next = |from| {
        let request =
            ReadRecords { from, records_max: 10, bytes_max: 9 << 20, ..ReadRecords::default() };
        read(&shard, 10, request).next
    };
    assert_eq!([0, 2, 3].map(next), [2, 3, 4]);
}
