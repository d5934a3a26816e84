//! Reads of metrics: `GetMetricData`, `GetMetricStatistics`, and the values that alarms compare.
//!
//! `store` merges samples into periods, and `api_cloudwatch::math` computes. This module joins
//! them. It reads in bounded batches, and computes outside the runtime's threads.

mod data;
mod statistics;

use std::collections::BTreeMap;

use api_cloudwatch::math::{
    LabelContext, MetricKey, MetricSelector, MetricSource, PeriodValue, QueryPlan, QueryWindow,
    TimedValues,
};
use api_cloudwatch::stat::MetricStatistic;
use api_cloudwatch::{StandardUnit, Statistic, specs};
use api_wire::error::{self, ApiError};
use api_wire::timestamp::Timestamp;
use api_wire::validation::Enumeration;
use node_core::service::{Backend, ServiceRequest};

pub(crate) use data::{LargeReads, get_metric_data};
pub(crate) use statistics::get_metric_statistics;

use crate::store::{self, MetricRead, SampleSummary, SeriesKey};

/// The periods of all metrics in one batch of reads, unless a single item has more.
const BATCH_PERIODS_MAX: u64 = 10_000;
const DAY_SECONDS: u64 = 86_400;

/// The queries of one alarm, and a range in seconds since 1970.
pub(crate) struct QueryJob<'a> {
    /// It has no search, and returns one series.
    pub(crate) plan: &'a QueryPlan,
    /// The start of the first period. It is rounded down as in [`QueryWindow::first`].
    pub(crate) start_seconds: u64,
    /// Exclusive.
    pub(crate) end_seconds: u64,
}

impl QueryJob<'_> {
    fn window(&self) -> QueryWindow {
        QueryWindow { start_seconds: self.start_seconds, end_seconds: self.end_seconds }
    }

    fn metrics(&self) -> impl Iterator<Item = (&MetricSource, &MetricKey)> {
        self.plan.sources().iter().filter_map(|source| match &source.selector {
            MetricSelector::Metric(metric) => Some((source, &**metric)),
            MetricSelector::Search(_) => None,
        })
    }
}

/// The points of each job, oldest first. A job fails if any of its metrics cannot be read.
pub(crate) async fn evaluate(
    backend: &Backend,
    account: &str,
    region: &str,
    mut jobs: &[QueryJob<'_>],
) -> Vec<Result<Vec<PeriodValue>, ApiError>> {
    let (scope, mut results) = (Scope { backend, account, region }, Vec::new());
    let periods = |job: &QueryJob<'_>| {
        job.window().periods(job.plan.period_seconds()) * job.plan.sources().len() as u64
    };
    while let Some(batch) = next_batch(&mut jobs, periods) {
        let mut reads = Vec::new();
        for job in batch {
            for (source, metric) in job.metrics() {
                reads.push(scope.read_of(source, metric, job.window()));
            }
        }
        let mut stored = store::read(backend, &reads).await.into_iter();
        let inputs = Vec::from_iter(batch.iter().map(|job| {
            let own = Vec::from_iter(stored.by_ref().take(job.metrics().count()));
            (job.plan.clone(), job.window(), own)
        }));
        let work = || Vec::from_iter(inputs.into_iter().map(evaluate_one));
        let computed = scope.compute(work).await;
        results.extend(computed.unwrap_or_else(|error| vec![Err(error); batch.len()]));
    }
    results
}

type Stored = Result<Vec<store::MetricPoint>, ApiError>;

fn evaluate_one(
    (plan, window, all): (QueryPlan, QueryWindow, Vec<Stored>),
) -> Result<Vec<PeriodValue>, ApiError> {
    let mut data = Vec::new();
    for (source, stored) in plan.sources().iter().zip(all) {
        let points = points(source, stored?);
        if plan.is_single_metric() {
            return Ok(points);
        } else if let MetricSelector::Metric(metric) = &source.selector {
            data.push(vec![(metric.clone(), pairs(&points))]);
        }
    }
    let outputs = plan.evaluate(window, &data, &LabelContext::default())?;
    let pairs = outputs.iter().flat_map(|output| output.points.iter());
    Ok(pairs.map(|&(at_seconds, value)| PeriodValue { at_seconds, value, samples: 0.0 }).collect())
}

/// The metrics of one account in one region.
#[derive(Clone, Copy)]
struct Scope<'a> {
    backend: &'a Backend,
    account: &'a str,
    region: &'a str,
}

impl<'a> Scope<'a> {
    fn of(request: &'a ServiceRequest<'_>) -> Scope<'a> {
        let (backend, caller) = (request.backend, &request.call.caller);
        Scope { backend, account: caller.account.as_str(), region: caller.region.as_str() }
    }

    /// The range of a request. AWS rounds old starts down to the resolution that it still keeps.
    fn window(self, start: Timestamp, end: Timestamp) -> Result<QueryWindow, ApiError> {
        if start >= end {
            let message = "The parameter StartTime must be less than the parameter EndTime.";
            return Err(ApiError::new(&specs::INVALID_PARAMETER_VALUE, message));
        } else if Timestamp::from_millis(end.as_millis()).is_none() {
            return Err(api_cloudwatch::errors::invalid("EndTime", end));
        }
        let (start, now) = (start.as_millis() / 1000, self.backend.env.clock.now().0 / 1000);
        let resolution = match now.saturating_sub(start) / DAY_SECONDS {
            0..15 => 1,
            15..63 => 300,
            63.. => 3600,
        };
        Ok(QueryWindow {
            start_seconds: start - start % resolution,
            end_seconds: end.as_millis().div_ceil(1000),
        })
    }

    fn key(self, metric: MetricKey) -> SeriesKey {
        let MetricKey { namespace, name, dimensions } = metric;
        let (account, region) = (self.account.to_owned(), self.region.to_owned());
        SeriesKey { account, region, namespace, name, dimensions }
    }

    fn read_of(self, source: &MetricSource, metric: &MetricKey, window: QueryWindow) -> MetricRead {
        MetricRead {
            key: self.key(metric.clone()),
            start_s: window.first(source.period_seconds),
            end_s: window.end_seconds,
            period_s: source.period_seconds.into(),
            wants_percentiles: matches!(source.stat, MetricStatistic::Percentile(_)),
        }
    }

    async fn compute<T: Send + 'static>(
        self,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, ApiError> {
        self.backend.env.io.compute(work).await.map_err(|_| error::internal_failure())
    }
}

/// Splits off the items of the next batch: at least one, unless none is left.
fn next_batch<'a, T>(items: &mut &'a [T], periods: impl Fn(&T) -> u64) -> Option<&'a [T]> {
    let mut total = 0;
    let fitting = items.iter().take_while(|item| {
        total += periods(item);
        total <= BATCH_PERIODS_MAX
    });
    items.split_off(..fitting.count().max(1))
}

/// The source's statistic for each period. The samples of all accepted units are merged.
fn points(source: &MetricSource, stored: Vec<store::MetricPoint>) -> Vec<PeriodValue> {
    let mut periods: BTreeMap<u64, SampleSummary> = BTreeMap::new();
    for point in stored.into_iter().filter(|point| has_unit(point, source.unit)) {
        let entry = periods.entry(point.time_s);
        entry.and_modify(|summary| summary.merge(&point.summary)).or_insert(point.summary);
    }
    let points = periods.into_iter().filter_map(|(at_seconds, summary)| {
        Some(PeriodValue {
            at_seconds,
            value: value(source.stat, &summary)?,
            samples: summary.count,
        })
    });
    points.collect()
}

fn pairs(points: &[PeriodValue]) -> TimedValues {
    points.iter().map(|point| (point.at_seconds, point.value)).collect()
}

fn has_unit(point: &store::MetricPoint, unit: Option<StandardUnit>) -> bool {
    unit.is_none_or(|unit| unit.name() == point.unit.name())
}

/// `None` if the statistic is undefined, as a percentile of a statistic set is.
fn value(stat: MetricStatistic, summary: &SampleSummary) -> Option<f64> {
    let value = match stat {
        MetricStatistic::Simple(Statistic::SampleCount) => summary.count,
        MetricStatistic::Simple(Statistic::Sum) => summary.sum,
        MetricStatistic::Simple(Statistic::Average) => summary.sum / summary.count,
        MetricStatistic::Simple(Statistic::Minimum) => summary.min,
        MetricStatistic::Simple(Statistic::Maximum) => summary.max,
        MetricStatistic::Percentile(percent) => summary.percentile(percent)?,
    };
    value.is_finite().then_some(value)
}
