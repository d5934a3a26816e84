//! Tests that a full disk fails only the checkpoint write that meets it.
//!
//! The history of `cut_short.rs` runs with the disk filling up at each write in turn. The old
//! checkpoint must stay, and unfinished files must be removed. Once there is space again, the same
//! store must complete the history.

use super::cut_short::{HISTORY, open_on, run_history, states};
use super::disk::CrashDisk;
use super::*;

fn is_full<T: std::fmt::Debug>(result: &Result<T, CheckpointError>) -> bool {
    matches!(result, Err(CheckpointError::Full(_)))
}

#[test]
fn a_history_may_meet_a_full_disk_at_any_write() {
    let states = states();
    for room in 0.. {
        let disk = CrashDisk::default();
        let store = open_on(&disk).unwrap();
        disk.set_room(Some(room));
        let Some(step) = run_history(&store, 0) else {
            assert!(room > 20, "only {room} writes");
            assert!(all(&store) == *states.last().unwrap());
            return;
        };
        // The disk stays full.
        let again = HISTORY[step](&store);
        assert!(is_full(&again), "room for {room}: {again:?}");
        let found = all(&store);
        assert!(found == states[step], "room for {room}, step {step}: {found:?}");
        let there = found.iter().filter(|(_, checkpoint)| checkpoint.is_some());
        assert_eq!(there.count(), disk.paths().len(), "room for {room}: {:?}", disk.paths());

        disk.set_room(None);
        assert_eq!(run_history(&store, step), None, "room for {room}");
        assert!(all(&store) == *states.last().unwrap(), "room for {room}");
        assert!(all(&open_on(&disk).unwrap()) == *states.last().unwrap(), "room for {room}");
    }
}

#[test]
fn a_row_that_is_too_long_fails_only_its_own_write() {
    let store = open_on(&CrashDisk::default()).unwrap();
    let write = |clear, bytes: usize| {
        let row = StateRow::from((Bytes::from_static(b"key"), Bytes::from(vec![0; bytes])));
        let delta = Delta { clear, puts: vec![row], ..Delta::default() };
        store.write(GroupId(1), Bytes::new(), delta)
    };
    write(true, 1).unwrap();
    for clear in [false, true] {
        assert!(is_full(&write(clear, 64 << 20)));
    }
    write(false, 2).unwrap();
    assert_eq!(store.load(GroupId(1)).unwrap().unwrap().rows[0].1.len(), 2);
}
