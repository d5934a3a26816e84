//! Tests *rounds*: checkpoint writes of several groups that share their syncs.
//!
//! A crash at any disk operation must leave each group with its old or its new checkpoint, and with
//! the new one if it was acknowledged. A count of the operations shows that the sharing works.

use super::cut_short::{CRASH_KINDS, delta, open_on, whole};
use super::disk::CrashDisk;
use super::*;

/// Writes the state before the round. The last two groups have no checkpoint.
fn prepare(store: &dyn CheckpointStore) {
    for group in 0..3 {
        let first = whole(0..20, "first ");
        store.write(GroupId(group), Bytes::from("one"), first).unwrap();
    }
}

/// Writes one round, and returns the groups whose writes were acknowledged.
fn round(store: &dyn CheckpointStore) -> Vec<GroupId> {
    let deltas = [
        delta(0..3, 5..8, "second "),
        // This delta leaves more dead bytes than live ones, which causes a compaction.
        delta(0..1, 1..20, "second "),
        whole(30..40, "second "),
        whole(0..5, "new "),
        whole(0..9, "new "),
    ];
    let writes = (0..).map(GroupId).zip(deltas);
    let begin = |(group, delta)| store.begin_write(group, "two".into(), delta).ok().map(|()| group);
    let mut begun: Vec<GroupId> = writes.filter_map(begin).collect();
    let failed = store.make_durable();
    begun.retain(|group| !failed.contains_key(group));
    begun
}

#[test]
fn a_round_may_end_at_any_operation() {
    let memory = MemoryStore::default();
    prepare(&memory);
    let before = all(&memory);
    round(&memory);
    let after = all(&memory);
    for operation in 0.. {
        let disk = CrashDisk::default();
        let store = open_on(&disk).unwrap();
        prepare(&store);
        disk.crash_at(operation);
        let acknowledged = round(&store);
        for end in CRASH_KINDS {
            let store = open_on(&disk.after(end)).unwrap();
            for (at, found) in all(&store).iter().enumerate() {
                let may_be_old = !acknowledged.contains(&found.0);
                let is_right = *found == after[at] || may_be_old && *found == before[at];
                assert!(is_right, "operation {operation}, {end:?}: {found:?}");
            }
            assert_eq!(store.damaged_checkpoints(), []);
        }
        if acknowledged.len() == after.len() {
            assert!(operation > 15, "only {operation} operations");
            return;
        }
    }
}

#[test]
fn new_checkpoints_of_a_round_share_the_sync_of_their_directory() {
    let operations = |together: bool| {
        let disk = CrashDisk::default();
        let store = open_on(&disk).unwrap();
        let before = disk.operations();
        for group in (0..16).map(GroupId) {
            store.begin_write(group, Bytes::new(), whole(0..3, "new ")).unwrap();
            if !together {
                assert!(store.make_durable().is_empty());
            }
        }
        assert!(store.make_durable().is_empty());
        disk.operations() - before
    };
    assert_eq!(operations(false) - operations(true), 15);
}
