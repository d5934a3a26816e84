//! Tests that a shard with a year of records in a bucket still needs little memory.
//!
//! A shard at its write limit produces 33 TB a year, in about 490,000 objects of 64 MiB. Each
//! replica keeps a small entry for every object. The test checkpoints such a shard, and measures
//! the peak memory of loading it.

use std::path::Path;
use std::process::Command;
use std::sync::Arc;

use bytes::Bytes;
use raft::command::CommandBatch;
use raft::command::shard::{ConfigureShard, PutRecords, RecordEntry, ShardCommand, ShardOp};
use raft::env::Env;
use raft::machine::tier::TierPolicy;
use raft::machine::{Delta, FromFiles, Machine, MachineKind, RecoverySkip};
use raft::store::{BlobOptions, BlobStore, FileStore, FileStoreOptions};
use raft::types::{GroupId, Millis};

const CHILD_DIRECTORY: &str = "MILLRACE_TEST_STORE_TIER";
const OBJECT_MS: u64 = 64_000;
const YEAR_OBJECTS: u64 = 365 * 86_400_000 / OBJECT_MS;

/// The load runs in a child process, so that building the shard does not count towards the peak.
#[test]
fn a_year_of_objects_loads_in_under_100_mib() {
    if let Ok(directory) = std::env::var(CHILD_DIRECTORY) {
        let store = store_in(Path::new(&directory));
        let load = |group| store.load_machine(GroupId(group), MachineKind::Shard).unwrap();
        // A small shard is loaded first, to exclude the fixed costs.
        load(1);
        let before = peak_kib();
        let (_, shard) = load(2).unwrap();
        let mib = (peak_kib() - before) / 1024;
        let kept_mib = shard.memory_bytes() >> 20;
        println!("a year: {mib} MiB to load, {kept_mib} MiB to keep");
        assert_eq!(
            (shard.objects().unwrap().len() as u64, shard.stored_bytes()),
            (YEAR_OBJECTS, 0)
        );
        return assert!(mib < 100);
    }
    let dir = tempfile::tempdir().unwrap();
    for (group, objects) in [(1, 100), (2, YEAR_OBJECTS)] {
        let whole = Delta::whole(shard_with(objects).rows());
        store_in(dir.path()).write(GroupId(group), Bytes::new(), whole).unwrap();
    }
    let child = Command::new(std::env::current_exe().unwrap())
        .args(["tier_memory::a_year_of_objects", "--nocapture"])
        .env(CHILD_DIRECTORY, dir.path())
        .output()
        .unwrap();
    let output = String::from_utf8_lossy(&child.stdout);
    println!("{output}");
    assert!(output.contains("1 passed"), "{child:?}");
}

/// Builds a shard with this many objects. An object's size does not affect its memory, so each has
/// one record. A recovery is the cheapest way to seal so small a block.
fn shard_with(objects: u64) -> Machine {
    let mut shard = Machine::new(MachineKind::Shard);
    let apply = |shard: &mut Machine, after_ms: u64, command| {
        let now_ms = shard.now().0 + after_ms;
        shard.apply(&CommandBatch { now_ms, commands: vec![command], ..CommandBatch::default() });
    };
    let settings = ConfigureShard {
        version: 1,
        retention_ms: YEAR_OBJECTS * OBJECT_MS,
        ..ConfigureShard::default()
    };
    apply(&mut shard, 1_800_000_000_000, ShardCommand::encoded(ShardOp::Configure(settings)));
    let put =
        ShardCommand::encoded(ShardOp::Put(PutRecords { entries: vec![RecordEntry::default()] }));
    let policy = TierPolicy { local: Millis(0), wait: Millis(0), object_bytes: 1 };
    for nonce in 0..objects {
        apply(&mut shard, OBJECT_MS, put.clone());
        shard.skip_numbers(RecoverySkip::between(0, 1).unwrap());
        let mut upload = shard.due_upload(&policy, shard.now(), nonce, None).unwrap();
        let blocks = upload.next_blocks().unwrap();
        upload.encode(blocks.read().unwrap());
        apply(&mut shard, 0, upload.finish().1);
    }
    shard
}

fn store_in(path: &Path) -> BlobStore {
    let Env { disk, random, .. } = Env::real().unwrap();
    let rows =
        FileStore::open(disk.clone(), random, &path.join("rows"), FileStoreOptions::default());
    BlobStore::open(Arc::new(rows.unwrap()), disk, &path.join("blocks"), BlobOptions::default())
        .unwrap()
}

fn peak_kib() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap();
    let (_, rest) = status.split_once("VmHWM:").unwrap();
    rest.split_whitespace().next().unwrap().parse().unwrap()
}
