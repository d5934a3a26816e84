//! Tests a shard that serves as the buffer of a delivery stream (`shard/buffer.rs`).
//!
//! A record must stay until each of its stages, such as backup and delivery, has handled it. A
//! repeated command must have no effect. The tests reload the shard between commands, to show that
//! both hold across a restart.

use super::*;
use crate::command::buffer::{
    AdvanceCursor, BufferEntries, BufferStage, FinishedRecords, ImportRecords,
};

/// Two of these records fill a block.
const BYTES: u64 = 300 << 10;

fn entries(stages: &[BufferStage], count: usize) -> BufferEntries {
    let record = RecordEntry {
        number: 0,
        partition_key: BufferStage::mark(stages.iter().copied()).into(),
        data: vec![0; BYTES as usize].into(),
    };
    BufferEntries { records: vec![record; count], are_envelopes: false }
}

fn finish(
    stage: BufferStage,
    revision: u64,
    end: u64,
    records: u64,
    results: BufferEntries,
) -> ShardOp {
    let done = Some(FinishedRecords { end, end_ms: 1, records, bytes: records * BYTES });
    ShardOp::Advance(AdvanceCursor {
        stage: stage.into(),
        revision,
        done,
        intent: Bytes::new(),
        results,
    })
}

#[test]
fn a_block_stays_until_every_stage_has_passed_it() {
    let (mut buffer, none) = (Machine::new(MachineKind::Shard), BufferEntries::default);
    let raw = entries(&[BufferStage::Processing, BufferStage::Backup], 3);
    apply(&mut buffer, 1, b"", ShardOp::Append(raw));
    let processed = finish(BufferStage::Processing, 0, 3, 3, entries(&[BufferStage::Delivery], 2));
    apply(&mut buffer, 2, b"", processed.clone());
    let mut buffer = reloaded(&buffer);
    let outdated = ShardAnswer::Rejected(ShardRejection::Outdated.into());
    assert_eq!(apply(&mut buffer, 3, b"", processed), outdated);
    assert_eq!(indexes(&buffer, 3, 0), [0, 1, 2, 3, 4]);
    apply(&mut buffer, 4, b"", finish(BufferStage::Backup, 0, 5, 3, none()));
    assert_eq!(indexes(&buffer, 4, 0), [2, 3, 4]);
    assert_eq!(buffer.parked_messages(Millis(4)), None);
    apply(&mut buffer, 5, b"", finish(BufferStage::Delivery, 0, 5, 2, none()));
    assert_eq!(reloaded(&buffer).stored_bytes(), 0);
    assert!(buffer.parked_messages(Millis(5)).is_some());
}

#[test]
fn a_repeated_import_adds_only_new_records() {
    let mut buffer = Machine::new(MachineKind::Shard);
    for numbers in [vec![1, 2], vec![2, 5], vec![1, 2]] {
        let entries = entries(&[BufferStage::Delivery], 2);
        let import = ImportRecords { origin: 7, ended_before: 0, numbers, entries };
        apply(&mut buffer, 1, b"", ShardOp::Import(import));
        buffer = reloaded(&buffer);
    }
    assert_eq!(indexes(&buffer, 1, 0), [0, 1, 2]);
    assert_eq!(buffer.as_shard().unwrap().imported(7), 5);
}

#[test]
fn the_first_append_of_a_call_decides_even_if_it_is_empty() {
    let mut buffer = Machine::new(MachineKind::Shard);
    let append = |count| ShardOp::Append(entries(&[BufferStage::Delivery], count));
    for (call, first, second) in [(b"0123456789abcdef", 2, 0), (b"fedcba9876543210", 0, 3)] {
        let answer = apply(&mut buffer, 1, call, append(first));
        buffer = reloaded(&buffer);
        assert_eq!(apply(&mut buffer, 1, call, append(second)), answer);
    }
    assert_eq!(indexes(&buffer, 1, 0), [0, 1]);
}
