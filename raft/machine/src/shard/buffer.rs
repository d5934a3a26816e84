//! Uses a shard as the buffer of a delivery stream, which holds records until they are delivered.
//!
//! A shard becomes a buffer with its first buffer command, and has no retention. Each record waits
//! for some [stages](BufferStage), such as processing or delivery, which its partition key encodes.
//! Each stage has a cursor, and a block is dropped when all cursors have passed it. A cursor
//! changes only by compare-and-set, so the command of a deposed leader has no effect.

use raft_types::Millis;

use super::Shard;
use super::records::{KEY_BYTES_MAX, RecordDataKind};
use crate::base::idempotency;
use crate::command::buffer::{
    AdvanceCursor, BufferEntries, BufferProgress, BufferStage, ImportRecords, StageCursor,
};
use crate::command::envelope::plain_bytes;
use crate::command::queue::AcceptMessages;
use crate::command::shard::{PlacedRecords, PutRecords, ShardAnswer, ShardDone, ShardRejection};

impl Shard {
    /// Returns the stages' progress, or `None` if the shard has never been used as a buffer.
    pub fn buffer(&self) -> Option<&BufferProgress> {
        self.buffer.as_ref()
    }

    /// Returns the last number that was imported from an origin, or 0.
    pub fn imported(&self, origin: u64) -> u64 {
        self.inbox.last(origin)
    }

    pub(super) fn buffer_mut(&mut self) -> &mut BufferProgress {
        self.buffer.get_or_insert_with(|| BufferProgress {
            cursors: vec![StageCursor::default(); BufferStage::ALL.len()],
            failure: None,
        })
    }

    /// Appends a call's records. A retry gets the first attempt's reply, even if that had no
    /// records.
    pub(super) fn append_once(
        &mut self,
        now: Millis,
        invocation: &[u8],
        entries: BufferEntries,
    ) -> Option<ShardAnswer> {
        if let Some(first) = self.cached_reply(now, invocation) {
            return Some(ShardAnswer::Placed(first));
        }
        let mut placed = self.append(now, validate_keys(entries)?);
        // A buffer takes all records or none, so the reply needs only one number.
        placed.numbers.truncate(1);
        if let Some(key) = idempotency::key(invocation) {
            self.invocations.record(key, now, &placed);
        }
        Some(ShardAnswer::Placed(placed))
    }

    pub(super) fn import(&mut self, now: Millis, import: ImportRecords) -> Option<ShardAnswer> {
        let mut entries = validate_keys(import.entries)?;
        let accept = AcceptMessages {
            origin: import.origin,
            ended_before: import.ended_before,
            messages: Vec::new(),
        };
        for (origin, count) in accept.ended_origins() {
            self.inbox.end_before(origin, count);
        }
        let mut numbers = import.numbers.into_iter();
        let mut is_new = |number| self.inbox.record_arrival(import.origin, number);
        entries.records.retain(|_| numbers.next().is_some_and(&mut is_new));
        self.append(now, entries);
        Some(ShardAnswer::Done(ShardDone {}))
    }

    pub(super) fn advance(&mut self, now: Millis, advance: AdvanceCursor) -> Option<ShardAnswer> {
        let results = validate_keys(advance.results)?;
        let cursors = &mut self.buffer.as_mut()?.cursors;
        let cursor = cursors.get_mut(usize::try_from(advance.stage).ok()?)?;
        if cursor.revision != advance.revision {
            return Some(ShardAnswer::Rejected(ShardRejection::Outdated.into()));
        }
        cursor.revision = cursor.revision.wrapping_add(1);
        // A slice would keep the whole log entry in memory.
        cursor.intent = advance.intent.to_vec().into();
        if let Some(done) = advance.done {
            (cursor.next, cursor.oldest_ms) = (done.end, done.end_ms);
            cursor.records = cursor.records.saturating_sub(done.records);
            cursor.bytes = cursor.bytes.saturating_sub(done.bytes);
        }
        self.trim();
        self.append(now, results);
        Some(ShardAnswer::Done(ShardDone {}))
    }

    fn append(&mut self, now: Millis, entries: BufferEntries) -> PlacedRecords {
        let first = self.open.summary().end();
        for (stage, cursor) in BufferStage::ALL.into_iter().zip(&mut self.buffer_mut().cursors) {
            for record in entries.records.iter().filter(|r| stage.has(&r.partition_key)) {
                if cursor.records == 0 {
                    (cursor.next, cursor.oldest_ms) = (first, now.0);
                }
                let bytes = plain_bytes(&record.data, entries.are_envelopes);
                cursor.records = cursor.records.saturating_add(1);
                cursor.bytes = cursor.bytes.saturating_add(bytes as u64);
            }
        }
        self.buffer_changed = true;
        let data =
            if entries.are_envelopes { RecordDataKind::Envelopes } else { RecordDataKind::Plain };
        self.put(now, &PutRecords { entries: entries.records }, data)
    }

    /// Drops the blocks that no stage needs.
    fn trim(&mut self) {
        let needed = self.buffer_mut().pending().map(|(_, cursor)| cursor.next).min();
        let needed = needed.unwrap_or(u64::MAX);
        self.objects.drop_before(needed);
        while self.blocks.front().is_some_and(|block| block.end() <= needed) {
            self.blocks.pop();
        }
        if self.open.summary().end() <= needed {
            self.open.clear();
        }
    }
}

/// Returns the entries, or `None` if a partition key is too long to encode.
fn validate_keys(entries: BufferEntries) -> Option<BufferEntries> {
    let mut keys = entries.records.iter().map(|record| record.partition_key.len());
    keys.all(|bytes| bytes <= KEY_BYTES_MAX).then_some(entries)
}
