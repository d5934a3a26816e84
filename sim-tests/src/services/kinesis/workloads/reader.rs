//! A reader that reads every shard from its start, parents before children. If an iterator is lost,
//! it resumes after its last record. It either polls or subscribes (`fan_out.rs`).

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::{Value, json};

use super::stream::PAUSE;
use super::{SimShard, SimStream, now, pause};
use crate::history::CallOutcome;
use crate::rng::Rng;

/// So many of a hundred iterators are thrown away: the reader goes on from a sequence number.
const FORGOTTEN_PERCENT: u64 = 10;

/// A reader at work.
pub(super) struct SimStreamReader {
    pub(super) stream: SimStream,
    pub(super) rng: Rng,
    /// The consumer that it is, if records are sent to it.
    consumer: Option<String>,
    /// Pause between two rounds, at most.
    pause_ms: u64,
    reading: Vec<ReaderPosition>,
    /// Shards that were read to their end.
    done: BTreeSet<String>,
    awaited: Vec<WaitingShard>,
}

/// How far it has come in a shard.
#[derive(Clone, Debug)]
pub(super) struct ReaderPosition {
    pub(super) shard: String,
    /// The sequence number of the last record.
    pub(super) last: Option<String>,
    iterator: Option<String>,
}

/// A shard that waits until its parents were read.
#[derive(Clone, Debug)]
pub(super) struct WaitingShard {
    shard: String,
    parents: Vec<String>,
}

/// What a read came to.
pub(super) enum ReaderStep {
    /// There was nothing to read.
    Nothing,
    /// There may be more.
    Something,
    /// The shard is closed, and was read to its end.
    End(Vec<WaitingShard>),
}

impl SimStreamReader {
    /// One that begins with these shards.
    pub(super) fn new(stream: SimStream, mut rng: Rng, shards: &[SimShard]) -> SimStreamReader {
        let first = shards.iter().map(|shard| ReaderPosition::first(&shard.id));
        SimStreamReader {
            stream,
            pause_ms: *rng.pick(&[100, 500, 2_000]),
            rng,
            consumer: None,
            reading: first.collect(),
            done: BTreeSet::new(),
            awaited: Vec::new(),
        }
    }

    /// The same, but records are sent to this consumer.
    pub(super) fn of_consumer(self, consumer: String) -> SimStreamReader {
        SimStreamReader { consumer: Some(consumer), ..self }
    }

    /// Reads until then.
    pub(super) async fn follow(mut self, until: Duration) -> anyhow::Result<SimStreamReader> {
        while now() < until {
            self.round().await?;
            pause(&mut self.rng, self.pause_ms).await;
        }
        Ok(self)
    }

    /// Reads until there is nothing left.
    pub(super) async fn finish(mut self) -> anyhow::Result<()> {
        // A consumer cannot tell whether more is to come.
        self.consumer = None;
        while self.round().await? {}
        Ok(())
    }

    /// Reads once from each shard. Says whether there may be more.
    async fn round(&mut self) -> anyhow::Result<bool> {
        let mut may_have_more = false;
        for mut place in std::mem::take(&mut self.reading) {
            let step = match self.consumer.clone() {
                Some(consumer) => self.listen(&mut place, &consumer).await,
                None => self.read(&mut place).await?,
            };
            match step {
                ReaderStep::Nothing => self.reading.push(place),
                ReaderStep::Something => {
                    may_have_more = true;
                    self.reading.push(place);
                }
                ReaderStep::End(children) => {
                    may_have_more = true;
                    self.done.insert(place.shard);
                    self.awaited.extend(children);
                }
            }
        }
        for child in std::mem::take(&mut self.awaited) {
            let is_known = self.done.contains(&child.shard)
                || self.reading.iter().any(|place| place.shard == child.shard);
            // Each parent names it.
            if is_known {
                continue;
            }
            if child.parents.iter().all(|parent| self.done.contains(parent)) {
                self.reading.push(ReaderPosition::first(&child.shard));
            } else {
                self.awaited.push(child);
            }
        }
        Ok(may_have_more)
    }

    async fn read(&mut self, place: &mut ReaderPosition) -> anyhow::Result<ReaderStep> {
        let iterator = match place.iterator.take() {
            Some(iterator) => iterator,
            None => match self.iterator(place).await? {
                Some(iterator) => iterator,
                None => return Ok(ReaderStep::Something),
            },
        };
        let limit = *self.rng.pick(&[1, 5, 50, 1_000]);
        let input = json!({"ShardIterator": iterator, "Limit": limit});
        let reply = match self.stream.call("GetRecords", input).await {
            CallOutcome::Done(reply) => reply,
            // An iterator may have run out meanwhile; the rule about rejections knows of others.
            CallOutcome::Rejected(_) | CallOutcome::Unknown(_) => {
                tokio::time::sleep(PAUSE).await;
                return Ok(ReaderStep::Something);
            }
        };
        let last = reply["Records"].as_array().and_then(|records| records.last());
        if let Some(last) = last {
            place.last = text(&last["SequenceNumber"]);
        }
        let is_empty = last.is_none();
        let Some(next) = text(&reply["NextShardIterator"]) else {
            let children = reply["ChildShards"].as_array().into_iter().flatten();
            return Ok(ReaderStep::End(children.filter_map(WaitingShard::read).collect()));
        };
        place.iterator = Some(next).filter(|_| !self.rng.percent(FORGOTTEN_PERCENT));
        Ok(if is_empty { ReaderStep::Nothing } else { ReaderStep::Something })
    }

    /// An iterator for what comes next in a shard; none if nobody answers.
    async fn iterator(&self, place: &ReaderPosition) -> anyhow::Result<Option<String>> {
        let mut input = json!({"ShardId": place.shard, "ShardIteratorType": "TRIM_HORIZON"});
        if let Some(last) = &place.last {
            input["ShardIteratorType"] = "AFTER_SEQUENCE_NUMBER".into();
            input["StartingSequenceNumber"] = last.clone().into();
        }
        match self.stream.call("GetShardIterator", input).await {
            CallOutcome::Done(reply) => Ok(text(&reply["ShardIterator"])),
            CallOutcome::Rejected(error) => anyhow::bail!("GetShardIterator {place:?}: {error}"),
            CallOutcome::Unknown(_) => Ok(None),
        }
    }
}

impl ReaderPosition {
    fn first(shard: &str) -> ReaderPosition {
        ReaderPosition { shard: shard.to_owned(), last: None, iterator: None }
    }
}

impl WaitingShard {
    pub(super) fn read(child: &Value) -> Option<WaitingShard> {
        let parents = child["ParentShards"].as_array()?.iter();
        Some(WaitingShard {
            shard: text(&child["ShardId"])?,
            parents: parents.filter_map(text).collect(),
        })
    }
}

pub(super) fn text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}
