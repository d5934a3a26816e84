//! Tests that recovery tells a torn write from corruption.
//!
//! Each test writes a small log, damages a copy of its files, and reopens it. A torn last batch is
//! dropped, because it was never acknowledged. Any other damage must reject the log. These tests
//! run without the outlines, the second copy from which `outlines.rs` recovers.

use std::fs::OpenOptions;
use std::path::Path;

use raft_types::GroupId;
use raft_wal::{Wal, WalError};

use crate::support::{append, copy, end_of_data, entries, flip, open, segments, try_open, vote};

mod outlines;
mod segments;

use segments::many_segments;

fn rejected(dir: &Path) -> WalError {
    match try_open(dir) {
        Ok(_) => panic!("a damaged log was opened"),
        Err(error) => error,
    }
}

/// Removes the outlines, so that the segments are the only copy.
fn lose_outlines(dir: &Path) {
    for file in segments(dir) {
        let _ = std::fs::remove_file(file.with_extension("outline"));
    }
}

/// Writes three batches, closes the log and removes its outline. Returns the batches' ends.
async fn three_batches(dir: &Path) -> Vec<usize> {
    let (wal, ends) = write_batches(dir);
    wal.close().await.unwrap();
    lose_outlines(dir);
    ends
}

/// Writes three batches, and returns the directory as a crash would leave it.
fn crashed_batches() -> (tempfile::TempDir, Vec<usize>) {
    let dir = tempfile::tempdir().unwrap();
    let (_wal, ends) = write_batches(dir.path());
    (copy(dir.path()), ends)
}

fn write_batches(dir: &Path) -> (Wal, Vec<usize>) {
    let wal = open(dir);
    let log = wal.group(GroupId(7));
    let mut ends = Vec::new();
    for (first, bodies) in [(1, ["a", "b"]), (3, ["c", "d"]), (5, ["e", "f"])] {
        append(&log, first, &bodies);
        ends.push(end_of_data(&segments(dir)[0]));
    }
    (wal, ends)
}

#[tokio::test]
async fn a_tail_cut_anywhere_loses_only_the_last_batch() {
    let (dir, ends) = crashed_batches();
    for end in ends[1]..=ends[2] {
        let crashed = copy(dir.path());
        let file = OpenOptions::new().write(true).open(&segments(crashed.path())[0]).unwrap();
        file.set_len(end as u64).unwrap();
        let survivors = if end == ends[2] { 6 } else { 4 };

        let wal = open(crashed.path());
        assert_eq!(entries(&wal, 7).len(), survivors, "cut at {end}");
        assert!(wal.is_in_doubt(), "no crash shortens a file");
        append(&wal.group(GroupId(7)), survivors as u64 + 1, &["new"]);
        wal.close().await.unwrap();
        let wal = open(crashed.path());
        assert_eq!(entries(&wal, 7).len(), survivors + 1);
        assert_eq!(entries(&wal, 7)[survivors].1, "new");
    }
}

#[test]
fn pages_of_the_last_batch_may_be_lost_in_any_order() {
    let (dir, ends) = crashed_batches();
    for offset in ends[1].next_multiple_of(8)..ends[2] {
        let crashed = copy(dir.path());
        flip(&segments(crashed.path())[0], offset);
        assert_eq!(entries(&open(crashed.path()), 7).len(), 4, "flipped {offset}");
    }
}

/// Asserts that damage to any byte of the last batch rejects the log.
fn assert_last_batch_damage_is_rejected(dir: &Path, ends: &[usize]) {
    for offset in ends[1].next_multiple_of(8)..ends[2] {
        let damaged = copy(dir);
        flip(&segments(damaged.path())[0], offset);
        lose_outlines(damaged.path());
        let error = rejected(damaged.path());
        assert!(error.to_string().contains("were durable"), "{error}");
    }
}

#[tokio::test]
async fn the_last_batch_of_a_closed_log_is_no_torn_tail() {
    let dir = tempfile::tempdir().unwrap();
    let ends = three_batches(dir.path()).await;
    assert_last_batch_damage_is_rejected(dir.path(), &ends);
}

#[test]
fn the_last_batch_of_a_log_that_was_opened_again_is_no_torn_tail() {
    let (dir, ends) = crashed_batches();
    let _wal = open(dir.path());
    assert_last_batch_damage_is_rejected(copy(dir.path()).path(), &ends);
}

#[test]
fn the_last_batch_of_an_idle_log_is_no_torn_tail() {
    let dir = tempfile::tempdir().unwrap();
    let (wal, ends) = write_batches(dir.path());
    let manifest = dir.path().join("wal.manifest");
    let unsealed = std::fs::read(&manifest).unwrap();
    wal.tick().unwrap();
    wal.tick().unwrap();
    while std::fs::read(&manifest).unwrap() == unsealed {
        std::thread::yield_now();
    }
    assert_last_batch_damage_is_rejected(copy(dir.path()).path(), &ends);
}

#[tokio::test]
async fn a_bad_batch_before_a_good_one_is_rejected() {
    let dir = tempfile::tempdir().unwrap();
    let ends = three_batches(dir.path()).await;
    for offset in (4096..ends[0]).chain(ends[0].next_multiple_of(8)..ends[1]) {
        let damaged = copy(dir.path());
        let file = segments(damaged.path())[0].clone();
        flip(&file, offset);
        let error = rejected(damaged.path());
        let WalError::Damaged { path, offset: at, .. } = &error else {
            panic!("flipped {offset}: {error}");
        };
        assert_eq!(path, &file);
        assert!(*at <= offset as u64 && *at >= 4096, "{error}");
        assert!(error.to_string().contains(file.to_str().unwrap()));
    }
}

/// Changes the kind of the log's last record, and gives it a valid checksum.
fn change_kind(path: &Path, kind: u8, salt: u32) {
    const HEADER: usize = 25;
    let mut bytes = std::fs::read(path).unwrap();
    let end = end_of_data(path);
    let start = end - HEADER - 1;
    bytes[start + 24] = kind;
    let checksum = crc32c::crc32c_append(salt, &bytes[start + 4..end]);
    bytes[start..start + 4].copy_from_slice(&checksum.to_le_bytes());
    std::fs::write(path, bytes).unwrap();
}

#[test]
fn an_unknown_kind_of_record_is_rejected_and_left_as_it_is() {
    let (dir, _) = crashed_batches();
    let file = segments(dir.path())[0].clone();
    let log = std::fs::read(dir.path().join("wal.id")).unwrap();
    let log = u64::from_le_bytes(log[16..24].try_into().unwrap());
    let salt = ((log ^ (log >> 32)) as u32).wrapping_add(1);
    change_kind(&file, 9, salt);
    let before = std::fs::read(&file).unwrap();
    let error = rejected(dir.path());
    assert!(
        matches!(&error, WalError::UnknownRecord { path, kind: 9, .. } if *path == file),
        "{error}"
    );
    assert!(error.to_string().contains("log format 1"), "{error}");
    assert_eq!(std::fs::read(&file).unwrap(), before);
    change_kind(&file, 1, salt);
    assert_eq!(entries(&open(dir.path()), 7).len(), 6);
}

#[tokio::test]
async fn a_hole_of_any_size_is_rejected_at_once() {
    let dir = tempfile::tempdir().unwrap();
    many_segments(dir.path()).await;
    let files = segments(dir.path());
    flip(&files[1], 20);
    flip(&files[1], 4096);
    let mut bytes = std::fs::read(&files[2]).unwrap();
    bytes[24..32].copy_from_slice(&(1_u64 << 60).to_le_bytes());
    bytes[12..16].fill(0);
    let checksum = crc32c::crc32c(&bytes[..40]);
    bytes[12..16].copy_from_slice(&checksum.to_le_bytes());
    std::fs::write(&files[2], bytes).unwrap();
    assert!(matches!(rejected(dir.path()), WalError::Damaged { .. }));
}

#[tokio::test]
async fn an_unknown_version_is_rejected_and_named() {
    for name in ["wal.id", "00000001.wal"] {
        let dir = tempfile::tempdir().unwrap();
        three_batches(dir.path()).await;
        let path = dir.path().join(name);
        let mut bytes = std::fs::read(&path).unwrap();
        // Change the checksum too. Otherwise recovery would see only a damaged version field.
        (bytes[8], bytes[12]) = (9, !bytes[12]);
        std::fs::write(&path, bytes).unwrap();
        let error = rejected(dir.path());
        assert!(matches!(error, WalError::Version { found: 9, .. }));
        assert!(error.to_string().contains("version 9"), "{error}");
    }
}

#[tokio::test]
async fn a_directory_is_locked_and_must_be_writable() {
    let dir = tempfile::tempdir().unwrap();
    let wal = open(dir.path());
    assert!(matches!(rejected(dir.path()), WalError::Locked(_)));
    vote(&wal.group(GroupId(1)), "v");
    wal.close().await.unwrap();
    drop(open(dir.path()));

    let file = dir.path().join("file");
    std::fs::write(&file, "").unwrap();
    let error = rejected(&file.join("wal"));
    assert!(error.to_string().contains("cannot create the directory"), "{error}");
}
