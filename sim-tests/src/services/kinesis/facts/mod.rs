//! A history grouped by stream: the records put and the result of each read. `read.rs` derives
//! these facts from calls.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::services::sqs::facts::Fate;

mod read;

pub(super) use read::of;

/// What happened to one stream. Each list is in the order in which the calls ended.
#[derive(Clone, Debug, Default)]
pub(super) struct Facts {
    pub(super) puts: Vec<Put>,
    pub(super) reads: Vec<Read>,
    pub(super) rejections: Vec<Rejection>,
}

/// A record that was put, or the attempt.
#[derive(Clone, Debug)]
pub(super) struct Put {
    pub(super) call: usize,
    pub(super) key: String,
    /// What it says. No two have the same text.
    pub(super) text: String,
    pub(super) began: Duration,
    pub(super) ended: Duration,
    pub(super) fate: Fate,
    /// Where it is, if that was answered.
    pub(super) place: Option<Place>,
}

/// The place of a record.
#[derive(Clone, Debug)]
pub(super) struct Place {
    pub(super) shard: String,
    /// Its sequence number. All have the same length, so that they compare as texts.
    pub(super) number: String,
}

/// What one call read of a shard.
#[derive(Clone, Debug)]
pub(super) struct Read {
    pub(super) call: usize,
    pub(super) shard: String,
    /// The sequence number that it goes on from; none at the beginning of the shard.
    pub(super) after: Option<String>,
    /// How many records it asked for.
    pub(super) limit: usize,
    pub(super) began: Duration,
    pub(super) records: Vec<Record>,
    /// At the end of a closed shard: those that take its place.
    pub(super) children: Option<Vec<String>>,
}

/// A record that was read.
#[derive(Clone, Debug)]
pub(super) struct Record {
    pub(super) number: String,
    pub(super) key: String,
    pub(super) text: String,
}

/// A call that was rejected, or a subscription that an error ended.
#[derive(Clone, Debug)]
pub(super) struct Rejection {
    pub(super) call: usize,
    pub(super) operation: &'static str,
    pub(super) code: String,
}

/// All that is known of a shard's records: their texts, and a call that shows each, by their
/// sequence numbers.
pub(super) type Content<'a> = BTreeMap<&'a str, (&'a str, usize)>;

impl Read {
    /// The sequence number of its last record, or the one that it goes on from.
    pub(super) fn end(&self) -> Option<&str> {
        let last = self.records.last().map(|record| record.number.as_str());
        last.or(self.after.as_deref())
    }
}

impl Facts {
    /// What is known of each shard, by its id: what was read there, and what was acknowledged with
    /// a place there.
    pub(super) fn shards(&self) -> BTreeMap<&str, Content<'_>> {
        let mut shards: BTreeMap<&str, Content<'_>> = BTreeMap::new();
        for read in &self.reads {
            let shard = shards.entry(&read.shard).or_default();
            for record in &read.records {
                shard.entry(&record.number).or_insert((&record.text, read.call));
            }
        }
        for put in &self.puts {
            if let Some(place) = &put.place {
                let shard = shards.entry(&place.shard).or_default();
                shard.entry(&place.number).or_insert((&put.text, put.call));
            }
        }
        shards
    }

    /// The places of each text: sequence numbers, with a call that shows each.
    pub(super) fn places(&self) -> BTreeMap<&str, BTreeMap<&str, usize>> {
        let mut places: BTreeMap<&str, BTreeMap<&str, usize>> = BTreeMap::new();
        for (number, (text, call)) in self.shards().into_values().flatten() {
            places.entry(text).or_default().insert(number, call);
        }
        places
    }
}
