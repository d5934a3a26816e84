//! Tests that the writer fills files with zeros only where that makes syncs cheaper.
//!
//! Small batches in new files overwrite zeros, so each byte is written about twice. Large batches
//! and recycled files need none. The tests measure this write amplification on the test disk.

use std::sync::Arc;

use bytes::Bytes;
use raft_env::Env;
use raft_types::{GroupId, LogIndex};
use raft_wal::{Wal, WalOptions};

use crate::disk::TestDisk;
use crate::support::{append, entries};

const SEGMENT_BYTES: usize = 1 << 20;

/// Bytes written for each byte of entries, while ten segments are filled.
fn amplification(body_bytes: usize, purges: bool) -> f64 {
    let (dir, disk) = (tempfile::tempdir().unwrap(), TestDisk::default());
    let mut env = Env::real().unwrap();
    env.disk = Arc::new(disk.clone());
    let options = WalOptions {
        segment_bytes: SEGMENT_BYTES as u64,
        group_cache_bytes: 0,
        ..WalOptions::default()
    };
    let wal = Wal::open(&env, dir.path(), options).unwrap();
    let (log, body) = (wal.group(GroupId(1)), "y".repeat(body_bytes));
    let count = 10 * SEGMENT_BYTES / body_bytes;
    for index in 1..=count as u64 {
        append(&log, index, &[&body]);
        if purges {
            log.purge(LogIndex(index), Bytes::new()).unwrap();
        }
    }
    let intact = entries(&wal, 1).iter().filter(|(_, read)| *read == body).count();
    assert_eq!(intact, if purges { 0 } else { count });
    let written = disk.faults.lock().written_bytes;
    written as f64 / (count * body_bytes) as f64
}

#[test]
fn small_batches_in_new_files_overwrite_zeros() {
    let written = amplification(20_000, false);
    assert!((1.8..2.1).contains(&written), "{written}");
}

#[test]
fn large_batches_get_no_zeros() {
    let written = amplification(100_000, false);
    assert!(written < 1.1, "{written}");
}

#[test]
fn recycled_files_get_no_zeros() {
    let written = amplification(20_000, true);
    assert!(written < 1.6, "{written}");
}
