//! Tests that recovery notices a missing segment file, or one whose header is destroyed.
//!
//! The outlines are removed first, so no second copy helps. Recovery must restore the header or
//! reject the log. It must never open a shorter log, which would lose acknowledged entries.

use std::fs::OpenOptions;
use std::path::Path;

use bytes::Bytes;
use raft_types::{GroupId, LogIndex};
use raft_wal::WalError;

use super::{lose_outlines, rejected, three_batches};
use crate::support::{append, copy, end_of_data, entries, flip, open, segments, try_open};

/// Writes entries across at least four segments, and removes their outlines.
pub(super) async fn many_segments(dir: &Path) {
    outlined_segments(dir).await;
    lose_outlines(dir);
}

pub(super) async fn outlined_segments(dir: &Path) {
    let wal = open(dir);
    let log = wal.group(GroupId(1));
    let body = "x".repeat(1_000);
    for index in 1..50 {
        append(&log, index, &[&body]);
    }
    wal.close().await.unwrap();
    assert!(segments(dir).len() >= 4);
}

/// How many segments hold batches. An empty one follows them if it was prepared before the close.
fn written_segments(dir: &Path) -> usize {
    let has_batches = |file: &Path| std::fs::read(file).unwrap()[4096..].iter().any(|&at| at != 0);
    segments(dir).iter().filter(|file| has_batches(file)).count()
}

#[tokio::test]
async fn the_last_batch_of_an_older_segment_is_no_torn_tail() {
    let dir = tempfile::tempdir().unwrap();
    many_segments(dir.path()).await;
    let damaged = copy(dir.path());
    let oldest = segments(damaged.path())[0].clone();
    flip(&oldest, end_of_data(&oldest) - 1);
    let error = rejected(damaged.path());
    assert!(matches!(&error, WalError::Damaged { path, .. } if *path == oldest));

    let damaged = copy(dir.path());
    let oldest = segments(damaged.path())[0].clone();
    let file = OpenOptions::new().write(true).open(&oldest).unwrap();
    file.set_len(9_000).unwrap();
    let error = rejected(damaged.path());
    assert!(matches!(&error, WalError::Damaged { path, .. } if *path == oldest));
}

#[tokio::test]
async fn a_missing_segment_is_rejected() {
    let dir = tempfile::tempdir().unwrap();
    many_segments(dir.path()).await;
    let damaged = copy(dir.path());
    std::fs::remove_file(&segments(damaged.path())[1]).unwrap();
    assert!(matches!(rejected(damaged.path()), WalError::Damaged { .. }));
}

#[tokio::test]
async fn loss_of_the_newest_segments_is_detected() {
    let dir = tempfile::tempdir().unwrap();
    many_segments(dir.path()).await;
    let written = written_segments(dir.path());
    let damaged = copy(dir.path());
    for prepared in &segments(damaged.path())[written..] {
        std::fs::remove_file(prepared).unwrap();
    }
    assert!(!open(damaged.path()).is_in_doubt());
    for left in 0..written {
        let damaged = copy(dir.path());
        for file in &segments(damaged.path())[left..] {
            std::fs::remove_file(file).unwrap();
        }
        let error = rejected(damaged.path());
        assert!(error.is_damage(), "{error}");
        assert_eq!(rejected(damaged.path()).to_string(), error.to_string(), "it stays so");
    }
}

#[tokio::test]
async fn a_lost_manifest_is_replaced() {
    let dir = tempfile::tempdir().unwrap();
    many_segments(dir.path()).await;
    let manifest = dir.path().join("wal.manifest");
    let harms: [fn(&Path); 3] = [
        |file| std::fs::remove_file(file).unwrap(),
        |file| std::fs::write(file, b"short").unwrap(),
        |file| [40, 4096 + 40].into_iter().for_each(|at| flip(file, at)),
    ];
    for harm in harms {
        harm(&manifest);
        let wal = open(dir.path());
        assert_eq!(entries(&wal, 1).len(), 49);
        wal.close().await.unwrap();
        let damaged = copy(dir.path());
        lose_outlines(damaged.path());
        for file in &segments(damaged.path())[4..] {
            std::fs::remove_file(file).unwrap();
        }
        assert!(rejected(damaged.path()).is_damage());
    }
}

#[tokio::test]
async fn loss_of_the_oldest_segment_is_detected_after_a_purge() {
    let dir = tempfile::tempdir().unwrap();
    let wal = open(dir.path());
    let log = wal.group(GroupId(1));
    let body = "x".repeat(1_000);
    for index in 1..30 {
        append(&log, index, &[&body]);
    }
    log.purge(LogIndex(2), Bytes::new()).unwrap();
    wal.close().await.unwrap();
    lose_outlines(dir.path());
    std::fs::remove_file(&segments(dir.path())[0]).unwrap();
    let error = rejected(dir.path());
    assert!(error.to_string().contains("is missing"), "{error}");
}

#[tokio::test]
async fn a_lost_header_is_restored_from_the_batches_that_follow_it() {
    for which in 0..4 {
        let dir = tempfile::tempdir().unwrap();
        many_segments(dir.path()).await;
        let file = segments(dir.path())[which].clone();
        flip(&file, 20);
        for _ in 0..2 {
            let wal = open(dir.path());
            assert_eq!(entries(&wal, 1).len(), 49);
            wal.close().await.unwrap();
        }
    }
    // Without another segment, recovery cannot guess the sequence number that gives the salt.
    let dir = tempfile::tempdir().unwrap();
    three_batches(dir.path()).await;
    flip(&segments(dir.path())[0], 20);
    assert!(matches!(rejected(dir.path()), WalError::Damaged { .. }));
}

/// Zeroes the segment's header and its first batch header, as consecutive lost pages would.
fn lose_the_beginning(file: &Path) {
    let mut bytes = std::fs::read(file).unwrap();
    bytes[..4096 + 24].fill(0);
    std::fs::write(file, bytes).unwrap();
}

#[tokio::test]
async fn a_segment_without_its_beginning_is_no_free_file() {
    let dir = tempfile::tempdir().unwrap();
    many_segments(dir.path()).await;
    let (count, written) = (segments(dir.path()).len(), written_segments(dir.path()));
    for which in 0..count {
        let damaged = copy(dir.path());
        let file = segments(damaged.path())[which].clone();
        lose_the_beginning(&file);
        let opened = try_open(damaged.path());
        assert!(opened.is_err() == (which < written), "segment {which} of {count}");
    }
    let dir = tempfile::tempdir().unwrap();
    three_batches(dir.path()).await;
    lose_the_beginning(&segments(dir.path())[0]);
    assert!(matches!(rejected(dir.path()), WalError::Damaged { .. }));
}
