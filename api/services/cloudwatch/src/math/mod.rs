//! Metric math: lists of `MetricDataQuery`, as `GetMetricData` and alarms have them.
//!
//! A [`QueryPlan`] is a validated list. Its caller reads the plan's [`MetricSource`]s and passes
//! their points to [`QueryPlan::evaluate`]. The rules are those of "Using metric math" in
//! CloudWatch's user guide.

mod evaluate;
mod label;
mod parse;
mod plan;
mod scanner;
mod search;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::sync::Arc;

pub use label::LabelContext;
pub use plan::QueryPlan;
pub use search::MetricSearch;

use crate::stat::MetricStatistic;
use crate::{Dimension, StandardUnit};

/// Pairs of a time in seconds since 1970 and a finite value, oldest first.
pub type TimedValues = Arc<[(u64, f64)]>;

/// The error is a reason, which the plan turns into a `ValidationError` that names the query.
type Outcome<T> = Result<T, String>;

/// The value of one period, as an alarm sees it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PeriodValue {
    /// The period's start, in seconds since 1970.
    pub at_seconds: u64,
    /// A finite number.
    pub value: f64,
    /// The number of samples in the period, or 0 if the alarm has several queries.
    pub samples: f64,
}

/// What identifies a metric within an account and region.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct MetricKey {
    /// For example `AWS/SQS`.
    pub namespace: String,
    /// The metric's name.
    pub name: String,
    /// Values by name.
    pub dimensions: BTreeMap<String, String>,
}

impl MetricKey {
    /// The key for the members of a request.
    pub fn new(namespace: &str, name: &str, dimensions: Option<&[Dimension]>) -> MetricKey {
        let dimensions = dimensions.into_iter().flatten();
        MetricKey {
            namespace: namespace.to_owned(),
            name: name.to_owned(),
            dimensions: dimensions.map(|one| (one.name.clone(), one.value.clone())).collect(),
        }
    }

    /// The namespace, the name, and the names and values of the dimensions.
    fn parts(&self) -> impl Iterator<Item = &String> {
        let dimensions = self.dimensions.iter().flat_map(|(name, value)| [name, value]);
        [&self.namespace, &self.name].into_iter().chain(dimensions)
    }
}

/// Stored data that a plan needs.
#[derive(Debug)]
pub struct MetricSource {
    /// The metrics to read.
    pub selector: MetricSelector,
    /// The statistic of each period.
    pub stat: MetricStatistic,
    /// The length of a period.
    pub period_seconds: u32,
    /// Only samples of this unit count. Without it, all do.
    pub unit: Option<StandardUnit>,
}

/// The metrics of a [`MetricSource`].
#[derive(Debug)]
pub enum MetricSelector {
    /// One metric, which need not exist.
    Metric(Arc<MetricKey>),
    /// All metrics that match.
    Search(Arc<MetricSearch>),
}

/// The data of a [`MetricSource`]: each of its metrics with its points.
pub type FetchedMetrics = Vec<(Arc<MetricKey>, TimedValues)>;

/// A range of time in seconds since 1970.
#[derive(Clone, Copy, Debug, Default)]
pub struct QueryWindow {
    /// Inclusive.
    pub start_seconds: u64,
    /// Exclusive.
    pub end_seconds: u64,
}

impl QueryWindow {
    /// The start of the first period: a whole minute, or a whole period if that is shorter.
    pub fn first(self, period_seconds: u32) -> u64 {
        self.start_seconds - self.start_seconds % u64::from(period_seconds.min(60))
    }

    /// The number of periods that start before the end.
    pub fn periods(self, period_seconds: u32) -> u64 {
        let length = self.end_seconds.saturating_sub(self.first(period_seconds));
        length.div_ceil(period_seconds.into())
    }
}

/// A time series that a query returns.
#[derive(Debug)]
pub struct QueryResult {
    /// The query's id. Several series can share it.
    pub id: String,
    /// The query's label with its placeholders replaced, or a default.
    pub label: String,
    /// The values.
    pub points: TimedValues,
    /// Whether points were dropped because they had no finite value, as after a division by zero.
    pub has_arithmetic_error: bool,
}
