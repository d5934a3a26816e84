//! PutRecords, and Recall: what an earlier attempt at a call has put.

use raft_types::Millis;
use raft_types::planted::{Bug, planted};

use super::remembered::Remembered;
use super::{Shard, records};
use crate::base::idempotency;
use crate::command::shard::{Placed, PutRecords, RecordEntry, ShardAnswer, ShardRefusal};

impl Shard {
    /// Puts records unless that was done before under the same invocation. Nothing if a partition
    /// key is longer than any caller may use.
    pub(super) fn put_once(
        &mut self,
        now: Millis,
        invocation: &[u8],
        command: &PutRecords,
    ) -> Option<ShardAnswer> {
        let mut entries = command.entries.iter();
        if entries.any(|entry| entry.partition_key.len() > records::KEY_BYTES_MAX) {
            return None;
        }
        let first = self.first_answer(now, invocation);
        if let Some(first) = first.filter(|_| !planted(Bug::RecordsPutAgain)) {
            return Some(ShardAnswer::Placed(first));
        }
        if self.is_closed {
            return Some(ShardAnswer::Refused(ShardRefusal::Closed.into()));
        }
        let placed = self.put(now, command);
        // A call that found no room may find some when it is repeated.
        if let Some(key) = idempotency::key(invocation).filter(|_| !placed.numbers.is_empty()) {
            let remembered = Remembered::from(&placed);
            self.invocations.record(key, now, remembered);
        }
        Some(ShardAnswer::Placed(placed))
    }

    /// What an earlier attempt at the call has put here.
    pub(super) fn recall(&mut self, now: Millis, invocation: &[u8]) -> ShardAnswer {
        let first = self.first_answer(now, invocation);
        ShardAnswer::Placed(first.unwrap_or_default())
    }

    fn first_answer(&mut self, now: Millis, invocation: &[u8]) -> Option<Placed> {
        let key = idempotency::key(invocation)?;
        let placed = Placed::from(self.invocations.get(&key)?);
        self.invocations.renew(&key, now, idempotency::RENEWED_AFTER);
        Some(placed)
    }

    fn put(&mut self, now: Millis, command: &PutRecords) -> Placed {
        let mut throughput = self.throughput.at(now, &self.settings);
        let entries = command.entries.iter();
        let taken: Vec<&RecordEntry> = entries
            .filter(|entry| throughput.take(records::size(entry), &self.settings))
            .collect();
        self.throughput = throughput;
        let first = self.open.summary().end();
        if !taken.is_empty() {
            self.last_arrived = now;
        }
        let mut rest = &taken[..];
        while !rest.is_empty() {
            rest = &rest[self.open.take(now, rest)..];
            if self.open.is_full() {
                let (summary, payload) = self.open.seal();
                self.blocks.push(summary, payload);
            }
        }
        Placed {
            first,
            arrived_ms: now.0,
            numbers: taken.iter().map(|entry| entry.number).collect(),
        }
    }
}
