//! Tests of the checkpoint store, and the helpers that its test modules share.
//!
//! The tests here run seeded random deltas against the file store and the in-memory store, which
//! must agree. One test kills a real process, to show that acknowledged checkpoints survive.

use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::Arc;

use bytes::Bytes;
use raft::env::Env;
use raft::machine::{Delta, Machine, MachineKind, RowValue, StateRow};
use raft::store::{
    BlobOptions, BlobStore, Checkpoint, CheckpointError, CheckpointStore, Checkpointer, FileStore,
    FileStoreOptions, MemoryStore,
};
use raft::types::GroupId;

mod backlog;
mod blobs;
mod churn;
use crate::common::cipher;
mod cut_short;
mod damage;
mod disk;
mod encrypted;
mod full;
mod memory;
mod rounds;
mod segments;
mod series;
mod threads;
mod versions;
mod video;

const GROUPS: u64 = 5;

fn open(path: &Path) -> FileStore {
    let env = Env::real().unwrap();
    FileStore::open(env.disk, env.random, path, FileStoreOptions::default()).unwrap()
}

/// Limits so small that most writes must read their file again, and many compact it.
const SMALL: FileStoreOptions =
    FileStoreOptions { compact_bytes_min: 2_000, cached_rows_max: 100, cached_groups_max: 2 };

fn open_small(path: &Path) -> FileStore {
    let env = Env::real().unwrap();
    FileStore::open(env.disk, env.random, path, SMALL).unwrap()
}

/// Returns a pseudo-random write to one group. The same `number` always gives the same write.
fn step(number: u64) -> (GroupId, Bytes, Delta) {
    let mut random = crate::common::random::SplitMix64(number);
    let mut below = |bound: u64| random.below(bound);
    let group = GroupId(below(GROUPS));
    // Early writes are whole states, so that the groups have a base. Later ones seldom are.
    let mut delta = Delta { clear: number < 4 * GROUPS || below(20) == 0, ..Delta::default() };
    // Some deltas are large enough to fill the write buffer several times.
    let rows = if below(5) == 0 { 400 } else { below(12) };
    for _ in 0..rows {
        let key = Bytes::from(format!("{:03}", below(if rows > 12 { 999 } else { 60 })));
        let bytes = if below(40) == 0 { 400_000 } else { 300 };
        let value = vec![below(256) as u8; below(bytes) as usize];
        if delta.puts.iter().any(|row| row.key == key) || delta.deletes.contains(&key) {
            continue;
        }
        if below(3) == 0 {
            delta.deletes.push(key);
        } else {
            let value = RowValue::Encoded(value.into());
            delta.puts.push(StateRow { key, value });
        }
    }
    (group, Bytes::from(format!("applied {number}")), delta)
}

fn apply(store: &dyn CheckpointStore, number: u64) -> Result<(), CheckpointError> {
    let (group, header, delta) = step(number);
    store.write(group, header, delta)
}

/// Stages a pseudo-random part of a snapshot, and sometimes commits or drops the snapshot.
fn stage(store: &dyn CheckpointStore, number: u64) -> Result<Vec<(Bytes, Bytes)>, CheckpointError> {
    let (group, header, mut part) = step(number + 1_000_000);
    part.clear = number % 4 == 1;
    store.stage(group, part)?;
    let staged = store.staged(group)?;
    match number % 10 {
        2 | 6 => store.commit(group, header)?,
        9 => store.unstage(group)?,
        _ => {}
    }
    Ok(staged)
}

fn all(store: &dyn CheckpointStore) -> Vec<(GroupId, Option<Checkpoint>)> {
    (0..GROUPS).map(|group| (GroupId(group), store.load(GroupId(group)).unwrap())).collect()
}

#[test]
fn both_stores_hold_the_same_after_any_sequence() {
    for seed in [0, 10_000, 20_000, 30_000] {
        let open = |path: &Path| match seed {
            0 | 20_000 => open(path),
            _ => open_small(path),
        };
        let dir = tempfile::tempdir().unwrap();
        let (mut files, memory) = (open(dir.path()), MemoryStore::default());
        for number in 0..150 {
            let number = if number < 20 { number } else { seed + number };
            let results = (apply(&files, number), apply(&memory, number));
            assert_eq!(format!("{:?}", results.0), format!("{:?}", results.1));
            let results = (stage(&files, number), stage(&memory, number));
            assert_eq!(format!("{:?}", results.0), format!("{:?}", results.1));
            if number % 37 == 0 {
                let group = GroupId(number % GROUPS);
                files.forget(group).unwrap();
                memory.forget(group).unwrap();
            }
            if number % 50 == 49 {
                drop(files);
                files = open(dir.path());
                // Staged snapshots do not survive a restart.
                (0..GROUPS).for_each(|group| memory.unstage(GroupId(group)).unwrap());
            }
            assert_eq!(files.groups().unwrap(), memory.groups().unwrap());
        }
        assert!(all(&files) == all(&memory), "seed {seed}");
    }
}

#[test]
fn a_delta_needs_a_base() {
    let dir = tempfile::tempdir().unwrap();
    for store in [&open(dir.path()) as &dyn CheckpointStore, &MemoryStore::default()] {
        let rejected = store.write(GroupId(1), Bytes::new(), Delta::default());
        assert!(matches!(rejected, Err(CheckpointError::NoBase(GroupId(1)))));
        let whole = Delta { clear: true, ..Delta::default() };
        store.write(GroupId(1), Bytes::from("header"), whole).unwrap();
        let checkpoint = store.load(GroupId(1)).unwrap().unwrap();
        assert_eq!(checkpoint.header, "header");
        assert_eq!(checkpoint.rows, []);
    }
}

#[tokio::test]
async fn the_checkpointer_serves_many_callers_in_order() {
    let env = Env::real().unwrap();
    let dir = tempfile::tempdir().unwrap();
    let rows = Arc::new(MemoryStore::default());
    let store = BlobStore::open(rows, env.disk.clone(), dir.path(), BlobOptions::default());
    let checkpoints = Checkpointer::start(&env, store.unwrap());
    let write = async |group: u64| {
        for round in 0..20 {
            let delta = match round {
                0 => Delta::whole(Machine::new(MachineKind::Queue).rows()),
                _ => Delta::default(),
            };
            let header = Bytes::from(format!("{round}"));
            let group = GroupId(group);
            let (written, loaded) = tokio::join!(
                biased;
                checkpoints.write(group, header.clone(), delta),
                checkpoints.load(group, MachineKind::Queue),
            );
            written.unwrap();
            assert_eq!(loaded.unwrap().unwrap().0, header);
        }
    };
    futures::future::join_all((0..40).map(write)).await;
    assert_eq!(checkpoints.groups().await.unwrap().len(), 40);
    checkpoints.forget(GroupId(7)).await.unwrap();
    let loaded = checkpoints.load(GroupId(7), MachineKind::Queue).await;
    assert!(loaded.unwrap().is_none());
}

const CHILD_DIRECTORY: &str = "MILLRACE_TEST_STORE_CHILD";
const CHILD_START: &str = "MILLRACE_TEST_STORE_START";

/// The test binary starts itself. The child writes checkpoints forever, and prints each
/// acknowledged one. The parent kills it, and compares the files with a model.
#[test]
fn acknowledged_checkpoints_survive_sigkill() {
    if let Ok(directory) = std::env::var(CHILD_DIRECTORY) {
        // With small limits many writes create a file, so many kills interrupt that.
        let store = open_small(Path::new(&directory));
        let start = std::env::var(CHILD_START).unwrap().parse().unwrap();
        for number in start.. {
            apply(&store, number).unwrap();
            println!("acknowledged {number}");
            std::io::stdout().flush().unwrap();
        }
    }

    let dir = tempfile::tempdir().unwrap();
    let memory = MemoryStore::default();
    let mut next = 0;
    for kills in 1..=6 {
        let mut child = Command::new(std::env::current_exe().unwrap())
            .args(["--exact", "store::acknowledged_checkpoints_survive_sigkill"])
            .arg("--nocapture")
            .env(CHILD_DIRECTORY, dir.path())
            .env(CHILD_START, next.to_string())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let first = next;
        let lines = BufReader::new(child.stdout.take().unwrap()).lines();
        for line in lines.map_while(Result::ok) {
            if let Some((_, number)) = line.split_once("acknowledged ") {
                let number: u64 = number.parse().unwrap();
                assert_eq!(number, next);
                apply(&memory, number).unwrap();
                next += 1;
                if next == first + 20 + kills {
                    child.kill().unwrap();
                }
            }
        }
        child.wait().unwrap();

        let found = all(&open(dir.path()));
        if found != all(&memory) {
            // The interrupted write may have survived, but only as a whole.
            apply(&memory, next).unwrap();
            next += 1;
            assert!(found == all(&memory), "after {kills} kills, {next} steps");
        }
    }
    assert!(next > 100);
}
