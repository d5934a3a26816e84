//! Tests that tiering, which moves a machine's oldest blocks to a bucket, never changes a read.
//!
//! Two copies of a shard, video stream or topic apply the same commands. One keeps everything in
//! memory, and the other uploads to a fake bucket. Uploads are committed late, twice or never.
//! Objects are deleted as soon as the machine calls them garbage. Both copies must return the same
//! data, and the bucket must be empty once everything has expired.

#![allow(clippy::unwrap_used)]

use std::collections::BTreeMap;
use std::sync::Arc;

use bytes::Bytes;
use prost::Message;
use raft::command::buffer::{AdvanceCursor, BufferEntries, BufferStage, FinishedRecords};
use raft::command::shard::{ConfigureShard, ReadRecords, RecordEntry, ShardCommand, ShardOp};
use raft::command::video::{
    AppendPart, CloseFragment, FragmentFilter, FragmentRow, ListFragments, ReadPart, VideoCommand,
    VideoOp, VideoReply,
};
use raft::command::{CommandBatch, topic};
use raft::env::real::StdDisk;
use raft::machine::tier::{ObjectId, TierObjects, TierPolicy};
use raft::machine::{FromFiles, Machine, MachineKind, MachineReply, RecoverySkip, StateRow};
use raft::store::{BlobOptions, BlobStore, MemoryStore};
use raft::types::{GroupId, Millis};

use crate::common::random::SplitMix64;
use crate::machine_random::{shard_history, topic_history};

const GROUP: GroupId = GroupId(7);

struct Twins {
    plain: Machine,
    tiered: Machine,
    store: BlobStore,
    policy: TierPolicy,
    /// Each object with the key that would encrypt it.
    bucket: BTreeMap<ObjectId, (Bytes, Option<[u8; 32]>)>,
    commands: Vec<Bytes>,
    random: SplitMix64,
    remote_reads: u64,
}

/// Runs a history for three seeds, and then checks that expiry empties the bucket.
fn for_seeds(kind: MachineKind, object_bytes: u64, history: impl Fn(u64, &mut Twins)) {
    let mut remote_reads = 0;
    for seed in [0, 2, 5] {
        println!("seed {seed}");
        let (dir, rows) = (tempfile::tempdir().unwrap(), Arc::new(MemoryStore::default()));
        let store = BlobStore::open(rows, Arc::new(StdDisk), dir.path(), BlobOptions::default());
        let mut twins = Twins {
            plain: Machine::new(kind),
            tiered: Machine::new(kind),
            store: store.unwrap(),
            policy: TierPolicy {
                local: Millis(10_000),
                wait: Millis(50_000),
                object_bytes: object_bytes * seed,
            },
            bucket: BTreeMap::new(),
            commands: Vec::new(),
            random: SplitMix64(!seed),
            remote_reads: 0,
        };
        twins.checkpoint(true);
        history(seed, &mut twins);
        twins.command(1 << 40, twins.objects().fence_command());
        assert_eq!((twins.bucket.len(), twins.objects().bytes()), (0, 0));
        remote_reads += twins.remote_reads;
    }
    assert!(remote_reads > 100, "only {remote_reads} reads from the bucket");
}

impl Twins {
    fn objects(&self) -> &TierObjects {
        self.tiered.objects().unwrap()
    }

    fn batch(&self, after_ms: u64, command: Bytes) -> CommandBatch {
        CommandBatch {
            now_ms: self.plain.now().0 + after_ms,
            commands: vec![command],
            ..CommandBatch::default()
        }
    }

    fn command(&mut self, after_ms: u64, command: Bytes) -> MachineReply {
        self.apply(&self.batch(after_ms, command)).remove(0)
    }

    fn apply(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        self.plain.apply(batch);
        let replies = self.tiered.apply(batch);
        self.upload();
        if self.random.chance(70)
            && let Some(command) = self.random.pick(&self.commands)
        {
            self.plain.apply(&self.batch(0, Bytes::new()));
            self.tiered.apply(&self.batch(0, command.clone()));
        }
        let objects = self.tiered.objects().unwrap();
        self.bucket.retain(|id, _| !objects.is_garbage(*id));
        let sizes = objects.from_sequence(0).map(|object| self.bucket[&object.id].0.len() as u64);
        assert_eq!(sizes.sum::<u64>(), objects.bytes());
        if self.random.chance(20) {
            self.checkpoint(false);
        }
        replies
    }

    fn upload(&mut self) {
        let (now, nonce) = (self.tiered.now(), self.random.bits());
        let key = self.random.chance(30).then_some([nonce as u8; 32]);
        let upload = self.tiered.due_upload(&self.policy, now, nonce, key);
        let due = self.tiered.upload_due_at(&self.policy);
        assert_eq!(upload.is_some(), due.is_some_and(|due| due <= now));
        if let Some(parked) = self.tiered.parked_messages(now) {
            let wake = parked.upload_due_at(&self.policy);
            assert!(due <= wake && wake <= due.map(|due| due.after(self.policy.wait)));
            assert!(self.objects().is_empty() || parked.opens_at() > Some(now));
        }
        let Some(mut upload) = upload else { return };
        let (id, key, mut object) = (upload.id(), upload.key(), Vec::new());
        assert_eq!(id.to_string().parse(), Ok(id));
        while let Some(blocks) = upload.next_blocks() {
            object.push(upload.encode(blocks.read().unwrap()));
        }
        let (index, command) = upload.finish();
        object.push(index);
        self.bucket.insert(id, (object.concat().into(), key));
        self.commands.insert(0, command);
        if self.random.chance(10) {
            self.commands.insert(0, self.objects().fence_command());
        }
        self.commands.truncate(3);
    }

    /// Writes a checkpoint. Sometimes it also checks a snapshot, and restarts from the checkpoint.
    fn checkpoint(&mut self, is_first: bool) {
        let mut delta = self.tiered.take_delta();
        delta.clear |= is_first;
        self.tiered.evict_payloads(self.store.write(GROUP, Bytes::new(), delta).unwrap(), 0);
        if self.random.chance(30) {
            let (kind, digest) = (self.tiered.kind(), self.tiered.digest());
            let (mut cursor, mut rows) = (self.tiered.scan(), Vec::<StateRow>::new());
            while !cursor.is_done() {
                rows.extend(self.tiered.next_rows(&mut cursor, 1));
            }
            let rows = rows.into_iter().map(|row| (row.key, row.value.encode()));
            assert_eq!(Machine::load(kind, rows).unwrap().digest(), digest);
            self.tiered = self.store.load_machine(GROUP, kind).unwrap().unwrap().1;
            assert_eq!(self.tiered.digest(), digest);
        }
    }

    fn recover(&mut self) {
        let skip = RecoverySkip::between(0, 1).unwrap();
        self.plain.skip_numbers(skip);
        self.tiered.skip_numbers(skip);
    }

    /// Completes a read. The bucket often answers with damaged bytes first.
    fn read<F: FromFiles>(&mut self, mut found: F) -> F::Output {
        while let Some(remote) = found.remote()
            && let Some((object, range)) = remote.next_range()
        {
            let (bytes, key) = &self.bucket[&object.id];
            assert_eq!(object.key, *key);
            if self.remote_reads < 8 {
                let mut flipped = bytes.to_vec();
                flipped[range.start as usize] ^= 1;
                assert!(object.is_intact(bytes) && !object.is_intact(&flipped));
            }
            let bytes = bytes.slice(range.start as usize..range.end as usize);
            if self.random.chance(20) {
                let (mut flipped, at) = (bytes.to_vec(), self.random.below(bytes.len() as u64));
                flipped[at as usize] ^= 1;
                assert!(remote.supply(flipped.into()).is_err());
                assert!(remote.supply(bytes.slice(..at as usize)).is_err());
            }
            remote.supply(bytes).unwrap();
            self.remote_reads += 1;
        }
        found.read().unwrap()
    }

    /// Compares one read of both shards, and returns where to resume. A read from the bucket may be
    /// shorter, but not empty.
    fn compare_records(&mut self, from: u64, since_ms: u64) -> Option<u64> {
        let now = Millis(self.plain.now().0 + self.random.below(20_000));
        let mut request = ReadRecords {
            from,
            since_ms,
            records_max: 1 + self.random.below(3_000) as u32,
            bytes_max: self.random.below(2 << 20),
            ..ReadRecords::default()
        };
        let found = self.read(self.tiered.as_shard().unwrap().read(&request, now));
        request.records_max = (found.records.len() as u32).clamp(1, request.records_max);
        let all = self.plain.as_shard().unwrap().read(&request, now).read().unwrap();
        assert!(found.records == all.records, "{request:?}");
        assert_eq!((found.next, found.next_arrived_ms), (all.next, all.next_arrived_ms));
        (found.next_arrived_ms > 0).then_some(found.next)
    }

    fn video(&mut self, op: VideoOp) -> VideoReply {
        self.command(1_000, VideoCommand::encoded(op)).into_message().unwrap()
    }

    fn compare_video(&mut self, op: &VideoOp) {
        let query = |m: &Machine| m.as_video().unwrap().query(op, m.now()).unwrap();
        assert_eq!(self.read(query(&self.tiered)), query(&self.plain).read().unwrap());
    }
}

fn keeping(retention_ms: u64) -> ConfigureShard {
    ConfigureShard { version: 99, retention_ms, ..ConfigureShard::default() }
}

#[test]
fn a_shard_is_read_across_the_border() {
    for_seeds(MachineKind::Shard, 400 << 10, |seed, twins| {
        let (mut history, mut from) =
            (shard_history::ShardCommandGenerator::new(seed).with_large_records(), 0);
        for step in 0..120 {
            twins.apply(&history.next_batch());
            if step == 60 {
                twins.recover();
            }
            from = twins.compare_records(from, 0).unwrap_or(0);
            let since_ms = twins.plain.now().0.saturating_sub(twins.random.below(300_000));
            twins.compare_records(0, since_ms);
        }
        twins.command(0, ShardCommand::encoded(ShardOp::Configure(keeping(1))));
    });
}

#[test]
fn a_buffer_keeps_objects_until_its_cursors_pass_them() {
    for_seeds(MachineKind::Shard, 400 << 10, |_, twins| {
        let record = RecordEntry {
            partition_key: BufferStage::mark([BufferStage::ALL[0]]).to_string(),
            data: vec![7; 200 << 10].into(),
            number: 0,
        };
        let entries = BufferEntries { records: vec![record], are_envelopes: false };
        for _ in 0..25 {
            twins.command(5_000, ShardCommand::encoded(ShardOp::Append(entries.clone())));
        }
        for index in 0..25 {
            twins.compare_records(index, 0);
            let advance = AdvanceCursor {
                revision: index,
                done: Some(FinishedRecords {
                    end: index + 1,
                    records: 1,
                    ..FinishedRecords::default()
                }),
                ..AdvanceCursor::default()
            };
            twins.command(5_000, ShardCommand::encoded(ShardOp::Advance(advance)));
        }
    });
}

#[test]
fn video_is_listed_and_read_across_the_border() {
    for_seeds(MachineKind::Video, 1_000, |_, twins| {
        twins.video(VideoOp::Configure(keeping(300_000)));
        let (mut reserved, mut parts) = (twins.video(VideoOp::Begin(())).reserved, Vec::new());
        for step in 0..300 {
            let data = Bytes::from(format!("part {step}"));
            let block = twins.video(VideoOp::Append(AppendPart { reserved, data })).block;
            parts.push(VideoOp::Read(ReadPart { reserved, block }));
            // The producer stalls, so the first part may be uploaded while its fragment is open.
            for _ in 0..5 * u8::from(step % 100 == 99) {
                twins.command(20_000, Bytes::new());
            }
            let server_ms = twins.plain.now().0;
            let close = CloseFragment {
                fragment: FragmentRow {
                    reserved,
                    server_ms,
                    blocks: vec![block],
                    ..FragmentRow::default()
                },
                digest: reserved.to_le_bytes().to_vec(),
                ..CloseFragment::default()
            };
            let closed = twins.video(VideoOp::Close(Box::new(close)));
            assert!(closed.number.is_some());
            reserved = closed.reserved;
            let part = twins.random.pick(&parts).unwrap();
            twins.compare_video(part);
            let select = FragmentFilter::ALL.positions(twins.random.below(step + 1)..);
            twins.compare_video(&VideoOp::List(ListFragments {
                select,
                limit: 9,
                ..ListFragments::default()
            }));
        }
        twins.command(200_000, Bytes::new());
    });
}

#[test]
fn an_archive_is_replayed_across_the_border() {
    const ARCHIVE_MS: u64 = 900_000;
    for_seeds(MachineKind::Topic, 1_000, |seed, twins| {
        let encode = |op| {
            let command = topic::TopicCommand { invocation: Bytes::new(), op: Some(op) };
            Bytes::from(command.encode_to_vec())
        };
        let settings =
            topic::ConfigureTopic { version: 99, archive_ms: ARCHIVE_MS, ..Default::default() };
        twins.command(0, encode(topic::TopicOp::Configure(settings)));
        let mut history = topic_history::TopicCommandGenerator::new(seed);
        for step in 0..200 {
            for reply in twins.apply(&history.next_batch()) {
                history.learn(&reply);
            }
            if step == 100 {
                twins.recover();
            }
            let state = twins.plain.as_topic().unwrap();
            let round =
                topic::FinishRound { round: state.round(), to: u64::MAX, ..Default::default() };
            twins.command(0, encode(topic::TopicOp::Advance(round)));

            // The readers are lagging subscribers, and one that starts at a time.
            let behind = twins.plain.as_topic().unwrap().behind().keys();
            let readers: Vec<u64> = behind.copied().chain([0]).collect();
            let since = twins.plain.now().0.saturating_sub(twins.random.below(ARCHIVE_MS));
            for reader in readers {
                let find = |machine: &Machine, max| {
                    let state = machine.as_topic().unwrap();
                    let found = state.subscriptions().find(|found| found.number == reader);
                    let (after, since) = found.map_or((0, Millis(since)), |found| {
                        (state.behind()[&reader].max(found.after), state.start_of(reader))
                    });
                    state.messages_since(after, since, max, 1 << 20)
                };
                let found = twins.read(find(&twins.tiered, 5));
                let all = find(&twins.plain, found.len().clamp(1, 5)).read().unwrap();
                assert_eq!(
                    format!("{found:?}"),
                    format!("{all:?}"),
                    "step {step}, reader {reader}"
                );
            }
        }
    });
}
