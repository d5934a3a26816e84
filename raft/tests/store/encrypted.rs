//! Tests that encrypted checkpoints and payloads survive the same faults as plain ones.
//!
//! It repeats the crash, damage and full-disk tests with a cipher. It also checks that a wrong key
//! is not treated as damage, which would set an intact checkpoint aside.

use raft::env::encryption::Cipher;

use super::cut_short::{crash_at_each_operation, open_on};
use super::damage::{damaged, three_commits};
use super::disk::CrashDisk;
use super::*;
use crate::common::cipher::new_cipher;

const GROUP: GroupId = GroupId(1);

#[test]
fn an_encrypted_history_may_end_at_any_operation() {
    crash_at_each_operation(&new_cipher());
}

#[test]
fn encrypted_payloads_survive_a_full_disk() {
    blobs::space_is_given_back(1 << 20, &new_cipher());
}

#[test]
fn damage_is_still_told_from_a_torn_write() {
    let disk = CrashDisk::default().with_cipher(new_cipher());
    let (states, ends, path) = three_commits(&disk);
    for at in 0..ends[2] {
        let (store, _) = damaged(&disk, &path, |bytes| bytes[at] ^= 0x11);
        let is_torn = at >= ends[1];
        assert!(store.load(GROUP).unwrap().as_ref() == is_torn.then_some(&states[1]), "byte {at}");
        assert_eq!(store.damaged_checkpoints().is_empty(), is_torn, "byte {at}");
    }
}

#[test]
fn a_wrong_or_missing_key_is_not_damage() {
    let disk = CrashDisk::default().with_cipher(new_cipher());
    let (_, _, path) = three_commits(&disk);
    let before = disk.read(&path);
    for cipher in [new_cipher(), Cipher::default()] {
        let store = open_on(&disk).unwrap().with_cipher(cipher);
        assert!(store.load(GROUP).is_err());
        assert_eq!(store.damaged_checkpoints(), []);
        assert!(disk.read(&path) == before);
    }
}

#[test]
fn the_overhead_of_small_rows_causes_no_compaction() {
    let disk = CrashDisk::default().with_cipher(new_cipher());
    let store = open_on(&disk).unwrap();
    store.write(GROUP, Bytes::new(), cut_short::whole(0..90, "")).unwrap();
    let before = disk.paths();
    store.write(GROUP, Bytes::new(), Delta::default()).unwrap();
    assert_eq!(disk.paths(), before);
}
