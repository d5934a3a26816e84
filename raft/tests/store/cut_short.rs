//! Tests that a checkpoint write is atomic, wherever a crash interrupts it.
//!
//! A fixed history of writes runs once for each disk operation, and ends there by a kill or a power
//! loss. The reopened store must hold the state before or after the interrupted write. The rest of
//! the history must then succeed on those files.

use raft::env::encryption::Cipher;

use super::disk::{CrashDisk, CrashKind};
use super::*;

const DIRECTORY: &str = "/checkpoints";
pub(crate) const CRASH_KINDS: [CrashKind; 8] = [
    CrashKind::Killed,
    CrashKind::PowerLoss,
    CrashKind::Torn(1),
    CrashKind::Torn(2),
    CrashKind::Torn(3),
    CrashKind::Torn(4),
    CrashKind::Torn(5),
    CrashKind::Torn(6),
];

pub(crate) fn open_on(disk: &CrashDisk) -> Result<FileStore, CheckpointError> {
    let random = Env::real().unwrap().random;
    FileStore::open(Arc::new(disk.clone()), random, Path::new(DIRECTORY), SMALL)
        .map(|store| store.with_cipher(disk.cipher()))
}

pub(crate) fn row(number: u32, value: &str) -> StateRow {
    StateRow {
        key: Bytes::from(format!("{number:03}")),
        value: RowValue::Encoded(Bytes::from(value.repeat(10))),
    }
}

pub(crate) fn delta(
    puts: std::ops::Range<u32>,
    deletes: std::ops::Range<u32>,
    value: &str,
) -> Delta {
    Delta {
        clear: false,
        puts: puts.map(|n| row(n, value)).collect(),
        deletes: deletes.map(|n| row(n, "").key).collect(),
    }
}

pub(crate) fn whole(rows: std::ops::Range<u32>, value: &str) -> Delta {
    Delta { clear: true, ..delta(rows, 0..0, value) }
}

type HistoryStep = fn(&dyn CheckpointStore) -> Result<(), CheckpointError>;

fn write(
    store: &dyn CheckpointStore,
    group: u64,
    header: &'static str,
    delta: Delta,
) -> Result<(), CheckpointError> {
    store.write(GroupId(group), Bytes::from(header), delta)
}

/// The steps of the history, each of which changes one group. A staged snapshot does not survive a
/// crash, so its staging and commit are one step.
pub(crate) const HISTORY: &[HistoryStep] = &[
    |store| write(store, 0, "one", whole(0..10, "first ")),
    |store| write(store, 1, "one", whole(0..10, "first ")),
    |store| write(store, 1, "two", delta(0..5, 5..8, "second ")),
    |store| write(store, 2, "one", whole(0..3, "first ")),
    |store| write(store, 1, "three", Delta::default()),
    // Only two files stay open, so this write must first read its file again.
    |store| write(store, 0, "two", delta(20..30, 0..10, "second ")),
    |store| write(store, 1, "four", whole(50..60, "third ")),
    |store| {
        store.stage(GroupId(1), whole(0..10, "staged "))?;
        store.stage(GroupId(1), delta(10..20, 0..5, "staged "))?;
        store.commit(GroupId(1), Bytes::from("five"))
    },
    // These writes leave more dead bytes than live ones, which causes a compaction.
    |store| write(store, 1, "six", delta(5..20, 0..0, "fourth ")),
    |store| write(store, 1, "seven", delta(5..20, 0..0, "fifth ")),
    |store| write(store, 1, "eight", delta(5..6, 6..20, "sixth ")),
    |store| store.forget(GroupId(0)),
    |store| write(store, 0, "again", whole(0..4, "seventh ")),
    |store| write(store, 0, "more", delta(4..5, 1..2, "eighth ")),
];

/// Returns the expected state before the first step, and after each step.
pub(crate) fn states() -> Vec<Vec<(GroupId, Option<Checkpoint>)>> {
    let memory = MemoryStore::default();
    let mut states = vec![all(&memory)];
    for step in HISTORY {
        step(&memory).unwrap();
        states.push(all(&memory));
    }
    states
}

/// Plays the history from a step on. Returns the step that failed, if one did.
pub(crate) fn run_history(store: &dyn CheckpointStore, from: usize) -> Option<usize> {
    (from..HISTORY.len()).find(|step| HISTORY[*step](store).is_err())
}

/// Asserts that the store has the state before or after `step`. Returns that state's index.
fn check(
    store: &FileStore,
    disk: &CrashDisk,
    states: &[Vec<(GroupId, Option<Checkpoint>)>],
    step: usize,
    what: &str,
) -> usize {
    let found = all(store);
    let next = (step + 1).min(states.len() - 1);
    let at = if found == states[next] { next } else { step };
    assert!(found == states[at], "{what}: {found:?}");
    assert_eq!(store.damaged_checkpoints(), [], "{what}");
    // Once its checkpoint is confirmed, each group has only one file.
    let groups = store.groups().unwrap();
    groups.iter().for_each(|group| store.confirm_loaded(*group).unwrap());
    let there = found.iter().filter(|(_, checkpoint)| checkpoint.is_some()).count();
    assert_eq!((groups.len(), disk.paths().len()), (there, there), "{what}: {:?}", disk.paths());
    at
}

#[test]
fn a_write_is_atomic_at_any_crash() {
    crash_at_each_operation(&Cipher::default());
}

pub(crate) fn crash_at_each_operation(cipher: &Cipher) {
    let states = states();
    for operation in 0.. {
        let disk = CrashDisk::default().with_cipher(cipher.clone());
        disk.crash_at(operation);
        let failed = open_on(&disk).map_or(Some(0), |store| run_history(&store, 0));
        let Some(failed) = failed else {
            assert!(operation > 60, "only {operation} operations");
            assert_eq!(operation, disk.operations());
            return;
        };
        for end in CRASH_KINDS {
            let what = format!("operation {operation}, step {failed}, {end:?}");
            let disk = disk.after(end);
            let store = open_on(&disk).unwrap();
            let at = check(&store, &disk, &states, failed, &what);
            // Continue the history on the files that the crash has left.
            assert_eq!(run_history(&store, at), None, "{what}");
            assert!(all(&store) == *states.last().unwrap(), "{what}");
            drop(store);
            let disk = disk.after(CrashKind::PowerLoss);
            assert!(all(&open_on(&disk).unwrap()) == *states.last().unwrap(), "{what}");
        }
    }
}

#[test]
fn repeated_crashes_lose_nothing() {
    let states = states();
    for operation in (0..80).step_by(3) {
        for (number, end) in CRASH_KINDS.into_iter().enumerate() {
            let disk = CrashDisk::default();
            disk.crash_at(operation);
            let failed = open_on(&disk).map_or(Some(0), |store| run_history(&store, 0));
            let mut step = failed.unwrap_or(HISTORY.len());
            let mut disk = disk.after(end);
            for again in 0..20 {
                let what = format!("operation {operation}, {end:?}, again {again}");
                disk.crash_at(again + number as u64);
                if let Ok(store) = open_on(&disk) {
                    // All earlier steps are durable. The reopened store shows whether this one is.
                    let found = all(&store);
                    let next = (step + 1).min(states.len() - 1);
                    step = if found == states[next] { next } else { step };
                    assert!(found == states[step], "{what}");
                    step = run_history(&store, step).unwrap_or(HISTORY.len());
                }
                disk = disk.after(CRASH_KINDS[(number + again as usize) % CRASH_KINDS.len()]);
            }
            let store = open_on(&disk).unwrap();
            check(&store, &disk, &states, step, "at last");
        }
    }
}

#[test]
fn a_failed_write_or_sync_is_never_followed_by_another() {
    let disk = CrashDisk::default();
    let store = open_on(&disk).unwrap();
    assert_eq!(run_history(&store, 0), None);
    disk.crash_at(0);
    let failed = write(&store, 1, "fails", delta(0..1, 0..0, "x"));
    assert!(matches!(failed, Err(CheckpointError::Failed(_))), "{failed:?}");
    let operations = disk.operations();
    for group in 0..3 {
        let failed = write(&store, group, "fails", whole(0..1, "x"));
        assert!(matches!(failed, Err(CheckpointError::Failed(_))), "{failed:?}");
    }
    assert_eq!(disk.operations(), operations);
}
