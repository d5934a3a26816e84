//! Read-only queries on a shard.

use std::ops::{Range, RangeInclusive};

use raft_types::Millis;
use raft_types::planted::{Bug, planted};

use super::Shard;
use super::read::{FoundRecords, Source, Wanted};
use crate::ParkedMessages;
use crate::base::skip::STEP;
use crate::command::shard::{Load, ReadRecords, Span};
use crate::tier::Limits;

/// A shard with more blocks, about 8 GiB, stays open: to load them would keep the next call
/// waiting.
const PARKED_MAX: usize = 16_384;

impl Shard {
    /// The version of the catalog's record that the settings are from.
    pub fn config_version(&self) -> u64 {
        self.settings.version
    }

    /// How long it keeps records. None before it has its settings: then it keeps all.
    pub fn retention(&self) -> Option<Millis> {
        Some(Millis(self.settings.retention_ms)).filter(|retention| retention.0 > 0)
    }

    /// The shard's range at `now`. Once part of the oldest block or object has expired, `first` is
    /// still its start. A read from there skips the expired records.
    pub fn span(&self, now: Millis) -> Span {
        let since = self.kept_since_at(now);
        let first = match self.sealed(0, since).next() {
            Some(sealed) => sealed.first,
            None => self.open.first_since(since),
        };
        Span {
            first,
            end: self.open.summary().end(),
            last_arrived_ms: self.last_arrived.0,
            is_closed: self.is_closed,
            now_ms: self.clock.clamp(now).0,
        }
    }

    /// The indexes and arrival times of the records in a local block.
    pub fn records_of_block(&self, number: u64) -> Option<(Range<u64>, RangeInclusive<Millis>)> {
        let summary = self.blocks.get(number)?.summary;
        Some((summary.first..summary.end(), summary.oldest()..=summary.newest()))
    }

    /// Whether the throughput of this second is used up at `now`: a record put now is rejected.
    pub fn is_throttled(&self, now: Millis) -> bool {
        let throughput = self.throughput.at(self.clock.clamp(now), &self.settings);
        throughput.is_full(&self.settings)
    }

    /// The load since a time. A block that began earlier is prorated.
    pub fn load_since(&self, since: Millis) -> Load {
        let all = self.sealed(0, since).chain(self.open.runs().map(|(run, _)| *run));
        all.fold(Load::default(), |load, summary| summary.add_load(since, load))
    }

    /// Finds records. Those that are too old at `now` are not among them.
    /// A read from an object ends with that object, and may stop short of the wanted bytes.
    pub fn read(&self, question: &ReadRecords, now: Millis) -> FoundRecords {
        let span = self.span(now);
        let is_sealed = question.from > span.first && question.from < self.open.summary().first;
        let skipped = u64::from(is_sealed && planted(Bug::SealedSkipped));
        let wanted = Wanted {
            from: question.from.max(span.first) + skipped,
            since: self.kept_since_at(now).max(Millis(question.since_ms)),
            records_max: u64::from(question.records_max),
            bytes_max: question.bytes_max,
        };
        let mut found = FoundRecords::new(wanted, span);
        if question.records_max == 0 {
            return found;
        }
        let limits = Limits {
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
        let blocks = blocks.map(|block| (&block.summary, Source::from(&block.payload)));
        let open = self.open.runs();
        let open = open
            .filter(|(run, _)| run.end() > wanted.from && run.newest() >= wanted.since)
            .map(|(run, bytes)| (run, Source::InMemory(bytes.clone())));
        found.fill(blocks.chain(open));
        found
    }

    /// All records, if nothing is to be dropped. The oldest one counts as old as the newest one of
    /// its block: before that is too old, nothing can be dropped.
    pub(super) fn kept_records(&self, now: Millis) -> Option<ParkedMessages> {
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

    /// The approximate bytes of the records, in memory or in files.
    pub(super) fn bytes(&self) -> u64 {
        self.blocks.bytes() + self.open.bytes()
    }
}
