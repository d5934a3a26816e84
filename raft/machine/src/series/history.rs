//! Stores the points of all series of a partition, in CloudWatch's four resolutions.
//!
//! A *tier* is one resolution with its retention. A sample is written to every tier at once, so no
//! roll-up has to read a file. Series are hashed into 64 buckets, so that many sparse series share
//! a block. A *lane* is one bucket of one tier: it has an open block in memory and sealed blocks in
//! files. A late point joins the open block like any other.
//!
//! A sealed block has one *run* of records for each series (`run.rs`). Each run follows its series'
//! id (8 bytes) and its length (4 bytes), both little-endian.

use std::collections::{BTreeMap, BTreeSet};

use bytes::{Buf, BufMut};
use raft_types::Millis;

use super::run::{GaugeSpan, RunRecord, SeriesRun};
use super::table::TrackedMap;
use crate::base::payload::{MessagePayload, StoredPayload};
use crate::command::series::SeriesPoint;

pub(super) const DAY_S: u64 = 86_400;

/// A resolution, and how long it is kept.
#[derive(Clone, Copy)]
pub(super) struct ResolutionTier {
    pub(super) resolution_s: u64,
    pub(super) retention_s: u64,
}

/// The figures are from "Metrics retention" in the CloudWatch User Guide.
pub(super) const TIERS: [ResolutionTier; 4] = [
    ResolutionTier { resolution_s: 1, retention_s: 3 * 3_600 },
    ResolutionTier { resolution_s: 60, retention_s: 15 * DAY_S },
    ResolutionTier { resolution_s: 300, retention_s: 63 * DAY_S },
    ResolutionTier { resolution_s: 3_600, retention_s: 455 * DAY_S },
];

const BUCKETS: u64 = 64;
/// The estimated memory of an empty run.
const RUN_BYTES: u64 = 64;
/// The most blocks that one lane drops at a time.
const DROPPED_MAX: usize = 16;

/// Returns a series' lane in a tier. It avoids the id's top byte, which selects the partition.
pub(super) fn lane_of(tier: usize, id: u64) -> u64 {
    tier as u64 * BUCKETS + (id >> 50) % BUCKETS
}

/// A block's lane, and the times of its records.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct BlockTimeRange {
    #[prost(uint64, tag = "1")]
    lane: u64,
    #[prost(uint64, tag = "2")]
    oldest_s: u64,
    #[prost(uint64, tag = "3")]
    newest_s: u64,
}

/// A lane's newest records, by series. They are sealed when the block is large or old enough.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct OpenLaneBlock {
    #[prost(message, required, tag = "1")]
    extent: BlockTimeRange,
    #[prost(btree_map = "fixed64, message", tag = "2")]
    pub(super) runs: BTreeMap<u64, SeriesRun>,
    /// The block's approximate memory.
    #[prost(uint64, tag = "3")]
    bytes: u64,
    #[prost(uint64, tag = "4")]
    opened_s: u64,
}

/// The open and the sealed blocks.
#[derive(Default)]
pub(super) struct SeriesCommandGenerator {
    /// The open blocks, by lane.
    pub(super) open: TrackedMap<OpenLaneBlock>,
    /// The sealed blocks, by a number that rises with each.
    pub(super) sealed: TrackedMap<(BlockTimeRange, MessagePayload)>,
    pub(super) sealed_end: u64,
    /// The lane, newest time and number of each sealed block.
    index: BTreeSet<(u64, u64, u64)>,
    pub(super) bytes: u64,
    pub(super) memory_bytes: u64,
}

impl SeriesCommandGenerator {
    /// Adds a sample to each tier whose retention covers its time.
    pub(super) fn add(&mut self, now_s: u64, id: u64, point: &SeriesPoint) {
        for (tier, ResolutionTier { resolution_s, .. }) in TIERS.into_iter().enumerate() {
            let time_s = point.time_s - point.time_s % resolution_s;
            self.push(now_s, tier, id, RunRecord::Point(SeriesPoint { time_s, ..point.clone() }));
        }
    }

    /// Adds a gauge's past values. The gauge's next value starts at `next_s`, and supplies the
    /// sample of that minute.
    pub(super) fn add_span(&mut self, now_s: u64, id: u64, mut span: GaugeSpan, next_s: u64) {
        for (tier, ResolutionTier { resolution_s, .. }) in TIERS.into_iter().enumerate() {
            if span.last_s < span.first_s {
                return;
            }
            let time_s = span.first_s - span.first_s % resolution_s;
            if tier > 0 && span.last_s - time_s < resolution_s {
                let mut point = SeriesPoint { time_s, unit: span.unit, ..SeriesPoint::default() };
                span.samples(60, 0).for_each(|sample| point.summary.merge(&sample.summary));
                self.push(now_s, tier, id, RunRecord::Point(point));
            } else {
                self.push(now_s, tier, id, RunRecord::Span(span));
            }
            span.last_s = span.last_s.min((next_s - next_s % 60).saturating_sub(1));
        }
    }

    fn push(&mut self, now_s: u64, tier: usize, id: u64, record: RunRecord) {
        let (oldest_s, newest_s) = match &record {
            RunRecord::Point(point) => (point.time_s, point.time_s),
            RunRecord::Span(span) => (span.first_s - span.first_s % 60, span.last_s),
        };
        if now_s.saturating_sub(newest_s) > TIERS[tier].retention_s {
            return;
        }
        let lane = lane_of(tier, id);
        let block = self.open.edit(lane, || OpenLaneBlock {
            extent: BlockTimeRange { lane, oldest_s, newest_s },
            opened_s: now_s,
            ..OpenLaneBlock::default()
        });
        block.extent.oldest_s = block.extent.oldest_s.min(oldest_s);
        block.extent.newest_s = block.extent.newest_s.max(newest_s);
        let before = block.runs.get(&id).map_or(0, bytes_of);
        let run = block.runs.entry(id).or_default();
        run.push(record);
        for bytes in [&mut block.bytes, &mut self.bytes, &mut self.memory_bytes] {
            *bytes = *bytes + bytes_of(run) - before;
        }
        // Blocks of many series are larger, so that each run still has many records.
        if block.bytes >= (768 * block.runs.len() as u64).clamp(48 << 10, 256 << 10) {
            self.seal(lane);
        }
    }

    fn seal(&mut self, lane: u64) {
        let Some(block) = self.open.remove(lane) else {
            return;
        };
        self.bytes -= block.bytes;
        self.memory_bytes -= block.bytes;
        let mut body = Vec::with_capacity(block.bytes as usize);
        for (id, run) in &block.runs {
            body.put_u64_le(*id);
            body.put_u32_le(run.bytes.len() as u32);
            body.put_slice(&run.bytes);
        }
        let (number, payload) = (self.sealed_end, MessagePayload::of_parts(Millis(0), &[&body]));
        self.sealed_end += 1;
        self.count_sealed(number, block.extent, &payload);
        self.sealed.edit(number, || (block.extent, payload));
    }

    /// Indexes a sealed block, and counts its bytes.
    pub(super) fn count_sealed(
        &mut self,
        number: u64,
        extent: BlockTimeRange,
        payload: &MessagePayload,
    ) {
        self.index.insert((extent.lane, extent.newest_s, number));
        self.bytes += payload.approximate_bytes();
        self.memory_bytes += payload.memory_bytes();
    }

    pub(super) fn load_open(&mut self, lane: u64, mut block: OpenLaneBlock) {
        block.bytes = block.runs.values().map(bytes_of).sum();
        self.bytes += block.bytes;
        self.memory_bytes += block.bytes;
        self.open.values.insert(lane, block);
    }

    /// Drops expired blocks. It also seals blocks that grow slowly, so that they can expire too.
    pub(super) fn expire(&mut self, now_s: u64) {
        for lane in 0..TIERS.len() as u64 * BUCKETS {
            let retention_s = TIERS[(lane / BUCKETS) as usize].retention_s;
            let is_old =
                |block: &OpenLaneBlock| now_s.saturating_sub(block.opened_s) > retention_s / 8;
            if self.open.values.get(&lane).is_some_and(is_old) {
                self.seal(lane);
            }
            let expired = (lane, 0, 0)..(lane, now_s.saturating_sub(retention_s), 0);
            for _ in 0..DROPPED_MAX {
                let Some(&(_, _, number)) = self.index.range(expired.clone()).next() else {
                    break;
                };
                self.drop_block(number);
            }
        }
    }

    /// Drops a bounded number of the oldest sealed blocks, while the history exceeds `bytes_max`.
    pub(super) fn shrink_to(&mut self, bytes_max: u64) {
        for _ in 0..BUCKETS as usize * DROPPED_MAX {
            match self.sealed.values.keys().next() {
                Some(&number) if self.bytes > bytes_max => self.drop_block(number),
                _ => return,
            }
        }
    }

    fn drop_block(&mut self, number: u64) {
        if let Some((extent, payload)) = self.sealed.remove(number) {
            self.index.remove(&(extent.lane, extent.newest_s, number));
            self.bytes -= payload.approximate_bytes();
            self.memory_bytes -= payload.memory_bytes();
        }
    }

    /// Evicts a block that is now in a file.
    pub(super) fn release(&mut self, number: u64, stored: StoredPayload) {
        if let Some((_, payload)) = self.sealed.values.get_mut(&number) {
            self.memory_bytes -= payload.memory_bytes();
            *payload = MessagePayload::OnDisk(stored);
            self.memory_bytes += payload.memory_bytes();
        }
    }

    /// Returns a lane's sealed blocks that overlap a time range, by number.
    pub(super) fn blocks(
        &self,
        lane: u64,
        start_s: u64,
        end_s: u64,
    ) -> BTreeMap<u64, MessagePayload> {
        let newer = self.index.range((lane, start_s, 0)..(lane + 1, 0, 0));
        let blocks = newer.filter_map(|(_, _, number)| {
            let (extent, payload) = self.sealed.values.get(number)?;
            (extent.oldest_s < end_s).then(|| (*number, payload.clone()))
        });
        blocks.collect()
    }
}

fn bytes_of(run: &SeriesRun) -> u64 {
    RUN_BYTES + run.bytes.len() as u64
}

/// Finds a series' records in a sealed block. Returns `None` if the block is damaged.
pub(super) fn run_in(mut block: &[u8], id: u64) -> Option<&[u8]> {
    while !block.is_empty() {
        let (owner, length) = (block.try_get_u64_le().ok()?, block.try_get_u32_le().ok()?);
        let run = block.split_off(..length as usize)?;
        if owner == id {
            return Some(run);
        }
    }
    Some(&[])
}
