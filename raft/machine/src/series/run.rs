//! Encodes a *run*: the records of one time series in one block, in order of arrival.
//!
//! A record is a single point, or a *span*, which stands for many consecutive values of a gauge.
//! Metrics are kept for 15 months, so the encoding is compact.
//!
//! A record is a sequence of varints: its time, its unit and form, and the numbers of that form. A
//! float is stored with its bytes reversed, so that round numbers are short.

use prost::encoding::{decode_varint, encode_varint};

use super::summary::SHIFT_MAX;
use crate::command::series::{HistogramBin, SampleSummary, SeriesPoint};

/// The forms of records. These numbers are stored on disk, and must not change.
const ONE_SAMPLE: u64 = 0;
const SUMMARY: u64 = 1;
const CONSTANT_SPAN: u64 = 2;
const RISING_SPAN: u64 = 3;

/// The interval between a gauge's values, in seconds.
pub(super) const TICK_S: u64 = 10;

/// The encoded records of one series.
#[derive(Clone, PartialEq, prost::Message)]
pub(super) struct SeriesRun {
    #[prost(bytes = "vec", tag = "1")]
    pub(super) bytes: Vec<u8>,
    /// The offset of the last record.
    #[prost(uint32, tag = "2")]
    last: u32,
}

/// An element of a run.
pub(super) enum RunRecord {
    Point(SeriesPoint),
    Span(GaugeSpan),
}

/// A gauge's values at consecutive ticks. It is empty if `last_s` is before `first_s`.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(super) struct GaugeSpan {
    #[prost(uint64, tag = "1")]
    pub(super) first_s: u64,
    #[prost(uint64, tag = "2")]
    pub(super) last_s: u64,
    #[prost(uint32, tag = "3")]
    pub(super) unit: u32,
    /// The value at `first_s`.
    #[prost(double, tag = "4")]
    pub(super) value: f64,
    #[prost(bool, tag = "5")]
    pub(super) is_rising: bool,
}

impl GaugeSpan {
    /// Expands the span to one point for each step that starts at `from_s` or later. The point has
    /// the step's last value.
    pub(super) fn samples(self, step_s: u64, from_s: u64) -> impl Iterator<Item = SeriesPoint> {
        let steps = (self.first_s / step_s).max(from_s.div_ceil(step_s))..=self.last_s / step_s;
        steps.map_while(move |step| {
            let time_s = step * step_s;
            let tick_s = time_s.saturating_add(step_s - TICK_S).min(self.last_s);
            let rise = tick_s.checked_sub(self.first_s)? * u64::from(self.is_rising);
            let summary = SampleSummary::of(self.value + rise as f64, 1.0);
            Some(SeriesPoint { time_s, unit: self.unit, summary })
        })
    }
}

impl SeriesRun {
    /// Appends a record. A point is merged into the last record if that has its time and unit.
    /// Readers merge the others.
    pub(super) fn push(&mut self, mut record: RunRecord) {
        if let RunRecord::Point(point) = &mut record
            && let Some(mut last) = self.bytes.get(self.last as usize..)
            && let Some(RunRecord::Point(last)) = RunRecord::decode(&mut last)
            && (last.time_s, last.unit) == (point.time_s, point.unit)
        {
            point.summary.merge(&last.summary);
            self.bytes.truncate(self.last as usize);
        }
        self.last = self.bytes.len() as u32;
        record.encode(&mut self.bytes);
    }
}

impl RunRecord {
    fn encode(&self, to: &mut Vec<u8>) {
        let mut put = |numbers: &[u64]| numbers.iter().for_each(|n| encode_varint(*n, to));
        let float = |number: f64| number.to_bits().swap_bytes();
        let head = |unit: u32, form: u64| u64::from(unit) << 2 | form;
        match self {
            RunRecord::Span(span) => {
                let form = if span.is_rising { RISING_SPAN } else { CONSTANT_SPAN };
                put(&[span.first_s, head(span.unit, form)]);
                put(&[span.last_s - span.first_s, float(span.value)]);
            }
            RunRecord::Point(point)
                if point.summary == SampleSummary::of(point.summary.sum, 1.0) =>
            {
                put(&[point.time_s, head(point.unit, ONE_SAMPLE), float(point.summary.sum)]);
            }
            RunRecord::Point(SeriesPoint { time_s, unit, summary }) => {
                put(&[*time_s, head(*unit, SUMMARY)]);
                put(&[summary.count, summary.sum, summary.min, summary.max].map(float));
                put(&[summary.shift.into(), summary.bins.len() as u64]);
                let mut previous = 0;
                for bin in &summary.bins {
                    put(&[u64::from(bin.key.wrapping_sub(previous) as u32), float(bin.count)]);
                    previous = bin.key;
                }
            }
        }
    }

    /// Decodes the next record and advances `from`. Returns `None` if the bytes are invalid.
    pub(super) fn decode(from: &mut &[u8]) -> Option<RunRecord> {
        let mut next = || decode_varint(from).ok();
        let float = |number: u64| f64::from_bits(number.swap_bytes());
        let (time_s, head) = (next()?, next()?);
        let unit = (head >> 2) as u32;
        let summary = match head & 3 {
            ONE_SAMPLE => SampleSummary::of(float(next()?), 1.0),
            SUMMARY => {
                let [count, sum, min, max] = [next()?, next()?, next()?, next()?].map(float);
                let mut summary = SampleSummary::of_statistics(count, sum, min, max);
                summary.shift = next()?.min(SHIFT_MAX.into()) as u32;
                let mut key = 0_i32;
                for _ in 0..next()? {
                    key = key.wrapping_add(next()? as i32);
                    summary.bins.push(HistogramBin { key, count: float(next()?) });
                }
                summary
            }
            form => {
                let (last_s, value) = (time_s.checked_add(next()?)?, float(next()?));
                let is_rising = form == RISING_SPAN;
                return Some(RunRecord::Span(GaugeSpan {
                    first_s: time_s,
                    last_s,
                    unit,
                    value,
                    is_rising,
                }));
            }
        };
        Some(RunRecord::Point(SeriesPoint { time_s, unit, summary }))
    }
}
