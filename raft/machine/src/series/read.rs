//! Answers queries on time series: the points of a time range, and the list of names.
//!
//! A read has two steps, so that it does not delay writes. Under the state's lock, it chooses a
//! resolution and the blocks that overlap the range. Outside the lock, it fetches and decodes them,
//! and merges their records into the requested periods. The constants bound the work of one query.

use std::collections::BTreeMap;
use std::io;

use bytes::Bytes;
use raft_types::Millis;

use super::history::{TIERS, lane_of, run_in};
use super::run::{GaugeSpan, RunRecord, TICK_S};
use super::{LISTED_S, RECENT_S, SeriesMachine};
use crate::FromFiles;
use crate::base::payload::{MessagePayload, PackedPayload};
use crate::command::operation_tag;
use crate::command::series::{
    ListSeries, RangePoints, SampleSummary, SeriesOp, SeriesPoint, SeriesReply, TimeRange,
};

/// A read takes no further range once it has this many blocks, open or sealed.
const BLOCKS_MAX: usize = 1_024;
/// A read takes no further range once it has merged this many samples.
const SAMPLES_MAX: usize = 1_000_000;
/// A reply takes no further range or name once it has this size.
const REPLY_BYTES: usize = 1 << 20;
/// The limit on one range's points. It fits the 100,800 points of a `GetMetricData` call.
const RANGE_BYTES_MAX: usize = 7 << 20;
/// The limit on one range's blocks.
const RANGE_BLOCKS_MAX: usize = 8_192;
/// The number of fetched blocks that a read keeps for its next ranges.
const CACHED_MAX: usize = 32;
/// The number of series that one page of a listing examines.
const LISTED_MAX: u64 = 16_384;

/// Returns whether an encoded command is a `Read` or a `List`.
pub fn is_query(command: &Bytes) -> bool {
    matches!(operation_tag(command), Some(3 | 4))
}

/// A reply whose points are still encoded, and may be in files.
#[derive(Clone, Default)]
pub struct PendingSeriesReply {
    reply: SeriesReply,
    ranges: Vec<RangeBlocks>,
}

/// The records of one range, oldest first.
#[derive(Clone)]
struct RangeBlocks {
    periods: PeriodMerger,
    sealed: BTreeMap<u64, MessagePayload>,
    open: Vec<u8>,
    gauge: Option<GaugeSpan>,
}

/// Merges records into the periods of a range.
#[derive(Clone, Default)]
struct PeriodMerger {
    range: TimeRange,
    /// Records before this time have expired or were not requested.
    from_s: u64,
    /// The merged samples, by the start of their period and their unit.
    points: BTreeMap<(u64, u32), SampleSummary>,
    bytes: usize,
    samples: usize,
}

impl SeriesMachine {
    /// Answers a `Read` or a `List`. Returns `None` for other operations.
    pub fn query(&self, op: &SeriesOp, now: Millis) -> Option<PendingSeriesReply> {
        let (now_s, mut found, mut blocks) = (now.0 / 1_000, PendingSeriesReply::default(), 0);
        match op {
            SeriesOp::List(list) => found.reply = self.list(now_s, list),
            SeriesOp::Read(read) => {
                for range in &read.ranges {
                    let source = self.source(now_s, *range);
                    blocks += source.sealed.len() + 1 + source.open.len() / 8_192;
                    found.ranges.push(source);
                    if blocks >= BLOCKS_MAX {
                        break;
                    }
                }
            }
            SeriesOp::Write(_) | SeriesOp::SetLevel(_) => return None,
        }
        Some(found)
    }

    fn source(&self, now_s: u64, mut range: TimeRange) -> RangeBlocks {
        range.period_s = range.period_s.max(1);
        if range.period_s >= 60 {
            range.start_s -= range.start_s % 60;
        }
        let tier = tier_of(now_s, &range);
        let from_s = range.start_s.max(now_s.saturating_sub(TIERS[tier].retention_s));
        let lane = lane_of(tier, range.id);
        let open = self.history.open.values.get(&lane).and_then(|block| block.runs.get(&range.id));
        RangeBlocks {
            periods: PeriodMerger { range, from_s, ..PeriodMerger::default() },
            sealed: self.history.blocks(lane, from_s, range.end_s),
            open: open.map(|run| run.bytes.clone()).unwrap_or_default(),
            gauge: self.entries.values.get(&range.id).and_then(|entry| self.gauge_of(entry)),
        }
    }

    fn list(&self, now_s: u64, list: &ListSeries) -> SeriesReply {
        let idle_s_max = if list.is_recent { RECENT_S } else { LISTED_S };
        let (mut reply, mut seen, mut bytes) = (SeriesReply::default(), 0, 0);
        for (id, entry) in self.entries.values.range(list.from..) {
            let is_match = entry.name.starts_with(&list.prefix)
                && list.parts.iter().all(|part| entry.name.contains(part))
                && self.idle_s(now_s, entry) <= idle_s_max;
            let is_full = reply.names.len() as u64 >= list.names_max || bytes >= REPLY_BYTES;
            if is_match && is_full || seen >= LISTED_MAX {
                reply.next = Some(*id);
                break;
            }
            seen += entry.weight();
            if is_match {
                bytes += entry.name.len();
                reply.names.push(entry.name.clone());
            }
        }
        reply
    }
}

/// Chooses the coarsest tier whose resolution divides the range's period, start and end. If the
/// finer tier has expired, dividing the period is enough.
fn tier_of(now_s: u64, range: &TimeRange) -> usize {
    let fits = |tier: &usize| {
        let divides = |seconds: u64| seconds.is_multiple_of(TIERS[*tier].resolution_s);
        let is_old = now_s.saturating_sub(range.start_s) > TIERS[tier - 1].retention_s;
        divides(range.period_s) && (is_old || divides(range.start_s) && divides(range.end_s))
    };
    (2..TIERS.len()).rfind(fits).unwrap_or(usize::from(range.period_s >= 60))
}

impl FromFiles for PendingSeriesReply {
    type Output = SeriesReply;

    /// Merging is too slow for a runtime thread, even if no block is in a file.
    fn has_all_data(&self) -> bool {
        self.ranges.is_empty()
    }

    fn read(mut self) -> io::Result<SeriesReply> {
        let (mut cache, mut bytes, mut samples) = (BTreeMap::new(), 0, 0);
        for mut source in self.ranges {
            self.reply.ranges.push(source.read(&mut cache)?);
            bytes += source.periods.bytes;
            samples += source.periods.samples;
            if bytes >= REPLY_BYTES || samples >= SAMPLES_MAX {
                break;
            }
        }
        Ok(self.reply)
    }
}

impl RangeBlocks {
    fn read(&mut self, cache: &mut BTreeMap<u64, PackedPayload>) -> io::Result<RangePoints> {
        let too_large = RangePoints { points: Vec::new(), is_too_large: true };
        if self.sealed.len() > RANGE_BLOCKS_MAX {
            return Ok(too_large);
        }
        let damaged = || io::Error::new(io::ErrorKind::InvalidData, "a block of points is damaged");
        let periods = &mut self.periods;
        cache.retain(|number, _| self.sealed.contains_key(number));
        for (number, payload) in &self.sealed {
            let block = cache.remove(number).map_or_else(|| payload.fetch(), Ok)?;
            let run = run_in(block.fields().body, periods.range.id);
            run.and_then(|run| periods.add_run(run)).ok_or_else(damaged)?;
            if cache.len() < CACHED_MAX {
                cache.insert(*number, block);
            }
        }
        periods.add_run(&self.open).ok_or_else(damaged)?;
        if let Some(span) = self.gauge {
            periods.add_span(span);
        }
        if periods.bytes > RANGE_BYTES_MAX {
            return Ok(too_large);
        }
        let points = std::mem::take(&mut periods.points).into_iter();
        let points = points.map(|((time_s, unit), summary)| SeriesPoint { time_s, unit, summary });
        Ok(RangePoints { points: points.collect(), is_too_large: false })
    }
}

impl PeriodMerger {
    fn add_run(&mut self, mut run: &[u8]) -> Option<()> {
        while !run.is_empty() {
            match RunRecord::decode(&mut run)? {
                RunRecord::Point(point) => self.add(point, SampleSummary::merge),
                RunRecord::Span(span) => self.add_span(span),
            }
        }
        Some(())
    }

    /// A gauge has one sample a minute, or one in each shorter period. So the sum of a period of up
    /// to a minute is its value.
    fn add_span(&mut self, span: GaugeSpan) {
        let (step_s, combine): (_, fn(&mut SampleSummary, &SampleSummary)) =
            match self.range.period_s {
                ..60 => (TICK_S, SampleSummary::clone_from),
                _ => (60, SampleSummary::merge),
            };
        let end_s = self.range.end_s;
        for point in span.samples(step_s, self.from_s).take_while(|point| point.time_s < end_s) {
            self.add(point, combine);
        }
    }

    fn add(&mut self, point: SeriesPoint, combine: fn(&mut SampleSummary, &SampleSummary)) {
        self.samples += 1;
        if !(self.from_s..self.range.end_s).contains(&point.time_s) || self.bytes > RANGE_BYTES_MAX
        {
            return;
        }
        let time_s = point.time_s - (point.time_s - self.range.start_s) % self.range.period_s;
        let summary = self.points.entry((time_s, point.unit)).or_insert_with(|| {
            self.bytes += size_of::<SampleSummary>();
            SampleSummary::default()
        });
        self.bytes -= summary.memory_bytes();
        combine(summary, &point.summary);
        if !self.range.wants_percentiles {
            summary.bins = Vec::new();
        }
        self.bytes += summary.memory_bytes();
    }
}
