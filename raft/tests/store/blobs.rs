//! Tests the payload files that hold a queue's message bodies.
//!
//! Damage must cause an error, never a wrong message, and files must stay while a checkpoint may
//! need them. The tests write a small backlog, then flip bits, remove files or fill the disk.

use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use bytes::Bytes;
use prost::Message as _;
use raft::command::CommandBatch;
use raft::command::queue::{
    QueueAnswer, QueueCommand, QueueOp, QueueReply, ReceiveMessages, SendEntry, SendMessages,
};
use raft::env::Disk;
use raft::env::encryption::Cipher;
use raft::env::real::StdDisk;
use raft::machine::{
    BitSet, Delta, Machine, MachineKind, MachineReply, PayloadChunk, PendingReply,
};
use raft::store::{BlobOptions, BlobStore, CheckpointError, CheckpointStore, MemoryStore};
use raft::types::GroupId;

use super::cut_short::open_on;
use super::disk::CrashDisk;

const GROUP: GroupId = GroupId(7);
const MESSAGES: usize = 40;
const OPTIONS: BlobOptions =
    BlobOptions { bytes_min: 1, chunk_span: 8, file_bytes: 1_000, front: 0 };

fn apply(machine: &mut Machine, op: QueueOp) -> MachineReply {
    let command = QueueCommand { invocation: Bytes::new(), op: Some(op) };
    let batch =
        CommandBatch { now_ms: 1_000, seed: 1, commands: vec![command.encode_to_vec().into()] };
    machine.apply(&batch).remove(0)
}

fn receive(machine: &mut Machine) -> MachineReply {
    let receive = ReceiveMessages { max: 10, visibility_ms: 60_000, ..ReceiveMessages::default() };
    apply(machine, QueueOp::Receive(receive))
}

/// A queue whose payloads are all in files, and its checkpoint.
fn backlog(directory: &Path, rows: &Arc<MemoryStore>) -> (Machine, BlobStore) {
    let store = BlobStore::open(rows.clone(), Arc::new(StdDisk), directory, OPTIONS).unwrap();
    let mut machine = Machine::new(MachineKind::Queue);
    let entries = (0..MESSAGES).map(|number| SendEntry {
        body: format!("message {number}").into(),
        ..SendEntry::default()
    });
    let entries = entries.collect();
    apply(&mut machine, QueueOp::Send(SendMessages { entries }));
    let mut delta = machine.take_delta();
    delta.clear = true;
    let stored = store.write(GROUP, Bytes::from_static(b"header"), delta).unwrap();
    assert_eq!(stored.len(), MESSAGES);
    machine.evict_payloads(stored, OPTIONS.front);
    (machine, store)
}

fn files(directory: &Path) -> Vec<PathBuf> {
    StdDisk.list(&directory.join("7")).unwrap()
}

fn flip(file: &Path, at: usize) {
    let mut bytes = std::fs::read(file).unwrap();
    bytes[at] ^= 1;
    std::fs::write(file, bytes).unwrap();
}

#[test]
fn a_reply_is_completed_from_files() {
    let dir = tempfile::tempdir().unwrap();
    let (mut machine, _store) = backlog(dir.path(), &Arc::default());
    let MachineReply::Pending(pending) = receive(&mut machine) else {
        panic!("the payloads are in memory")
    };
    assert_eq!(bodies(&*pending), expected(0..10));
    // The next messages also come from their files.
    let MachineReply::Pending(pending) = receive(&mut machine) else {
        panic!("the payloads are in memory")
    };
    assert_eq!(bodies(&*pending), expected(10..20));
}

fn bodies(pending: &dyn PendingReply) -> Vec<Bytes> {
    let reply: QueueReply = pending.read().unwrap().into_message().unwrap();
    let Some(QueueAnswer::Received(received)) = reply.answer else { panic!("no messages") };
    received.messages.into_iter().map(|message| message.body).collect()
}

fn expected(numbers: Range<usize>) -> Vec<Bytes> {
    numbers.map(|number| format!("message {number}").into()).collect()
}

#[test]
fn a_damaged_payload_fails_its_read() {
    let dir = tempfile::tempdir().unwrap();
    let (mut machine, _store) = backlog(dir.path(), &Arc::default());
    // Damage the first payload, which follows the file's header and the payload's checksum.
    flip(&files(dir.path())[0], 16 + 4 + 40);
    let MachineReply::Pending(pending) = receive(&mut machine) else {
        panic!("the payloads are in memory")
    };
    let error = pending.read().unwrap_err();
    assert_eq!(error.kind(), std::io::ErrorKind::InvalidData, "{error}");
}

#[test]
fn no_flipped_bit_keeps_a_checkpoint_from_loading() {
    let dir = tempfile::tempdir().unwrap();
    let (_, store) = backlog(dir.path(), &Arc::default());
    let file = &files(dir.path())[1];
    for at in 0..std::fs::read(file).unwrap().len() {
        flip(file, at);
        let loaded = store.load_machine(GROUP, MachineKind::Queue).unwrap();
        assert!(loaded.is_some(), "byte {at}");
        flip(file, at);
    }
}

#[test]
fn a_whole_checkpoint_that_meets_damage_leaves_the_old_one() {
    let dir = tempfile::tempdir().unwrap();
    let (machine, store) = backlog(dir.path(), &Arc::default());
    let before = files(dir.path());
    let write = || store.write(GROUP, Bytes::new(), Delta::whole(machine.rows()));
    flip(&before[1], 16);
    for _attempt in 0..2 {
        assert!(matches!(write(), Err(CheckpointError::Unrepaired(_))));
        assert_eq!(files(dir.path()), before);
    }
    flip(&before[1], 16);
    write().unwrap();
}

#[test]
fn a_checkpoint_whose_payloads_cannot_be_found_stays_with_all_its_files() {
    let damages: [fn(&Path); 3] = [
        // This destroys both copies of each list.
        |file| (16..std::fs::read(file).unwrap().len()).for_each(|at| flip(file, at)),
        |file| std::fs::remove_file(file).unwrap(),
        |file| std::fs::write(file, b"MRPAYLOD").unwrap(),
    ];
    for damage in damages {
        let dir = tempfile::tempdir().unwrap();
        let rows = Arc::default();
        let (_, store) = backlog(dir.path(), &rows);
        let all = files(dir.path());
        assert!(all.len() > 2, "{all:?}");
        damage(&all[1]);
        let left = files(dir.path());
        assert!(matches!(store.load(GROUP), Err(CheckpointError::Incomplete(_))));
        drop(store);
        let store = BlobStore::open(rows, Arc::new(StdDisk), dir.path(), OPTIONS).unwrap();
        store.remove_leftovers(|_| false).unwrap();
        assert_eq!(store.groups().unwrap(), [GROUP]);
        assert_eq!(files(dir.path()), left, "nothing goes before there is another state");
        // Replace the checkpoint with a whole state, as a peer's snapshot would.
        let mut machine = Machine::new(MachineKind::Queue);
        machine.take_delta();
        store.write(GROUP, Bytes::new(), Delta::whole(machine.rows())).unwrap();
        assert_eq!(store.damaged_checkpoints(), []);
        assert_eq!(files(dir.path()), [] as [PathBuf; 0]);
    }
}

#[test]
fn unreferenced_files_are_removed_at_startup_or_load() {
    let dir = tempfile::tempdir().unwrap();
    let rows: Arc<MemoryStore> = Arc::default();
    let (machine, store) = backlog(dir.path(), &rows);
    let all = files(dir.path());
    // Leave files as a crash would before the rows that refer to them are written.
    for stray in [dir.path().join("7/99"), dir.path().join("8/1"), dir.path().join("9/1")] {
        std::fs::create_dir_all(stray.parent().unwrap()).unwrap();
        std::fs::write(&stray, b"half a payload").unwrap();
    }
    drop(store);
    let store = BlobStore::open(rows, Arc::new(StdDisk), dir.path(), OPTIONS).unwrap();
    store.remove_leftovers(|group| group.0 == 9).unwrap();
    assert!(!dir.path().join("8/1").exists());
    assert!(dir.path().join("9/1").exists(), "its checkpoint is only absent");
    let (header, again) = store.load_machine(GROUP, MachineKind::Queue).unwrap().unwrap();
    assert_eq!(files(dir.path()), all);
    assert_eq!(header, "header");
    assert_eq!(again.digest(), machine.digest());
}

#[test]
fn without_its_first_delta_there_is_nothing_to_build_on() {
    let dir = tempfile::tempdir().unwrap();
    let store =
        BlobStore::open(Arc::new(MemoryStore::default()), Arc::new(StdDisk), dir.path(), OPTIONS)
            .unwrap();
    let mut machine = Machine::new(MachineKind::Queue);
    let delta = machine.take_delta();
    assert!(store.write(GROUP, Bytes::new(), delta).is_err());
}

#[test]
fn a_list_that_names_less_than_a_payload_is_rejected() {
    let dir = tempfile::tempdir().unwrap();
    let (machine, _store) = backlog(dir.path(), &Arc::default());
    let meta = machine.rows().into_iter().filter(|row| row.key[0] == 1);
    let meta: Vec<_> = meta.map(|row| (row.key.clone(), row.value.encode())).collect();
    let load = |length: u32| {
        let mut list = Vec::new();
        for number in [1_u64, 1_000] {
            list.extend(number.to_le_bytes());
        }
        list.extend(16_u32.to_le_bytes());
        list.extend(length.to_le_bytes());
        list.extend(0_u16.to_le_bytes());
        let mut live = BitSet::default();
        live.set(0, true);
        let chunk = PayloadChunk {
            file: StdDisk.open(&dir.path().join("file"), true).unwrap(),
            list: list.into(),
            run: None,
            summary: None,
            first: 1,
            live,
            histories: Default::default(),
        };
        Machine::load_with(MachineKind::Queue, meta.clone(), vec![chunk])
    };
    assert!(load(40).is_ok());
    for length in [0, 3, 39] {
        assert!(load(length).is_err(), "a payload of {length} bytes");
    }
}

/// If the payloads fit on the disk but their rows do not, nothing refers to the payloads.
#[test]
fn a_write_on_a_full_disk_frees_its_payloads() {
    // Test both with new files, and with an append to the previous write's file.
    space_is_given_back(OPTIONS.file_bytes, &Cipher::default());
    space_is_given_back(1 << 20, &Cipher::default());
}

pub(crate) fn space_is_given_back(file_bytes: u64, cipher: &Cipher) {
    let mut written = 0;
    for room in 0.. {
        let disk = CrashDisk::default().with_cipher(cipher.clone());
        let rows: Arc<dyn CheckpointStore> = Arc::new(open_on(&disk).unwrap());
        let options = BlobOptions { file_bytes, ..OPTIONS };
        let store =
            BlobStore::open(rows, Arc::new(disk.clone()), Path::new("/payloads"), options).unwrap();
        let store = store.with_cipher(disk.cipher());
        let mut machine = Machine::new(MachineKind::Queue);
        let mut unwritten = Delta::default();
        let mut write = |clear: bool, number: usize| {
            let entries = (number..number + MESSAGES).map(|number| SendEntry {
                body: format!("message {number}").into(),
                ..SendEntry::default()
            });
            let entries = entries.collect();
            apply(&mut machine, QueueOp::Send(SendMessages { entries }));
            let mut delta = std::mem::take(&mut unwritten).then(machine.take_delta());
            if clear {
                delta = Delta::whole(machine.rows());
            }
            unwritten = delta.clone();
            store.write(GROUP, Bytes::from(number.to_string()), delta)?;
            unwritten = Delta::default();
            Ok(())
        };
        write(true, 0).unwrap();
        let files = disk.paths();
        let payloads = |path: &&PathBuf| path.starts_with("/payloads");
        let bytes = || files.iter().filter(payloads).map(|path| disk.read(path).len());
        let bytes_before: usize = bytes().sum();
        disk.set_room(Some(room));
        match write(false, 100) {
            Ok(_) => break,
            Err(CheckpointError::Full(_)) => {}
            other => panic!("room for {room}: {other:?}"),
        }
        assert_eq!(disk.paths(), files, "room for {room}");
        assert_eq!(bytes().sum::<usize>(), bytes_before, "room for {room}");
        disk.set_room(None);
        // The failed delta is merged into the next one.
        write(false, 200).unwrap();
        write(false, 300).unwrap();
        let there = disk.paths();
        let mut before = files.iter().filter(payloads);
        assert!(before.all(|path| there.contains(path)), "payloads were written again");
        let (header, loaded) = store.load_machine(GROUP, MachineKind::Queue).unwrap().unwrap();
        assert_eq!((&header[..], loaded.digest()), (&b"300"[..], machine.digest()));
        written += 1;
    }
    assert!(written > 5, "only {written} writes met a full disk");
}

#[test]
fn many_files_take_few_descriptors() {
    let dir = tempfile::tempdir().unwrap();
    let options = BlobOptions { chunk_span: 1, file_bytes: 1, ..OPTIONS };
    let rows = Arc::new(MemoryStore::default());
    let store = BlobStore::open(rows, Arc::new(StdDisk), dir.path(), options).unwrap();
    let mut machine = Machine::new(MachineKind::Queue);
    let entries =
        expected(0..200).into_iter().map(|body| SendEntry { body, ..SendEntry::default() });
    let entries = entries.collect();
    apply(&mut machine, QueueOp::Send(SendMessages { entries }));
    store.write(GROUP, Bytes::new(), Delta::whole(machine.rows())).unwrap();
    let (_, mut machine) = store.load_machine(GROUP, MachineKind::Queue).unwrap().unwrap();
    assert_eq!(files(dir.path()).len(), 200);
    for first in (0..200).step_by(10) {
        let MachineReply::Pending(pending) = receive(&mut machine) else {
            panic!("the payloads are in memory")
        };
        assert_eq!(bodies(&*pending), expected(first..first + 10));
    }
    let descriptors = std::fs::read_dir("/proc/self/fd").unwrap();
    let paths = descriptors.filter_map(|entry| std::fs::read_link(entry.ok()?.path()).ok());
    let directory = dir.path().canonicalize().unwrap();
    let open = paths.filter(|path| path.starts_with(&directory)).count();
    assert!((1..=128).contains(&open), "{open} descriptors");
}
