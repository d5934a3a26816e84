//! Writes, reads and lists the cluster's time series. `raft/machine/src/series` stores them.
//!
//! Times are seconds since the Unix epoch.

mod key;
mod partitions;
mod read;
mod write;

pub(crate) use key::{MetricUnit, SeriesFilter, SeriesKey};
pub(crate) use partitions::usage;
pub(crate) use raft::machine::series::SampleSummary;
pub(crate) use read::{MetricPoint, MetricRead, list, read};
pub use write::MetricLimits;
pub(crate) use write::{GaugeChange, MetricSample, add, set_gauges};
