//! `GetMetricStatistics`: several statistics of one metric.

use std::collections::BTreeMap;

use api_cloudwatch::math::MetricKey;
use api_cloudwatch::stat::{MetricStatistic, check_period};
use api_cloudwatch::{
    Datapoint, GetMetricStatisticsInput, GetMetricStatisticsOutput, StandardUnit, Statistic, errors,
};
use api_wire::error::ApiError;
use api_wire::timestamp::Timestamp;
use api_wire::validation::Enumeration;
use node_core::service::ServiceRequest;

use super::{Scope, has_unit, value};
use crate::store;

/// AWS's limit of one call.
const PERIODS_MAX: u64 = 1440;

pub(crate) async fn get_metric_statistics(
    request: &ServiceRequest<'_>,
    input: GetMetricStatisticsInput,
) -> Result<GetMetricStatisticsOutput, ApiError> {
    let scope = Scope::of(request);
    let window = scope.window(input.start_time, input.end_time)?;
    check(&input)?;
    let metric = MetricKey::new(&input.namespace, &input.metric_name, input.dimensions.as_deref());
    let read = store::MetricRead {
        key: scope.key(metric),
        start_s: window.first(input.period),
        end_s: window.end_seconds,
        period_s: input.period.into(),
        wants_percentiles: input.extended_statistics.is_some(),
    };
    let stored = store::read(scope.backend, &[read]).await.remove(0)?;
    let reply = move || {
        let wanted = stored.iter().filter(|point| has_unit(point, input.unit));
        GetMetricStatisticsOutput {
            datapoints: Some(wanted.filter_map(|point| datapoint(&input, point)).collect()),
            label: Some(input.metric_name),
        }
    };
    scope.compute(reply).await
}

fn check(input: &GetMetricStatisticsInput) -> Result<(), ApiError> {
    check_period(input.period)?;
    let mut names = input.extended_statistics.iter().flatten();
    if let Some(name) = names
        .find(|name| !matches!(MetricStatistic::parse(name), Some(MetricStatistic::Percentile(_))))
    {
        return Err(errors::invalid("ExtendedStatistics", name));
    }
    let seconds = (input.end_time.as_millis() - input.start_time.as_millis()) / 1000;
    let periods = seconds / u64::from(input.period);
    let message = if input.statistics.is_none() && input.extended_statistics.is_none() {
        "At least one of the parameters Statistics and ExtendedStatistics is required.".to_owned()
    } else if periods > PERIODS_MAX {
        format!(
            "You have requested up to {periods} datapoints, which exceeds the limit of \
             {PERIODS_MAX}. You may reduce the datapoints requested by increasing Period, or \
             decreasing the time range."
        )
    } else {
        return Ok(());
    };
    Err(ApiError::new(&errors::INVALID_PARAMETER_COMBINATION, message))
}

/// `None` if the period has none of the requested statistics.
fn datapoint(input: &GetMetricStatisticsInput, point: &store::MetricPoint) -> Option<Datapoint> {
    let simple = |statistic| {
        let is_wanted = input.statistics.as_ref()?.contains(&statistic);
        value(MetricStatistic::Simple(statistic), &point.summary).filter(|_| is_wanted)
    };
    let extended =
        |name: &String| Some((name.clone(), value(MetricStatistic::parse(name)?, &point.summary)?));
    let names = input.extended_statistics.iter().flatten();
    let percentiles = BTreeMap::from_iter(names.filter_map(extended));
    (input.statistics.is_some() || !percentiles.is_empty()).then(|| Datapoint {
        timestamp: Timestamp::from_millis(point.time_s * 1000),
        sample_count: simple(Statistic::SampleCount),
        average: simple(Statistic::Average),
        sum: simple(Statistic::Sum),
        minimum: simple(Statistic::Minimum),
        maximum: simple(Statistic::Maximum),
        unit: StandardUnit::parse(point.unit.name()),
        extended_statistics: (!percentiles.is_empty()).then_some(percentiles),
    })
}
