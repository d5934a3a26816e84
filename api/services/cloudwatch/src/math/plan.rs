//! Validates a list of queries, and evaluates each after those that it refers to.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_wire::error::ApiError;

use super::evaluate::{MathEvaluator, MathSeries, MathValue};
use super::parse::{MathInstruction, compile};
use super::scanner::is_word;
use super::{
    FetchedMetrics, LabelContext, MetricKey, MetricSelector, MetricSource, Outcome, QueryResult,
    QueryWindow, label,
};
use crate::errors::{self, validation};
use crate::stat::{MetricStatistic, check_period};
use crate::{MetricDataQuery, MetricStat};

/// AWS's limits of one request.
const QUERIES_MAX: usize = 500;
const SEARCHES_MAX: usize = 100;
/// AWS's limit of an alarm's metrics, and also of its expressions.
const ALARM_QUERIES_MAX: usize = 10;
/// Operators, operands and calls in all expressions together.
const STEPS_MAX: usize = 10_000;
/// The work for each series of an intermediate value, and for each returned one.
const SERIES_COST: u64 = 128;
const OUTPUT_COST: u64 = 1024;

/// A valid list of queries. Cloning it is cheap.
#[derive(Clone, Debug)]
pub struct QueryPlan {
    queries: Arc<[Query]>,
    sources: Arc<[MetricSource]>,
    /// The indexes of the queries, in the order of evaluation.
    order: Arc<[usize]>,
    period_seconds: u32,
}

#[derive(Debug)]
struct Query {
    id: String,
    label: Option<String>,
    period_seconds: Option<u32>,
    is_metric: bool,
    is_returned: bool,
    steps: Vec<MathInstruction>,
}

impl QueryPlan {
    /// Checks the queries of `GetMetricData`, except for their `AccountId`.
    ///
    /// # Errors
    /// `ValidationError` for ids, syntax, types, cycles and sizes. `InvalidParameterValue` for a
    /// period or a statistic. `MissingParameter` for a metric without a name or a namespace.
    pub fn new(given: &[MetricDataQuery]) -> Result<QueryPlan, ApiError> {
        if !(1..=QUERIES_MAX).contains(&given.len()) {
            return Err(validation(format!("There must be 1 to {QUERIES_MAX} queries.")));
        }
        let ids = BTreeMap::from_iter(given.iter().map(|query| query.id.as_str()).zip(0..));
        if ids.len() < given.len() {
            return Err(validation("The ids of the queries are not unique."));
        }
        let (mut queries, mut sources) = (Vec::new(), Vec::new());
        let (mut steps, mut metrics) = (0, 0);
        for query in given {
            let query = Query::new(query, &ids, &mut sources)?;
            steps += query.steps.len();
            metrics += usize::from(query.is_metric);
            if steps > STEPS_MAX || sources.len() - metrics > SEARCHES_MAX {
                let limits = format!("{STEPS_MAX} terms or {SEARCHES_MAX} searches");
                return Err(query.error(format!("The request has more than {limits}")));
            }
            queries.push(query);
        }
        sources.iter().try_for_each(|source| check_period(source.period_seconds))?;
        let order = order(&queries)?.into();
        disambiguate_labels(&mut queries, &sources);
        let first = sources.first().map(|source| source.period_seconds);
        let period_seconds = first.or(given.iter().find_map(|query| query.period)).unwrap_or(60);
        let plan =
            QueryPlan { queries: queries.into(), sources: sources.into(), order, period_seconds };
        plan.returned_types()?;
        Ok(plan)
    }

    /// Checks the queries of an alarm, except for their `AccountId`.
    ///
    /// # Errors
    /// Those of [`QueryPlan::new`]. `ValidationError` unless they return exactly one time series,
    /// have one period, and do not use `SEARCH`.
    pub(crate) fn for_alarm(given: &[MetricDataQuery]) -> Result<QueryPlan, ApiError> {
        let metrics = given.iter().filter(|query| query.metric_stat.is_some()).count();
        if metrics.max(given.len() - metrics) > ALARM_QUERIES_MAX {
            let limit = format!("{ALARM_QUERIES_MAX} metrics and as many expressions");
            return Err(validation(format!("An alarm can have at most {limit}.")));
        }
        let plan = QueryPlan::new(given)?;
        let periods = plan.sources.iter().map(|source| source.period_seconds);
        let mut periods = periods.chain(given.iter().filter_map(|query| query.period));
        Err(validation(if plan.sources.len() > metrics {
            "SEARCH is not supported on metric alarms."
        } else if metrics == 0 && given.iter().all(|query| query.period.is_none()) {
            "An alarm needs a metric, or an expression with a Period."
        } else if periods.any(|period| period != plan.period_seconds()) {
            "All metrics and expressions of an alarm must have the same period."
        } else if !matches!(plan.returned_types()?[..], [MathValue::One(_)]) {
            "Exactly one element of the metrics list should return data, as a single time series."
        } else {
            return Ok(plan);
        }))
    }

    /// The period of the first source, or else of an expression. In an alarm, all share it.
    pub fn period_seconds(&self) -> u32 {
        self.period_seconds
    }

    /// Whether the plan is one metric, without math.
    pub fn is_single_metric(&self) -> bool {
        matches!(&*self.queries, [query] if query.is_metric)
    }

    /// The data that [`QueryPlan::evaluate`] needs.
    pub fn sources(&self) -> &[MetricSource] {
        &self.sources
    }

    /// The series of the queries that return data, in their order. `data` has an item for each
    /// source.
    ///
    /// # Errors
    /// `ValidationError` if the expressions compute more than about 600,000 points together.
    pub fn evaluate(
        &self,
        window: QueryWindow,
        data: &[FetchedMetrics],
        labels: &LabelContext,
    ) -> Result<Vec<QueryResult>, ApiError> {
        let mut outputs = Vec::new();
        for (query, value) in self.returned(window, data, labels)? {
            outputs.extend(value.series().into_iter().flatten().map(|series| QueryResult {
                id: query.id.clone(),
                label: series.label.to_string(),
                points: series.points.clone(),
                has_arithmetic_error: series.has_arithmetic_error,
            }));
        }
        Ok(outputs)
    }

    /// Evaluates without data, which checks all types.
    fn returned_types(&self) -> Result<Vec<MathValue>, ApiError> {
        let empty = self.sources.iter().map(|source| match &source.selector {
            MetricSelector::Metric(metric) => vec![(metric.clone(), Arc::default())],
            MetricSelector::Search(_) => Vec::new(),
        });
        let (data, labels) = (Vec::from_iter(empty), LabelContext::default());
        let returned = self.returned(QueryWindow::default(), &data, &labels)?;
        Ok(returned.into_iter().map(|(_, value)| value).collect())
    }

    fn returned(
        &self,
        window: QueryWindow,
        data: &[FetchedMetrics],
        labels: &LabelContext,
    ) -> Result<Vec<(&Query, MathValue)>, ApiError> {
        let evaluator =
            &mut MathEvaluator { window, work_units: 0, period_seconds: self.period_seconds };
        let mut values = vec![MathValue::Scalar(f64::NAN); self.queries.len()];
        for &index in self.order.iter() {
            let query = &self.queries[index];
            evaluator.period_seconds = query.period_seconds.unwrap_or(self.period_seconds);
            let value = self.run(&query.steps, evaluator, data, &values);
            let value = value.and_then(|value| query.labelled(value, evaluator, labels));
            values[index] = value.map_err(|reason| query.error(reason))?;
        }
        Ok(self.queries.iter().zip(values).filter(|(query, _)| query.is_returned).collect())
    }

    fn run(
        &self,
        steps: &[MathInstruction],
        evaluator: &mut MathEvaluator,
        data: &[FetchedMetrics],
        values: &[MathValue],
    ) -> Outcome<MathValue> {
        let mut stack: Vec<MathValue> = Vec::new();
        for step in steps {
            let mut pop = |count: usize| stack.split_off(stack.len() - count);
            let value = match step {
                MathInstruction::Number(number) => MathValue::Scalar(*number),
                MathInstruction::Keyword(word) => MathValue::Keyword(word),
                MathInstruction::Source(index) => {
                    source_value(&self.sources[*index], &data[*index])
                }
                MathInstruction::Query(index) => values[*index].clone(),
                MathInstruction::Metrics(part) => {
                    evaluator.charge(values.len(), 16)?;
                    let all = self.queries.iter().zip(values);
                    let found = all.filter(|(query, _)| query.is_metric && query.id.contains(part));
                    array(found.map(|(_, value)| value))?
                }
                MathInstruction::Array(count) => array(pop(*count).iter())?,
                MathInstruction::Binary(operator) => evaluator.binary(*operator, &pop(2))?,
                MathInstruction::Call(function, count) => evaluator.call(function, &pop(*count))?,
            };
            evaluator.charge(value.series().map_or(0, <[_]>::len), SERIES_COST)?;
            stack.push(value);
        }
        Ok(stack.pop().expect("the steps of an expression leave one value"))
    }
}

impl Query {
    fn new(
        given: &MetricDataQuery,
        ids: &BTreeMap<&str, usize>,
        sources: &mut Vec<MetricSource>,
    ) -> Result<Query, ApiError> {
        let mut query = Query {
            id: given.id.clone(),
            label: given.label.clone().filter(|label| !label.is_empty()),
            period_seconds: given.period,
            is_metric: given.metric_stat.is_some(),
            is_returned: given.return_data.unwrap_or(true),
            steps: Vec::new(),
        };
        let is_id = query.id.starts_with(char::is_lowercase) && query.id.chars().all(is_word);
        let steps = match (&given.metric_stat, &given.expression) {
            _ if !is_id => Err("An id must match ^[a-z][a-zA-Z0-9_]*$".into()),
            (Some(stat), None) if given.period.is_some_and(|period| period != stat.period) => {
                Err("Period differs from MetricStat.Period".into())
            }
            (Some(stat), None) => {
                sources.push(source(stat)?);
                Ok(vec![MathInstruction::Source(sources.len() - 1)])
            }
            (None, Some(text)) => compile(text, ids, given.period, sources),
            _ => Err("Exactly one of MetricStat and Expression is required".into()),
        };
        query.steps = steps.map_err(|reason| query.error(reason))?;
        Ok(query)
    }

    /// Labels the series of the query's value. A returned value must not be a scalar.
    fn labelled(
        &self,
        mut value: MathValue,
        evaluator: &mut MathEvaluator,
        context: &LabelContext,
    ) -> Outcome<MathValue> {
        if self.is_returned {
            evaluator.charge(value.series()?.len(), OUTPUT_COST)?;
        }
        let is_computed = !self.is_metric && matches!(value, MathValue::One(_));
        let all = value.series_mut();
        let template = match &self.label {
            Some(label) if all.len() > 1 && !label.contains("${") => &format!("{label} ${{LABEL}}"),
            Some(label) => label,
            None => "${LABEL}",
        };
        for series in all {
            if is_computed {
                series.label = self.id.as_str().into();
            }
            evaluator.charge(template.matches("${").count(), series.points.len() as u64)?;
            series.label = label::render(template, series, context);
            evaluator.charge(template.len() + series.label.len(), 1)?;
        }
        Ok(value)
    }

    fn error(&self, reason: String) -> ApiError {
        validation(format!("Error in expression '{}': {reason}.", self.id))
    }
}

fn source(given: &MetricStat) -> Result<MetricSource, ApiError> {
    let metric = &given.metric;
    let namespace = metric.namespace.as_ref().ok_or_else(|| errors::missing("Metric.Namespace"))?;
    let name = metric.metric_name.as_ref().ok_or_else(|| errors::missing("Metric.MetricName"))?;
    let key = MetricKey::new(namespace, name, metric.dimensions.as_deref());
    Ok(MetricSource {
        selector: MetricSelector::Metric(Arc::new(key)),
        stat: MetricStatistic::parse(&given.stat)
            .ok_or_else(|| errors::invalid("Stat", &given.stat))?,
        period_seconds: given.period,
        unit: given.unit,
    })
}

/// Where queries read the same metric, their default labels name the statistic and the period if
/// those differ.
fn disambiguate_labels(queries: &mut [Query], sources: &[MetricSource]) {
    let mut by_metric: BTreeMap<&MetricKey, Vec<(&mut Query, &MetricSource)>> = BTreeMap::new();
    for query in queries.iter_mut().filter(|query| query.is_metric) {
        if let [MathInstruction::Source(index)] = query.steps[..]
            && let MetricSelector::Metric(metric) = &sources[index].selector
        {
            by_metric.entry(metric.as_ref()).or_default().push((query, &sources[index]));
        }
    }
    for readers in by_metric.into_values() {
        let first = readers[0].1;
        let stats_differ = readers.iter().any(|(_, own)| own.stat != first.stat);
        let periods_differ =
            readers.iter().any(|(_, own)| own.period_seconds != first.period_seconds);
        let stat = if stats_differ { " ${PROP('Stat')}" } else { "" };
        let period = if periods_differ { " ${PROP('Period')}" } else { "" };
        for (query, _) in readers {
            query.label.get_or_insert_with(|| ["${LABEL}", stat, period].concat());
        }
    }
}

/// Sorts topologically. Metrics come first, because `METRICS()` refers to them without ids.
fn order(queries: &[Query]) -> Result<Vec<usize>, ApiError> {
    let mut is_done = Vec::from_iter(queries.iter().map(|query| query.is_metric));
    let (mut order, mut left): (Vec<_>, Vec<_>) = (0..queries.len()).partition(|at| is_done[*at]);
    while let Some(&first) = left.first() {
        let waits = |step: &MathInstruction| matches!(step, MathInstruction::Query(other) if !is_done[*other]);
        let ready = left.iter().position(|index| !queries[*index].steps.iter().any(waits));
        let cycle = || queries[first].error("Its references form a cycle".into());
        let index = left.remove(ready.ok_or_else(cycle)?);
        is_done[index] = true;
        order.push(index);
    }
    Ok(order)
}

fn source_value(source: &MetricSource, fetched: &FetchedMetrics) -> MathValue {
    let labelled = fetched.iter().zip(label::defaults(fetched));
    let mut all = labelled.map(|((metric, points), label)| MathSeries {
        points: points.clone(),
        period_seconds: source.period_seconds,
        label,
        origin: Some((metric.clone(), source.stat)),
        has_arithmetic_error: false,
    });
    match source.selector {
        MetricSelector::Metric(_) => {
            MathValue::One(all.next().expect("a metric is fetched as one series"))
        }
        MetricSelector::Search(_) => MathValue::Many(all.collect()),
    }
}

fn array<'a>(items: impl Iterator<Item = &'a MathValue>) -> Outcome<MathValue> {
    Ok(MathValue::Many(items.map(MathValue::series).collect::<Outcome<Vec<_>>>()?.concat()))
}
