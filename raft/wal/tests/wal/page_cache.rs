//! Tests that the writer drops durable data from the page cache, to leave the cache to readers.
//!
//! The test disk records the dropped ranges. The test also reads every entry back, because the
//! writer pads its batches to whole blocks and must not overwrite a neighbour.

use std::sync::Arc;

use raft_env::Env;
use raft_types::GroupId;
use raft_wal::{Wal, WalOptions};

use crate::disk::TestDisk;
use crate::support::{append, entries};

const MIB: u64 = 1 << 20;

#[test]
fn whole_stretches_behind_the_writer_leave_the_cache_and_no_entry_changes() {
    let (dir, disk) = (tempfile::tempdir().unwrap(), TestDisk::default());
    let mut env = Env::real().unwrap();
    env.disk = Arc::new(disk.clone());
    let options = WalOptions { segment_bytes: 4 * MIB, ..WalOptions::default() };
    // Small batches follow each other within a block, between large ones.
    let bodies: Vec<String> = (0..150).map(|n| "y".repeat([7, 333, 100_001][n % 3])).collect();
    let wal = Wal::open(&env, dir.path(), options.clone()).unwrap();
    for (index, body) in (1..).zip(&bodies) {
        append(&wal.group(GroupId(1)), index, &[body]);
    }
    assert_eq!(disk.faults.lock().uncached, [0..MIB, MIB..2 * MIB, 2 * MIB..3 * MIB]);

    let left = disk.crash(dir.path());
    let wal = Wal::open(&env, left.path(), options).unwrap();
    assert!(entries(&wal, 1).iter().map(|(_, body)| body).eq(&bodies));
}
