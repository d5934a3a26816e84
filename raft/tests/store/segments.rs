//! Tests that a shard's records can stay in the log's segments, instead of being written twice.
//!
//! The store then hard-links a segment, and a *claim* lists the ranges that it needs. The tests run
//! a real log and store together, with crashes and damage. No block may be lost when the log reuses
//! its files, and no linked segment may remain after its groups are deleted.

use prost::Message as _;
use raft::command::CommandBatch;
use raft::command::shard::{ConfigureShard, PutRecords, RecordEntry, ShardCommand, ShardOp};
use raft::env::Disk;
use raft::env::real::StdDisk;
use raft::machine::{RecoverySkip, TracedEntry};
use raft::types::LogIndex;
use raft::wal::{EntryRetention, Wal, WalOptions};

use super::disk::{CrashDisk, CrashKind};
use super::*;
use crate::common::workers::ManualWorkers;

type Outcome<T = ()> = Result<T, Box<dyn std::error::Error>>;

const RETENTION_MS: u64 = 1_000;
const QUEUE: GroupId = GroupId(9);

struct TestNode {
    workers: Arc<ManualWorkers>,
    wal: Wal,
    store: BlobStore,
}

impl TestNode {
    fn start(disk: Arc<dyn Disk>, path: &Path, segment_bytes: u64) -> TestNode {
        static ENV: std::sync::LazyLock<Env> = std::sync::LazyLock::new(|| Env::real().unwrap());
        let (mut env, workers) = (ENV.clone(), Arc::<ManualWorkers>::default());
        (env.disk, env.workers) = (disk.clone(), workers.clone());
        let options = WalOptions { segment_bytes, ..WalOptions::default() };
        let wal = Wal::open(&env, &path.join("wal"), options).unwrap();
        let rows = FileStore::open(env.disk, env.random, &path.join("rows"), SMALL).unwrap();
        let options =
            BlobOptions { bytes_min: 1, file_bytes: segment_bytes / 2, ..BlobOptions::default() };
        let store = BlobStore::open(Arc::new(rows), disk, &path.join("payloads"), options).unwrap();
        let store = store.with_log(wal.clone(), &path.join("segments")).unwrap();
        store.remove_leftovers(|_| false).unwrap();
        TestNode { workers, wal, store }
    }

    fn on(disk: &CrashDisk) -> TestNode {
        TestNode::start(Arc::new(disk.clone()), Path::new("/data"), 32 << 10)
    }

    fn work(&self) -> Outcome {
        self.workers.work();
        self.wal.failed().map_or(Ok(()), |error| Err(error.into()))
    }

    fn append(&self, group: GroupId, body: Bytes) -> Outcome<LogIndex> {
        let log = self.wal.group(group);
        let index = LogIndex(log.range().end);
        log.append(index, vec![body], Box::new(drop))?;
        Ok(index)
    }

    /// Fills some segments with a queue's entries, and frees all that can be freed.
    fn churn(&self, segments: usize) -> Outcome {
        for _ in 0..segments {
            self.append(QUEUE, vec![7; self.wal.segment_bytes() as usize * 3 / 4].into())?;
            self.work()?;
            for log in self.wal.groups().into_iter().map(|group| self.wal.group(group)) {
                log.last_index().map_or(Ok(()), |last| log.purge(last, Bytes::new()))?;
            }
            self.work()?;
        }
        while self.store.should_trim_segments() {
            self.store.trim_segments()?;
        }
        Ok(())
    }
}

struct TestShard {
    group: GroupId,
    machine: Machine,
    now_ms: u64,
    /// The number of checkpoints that have succeeded.
    durable: u8,
}

impl TestShard {
    fn new(group: u64) -> TestShard {
        TestShard {
            group: GroupId(group),
            machine: Machine::new(MachineKind::Shard),
            now_ms: 1_800_000_000_000,
            durable: 0,
        }
    }

    /// Queues an entry for the log, and applies it. No two records are equal, and some are tiny.
    fn put(&mut self, node: &TestNode, records: u32) -> Outcome {
        self.now_ms += 1;
        let record = |number| {
            let text = format!("{:03} {} {number:06} ", self.group.0, self.now_ms);
            RecordEntry {
                number,
                partition_key: number.to_string(),
                data: text.repeat(if number % 50 == 3 { 1 } else { 41 }).into(),
            }
        };
        let configure = ShardOp::Configure(ConfigureShard {
            version: 1,
            retention_ms: RETENTION_MS,
            ..ConfigureShard::default()
        });
        let entries = (0..records).map(record).collect();
        let batch = CommandBatch {
            now_ms: self.now_ms,
            commands: [configure, ShardOp::Put(PutRecords { entries })]
                .map(ShardCommand::encoded)
                .into(),
            ..CommandBatch::default()
        };
        let bytes = Bytes::from(batch.encode_to_vec());
        node.wal.group(self.group).set_retention(EntryRetention::Read);
        let index = node.append(self.group, bytes.clone())?;
        let batch = CommandBatch::decode(bytes.clone())?;
        self.machine.set_current_entry(TracedEntry { index, bytes });
        self.machine.apply(&batch);
        Ok(())
    }

    /// Seals the open block early, as a recovery does. The header has the checksum of all rows.
    fn checkpoint(&mut self, node: &TestNode) -> Outcome {
        self.machine.skip_numbers(RecoverySkip::between(0, 1).unwrap());
        let header = [&[self.durable + 1][..], &checksum(&self.machine)?].concat();
        let mut delta = self.machine.take_delta();
        delta.clear = self.durable == 0;
        self.machine.evict_payloads(node.store.write(self.group, header.into(), delta)?, 0);
        self.durable += 1;
        Ok(())
    }

    /// Loads the last checkpoint, and reads all its blocks.
    fn verify(&self, node: &TestNode) {
        let loaded = node.store.load_machine(self.group, MachineKind::Shard).unwrap();
        assert!(loaded.as_ref().map_or(0, |(header, _)| header[0]) >= self.durable);
        if let Some((header, machine)) = loaded {
            assert_eq!(header[1..], checksum(&machine).unwrap());
        }
    }
}

fn checksum(machine: &Machine) -> std::io::Result<[u8; 4]> {
    let mut sum = 0;
    for row in machine.rows() {
        let value = match row.value {
            RowValue::Message(block) => block.try_encode()?,
            RowValue::Encoded(value) => value,
        };
        sum = crc32c::crc32c_append(sum, &value);
    }
    Ok(sum.to_le_bytes())
}

fn linked(disk: &CrashDisk) -> Vec<std::path::PathBuf> {
    disk.list(Path::new("/data/segments")).unwrap()
}

/// Runs two shards that share segments, after a reusable segment. One shard's records expire.
fn run_workload(node: &TestNode, shards: &mut [TestShard; 2]) -> Outcome {
    for round in 0..2 {
        node.append(QUEUE, vec![7; 24 << 10].into())?;
        shards[0].now_ms += round * 2 * RETENTION_MS;
        for at in [0, 1, 0, 1] {
            shards[at].put(node, 12)?;
            node.work()?;
        }
        // This entry is applied and checkpointed before it is durable here.
        shards[1].put(node, 2)?;
        shards.iter_mut().try_for_each(|shard| shard.checkpoint(node))?;
        node.churn(1)?;
    }
    Ok(())
}

#[test]
fn a_crash_at_any_disk_call_loses_no_block_and_leaks_no_segment() {
    for call in 0.. {
        let (disk, mut shards) = (CrashDisk::default(), [1, 2].map(TestShard::new));
        let node = TestNode::on(&disk);
        disk.crash_at(call);
        let is_whole = run_workload(&node, &mut shards).is_ok();
        for end in [CrashKind::Killed, CrashKind::PowerLoss, CrashKind::Torn(call)] {
            println!("{end:?} at call {call}");
            let disk = disk.after(end);
            let node = TestNode::on(&disk);
            // The log reuses every file that it considers its own.
            node.churn(6).unwrap();
            for shard in &shards {
                shard.verify(&node);
                node.store.forget(shard.group).unwrap();
                node.churn(0).unwrap();
            }
            assert!(linked(&disk).is_empty(), "{:?}", linked(&disk));
        }
        if is_whole {
            return assert!(linked(&disk).len() >= 7, "{:?}", linked(&disk));
        }
    }
}

#[test]
fn records_are_written_once_and_a_dead_neighbour_frees_its_space() {
    let dir = tempfile::tempdir().unwrap();
    let kib = |name: &str| {
        let paths = StdDisk.list(&dir.path().join(name)).unwrap().into_iter();
        let sizes = paths.map(|path| StdDisk.open(&path, false).unwrap().allocated_bytes());
        sizes.map(Result::unwrap).sum::<u64>() >> 10
    };
    let node = TestNode::start(Arc::new(StdDisk), dir.path(), 2 << 20);
    let [mut one, mut two] = [1, 2].map(TestShard::new);
    for _ in 0..24 {
        // Append and truncate an entry, as if a new leader had replaced it.
        let lost = node.append(one.group, vec![1; 500].into()).unwrap();
        node.work().unwrap();
        node.wal.group(one.group).truncate_after(lost.0.checked_sub(1).map(LogIndex)).unwrap();
        one.put(&node, 125).and(two.put(&node, 125)).and(node.work()).unwrap();
    }
    one.checkpoint(&node).and(two.checkpoint(&node)).and(node.churn(4)).unwrap();
    assert!(kib("payloads/1") < 150, "{} KiB for 3,000 records", kib("payloads/1"));

    // A reader keeps the records of a removed file.
    let before = checksum(&two.machine).unwrap();
    node.store.forget(two.group).unwrap();
    node.churn(0).unwrap();
    assert_eq!(checksum(&two.machine).unwrap(), before);
    drop(two);
    node.churn(0).unwrap();
    assert!((2_900..3_400).contains(&kib("segments")), "{} KiB", kib("segments"));
    one.verify(&node);
}

#[test]
fn blocks_are_copied_among_queues_and_while_the_log_is_short_of_space() {
    for is_short in [false, true] {
        let (disk, mut shard) = (CrashDisk::default(), TestShard::new(1));
        let node = TestNode::on(&disk);
        node.append(QUEUE, vec![7; if is_short { 1 } else { 12_000 }].into()).unwrap();
        shard.put(&node, 10).and(node.work()).unwrap();
        disk.set_room(is_short.then_some(0));
        node.work().unwrap();
        disk.set_room(None);
        shard.checkpoint(&node).and(node.churn(6)).unwrap();
        assert!(linked(&disk).is_empty());
        shard.verify(&node);
    }
}

#[test]
fn an_open_block_that_expires_leaves_no_origins_to_the_next() {
    let (node, mut shard) = (TestNode::on(&CrashDisk::default()), TestShard::new(1));
    shard.put(&node, 5).unwrap();
    shard.now_ms += 2 * RETENTION_MS;
    shard.put(&node, 10).and(node.work()).and(shard.checkpoint(&node)).unwrap();
    shard.verify(&node);
}

#[test]
fn a_damaged_claim_frees_nothing_and_a_damaged_segment_is_noticed() {
    let (disk, mut shards) = (CrashDisk::default(), [1, 2].map(TestShard::new));
    run_workload(&TestNode::on(&disk), &mut shards).unwrap();
    let spoil = |are_claims: bool| {
        for path in linked(&disk).iter().filter(|path| path.extension().is_some() == are_claims) {
            disk.replace(path, disk.read(path).iter().map(|byte| byte ^ 64).collect());
        }
    };
    spoil(true);
    let node = TestNode::on(&disk);
    node.churn(6).unwrap();
    shards.iter().for_each(|shard| shard.verify(&node));
    spoil(false);
    assert!(checksum(&shards[1].machine).is_err());
}

#[test]
fn absent_payload_files_or_claims_free_nothing() {
    for (directory, only_claims) in [("/data/payloads/2", false), ("/data/segments", true)] {
        let (disk, mut shards) = (CrashDisk::default(), [1, 2].map(TestShard::new));
        run_workload(&TestNode::on(&disk), &mut shards).unwrap();
        let mut absent = disk.list(Path::new(directory)).unwrap();
        absent.retain(|path| !only_claims || path.extension().is_some());
        assert!(!absent.is_empty());
        let away = |path: &Path| Path::new("/data").join(path.file_name().unwrap());
        absent.iter().for_each(|path| disk.rename(path, &away(path)).unwrap());
        TestNode::on(&disk).churn(6).unwrap();
        if !only_claims {
            absent.iter().for_each(|path| disk.rename(&away(path), path).unwrap());
        }
        shards[1].verify(&TestNode::on(&disk));
    }
}
