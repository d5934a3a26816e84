//! Commands and replies of a partition of time series, which stores CloudWatch's metrics.
//!
//! A series gets either samples or the value of a *gauge*. A gauge is sent only when it changes,
//! and its publisher's ticks confirm the rest. `crate::series` applies these commands.
//!
//! Times are seconds since the Unix epoch. The caller derives a series' id from its name. Names
//! and units are opaque to the machine.

use bytes::Bytes;

use super::set_level::SetLevel;

/// One command to a partition of series.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SeriesCommand {
    /// The idempotency key (`base/idempotency.rs`): 16 bytes, or empty for none.
    #[prost(bytes = "bytes", tag = "1")]
    pub invocation: Bytes,
    #[prost(oneof = "SeriesOp", tags = "2, 3, 4, 40")]
    pub op: Option<SeriesOp>,
}

/// The operations. The leader answers `Read` and `List` from its state, without a log entry.
#[derive(Clone, PartialEq, prost::Oneof)]
pub enum SeriesOp {
    /// Adds samples or sets gauges.
    #[prost(message, tag = "2")]
    Write(WriteSeries),
    /// Reads points.
    #[prost(message, tag = "3")]
    Read(ReadSeries),
    /// Lists names.
    #[prost(message, tag = "4")]
    List(ListSeries),
    /// Raises the machine's level.
    #[prost(message, tag = "40")]
    SetLevel(SetLevel),
}

/// Writes to series. It first drops expired data, even if it has no updates.
#[derive(Clone, PartialEq, prost::Message)]
pub struct WriteSeries {
    /// The samples to add, or with a `tick` the gauges that changed.
    #[prost(message, repeated, tag = "1")]
    pub updates: Vec<SeriesUpdate>,
    /// Present for gauges.
    #[prost(message, optional, tag = "2")]
    pub tick: Option<GaugeTick>,
    /// The partition's limit on series. A series counts once for each 256 bytes of its name.
    #[prost(uint64, tag = "3")]
    pub series_max: u64,
    /// The partition's limit on the bytes of points.
    #[prost(uint64, tag = "4")]
    pub bytes_max: u64,
    /// At `bytes_max`, whether the oldest blocks are dropped. Otherwise the write is rejected.
    #[prost(bool, tag = "5")]
    pub drops_oldest: bool,
}

/// A write to one series.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SeriesUpdate {
    /// The series' id. Ids must be evenly distributed, and less than `u64::MAX`.
    #[prost(fixed64, tag = "1")]
    pub id: u64,
    #[prost(bytes = "bytes", tag = "2")]
    pub name: Bytes,
    /// The sample. A gauge uses only the unit and the sum, and ends if the count is 0.
    #[prost(message, required, tag = "3")]
    pub point: SeriesPoint,
    /// Whether a gauge grows by one each second, as an age does.
    #[prost(bool, tag = "4")]
    pub is_rising: bool,
}

/// A publisher's heartbeat: the gauges of its session still have their values.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct GaugeTick {
    /// The session's random id, which is never 0.
    #[prost(fixed64, tag = "1")]
    pub session: u64,
    /// Whether this tick opens the session.
    #[prost(bool, tag = "2")]
    pub is_first: bool,
    /// A multiple of 10, within two minutes of the machine's time.
    #[prost(uint64, tag = "3")]
    pub time_s: u64,
}

/// The samples of one unit in one period.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SeriesPoint {
    /// The start of the period.
    #[prost(uint64, tag = "1")]
    pub time_s: u64,
    /// Samples of different units are never merged.
    #[prost(uint32, tag = "2")]
    pub unit: u32,
    #[prost(message, required, tag = "3")]
    pub summary: SampleSummary,
}

/// The statistics of some samples, and a histogram for percentiles.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SampleSummary {
    /// The number of samples, which may be fractional.
    #[prost(double, tag = "1")]
    pub count: f64,
    #[prost(double, tag = "2")]
    pub sum: f64,
    #[prost(double, tag = "3")]
    pub min: f64,
    #[prost(double, tag = "4")]
    pub max: f64,
    /// The histogram, in ascending order. Empty if all samples are equal, or some are unknown.
    #[prost(message, repeated, tag = "5")]
    pub(crate) bins: Vec<HistogramBin>,
    /// How often the width of the bins was doubled.
    #[prost(uint32, tag = "6")]
    pub(crate) shift: u32,
}

/// A bin of a histogram.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct HistogramBin {
    #[prost(sint32, tag = "1")]
    pub(crate) key: i32,
    #[prost(double, tag = "2")]
    pub(crate) count: f64,
}

/// Reads several series. The reply covers a prefix of the ranges, at least one.
#[derive(Clone, PartialEq, prost::Message)]
pub struct ReadSeries {
    /// Neighbouring ids share reads of the disk, so sort them.
    #[prost(message, repeated, tag = "1")]
    pub ranges: Vec<TimeRange>,
}

/// Consecutive periods of one series.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct TimeRange {
    /// The series' id.
    #[prost(fixed64, tag = "1")]
    pub id: u64,
    /// The start of the first period. It is rounded down to a minute for periods of 60 s or more.
    #[prost(uint64, tag = "2")]
    pub start_s: u64,
    /// The end of the range, exclusive.
    #[prost(uint64, tag = "3")]
    pub end_s: u64,
    /// The length of a period: less than 60, or a multiple of 60.
    #[prost(uint64, tag = "4")]
    pub period_s: u64,
    /// Whether the points keep their histograms.
    #[prost(bool, tag = "5")]
    pub wants_percentiles: bool,
}

/// Lists names in the order of their ids. A page may be empty although more names follow.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ListSeries {
    /// The first id to look at.
    #[prost(fixed64, tag = "1")]
    pub from: u64,
    /// Names must start with this.
    #[prost(string, tag = "2")]
    pub prefix: String,
    /// Names must contain all of these.
    #[prost(string, repeated, tag = "3")]
    pub parts: Vec<String>,
    /// Whether to list the series written in the last 3 hours, instead of 2 weeks.
    #[prost(bool, tag = "4")]
    pub is_recent: bool,
    /// The most names to return.
    #[prost(uint64, tag = "5")]
    pub names_max: u64,
}

/// The reply to any operation.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SeriesReply {
    /// `Write`: the updates dropped because of `series_max`. The others were applied.
    #[prost(uint64, tag = "1")]
    pub dropped: u64,
    /// `Write`: nothing was written because of `bytes_max`.
    #[prost(bool, tag = "2")]
    pub is_full: bool,
    /// `Write`: nothing was written, because the tick does not continue a session.
    #[prost(bool, tag = "3")]
    pub is_out_of_session: bool,
    /// `Read`: the result of each range.
    #[prost(message, repeated, tag = "4")]
    pub ranges: Vec<RangePoints>,
    /// `List`: the names.
    #[prost(string, repeated, tag = "5")]
    pub names: Vec<String>,
    /// `List`: where to continue.
    #[prost(fixed64, optional, tag = "6")]
    pub next: Option<u64>,
}

/// The result of one range.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RangePoints {
    /// Ordered by time and unit.
    #[prost(message, repeated, tag = "1")]
    pub points: Vec<SeriesPoint>,
    /// Whether the range has too much data. It then has no points.
    #[prost(bool, tag = "2")]
    pub is_too_large: bool,
}
