//! A history grouped by stream: the records put and the result of each read. `read.rs` derives
//! these facts from calls.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::services::sqs::facts::CallResult;

mod read;

pub(super) use read::of;

/// What happened to one stream. Each list is in the order in which the calls ended.
#[derive(Clone, Debug, Default)]
pub(super) struct StreamFacts {
    pub(super) puts: Vec<PutFact>,
    pub(super) reads: Vec<ReadFact>,
    pub(super) rejections: Vec<RejectedCall>,
}

/// A record that was put, or the attempt.
#[derive(Clone, Debug)]
pub(super) struct PutFact {
    pub(super) call: usize,
    pub(super) key: String,
    /// What it says. No two have the same text.
    pub(super) text: String,
    pub(super) began: Duration,
    pub(super) ended: Duration,
    pub(super) result: CallResult,
    /// Where it is, if that was answered.
    pub(super) position: Option<ObservedPosition>,
}

/// The place of a record.
#[derive(Clone, Debug)]
pub(super) struct ObservedPosition {
    pub(super) shard: String,
    /// Its sequence number. All have the same length, so that they compare as texts.
    pub(super) number: String,
}

/// What one call read of a shard.
#[derive(Clone, Debug)]
pub(super) struct ReadFact {
    pub(super) call: usize,
    pub(super) shard: String,
    /// The sequence number that it goes on from; none at the beginning of the shard.
    pub(super) after: Option<String>,
    /// How many records it asked for.
    pub(super) limit: usize,
    pub(super) began: Duration,
    pub(super) records: Vec<ObservedRecord>,
    /// At the end of a closed shard: those that take its place.
    pub(super) children: Option<Vec<String>>,
}

/// A record that was read.
#[derive(Clone, Debug)]
pub(super) struct ObservedRecord {
    pub(super) number: String,
    pub(super) key: String,
    pub(super) text: String,
}

/// A call that was rejected, or a subscription that an error ended.
#[derive(Clone, Debug)]
pub(super) struct RejectedCall {
    pub(super) call: usize,
    pub(super) operation: &'static str,
    pub(super) code: String,
}

/// All that is known of a shard's records: their texts, and a call that shows each, by their
/// sequence numbers.
pub(super) type ShardContent<'a> = BTreeMap<&'a str, (&'a str, usize)>;

impl ReadFact {
    /// The sequence number of its last record, or the one that it goes on from.
    pub(super) fn end(&self) -> Option<&str> {
        let last = self.records.last().map(|record| record.number.as_str());
        last.or(self.after.as_deref())
    }
}

impl StreamFacts {
    /// What is known of each shard, by its id: what was read there, and what was acknowledged with
    /// a place there.
    pub(super) fn shards(&self) -> BTreeMap<&str, ShardContent<'_>> {
        let mut shards: BTreeMap<&str, ShardContent<'_>> = BTreeMap::new();
        for read in &self.reads {
            let shard = shards.entry(&read.shard).or_default();
            for record in &read.records {
                shard.entry(&record.number).or_insert((&record.text, read.call));
            }
        }
        for put in &self.puts {
            if let Some(position) = &put.position {
                let shard = shards.entry(&position.shard).or_default();
                shard.entry(&position.number).or_insert((&put.text, put.call));
            }
        }
        shards
    }

    /// The places of each text: sequence numbers, with a call that shows each.
    pub(super) fn positions(&self) -> BTreeMap<&str, BTreeMap<&str, usize>> {
        let mut positions: BTreeMap<&str, BTreeMap<&str, usize>> = BTreeMap::new();
        for (number, (text, call)) in self.shards().into_values().flatten() {
            positions.entry(text).or_default().insert(number, call);
        }
        positions
    }
}
