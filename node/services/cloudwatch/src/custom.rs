//! `PutMetricData` and `ListMetrics`.

use std::sync::atomic::Ordering;

use api_cloudwatch::put_metric_data::{CheckedMetricData, MetricSamples};
use api_cloudwatch::{Dimension, EmptyOutput, ListMetricsInput, ListMetricsOutput, Metric, errors};
use api_wire::error::{self, ApiError};
use api_wire::validation::Enumeration;
use node_core::service::HandlerContext;

use crate::CloudWatch;
use crate::store::{self, MetricSample, MetricUnit, SampleSummary, SeriesFilter, SeriesKey};

/// The metrics in a page of `ListMetrics`, as on AWS.
const PAGE_METRICS: usize = 500;

pub(crate) async fn put_metric_data(
    context: &HandlerContext<'_, CloudWatch>,
    input: CheckedMetricData,
) -> Result<EmptyOutput, ApiError> {
    let (caller, service) = (&context.call.caller, context.service);
    // A node that has just started does not know the time yet.
    let now = context.backend.env.clock.stamp().ok_or_else(error::service_unavailable)?;
    let (now_s, mut samples) = (now.0 / 1_000, Vec::new());
    for datum in input.data {
        tokio::task::consume_budget().await;
        samples.push(MetricSample {
            time_s: datum.time_s(now_s)?,
            unit: MetricUnit::from_name(datum.unit.name())
                .ok_or_else(|| errors::invalid("Unit", datum.unit))?,
            summary: match datum.samples {
                MetricSamples::Values(values) => summarize(&values),
                MetricSamples::Statistics([count, sum, min, max]) => {
                    SampleSummary::of_statistics(count, sum, min, max)
                }
            },
            key: SeriesKey {
                account: caller.account.to_string(),
                region: caller.region.to_string(),
                namespace: input.namespace.clone(),
                name: datum.name,
                dimensions: datum.dimensions,
            },
        });
    }
    store::add(context.backend, service.limits, context.invocation.clone(), &samples).await?;
    service.metrics_put.fetch_add(samples.len() as u64, Ordering::Relaxed);
    Ok(EmptyOutput {})
}

/// Merges halves, because each merge copies the histogram.
fn summarize(values: &[(f64, f64)]) -> SampleSummary {
    if values.len() < 2 {
        return values
            .first()
            .map(|(value, count)| SampleSummary::of(*value, *count))
            .unwrap_or_default();
    }
    let (left, right) = values.split_at(values.len() / 2);
    let mut summary = summarize(left);
    summary.merge(&summarize(right));
    summary
}

/// No accounts are linked, so a caller sees only its own metrics.
pub(crate) async fn list_metrics(
    context: &HandlerContext<'_, CloudWatch>,
    input: ListMetricsInput,
) -> Result<ListMetricsOutput, ApiError> {
    let account = context.call.caller.account.to_string();
    if let Some(other) = input.owning_account.filter(|owner| *owner != account) {
        return Err(errors::invalid("OwningAccount", other));
    }
    let from = input.next_token.map_or(Ok(0), |token| token.parse());
    let from = from.map_err(|_| errors::invalid("NextToken", "given"))?;
    let dimensions = input.dimensions.into_iter().flatten();
    let filter = SeriesFilter {
        account,
        region: context.call.caller.region.to_string(),
        namespace: input.namespace,
        name: input.metric_name,
        dimensions: dimensions.map(|filter| (filter.name, filter.value)).collect(),
        is_recent: input.recently_active.is_some(),
    };
    let (keys, next) = store::list(context.backend, &filter, from, PAGE_METRICS).await?;
    let dimension = |(name, value)| Dimension { name, value };
    let metric = |key: SeriesKey| Metric {
        namespace: Some(key.namespace),
        metric_name: Some(key.name),
        dimensions: Some(key.dimensions.into_iter().map(dimension).collect()),
    };
    let names_owners = input.include_linked_accounts == Some(true);
    Ok(ListMetricsOutput {
        owning_accounts: names_owners.then(|| vec![filter.account; keys.len()]),
        metrics: Some(keys.into_iter().map(metric).collect()),
        next_token: next.map(|next| next.to_string()),
    })
}
