//! Rebuilds a backlog from a checkpoint, with little memory.
//!
//! A checkpoint has messages as single rows and as *chunks*, which list many messages of one
//! payload file. The loader merges both by sequence. It makes each chunk's messages cold
//! (`messages.rs`) before it reads the next, so a long backlog is never in memory in full form.

use std::ops::Range;

use super::Backlog;
use crate::base::chunk::PayloadChunk;
use crate::base::message::{DeliveryTurn, QueuedMessage};
use crate::base::payload::{MessagePayload, OVERHEAD_BYTES, StoredPayload};
use crate::base::row::LoadError;
use crate::queue::delivery_order::DeliveryOrder;

impl Backlog {
    /// Adds the messages of `rows` and of the ordered `chunks`. All sequences must be below `end`.
    pub(in crate::queue) fn load(
        &mut self,
        mut rows: Vec<(u64, QueuedMessage)>,
        chunks: Vec<PayloadChunk>,
        end: u64,
    ) -> Result<(), LoadError> {
        rows.sort_by_key(|(sequence, _)| *sequence);
        let (mut rows, mut unused) = (rows.into_iter().peekable(), 0..end);
        for chunk in chunks {
            while let Some(row) = rows.next_if(|row| row.0 < chunk.first) {
                self.load_message(row, &mut unused)?;
            }
            let next_row = rows.peek().map_or(end, |row| row.0.min(end));
            if let Some(after) = self.load_whole(&chunk, unused.start..next_row) {
                unused.start = after;
                continue;
            }
            let mut loaded = Vec::new();
            for message in chunk.messages() {
                let message = message?;
                while let Some(row) = rows.next_if(|row| row.0 < message.0) {
                    self.load_message(row, &mut unused)?;
                }
                loaded.push(message.0);
                self.load_message(message, &mut unused)?;
            }
            self.make_cold(loaded);
        }
        rows.try_for_each(|row| self.load_message(row, &mut unused))
    }

    fn load_message(
        &mut self,
        (sequence, message): (u64, QueuedMessage),
        unused: &mut Range<u64>,
    ) -> Result<(), LoadError> {
        if sequence >= unused.end {
            let reason = "a message's sequence exceeds the counter";
            return Err(LoadError::Damaged(reason.into()));
        }
        if sequence < unused.start {
            return Err(LoadError::Damaged(format!("message {sequence} is duplicated")));
        }
        unused.start = sequence + 1;
        self.add(sequence, message);
        Ok(())
    }

    /// Adds a whole chunk without building its messages, and returns the sequence after it.
    ///
    /// Returns `None` unless the chunk is complete, never received, without message groups, in age
    /// order, and within `unused`.
    fn load_whole(&mut self, chunk: &PayloadChunk, unused: Range<u64>) -> Option<u64> {
        let (DeliveryOrder::Standard(ready), Some(summary)) = (&mut self.order, &chunk.summary)
        else {
            return None;
        };
        let (all, count) = (summary.consecutive()?, summary.count());
        let is_complete = count > 0 && all.start == chunk.first && chunk.live.is_all_below(count);
        let is_free = unused.start <= all.start && all.end <= unused.end;
        if !is_complete || !is_free || summary.has_groups() || !chunk.histories.is_empty() {
            return None;
        }
        let (mut newest, mut bytes) = (self.ages.newest(), 0);
        for index in 0..count {
            let (sent, length) = (summary.sent(index), summary.length(index));
            if sent < newest || !StoredPayload::is_valid_length(length) {
                return None;
            }
            (newest, bytes) = (sent, bytes + u64::from(length));
        }
        let first = MessagePayload::OnDisk(summary.stored(0, &chunk.file));
        self.bytes += bytes + count * (first.approximate_bytes() - u64::from(summary.length(0)));
        self.memory_bytes += count * OVERHEAD_BYTES;
        self.last_turn = self.last_turn.max(DeliveryTurn::of_sequence(all.end - 1));
        let sent = |sequence| summary.sent(sequence - all.start);
        self.ages.insert_ready(all.clone(), sent);
        ready.insert_ungrouped(all.clone());
        let (file, live) = (chunk.file.clone(), chunk.live.clone());
        self.messages.insert_cold(file, summary.clone(), live);
        Some(all.end)
    }
}
