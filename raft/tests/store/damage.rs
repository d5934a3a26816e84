//! Tests how the file store treats checkpoint files that were changed on disk.
//!
//! The tests corrupt or truncate a small file at each byte. A load must correct one flipped bit,
//! treat a damaged last write as torn, and set the file aside for other damage. A file of another
//! version, or a temporary read error, must leave everything untouched.

use std::path::PathBuf;

use super::cut_short::{delta, open_on, row, whole};
use super::disk::{CrashDisk, CrashKind};
use super::*;
use raft::env::Disk as _;

const GROUP: GroupId = GroupId(1);

/// A checkpoint of three commits in one file. Returns the states of the commits, and where each
/// ends.
pub(crate) fn three_commits(disk: &CrashDisk) -> (Vec<Checkpoint>, Vec<usize>, PathBuf) {
    let store = open_on(disk).unwrap();
    let deltas = [whole(0..4, "first "), delta(2..6, 0..1, "second "), delta(7..8, 2..3, "third ")];
    let (mut states, mut ends) = (Vec::new(), Vec::new());
    for (number, delta) in deltas.into_iter().enumerate() {
        store.write(GROUP, Bytes::from(format!("commit {number}")), delta).unwrap();
        states.push(store.load(GROUP).unwrap().unwrap());
        ends.push(disk.read(&file(disk)).len());
    }
    (states, ends, file(disk))
}

fn file(disk: &CrashDisk) -> PathBuf {
    let mut paths = disk.paths();
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "rows"));
    assert_eq!(paths.len(), 1, "{paths:?}");
    paths.remove(0)
}

/// Applies `change` to the file on a copy of the disk, and opens a store on that copy.
pub(crate) fn damaged(
    disk: &CrashDisk,
    path: &Path,
    change: impl FnOnce(&mut Vec<u8>),
) -> (FileStore, CrashDisk) {
    let disk = disk.after(CrashKind::Killed);
    let mut bytes = disk.read(path);
    change(&mut bytes);
    disk.replace(path, bytes);
    (open_on(&disk).unwrap(), disk)
}

#[test]
fn a_damaged_byte_is_noticed_wherever_it_is() {
    let disk = CrashDisk::default();
    let (states, ends, path) = three_commits(&disk);
    for at in 0..ends[2] {
        let (store, disk) = damaged(&disk, &path, |bytes| bytes[at] ^= 0x11 << (at % 4));
        let found = store.load(GROUP);
        if (8..12).contains(&at) && matches!(found, Err(CheckpointError::TooNew(_))) {
            panic!("the head's checksum covers its version");
        }
        let found = found.unwrap();
        // Damage in the last write looks like a torn write. Only the log can tell them apart.
        let expected = (at >= ends[1]).then(|| states[1].clone());
        assert_eq!(found, expected, "byte {at}");
        if found.is_none() {
            assert_eq!(store.groups().unwrap(), [], "byte {at}");
            assert_eq!(store.damaged_checkpoints().len(), 1, "byte {at}");
            let kept = disk.read(&store.damaged_checkpoints()[0].path);
            assert_eq!(kept.len(), ends[2], "byte {at}: it is kept as it is");
        }
    }
}

#[test]
fn a_flipped_bit_is_corrected_wherever_it_is() {
    let disk = CrashDisk::default();
    let (states, ends, path) = three_commits(&disk);
    for at in 0..ends[2] {
        let (store, changed) = damaged(&disk, &path, |bytes| bytes[at] ^= 1 << (at % 8));
        assert_eq!(store.load(GROUP).unwrap().as_ref(), Some(&states[2]), "byte {at}");
        assert!(changed.read(&path) == disk.read(&path), "byte {at} is written again");
    }
}

#[test]
fn no_delta_builds_on_a_file_that_was_cut_short_meanwhile() {
    let disk = CrashDisk::default();
    let (_, ends, path) = three_commits(&disk);
    let store = open_on(&disk).unwrap();
    store.load(GROUP).unwrap();
    assert_eq!(store.verify(GROUP), Ok(ends[2] as u64));
    // These push the group's index out of the cache.
    for other in 100..300 {
        store.write(GroupId(other), Bytes::new(), whole(0..1, "other ")).unwrap();
    }
    disk.replace(&path, disk.read(&path)[..ends[1]].to_vec());
    assert!(store.verify(GROUP).is_err());
    let written = store.write(GROUP, Bytes::new(), delta(3..5, 0..0, "fourth "));
    assert!(matches!(written, Err(CheckpointError::NoBase(_))), "{written:?}");
}

#[test]
fn a_file_that_is_too_short_is_never_another_state() {
    let disk = CrashDisk::default();
    let (states, ends, path) = three_commits(&disk);
    for length in 0..ends[2] {
        let (store, _) = damaged(&disk, &path, |bytes| bytes.truncate(length));
        let complete = ends.iter().filter(|end| **end <= length).count();
        let expected = complete.checked_sub(1).map(|last| states[last].clone());
        assert_eq!(store.load(GROUP).unwrap(), expected, "{length} bytes");
    }
}

#[test]
fn zeros_in_the_middle_are_noticed() {
    let disk = CrashDisk::default();
    let (_, ends, path) = three_commits(&disk);
    for start in (0..ends[1] - 64).step_by(16) {
        let (store, _) = damaged(&disk, &path, |bytes| bytes[start..start + 64].fill(0));
        assert_eq!(store.load(GROUP).unwrap(), None, "from byte {start}");
    }
}

/// Two copies of a disk get different writes. A record from one has a valid checksum at the same
/// offset in the other, so only the digest detects it.
#[test]
fn a_stale_row_is_noticed() {
    let disk = CrashDisk::default();
    let (_, ends, path) = three_commits(&disk);
    let other = disk.after(CrashKind::PowerLoss);
    for (disk, value) in [(&disk, "fourth "), (&other, "father ")] {
        let store = open_on(disk).unwrap();
        store.write(GROUP, Bytes::new(), delta(3..5, 0..0, value)).unwrap();
        store.write(GROUP, Bytes::new(), delta(5..6, 0..0, value)).unwrap();
    }
    let record = ends[2]..ends[2] + 9 + 4 + 3 + 70;
    let stale = other.read(&path)[record.clone()].to_vec();
    let (store, _) = damaged(&disk, &path, |bytes| {
        assert_ne!(bytes[record.clone()], stale);
        bytes[record].copy_from_slice(&stale);
    });
    assert_eq!(store.load(GROUP).unwrap(), None);
    assert!(
        store.damaged_checkpoints()[0].reason.contains("digest"),
        "{:?}",
        store.damaged_checkpoints()
    );
}

#[test]
fn a_file_in_the_wrong_place_is_noticed() {
    let disk = CrashDisk::default();
    let (_, _, path) = three_commits(&disk);
    let store = open_on(&disk).unwrap();
    store.write(GroupId(2), Bytes::new(), whole(0..4, "other ")).unwrap();
    let bytes = disk.read(&path);
    disk.replace(Path::new("/checkpoints/2-1.rows"), bytes);
    let store = open_on(&disk).unwrap();
    assert_eq!(store.load(GroupId(2)).unwrap(), None);
    assert!(store.load(GROUP).unwrap().is_some());
}

#[test]
fn another_version_is_rejected_and_nothing_is_touched() {
    let set_version = |version: u32| {
        move |bytes: &mut Vec<u8>| {
            bytes[8..12].copy_from_slice(&version.to_le_bytes());
            let checksum = crc32c::crc32c(&bytes[..28]);
            bytes[28..32].copy_from_slice(&checksum.to_le_bytes());
        }
    };
    let disk = CrashDisk::default();
    let (_, _, path) = three_commits(&disk);
    for (version, is_newer) in [(2, true), (0, false)] {
        let (store, disk) = damaged(&disk, &path, set_version(version));
        let before = disk.read(&path);
        let rejected = store.load(GROUP).unwrap_err();
        match &rejected {
            CheckpointError::TooNew(_) => assert!(is_newer),
            CheckpointError::TooOld(_) => assert!(!is_newer),
            other => panic!("{other}"),
        }
        let text = rejected.to_string();
        assert!(text.contains("1-1.rows") && text.contains(&format!("format {version}")), "{text}");
        // A write of a delta must not touch the file either.
        let rejected = store.write(GROUP, Bytes::new(), Delta::default());
        assert!(matches!(rejected, Err(CheckpointError::TooNew(_) | CheckpointError::TooOld(_))));
        assert_eq!(disk.read(&path), before);
        assert_eq!(store.damaged_checkpoints(), []);
    }
}

#[test]
fn a_disk_that_cannot_be_read_for_a_moment_is_no_damage() {
    let disk = CrashDisk::default();
    let (states, _, _) = three_commits(&disk);
    let store = open_on(&disk).unwrap();
    disk.fail_reads(true);
    for outcome in
        [store.load(GROUP).map(drop), store.write(GROUP, Bytes::new(), delta(0..1, 0..0, "x"))]
    {
        assert!(matches!(outcome, Err(CheckpointError::Reading(_))), "{outcome:?}");
    }
    disk.fail_reads(false);
    assert_eq!(store.load(GROUP).unwrap().as_ref(), states.last());
    store.write(GROUP, Bytes::new(), delta(0..1, 0..0, "x")).unwrap();
    assert_eq!(store.damaged_checkpoints(), []);
}

#[test]
fn a_damaged_file_stays_until_another_state_is_durable() {
    let disk = CrashDisk::default();
    let (_, _, path) = three_commits(&disk);
    let (store, disk) = damaged(&disk, &path, |bytes| bytes[40] ^= 0x11);
    assert_eq!(store.load(GROUP).unwrap(), None);
    let aside = PathBuf::from("/checkpoints/1-1.damaged");
    // A staged snapshot, a rejected delta and a restart must all keep the damaged file.
    store.stage(GROUP, whole(0..3, "staged ")).unwrap();
    assert!(matches!(
        store.write(GROUP, Bytes::new(), Delta::default()),
        Err(CheckpointError::NoBase(_))
    ));
    store.unstage(GROUP).unwrap();
    drop(store);
    let store = open_on(&disk).unwrap();
    assert_eq!(store.damaged_checkpoints().len(), 1);
    assert!(disk.paths().contains(&aside));
    store.write(GROUP, Bytes::new(), whole(0..3, "new ")).unwrap();
    assert_eq!(store.damaged_checkpoints(), []);
    assert_eq!(disk.paths(), [PathBuf::from("/checkpoints/1-2.rows")]);
}

#[test]
fn the_previous_generation_replaces_a_damaged_one() {
    let disk = CrashDisk::default();
    let (states, _, path) = three_commits(&disk);
    let old = disk.read(&path);
    let store = open_on(&disk).unwrap();
    store.write(GROUP, Bytes::from("whole"), whole(0..9, "whole ")).unwrap();
    drop(store);
    // Imitate a crash before the old generation was removed, and damage the new one.
    let newest = file(&disk);
    let mut bytes = disk.read(&newest);
    bytes[50] ^= 0x11;
    disk.replace(&newest, bytes);
    disk.open(&path, true).unwrap();
    disk.replace(&path, old);
    let store = open_on(&disk).unwrap();
    assert_eq!(store.load(GROUP).unwrap().as_ref(), states.last());
    store.confirm_loaded(GROUP).unwrap();
    assert_eq!(store.damaged_checkpoints().len(), 1, "it is newer than what counts");
    store
        .write(GROUP, Bytes::new(), Delta { puts: vec![row(3, "x")], ..Delta::default() })
        .unwrap();
    store.write(GROUP, Bytes::new(), whole(0..1, "x")).unwrap();
    assert_eq!(disk.paths(), [PathBuf::from("/checkpoints/1-3.rows")]);
}
