//! Helpers for the log's tests, shared with `raft/tests/wal_crash`.
//!
//! They open a log with tiny limits, turn its callbacks into blocking calls, and copy or corrupt
//! its files.

use std::path::{Path, PathBuf};
use std::sync::mpsc;

use bytes::Bytes;
use raft_env::Env;
use raft_types::{GroupId, LogIndex};
use raft_wal::{DurableCallback, GroupLog, Wal, WalError, WalOptions};

/// Returns options with limits so small that a short test reaches them.
pub(crate) fn small() -> WalOptions {
    WalOptions {
        segment_bytes: WalOptions::SEGMENT_BYTES_MIN,
        live_segments_budget: 3,
        group_cache_bytes: 2_000,
        node_cache_bytes: 6_000,
        ..WalOptions::default()
    }
}

pub(crate) fn try_open(dir: &Path) -> Result<Wal, WalError> {
    Wal::open(&Env::real().unwrap(), dir, small())
}

pub(crate) fn open(dir: &Path) -> Wal {
    try_open(dir).unwrap()
}

/// Returns a callback, and the channel that receives its result.
pub(crate) fn done() -> (DurableCallback, mpsc::Receiver<Result<(), WalError>>) {
    let (sender, receiver) = mpsc::channel();
    (Box::new(move |result| sender.send(result).unwrap()), receiver)
}

/// Appends and waits for the disk.
pub(crate) fn append(log: &GroupLog, first: u64, bodies: &[&str]) {
    let bodies = bodies.iter().map(|body| Bytes::copy_from_slice(body.as_bytes()));
    let (done, durable) = done();
    log.append(LogIndex(first), bodies.collect(), done).unwrap();
    durable.recv().unwrap().unwrap();
}

pub(crate) fn vote(log: &GroupLog, vote: &str) {
    let (done, durable) = done();
    log.save_vote(Bytes::copy_from_slice(vote.as_bytes()), done).unwrap();
    durable.recv().unwrap().unwrap();
}

/// All entries, as text.
pub(crate) fn entries(wal: &Wal, group: u64) -> Vec<(u64, String)> {
    let run = wal.group(GroupId(group)).read(0..u64::MAX, usize::MAX).unwrap();
    let texts = run.bodies.iter().map(|body| String::from_utf8(body.to_vec()).unwrap());
    (run.first.0..).zip(texts).collect()
}

/// The segment files.
pub(crate) fn segments(dir: &Path) -> Vec<PathBuf> {
    let mut files: Vec<PathBuf> = std::fs::read_dir(dir)
        .unwrap()
        .map(|file| file.unwrap().path())
        .filter(|path| path.extension().is_some_and(|end| end == "wal"))
        .collect();
    files.sort();
    files
}

/// A copy of the directory as it is now: what a crash would leave.
pub(crate) fn copy(dir: &Path) -> tempfile::TempDir {
    let copy = tempfile::tempdir().unwrap();
    for file in std::fs::read_dir(dir).unwrap() {
        let file = file.unwrap();
        // Skip spares, which hold no data and which another thread may rename during the copy.
        if file.path().extension().is_some_and(|end| end == "new" || end == "spare") {
            continue;
        }
        std::fs::copy(file.path(), copy.path().join(file.file_name())).unwrap();
    }
    copy
}

/// Returns the offset after the file's last non-zero byte.
pub(crate) fn end_of_data(path: &Path) -> usize {
    let bytes = std::fs::read(path).unwrap();
    bytes.iter().rposition(|byte| *byte != 0).unwrap() + 1
}

pub(crate) fn flip(path: &Path, offset: usize) {
    let mut bytes = std::fs::read(path).unwrap();
    bytes[offset] ^= 0x55;
    std::fs::write(path, bytes).unwrap();
}
