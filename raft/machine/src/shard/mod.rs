//! The state machine of a Kinesis shard: an ordered log of records, kept for up to a year.
//!
//! # The problem
//!
//! A shard may hold billions of small records, and a reader may start at any index or time. An
//! entry in memory for each record would not fit. Every replica must also number, throttle and
//! expire the same records, so these decisions depend only on the applied entries.
//!
//! # The data structure
//!
//! Each record gets the next *index*. Records are packed into blocks of about 512 KiB, so memory
//! and checkpoint rows grow with blocks and not with records. They age from right to left:
//!
//! ```text
//!   objects (tier.rs)     sealed blocks (blocks.rs)          open block (open_block.rs)
//!   +---------------+     +-------+-------+-------+          +------+------+
//!   |  many blocks  | <-- | block | block | block | <-seal-- | page | page | <-- put
//!   +---------------+     +-------+-------+-------+          +------+------+
//!   in a bucket           in files; the newest 2 MiB         in memory
//!                         also stay in memory
//! ```
//!
//! A sealed block never changes. Its *summary* stays in memory: the first index, the count, the
//! bytes and the arrival times (`records.rs`). A read searches the summaries (`view.rs`), and needs
//! no log entry. Routing records to shards and formatting sequence numbers happen elsewhere.
//!
//! - Block boundaries are the same on every replica. Only the payloads' locations differ.
//! - An expired record is never read again, even if the retention grows (`retention.rs`).
//! - A retried call puts its records once. Idempotent producers may retry later (`producers.rs`).
//!
//! The same machine buffers a delivery stream (`buffer.rs`) or holds a log group
//! (`log_streams.rs`).
//!
//! # An example
//!
//! Each record here takes 1 KiB with its header, and the retention is 24 hours.
//!
//! 1. At 10:00, a call puts 300 records. They get the indexes 0 to 299, in the open block.
//! 2. At 10:05, another call puts 300. Record 511 fills the block, which is sealed as block 0.
//!    Records 512 to 599 start a new open block.
//! 3. A read of five records from index 510 finds block 0 by binary search. It takes 510 and 511
//!    from there, takes 512 to 514 from the open block, and tells the reader to resume at 515.
//! 4. At 10:00 on the next day, records 0 to 299 expire. Reads skip them, but block 0 stays.
//! 5. At 10:05, its newest record expires too, and the next batch drops the block.

use std::collections::BTreeSet;

use bytes::Bytes;
use prost::Message as _;
use raft_types::Millis;
use raft_types::planted::{PlantedBug, planted};

use super::base::clock::MachineClock;
use super::base::idempotency;
use super::base::inbox::Inbox;
use super::base::settings::split_leading;
use super::base::window::ExpiringWindow;
use super::{MachineKind, MachineReply};
use crate::base::origin::TracedEntry;
use crate::base::payload::StoredPayload;
use crate::command::CommandBatch;
use crate::command::buffer::BufferProgress;
use crate::command::shard::{
    ConfigureShard, ExpireRecords, PlacedRecords, PutRecords, RecordEntry, ShardAnswer,
    ShardCommand, ShardDone, ShardOp, ShardRejection, ShardReply,
};
use crate::feature_level::FeatureLevel;
use crate::tier::{TierObjects, TieredMachine};
use crate::{
    DeferredRows, Delta, LogPolicy, ParkedMessages, RecoverySkip, ScanCursor, StateMachine,
    StateRow, WindowStats, WorkerWake,
};

mod blocks;
mod buffer;
mod cached_reply;
mod log_streams;
mod open_block;
mod producers;
mod read;
mod records;
mod retention;
mod rows;
#[cfg(test)]
mod tests;
mod throughput;
mod tier;
mod view;

pub use read::FoundRecords;

use blocks::SealedBlocks;
use log_streams::LogStreamTable;
use open_block::OpenBlock;
use producers::ProducerTable;
use records::RecordDataKind;
use rows::ShardMetaRecord;
use throughput::WriteUsage;

/// The replicated state of a shard.
pub struct Shard {
    clock: MachineClock,
    level: FeatureLevel,
    settings: ConfigureShard,
    is_closed: bool,
    objects: TierObjects,
    blocks: SealedBlocks,
    open: OpenBlock,
    /// The log entry that is being applied, if the engine has passed it to `set_current_entry`. A
    /// checkpoint can then refer to the records in the log, and need not write them again.
    current_entry: Option<TracedEntry>,
    /// When the last record arrived, even if it has expired since.
    last_arrived: Millis,
    /// The expiry cutoff, which only rises. Earlier records are hidden until their block is
    /// dropped.
    kept_since: Millis,
    throughput: WriteUsage,
    invocations: ExpiringWindow<PlacedRecords>,
    producers: ProducerTable,
    log_streams: LogStreamTable,
    /// The most by which a log event's timestamp has been ahead of its arrival time.
    lead_ms: u64,
    /// The delivery progress, if this shard is the buffer of a delivery stream.
    buffer: Option<BufferProgress>,
    /// The last number that a buffer has imported from each origin, to ignore repeats.
    inbox: Inbox,
    /// Whether a buffer has changed since its workers were last woken.
    buffer_changed: bool,
    /// The last saved meta row. A delta omits the row if it is unchanged.
    saved_meta: Option<ShardMetaRecord>,
}

impl Shard {
    pub(crate) fn new() -> Shard {
        Shard {
            clock: MachineClock::default(),
            level: FeatureLevel::FIRST,
            settings: ConfigureShard::default(),
            is_closed: false,
            objects: TierObjects::default(),
            blocks: SealedBlocks::new(),
            open: OpenBlock::new(0),
            current_entry: None,
            last_arrived: Millis(0),
            kept_since: Millis(0),
            throughput: WriteUsage::default(),
            invocations: ExpiringWindow::new(idempotency::LIMITS),
            producers: ProducerTable::default(),
            log_streams: LogStreamTable::default(),
            lead_ms: 0,
            buffer: None,
            inbox: Inbox::default(),
            buffer_changed: false,
            saved_meta: None,
        }
    }

    fn apply_batch(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        let now = self.clock.advance(batch.now_ms);
        self.invocations.expire(now);
        let (kind, configure) = (MachineKind::Shard, ShardCommand::CONFIGURE);
        let (leading, others) = split_leading(kind, &batch.commands, configure);
        let mut replies = Vec::with_capacity(batch.commands.len());
        replies.extend(leading.iter().map(|command| self.reply(now, command)));
        self.expire(now);
        replies.extend(others.iter().map(|command| self.reply(now, command)));
        self.current_entry = None;
        replies
    }

    fn reply(&mut self, now: Millis, command: &Bytes) -> MachineReply {
        let command = ShardCommand::decode(command.clone()).ok();
        let answer =
            command.and_then(|command| self.apply_op(now, &command.invocation, command.op?));
        answer.map_or(MachineReply::Unintelligible, |answer| {
            MachineReply::of(ShardReply { answer: Some(answer) })
        })
    }

    /// Returns `None` for a read-only or invalid operation.
    fn apply_op(&mut self, now: Millis, invocation: &[u8], op: ShardOp) -> Option<ShardAnswer> {
        Some(match op {
            ShardOp::Put(put) => self.put_once(now, invocation, &put, RecordDataKind::Plain)?,
            ShardOp::PutEnvelopes(put) => {
                self.put_once(now, invocation, &put, RecordDataKind::Envelopes)?
            }
            ShardOp::Produce(produce) => self.produce(now, produce)?,
            ShardOp::CreateStream(stream) => self.create_stream(now, invocation, stream.name)?,
            ShardOp::DeleteStream(stream) => self.delete_stream(now, invocation, stream.name),
            ShardOp::PutEvents(put) => self.put_events(now, invocation, put)?,
            ShardOp::ListStreams(list) => self.list_streams(&list),
            ShardOp::Append(entries) => self.append_once(now, invocation, entries)?,
            ShardOp::Import(import) => self.import(now, import)?,
            ShardOp::Advance(advance) => self.advance(now, advance)?,
            ShardOp::Report(failure) => {
                self.buffer_mut().failure = Some(failure);
                ShardAnswer::Done(ShardDone {})
            }
            ShardOp::Recall(_) => self.recall(now, invocation),
            ShardOp::Close(_) => {
                self.is_closed = true;
                ShardAnswer::Span(self.span(now))
            }
            // Expired records were already dropped with the batch.
            ShardOp::Expire(_) => ShardAnswer::Done(ShardDone {}),
            ShardOp::Configure(configure) => {
                self.configure(now, configure);
                ShardAnswer::Done(ShardDone {})
            }
            ShardOp::SetLevel(set) => {
                self.level = self.level.max(FeatureLevel(set.to));
                ShardAnswer::Done(ShardDone {})
            }
            ShardOp::Tier(tier) => {
                self.tier(tier);
                ShardAnswer::Done(ShardDone {})
            }
            ShardOp::Read(_) => return None,
        })
    }

    /// Puts a call's records. A retry has the same invocation id, and gets the cached reply.
    /// Returns `None` if a partition key is too long to encode.
    fn put_once(
        &mut self,
        now: Millis,
        invocation: &[u8],
        command: &PutRecords,
        data: RecordDataKind,
    ) -> Option<ShardAnswer> {
        let mut entries = command.entries.iter();
        if entries.any(|entry| entry.partition_key.len() > records::KEY_BYTES_MAX) {
            return None;
        }
        let first = self.cached_reply(now, invocation);
        if let Some(first) = first.filter(|_| !planted(PlantedBug::RecordsPutAgain)) {
            return Some(ShardAnswer::Placed(first));
        }
        if self.is_closed {
            return Some(ShardAnswer::Rejected(ShardRejection::Closed.into()));
        }
        let placed = self.put(now, command, data);
        // A call that was throttled completely is not cached, so that its retry can succeed.
        if let Some(key) = idempotency::key(invocation).filter(|_| !placed.numbers.is_empty()) {
            self.invocations.record(key, now, &placed);
        }
        Some(ShardAnswer::Placed(placed))
    }

    /// Reports which records an earlier attempt of the call has put here, without putting any.
    fn recall(&mut self, now: Millis, invocation: &[u8]) -> ShardAnswer {
        let first = self.cached_reply(now, invocation);
        ShardAnswer::Placed(first.unwrap_or_default())
    }

    fn cached_reply(&mut self, now: Millis, invocation: &[u8]) -> Option<PlacedRecords> {
        let key = idempotency::key(invocation)?;
        let placed = self.invocations.get(&key)?;
        self.invocations.renew(&key, now, idempotency::RENEWED_AFTER);
        Some(placed)
    }

    fn put(&mut self, now: Millis, command: &PutRecords, data: RecordDataKind) -> PlacedRecords {
        let mut throughput = self.throughput.at(now, &self.settings);
        let entries = command.entries.iter();
        let taken: Vec<&RecordEntry> = entries
            .filter(|entry| throughput.admit(records::plain_size(entry, data), &self.settings))
            .collect();
        self.throughput = throughput;
        let first = self.open.summary().end();
        if !taken.is_empty() {
            self.last_arrived = now;
        }
        let mut rest = &taken[..];
        while !rest.is_empty() {
            rest = &rest[self.open.append(now, rest, data, self.current_entry.as_ref())..];
            if self.open.is_full() {
                let (summary, payload, origins) = self.open.seal();
                self.blocks.push(summary, payload, origins);
            }
        }
        PlacedRecords {
            first,
            arrived_ms: now.0,
            numbers: taken.iter().map(|entry| entry.number).collect(),
        }
    }
}

impl StateMachine for Shard {
    fn kind(&self) -> MachineKind {
        MachineKind::Shard
    }

    fn now(&self) -> Millis {
        self.clock.now()
    }

    fn log_policy(&self) -> LogPolicy {
        // Many buffers of delivery streams may be filling at once.
        let bytes = if self.buffer.is_some() { 512 << 10 } else { 32 << 20 };
        LogPolicy {
            checkpoint_bytes_max: Some(bytes),
            keeps_payloads_in_log: true,
            ..LogPolicy::default()
        }
    }

    fn is_throttling_final(&self) -> bool {
        true
    }

    fn has_expired_blocks(&self, now: Millis) -> bool {
        self.has_expired(now)
    }

    fn expire_command(&self) -> Option<Bytes> {
        Some(ShardCommand::encoded(ShardOp::Expire(ExpireRecords {})))
    }

    fn level(&self) -> FeatureLevel {
        self.level
    }

    fn apply(&mut self, batch: &CommandBatch) -> Vec<MachineReply> {
        self.apply_batch(batch)
    }

    fn set_current_entry(&mut self, entry: TracedEntry) {
        self.current_entry = Some(entry);
    }

    fn adds_bytes(&self, command: &Bytes) -> bool {
        let Ok(ShardCommand { invocation, op }) = ShardCommand::decode(command.clone()) else {
            return false;
        };
        let key = idempotency::key(&invocation);
        op.is_some_and(|op| match op {
            ShardOp::Put(_)
            | ShardOp::PutEnvelopes(_)
            | ShardOp::Append(_)
            | ShardOp::CreateStream(_)
            | ShardOp::PutEvents(_) => key.is_none_or(|key| self.invocations.get(&key).is_none()),
            ShardOp::Produce(produce) => !produce.entries.is_empty(),
            ShardOp::Import(_) => true,
            // Results replace the records that they came from, and a full node must drain.
            ShardOp::Advance(_)
            | ShardOp::Report(_)
            | ShardOp::Recall(_)
            | ShardOp::Close(_)
            | ShardOp::Expire(_)
            | ShardOp::Configure(_)
            | ShardOp::Read(_)
            | ShardOp::DeleteStream(_)
            | ShardOp::ListStreams(_)
            | ShardOp::Tier(_)
            | ShardOp::SetLevel(_) => false,
        })
    }

    fn take_wakes(&mut self) -> BTreeSet<WorkerWake> {
        if std::mem::take(&mut self.buffer_changed) {
            BTreeSet::from([WorkerWake::Buffered])
        } else {
            BTreeSet::new()
        }
    }

    fn stored_bytes(&self) -> u64 {
        self.message_bytes()
    }

    /// Skips record indexes, because sequence numbers, iterators and consumers' checkpoints contain
    /// them. A block has consecutive indexes, so the open one is sealed first. A closed shard
    /// cannot have missed a record.
    fn skip_numbers(&mut self, skip: RecoverySkip) {
        self.objects.skip(skip);
        if self.is_closed {
            return;
        }
        if self.open.summary().count > 0 {
            let (summary, payload, origins) = self.open.seal();
            self.blocks.push(summary, payload, origins);
        }
        self.open.skip(skip.numbers());
    }

    fn take_delta_deferred(&mut self) -> (Delta, DeferredRows) {
        (self.take_changes(), DeferredRows::default())
    }

    /// Takes a portion of the cached replies. No other table can be too large for one delta.
    fn take_partial_delta(&mut self, rows_max: usize) -> Option<Delta> {
        if self.invocations.changed_rows() <= rows_max {
            return None;
        }
        let mut delta = Delta::default();
        self.invocations.take_some(rows_max, &mut delta);
        Some(delta)
    }

    fn rows(&self) -> Vec<StateRow> {
        self.all_rows()
    }

    fn scan(&self) -> ScanCursor {
        self.cursor()
    }

    fn next_rows(&self, cursor: &mut ScanCursor, bytes_max: usize) -> Vec<StateRow> {
        self.read_rows(cursor, bytes_max)
    }

    fn reply_cache_stats(&self) -> WindowStats {
        self.invocations.stats()
    }

    fn parked_messages(&self, now: Millis) -> Option<ParkedMessages> {
        self.messages_to_park(now)
    }

    /// Evicts payloads, but keeps the newest blocks, because most readers are at the end. They are
    /// evicted too if the node has no room (`front` is 0), or for a buffer, which is read from its
    /// front.
    fn evict_payloads(&mut self, stored: Vec<(u64, StoredPayload)>, front: u64) {
        if front == 0 || self.buffer.is_some() {
            self.blocks.release_tail();
        }
        self.blocks.release(stored);
    }

    fn tiered(&self) -> Option<&dyn TieredMachine> {
        Some(self)
    }

    fn message_bytes(&self) -> u64 {
        self.bytes()
    }

    fn memory_bytes(&self) -> u64 {
        let records = self.blocks.memory_bytes() + self.open.memory_bytes();
        records
            + self.reply_cache_stats().bytes
            + self.producers.memory_bytes()
            + self.log_streams.memory_bytes()
            + self.objects.memory_bytes()
    }
}
