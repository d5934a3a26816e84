//! Generates random batches of commands for a shard, as input for the other tests here.
//!
//! Most commands put records, and some put enough to fill a block. Others change the retention or
//! close the shard. Invocation ids repeat as in an SDK's retries, and the clock sometimes jumps so
//! that records expire.

use bytes::Bytes;
use prost::Message;
use raft::command::shard::{
    CloseShard, ConfigureShard, ExpireRecords, PutRecords, RecallRecords, RecordEntry,
    ShardCommand, ShardOp,
};
use raft::command::{CommandBatch, set_level};
use raft::feature_level::FeatureLevel;

use crate::common::random::SplitMix64;

/// A generator of batches, which follow from the seed alone.
pub(crate) struct ShardCommandGenerator {
    random: SplitMix64,
    now: u64,
    /// The invocation ids used so far.
    calls: Vec<Bytes>,
    with_limits: bool,
    /// The percentage of calls that have a large record, of up to 700 KiB.
    large: u64,
}

impl ShardCommandGenerator {
    pub(crate) fn new(seed: u64) -> ShardCommandGenerator {
        ShardCommandGenerator {
            random: SplitMix64(seed),
            now: 1_000,
            calls: Vec::new(),
            with_limits: false,
            large: 0,
        }
    }

    /// Makes some settings limit the shard's throughput.
    pub(crate) fn with_limits(self) -> ShardCommandGenerator {
        ShardCommandGenerator { with_limits: true, ..self }
    }

    /// Adds records that may fill a block by themselves.
    pub(crate) fn with_large_records(self) -> ShardCommandGenerator {
        ShardCommandGenerator { large: 15, ..self }
    }

    pub(crate) fn next_batch(&mut self) -> CommandBatch {
        self.now += if self.random.chance(2) {
            self.random.below(1_000_000)
        } else {
            self.random.below(10_000)
        };
        let mut commands = vec![set_level(FeatureLevel::NEXT)];
        for _ in 0..1 + self.random.below(4) {
            let invocation = self.invocation();
            let op = Some(self.op());
            commands.push(ShardCommand { invocation, op }.encode_to_vec().into());
        }
        CommandBatch {
            // A new leader's clock may be behind.
            now_ms: self.now - self.random.below(500),
            seed: self.random.bits(),
            commands,
        }
    }

    /// Picks a new invocation id, or an old one for a retry.
    fn invocation(&mut self) -> Bytes {
        if self.random.chance(20)
            && let Some(call) = self.random.pick(&self.calls)
        {
            return call.clone();
        }
        let call = Bytes::from(self.random.bits().to_be_bytes().repeat(2));
        self.calls.push(call.clone());
        call
    }

    fn op(&mut self) -> ShardOp {
        match self.random.below(1_000) {
            0 => ShardOp::Close(CloseShard {}),
            1..50 => ShardOp::Recall(RecallRecords {}),
            50..100 => ShardOp::Expire(ExpireRecords {}),
            100..150 => ShardOp::Configure(self.settings()),
            _ => ShardOp::Put(self.put()),
        }
    }

    fn settings(&mut self) -> ConfigureShard {
        let is_limited = self.with_limits && self.random.chance(50);
        ConfigureShard {
            version: self.random.below(50),
            retention_ms: self.random.below(4) * 100_000,
            records_per_second: if is_limited { 100 } else { 0 },
            bytes_per_second: if is_limited { 2_000 } else { 0 },
            kept_since_ms: self.now.saturating_sub(1_000 + self.random.below(400_000)),
            bytes_max: 0,
        }
    }

    fn put(&mut self) -> PutRecords {
        // A few calls are large enough to fill a block.
        let count =
            if self.random.chance(5) { self.random.below(6_000) } else { self.random.below(10) };
        let mut entries: Vec<RecordEntry> = (0..count).map(|number| self.entry(number)).collect();
        if self.random.chance(self.large) {
            let data = vec![b'l'; self.random.below(700 << 10) as usize];
            entries.push(RecordEntry { data: data.into(), ..self.entry(count) });
        }
        PutRecords { entries }
    }

    fn entry(&mut self, number: u64) -> RecordEntry {
        RecordEntry {
            number: number as u32,
            partition_key: self.random.below(100).to_string(),
            data: Bytes::from_static(&[b'r'; 60]).slice(..self.random.below(60) as usize),
        }
    }
}
