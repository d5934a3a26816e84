//! Read-only queries on a shard: reading records, its range of indexes, and its load.
//!
//! A read changes nothing, so it needs no log entry. Records expire between batches too, so each
//! query takes the reader's time. `read` only chooses blocks; `read.rs` fetches and decodes them.

use std::ops::{Range, RangeInclusive};

use raft_types::Millis;
use raft_types::planted::{PlantedBug, planted};

use super::Shard;
use super::read::{FoundRecords, ReadBounds, RunSource};
use crate::ParkedMessages;
use crate::base::skip::STEP;
use crate::command::shard::{ReadRecords, ShardLoad, ShardSpan};
use crate::tier::TierReadLimits;

/// A shard with more blocks, about 8 GiB, stays open, because reloading would delay the next call.
const PARKED_MAX: usize = 16_384;

impl Shard {
    /// Returns the version of the catalog record that the settings came from.
    pub fn config_version(&self) -> u64 {
        self.settings.version
    }

    /// Returns how long records are kept, or `None` if no retention is set.
    pub fn retention(&self) -> Option<Millis> {
        Some(Millis(self.settings.retention_ms)).filter(|retention| retention.0 > 0)
    }

    /// Returns the shard's range of indexes at `now`. If part of the oldest block or object has
    /// expired, `first` is still its start. A read from there skips the expired records.
    pub fn span(&self, now: Millis) -> ShardSpan {
        let since = self.kept_since_at(now);
        let first = match self.sealed(0, since).next() {
            Some(sealed) => sealed.first,
            None => self.open.first_since(since),
        };
        ShardSpan {
            first,
            end: self.open.summary().end(),
            last_arrived_ms: self.last_arrived.0,
            is_closed: self.is_closed,
            now_ms: self.clock.clamp(now).0,
        }
    }

    /// Returns the indexes and arrival times of the records in a local block.
    pub fn records_of_block(&self, number: u64) -> Option<(Range<u64>, RangeInclusive<Millis>)> {
        let summary = self.blocks.get(number)?.summary;
        Some((summary.first..summary.end(), summary.oldest()..=summary.newest()))
    }

    /// Returns whether the write limit is used up at `now`, so that any record would be rejected.
    pub fn is_throttled(&self, now: Millis) -> bool {
        let throughput = self.throughput.at(self.clock.clamp(now), &self.settings);
        throughput.is_full(&self.settings)
    }

    /// Estimates the records and bytes written since a time. A block that began earlier is
    /// prorated.
    pub fn load_since(&self, since: Millis) -> ShardLoad {
        let all = self.sealed(0, since).chain(self.open.runs().map(|(run, _)| *run));
        all.fold(ShardLoad::default(), |load, summary| summary.add_load(since, load))
    }

    /// Chooses the blocks for a read, without the records that have expired at `now`. A read from
    /// an object ends with that object, so it may return less than was requested.
    pub fn read(&self, request: &ReadRecords, now: Millis) -> FoundRecords {
        let span = self.span(now);
        let is_sealed = request.from > span.first && request.from < self.open.summary().first;
        let skipped = u64::from(is_sealed && planted(PlantedBug::SealedSkipped));
        let wanted = ReadBounds {
            from: request.from.max(span.first) + skipped,
            since: self.kept_since_at(now).max(Millis(request.since_ms)),
            records_max: u64::from(request.records_max),
            bytes_max: request.bytes_max,
        };
        let mut found = FoundRecords::new(wanted, span);
        if request.records_max == 0 {
            return found;
        }
        let limits = TierReadLimits {
            from: wanted.from,
            since_ms: wanted.since.0,
            count: wanted.records_max,
            bytes: wanted.bytes_max,
        };
        if let Some(remote) = self.objects.read(limits) {
            let next = self.sealed(remote.object_end(), wanted.since).next();
            found.fill_remote(remote, next.as_ref().unwrap_or(self.open.summary()));
            return found;
        }
        let blocks = self.blocks.from(self.blocks.find(wanted.from, wanted.since));
        let blocks = blocks.map(|block| (&block.summary, RunSource::from(&block.payload)));
        let open = self.open.runs();
        let open = open
            .filter(|(run, _)| run.end() > wanted.from && run.newest() >= wanted.since)
            .map(|(run, bytes)| (run, RunSource::InMemory(bytes.clone())));
        found.fill(blocks.chain(open));
        found
    }

    /// Summarises the records for parking, or returns `None` if the shard must stay open.
    ///
    /// The oldest time is that of the first block's newest record, because nothing can be dropped
    /// before that record expires.
    pub(super) fn messages_to_park(&self, now: Millis) -> Option<ParkedMessages> {
        let open = self.open.summary();
        let Some(oldest) = self.oldest() else {
            return Some(ParkedMessages::default());
        };
        let sealed = self.blocks.len() + self.objects.len();
        let is_settled = self.settings.retention_ms > 0 && sealed <= PARKED_MAX;
        if !is_settled || self.has_expired(now) {
            return None;
        }
        Some(ParkedMessages {
            // Recoveries skip whole steps, and a parked shard has fewer records than one step.
            count: (open.end() - oldest.first) % STEP,
            bytes: self.bytes(),
            oldest_sent_ms: oldest.newest_ms,
            newest_sent_ms: self.last_arrived.0,
            retention_ms: self.settings.retention_ms,
            ..ParkedMessages::default()
        })
    }

    /// Estimates the size of the local records, in memory or in files.
    pub(super) fn bytes(&self) -> u64 {
        self.blocks.bytes() + self.open.bytes()
    }
}
