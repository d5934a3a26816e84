//! Enforces a shard's write limits: records and bytes per second.
//!
//! Throttling happens when a command is applied, by the batch's time. Each record is accepted or
//! rejected singly, as in Kinesis's `PutRecords`. A limit of 0 means no limit.

use raft_types::Millis;

use crate::command::shard::ConfigureShard;

const SECOND_MS: u64 = 1_000;

/// The usage of the current second. It is part of the state, so all replicas throttle the same
/// records.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct WriteUsage {
    /// When the second began.
    #[prost(uint64, tag = "1")]
    begin_ms: u64,
    #[prost(uint64, tag = "2")]
    records: u64,
    /// Bytes of data and partition keys. A record above the limit also counts in the following
    /// seconds.
    #[prost(uint64, tag = "3")]
    bytes: u64,
}

impl WriteUsage {
    /// Returns the usage at `now`. Each second that has passed removes one limit's worth.
    pub(super) fn at(self, now: Millis, limits: &ConfigureShard) -> WriteUsage {
        let seconds = now.0.saturating_sub(self.begin_ms) / SECOND_MS;
        if seconds == 0 {
            return self;
        }
        let left = |used: u64, limit: u64| match limit {
            0 => 0,
            limit => used.saturating_sub(limit.saturating_mul(seconds)),
        };
        let records = left(self.records, u64::from(limits.records_per_second));
        let bytes = left(self.bytes, limits.bytes_per_second);
        let begin_ms = match (records, bytes) {
            (0, 0) => now.0,
            _ => self.begin_ms + seconds * SECOND_MS,
        };
        WriteUsage { begin_ms, records, bytes }
    }

    /// Admits a record of this size, if it fits. A record that exceeds the limit by itself fits
    /// into any second that is not used up.
    pub(super) fn admit(&mut self, bytes: u64, limits: &ConfigureShard) -> bool {
        let after = self.bytes.saturating_add(bytes);
        let is_too_much = match limits.bytes_per_second {
            0 => false,
            limit if bytes > limit => false,
            limit => self.bytes > 0 && after > limit,
        };
        if is_too_much || self.is_full(limits) {
            return false;
        }
        self.records = self.records.saturating_add(1);
        self.bytes = after;
        true
    }

    /// Returns whether this second has no room for any record.
    pub(super) fn is_full(&self, limits: &ConfigureShard) -> bool {
        let is_reached = |used: u64, limit: u64| limit > 0 && used >= limit;
        is_reached(self.records, u64::from(limits.records_per_second))
            || is_reached(self.bytes, limits.bytes_per_second)
    }
}
