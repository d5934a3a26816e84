//! The shard command and reply for idempotent producers, whose retries never store a record twice.
//!
//! A producer numbers its calls, and repeats each one until all its records are stored. So a shard
//! only has to remember each producer's last call, and which of that call's records it has.

use bytes::Bytes;

use super::shard::{PlacedRecords, RecordEntry};

/// A shard remembers at most this many producers.
pub const PRODUCERS_MAX: usize = 10_000;

/// Appends those records of a producer's call that the shard does not have yet, up to the first one
/// over the throughput limit. Replies `Produced` or `Rejected`.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ProduceRecords {
    /// A hash of the producer's account and id, 16 bytes.
    #[prost(bytes = "bytes", tag = "1")]
    pub producer: Bytes,
    /// The call's sequence number.
    #[prost(uint64, tag = "2")]
    pub sequence: u64,
    /// A hash of all the call's records.
    #[prost(fixed64, tag = "3")]
    pub digest: u64,
    /// The records, with rising numbers. Without any, the command only looks the call up.
    #[prost(message, repeated, tag = "4")]
    pub entries: Vec<RecordEntry>,
    /// Whether each record's data is an [envelope](super::envelope).
    #[prost(bool, tag = "5")]
    pub are_envelopes: bool,
    /// Whether the shard's ancestors may have some of the records.
    #[prost(bool, tag = "6")]
    pub has_unasked_ancestors: bool,
}

/// The part of a producer's call that a shard has stored. It is a reply and a row.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ProducedCall {
    /// The call's sequence number.
    #[prost(uint64, tag = "1")]
    pub sequence: u64,
    /// A hash of all the call's records.
    #[prost(fixed64, tag = "2")]
    pub digest: u64,
    /// The attempts that stored records, oldest first. Only a throttled call has several.
    #[prost(message, repeated, tag = "3")]
    pub attempts: Vec<ProduceAttempt>,
    /// In a reply, whether this command added the last attempt.
    #[prost(bool, tag = "4")]
    pub has_grown: bool,
}

/// A compact form of [`PlacedRecords`].
#[derive(Clone, PartialEq, prost::Message)]
pub struct ProduceAttempt {
    /// The index of the first record.
    #[prost(uint64, tag = "1")]
    pub first: u64,
    /// When the records arrived.
    #[prost(uint64, tag = "2")]
    pub arrived_ms: u64,
    /// A bitmap of the records' positions in the call, lowest bit first.
    #[prost(bytes = "vec", tag = "3")]
    pub numbers: Vec<u8>,
}

impl ProducedCall {
    /// Whether the record at this position of the call is stored.
    pub fn contains(&self, number: u32) -> bool {
        self.attempts.iter().any(|attempt| attempt.contains(number))
    }
}

impl ProduceAttempt {
    fn contains(&self, number: u32) -> bool {
        let byte = self.numbers.get(number as usize / 8);
        byte.is_some_and(|byte| byte & (1 << (number % 8)) != 0)
    }
}

impl From<&PlacedRecords> for ProduceAttempt {
    fn from(placed: &PlacedRecords) -> ProduceAttempt {
        let last = placed.numbers.iter().max();
        let mut numbers = vec![0; last.map_or(0, |last| *last as usize / 8 + 1)];
        for number in &placed.numbers {
            numbers[*number as usize / 8] |= 1 << (number % 8);
        }
        ProduceAttempt { first: placed.first, arrived_ms: placed.arrived_ms, numbers }
    }
}

impl From<&ProduceAttempt> for PlacedRecords {
    fn from(attempt: &ProduceAttempt) -> PlacedRecords {
        let numbers = 0..attempt.numbers.len() as u32 * 8;
        PlacedRecords {
            first: attempt.first,
            arrived_ms: attempt.arrived_ms,
            numbers: numbers.filter(|number| attempt.contains(*number)).collect(),
        }
    }
}
