//! `GetMetricData`. Each page evaluates the whole range, so that functions such as `RATE` and `AVG`
//! do not depend on where pages end.

use std::collections::BTreeSet;
use std::sync::Arc;

use api_cloudwatch::errors::{self, validation};
use api_cloudwatch::math::{
    FetchedMetrics, LabelContext, MetricKey, MetricSelector, QueryPlan, QueryResult, QueryWindow,
};
use api_cloudwatch::{
    GetMetricDataInput, GetMetricDataOutput, MessageData, MetricDataResult, ScanBy, StatusCode,
};
use api_wire::error::{self, ApiError};
use api_wire::page::ListIdentity;
use api_wire::timestamp::Timestamp;
use node_core::service::HandlerContext;
use tokio::sync::{Semaphore, SemaphorePermit};

use super::{Scope, next_batch, pairs, points};
use crate::CloudWatch;
use crate::store::{self, SeriesFilter, SeriesKey};

/// AWS's limit of one page.
const PAGE_POINTS_MAX: usize = 100_800;
/// The points that a request may read. They take 8 MB.
const READ_POINTS_MAX: usize = 500_000;
/// A request that has read more points is large. A node continues only a few of those at a time.
const SMALL_READ_POINTS_MAX: usize = 10_000;
const LARGE_READS_MAX: usize = 2;
/// The metrics that the searches of a request return together, as in a graph on AWS.
const FOUND_MAX: usize = 500;
/// The sum of `Search::cost` in a request: 200,000 metrics of 100 bytes for a search of 100 bytes.
const SEARCH_COST_MAX: usize = 2_000_000_000;
const LIST_PAGE: usize = 500;

/// A metric to read, with the index of its source.
type Wanted = (usize, Arc<MetricKey>);

/// Bounds the memory of all large requests on a node.
pub(crate) struct LargeReads(Semaphore);

impl Default for LargeReads {
    fn default() -> LargeReads {
        LargeReads(Semaphore::new(LARGE_READS_MAX))
    }
}

pub(crate) async fn get_metric_data(
    context: &HandlerContext<'_, CloudWatch>,
    input: GetMetricDataInput,
) -> Result<GetMetricDataOutput, ApiError> {
    let scope = Scope::of(context);
    let window = scope.window(input.start_time, input.end_time)?;
    let (paging, labels) = (Paging::of(&input)?, label_context(scope, &input)?);
    let queries = input.metric_data_queries;
    if queries.iter().flat_map(|query| &query.account_id).any(|id| id != scope.account) {
        return Err(validation("AccountId must be your own: accounts cannot share metrics."));
    }
    let plan = scope.compute(move || QueryPlan::new(&queries)).await??;
    let (wanted, messages) = select(scope, &plan).await?;
    let (data, _turn) = fetch(scope, &context.service.large_reads, &plan, window, &wanted).await?;
    let reply = move || Ok(paging.page(&plan.evaluate(window, &data, &labels)?, messages));
    scope.compute(reply).await?
}

fn label_context(scope: Scope<'_>, input: &GetMetricDataInput) -> Result<LabelContext, ApiError> {
    let zone = input.label_options.as_ref().and_then(|options| options.timezone.as_deref());
    let zone = zone.unwrap_or("+0000");
    let is_signed = zone.len() == 5 && zone.starts_with(['+', '-']);
    let hhmm = zone.parse().ok().filter(|hhmm: &i64| is_signed && hhmm.abs() % 100 < 60);
    let hhmm = hhmm.ok_or_else(|| errors::invalid("LabelOptions.Timezone", zone))?;
    Ok(LabelContext {
        account: scope.account.to_owned(),
        region: scope.region.to_owned(),
        offset_seconds: hhmm / 100 * 3600 + hhmm % 100 * 60,
    })
}

/// The metrics of all sources, and a message if the searches found too many.
async fn select(
    scope: Scope<'_>,
    plan: &QueryPlan,
) -> Result<(Vec<Wanted>, Vec<MessageData>), ApiError> {
    let (mut wanted, mut found, mut cost) = (Vec::new(), Vec::new(), 0);
    for (index, source) in plan.sources().iter().enumerate() {
        let search = match &source.selector {
            MetricSelector::Search(search) => search,
            MetricSelector::Metric(metric) => {
                wanted.push((index, metric.clone()));
                continue;
            }
        };
        let filter = SeriesFilter {
            account: scope.account.to_owned(),
            region: scope.region.to_owned(),
            namespace: search.namespace().map(str::to_owned),
            name: search.metric_name().map(str::to_owned),
            dimensions: Vec::new(),
            is_recent: false,
        };
        let mut next = Some(0);
        while let Some(from) = next.filter(|_| found.len() <= FOUND_MAX) {
            let page = store::list(scope.backend, &filter, from, LIST_PAGE).await?;
            let metrics = Vec::from_iter(page.0.into_iter().map(metric_key));
            cost += metrics.iter().map(|metric| search.cost(metric)).sum::<usize>();
            if cost > SEARCH_COST_MAX {
                return Err(validation(
                    "The searches are too broad. Name a namespace and a metric.",
                ));
            }
            let search = search.clone();
            let matching = metrics.into_iter().filter(move |metric| search.matches(metric));
            let matching = scope.compute(|| Vec::from_iter(matching)).await?;
            found.extend(matching.into_iter().map(|metric| (index, Arc::new(metric))));
            next = page.1;
        }
    }
    let message = (found.len() > FOUND_MAX).then(|| MessageData {
        code: Some("MaxMetricsExceeded".into()),
        value: Some(format!(
            "The searches found more than {FOUND_MAX} metrics. Some are left out."
        )),
    });
    wanted.extend(found.into_iter().take(FOUND_MAX));
    wanted.sort();
    Ok((wanted, Vec::from_iter(message)))
}

fn metric_key(key: SeriesKey) -> MetricKey {
    MetricKey { namespace: key.namespace, name: key.name, dimensions: key.dimensions }
}

/// The data of each source. An unreadable metric fails the call, because math would take it as 0.
async fn fetch<'a>(
    scope: Scope<'_>,
    large_reads: &'a LargeReads,
    plan: &QueryPlan,
    window: QueryWindow,
    mut wanted: &[Wanted],
) -> Result<(Vec<FetchedMetrics>, Option<SemaphorePermit<'a>>), ApiError> {
    let (mut data, mut total) = (vec![Vec::new(); plan.sources().len()], 0);
    let (sources, mut turn) = (plan.sources(), None);
    let periods = |(index, _): &Wanted| window.periods(sources[*index].period_seconds);
    while let Some(batch) = next_batch(&mut wanted, periods) {
        let reads = batch.iter().map(|(at, metric)| scope.read_of(&sources[*at], metric, window));
        let stored = store::read(scope.backend, &Vec::from_iter(reads)).await;
        for ((index, metric), stored) in batch.iter().zip(stored) {
            let points = pairs(&points(&sources[*index], stored?));
            total += points.len();
            data[*index].push((metric.clone(), points));
        }
        if total > READ_POINTS_MAX {
            return Err(validation(format!(
                "The queries read more than {READ_POINTS_MAX} data points. Increase the period, \
                 or shorten the range."
            )));
        } else if total > SMALL_READ_POINTS_MAX && turn.is_none() {
            let waited =
                tokio::time::timeout(scope.backend.limits.timeout, large_reads.0.acquire());
            turn = waited.await.map_err(|_| error::throttling())?.ok();
        }
    }
    Ok((data, turn))
}

fn arithmetic_error() -> MessageData {
    let text = "One or more data-points have been dropped due to non-numeric values (NaN, \
                -Infinite, +Infinite)";
    MessageData { code: Some("ArithmeticError".into()), value: Some(text.into()) }
}

/// Where a point comes in the scan: its time, inverted for newest first, and its series' index.
type Position = (u64, usize);

struct Paging {
    list: ListIdentity,
    is_ascending: bool,
    from: Position,
    points_max: usize,
}

impl Paging {
    fn of(input: &GetMetricDataInput) -> Result<Paging, ApiError> {
        let is_ascending = input.scan_by == Some(ScanBy::TimestampAscending);
        let ids = input.metric_data_queries.iter().map(|query| query.id.as_str());
        let list =
            ListIdentity::of(&Vec::from_iter(ids.chain(is_ascending.then_some("Ascending"))));
        let from = input.next_token.as_ref().map_or(Some((0, 0)), |token| {
            let position = list.open(token).ok()?;
            let (time, series) = position.split_once(' ')?;
            time.parse().ok().zip(series.parse().ok())
        });
        let unknown = || ApiError::new(&errors::INVALID_NEXT_TOKEN, "The NextToken is not valid.");
        let points_max = match input.max_datapoints {
            None => PAGE_POINTS_MAX,
            Some(max @ 1..) => PAGE_POINTS_MAX.min(max as usize),
            Some(max) => return Err(errors::invalid("MaxDatapoints", max)),
        };
        Ok(Paging { list, is_ascending, from: from.ok_or_else(unknown)?, points_max })
    }

    fn page(&self, outputs: &[QueryResult], messages: Vec<MessageData>) -> GetMetricDataOutput {
        let position = |time: u64, series| (if self.is_ascending { time } else { !time }, series);
        // The positions of this page, and the first one after it.
        let mut first = BTreeSet::new();
        for (series, output) in outputs.iter().enumerate() {
            let all = self.scan(output).map(|(time, _)| position(time, series));
            for at in all.filter(|at| *at >= self.from) {
                first.insert(at);
                if first.len() > self.points_max + 1 && first.pop_last() == Some(at) {
                    break;
                }
            }
        }
        let next = first.into_iter().nth(self.points_max);
        let results = outputs.iter().enumerate().map(|(series, output)| {
            let (mut timestamps, mut values, mut status) = (vec![], vec![], StatusCode::Complete);
            for (time, value) in self.scan(output) {
                if next.is_some_and(|next| position(time, series) >= next) {
                    status = StatusCode::PartialData;
                    break;
                } else if position(time, series) >= self.from {
                    timestamps.push(Timestamp::from_millis(time * 1000).unwrap_or_default());
                    values.push(value);
                }
            }
            MetricDataResult {
                id: Some(output.id.clone()),
                label: Some(output.label.clone()),
                timestamps: Some(timestamps),
                values: Some(values),
                status_code: Some(status),
                messages: output.has_arithmetic_error.then(|| vec![arithmetic_error()]),
            }
        });
        GetMetricDataOutput {
            metric_data_results: Some(results.collect()),
            next_token: next.map(|(time, series)| self.list.token(&format!("{time} {series}"))),
            messages: Some(messages),
        }
    }

    fn scan(&self, output: &QueryResult) -> impl Iterator<Item = (u64, f64)> {
        let mut points = output.points.iter().copied();
        std::iter::from_fn(
            move || {
                if self.is_ascending { points.next() } else { points.next_back() }
            },
        )
    }
}
