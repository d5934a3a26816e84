//! When a metric alarm is evaluated, and with what result.
//!
//! Source: "Configuring how CloudWatch alarms treat missing data" in AWS's user guide.

use std::ops::Range;

use api_wire::timestamp::utc;
use serde_json::json;

use super::message::iso_time;
use super::{AlarmAction, AlarmDefinition, AlarmStatus};
use crate::math::PeriodValue;
use crate::{ComparisonOperator, StateValue};

/// Older periods that stand in for missing ones.
const EXTRA_PERIODS: u64 = 2;
/// A minute, less a margin for an evaluation that ran late.
const REPEAT_MS: u64 = 55_000;
/// The most points in a reason and in its data. The model limits the length of both.
const REASON_POINTS_MAX: usize = 5;
const DATA_POINTS_MAX: usize = 100;

type Breaches = fn(&f64, &f64) -> bool;

impl AlarmDefinition {
    /// The periods to read for an evaluation at `now_ms`, in seconds since 1970.
    pub fn window(&self, now_ms: u64) -> Range<u64> {
        let (interval, delay) = self.cadence_seconds();
        let end = (now_ms / 1000).saturating_sub(delay) / interval * interval;
        end.saturating_sub((self.periods() as u64 + EXTRA_PERIODS) * self.period_seconds())..end
    }

    /// When the window next moves.
    pub fn next_due_ms(&self, now_ms: u64) -> u64 {
        let (interval, delay) = self.cadence_seconds();
        (self.window(now_ms).end + interval + delay) * 1000
    }

    /// The most points that an evaluation reads and computes.
    pub fn points_max(&self) -> usize {
        (self.periods() + EXTRA_PERIODS as usize) * self.config.metrics.as_ref().map_or(1, Vec::len)
    }

    /// The points of a window that count: the newest `EvaluationPeriods`, oldest first.
    pub fn evaluated<'a>(&self, points: &'a [PeriodValue]) -> &'a [PeriodValue] {
        &points[points.len().saturating_sub(self.periods())..]
    }

    /// The state that the points of [`AlarmDefinition::window`] call for. `None` keeps the current
    /// one.
    pub fn decide(&self, points: &[PeriodValue], now_ms: u64) -> Option<StateValue> {
        let points = self.evaluated(points);
        if self.has_too_few_samples(points) {
            return None;
        }
        let (needed, missing_count) = (self.breaches_needed(), self.periods() - points.len());
        let breaches = points.iter().filter(|point| self.is_breach(point)).count();
        match self.missing_data() {
            _ if breaches >= needed => Some(StateValue::Alarm),
            "breaching" if breaches + missing_count >= needed => Some(StateValue::Alarm),
            "breaching" | "notBreaching" => Some(StateValue::Ok),
            _ if breaches < points.len() => Some(StateValue::Ok),
            "ignore" => None,
            _ if points.is_empty() => Some(StateValue::InsufficientData),
            _ => {
                // All points breach. That counts once the first is old enough.
                let age = self.window(now_ms).end.saturating_sub(points[0].at_seconds);
                (age >= needed as u64 * self.period_seconds()).then_some(StateValue::Alarm)
            }
        }
    }

    /// Whether an evaluation that confirms the state runs scaling policies again.
    pub fn repeats_scaling(&self, now_ms: u64) -> bool {
        let is_policy = |action: &AlarmAction| matches!(action, AlarmAction::Policy(_));
        now_ms >= self.scaled_ms + REPEAT_MS && self.current_actions().iter().any(is_policy)
    }

    /// Explains a result of [`AlarmDefinition::decide`].
    pub fn explain(&self, value: StateValue, points: &[PeriodValue], now_ms: u64) -> AlarmStatus {
        let points = self.evaluated(points);
        let recent = &points[points.len().saturating_sub(DATA_POINTS_MAX)..];
        let mut data = json!({
            "version": "1.0",
            "queryDate": iso_time(now_ms),
            "period": self.period_seconds(),
            "recentDatapoints": Vec::from_iter(recent.iter().map(|point| point.value)),
            "threshold": self.config.threshold,
        });
        if let Some(first) = recent.first() {
            data["startDate"] = iso_time(first.at_seconds * 1000).into();
        }
        if let Some(statistic) = self.config.statistic {
            data["statistic"] = json!(statistic);
        }
        if let Some(unit) = self.config.unit {
            data["unit"] = json!(unit);
        }
        let reason = match value {
            StateValue::InsufficientData => {
                format!("Insufficient Data: {} unknown.", were(self.periods(), "datapoint"))
            }
            _ => {
                format!("Threshold Crossed: {}.", self.crossing(value == StateValue::Alarm, points))
            }
        };
        AlarmStatus { value, reason, data: Some(data.to_string()) }
    }

    fn crossing(&self, is_alarm: bool, points: &[PeriodValue]) -> String {
        let (periods, needed) = (self.periods(), self.breaches_needed());
        let (needed, not, transition, treatment) = if is_alarm {
            (needed, "", "OK -> ALARM", ("breaching", "Breaching"))
        } else {
            (periods - needed + 1, "not ", "ALARM -> OK", ("notBreaching", "NonBreaching"))
        };
        let causes = points.iter().rev().filter(|point| self.is_breach(point) == is_alarm);
        let count = causes.clone().count();
        if count < needed && self.missing_data() == treatment.0 {
            return format!(
                "{} received for {} and {} treated as [{}]",
                were(points.len(), "datapoint"),
                counted(periods, "period"),
                were(periods - points.len(), "missing datapoint"),
                treatment.1,
            );
        }
        let listed = Vec::from_iter(causes.take(REASON_POINTS_MAX).map(|point| {
            let time = utc(point.at_seconds * 1000).format("%d/%m/%y %H:%M:%S");
            format!("{:?} ({time})", point.value)
        }));
        let comparison = format!(
            "[{}] {} {not}{} the threshold ({:?})",
            listed.join(", "),
            verb(count),
            self.comparison().map_or("", |(_, words)| words),
            self.config.threshold.unwrap_or_default(),
        );
        match self.config.datapoints_to_alarm {
            None => format!("{} {comparison}", counted(count, "datapoint")),
            Some(_) => format!(
                "{count} out of the last {periods} datapoints {comparison} (minimum {} for \
                 {transition} transition)",
                counted(needed, "datapoint"),
            ),
        }
    }

    pub(super) fn comparison(&self) -> Option<(Breaches, &'static str)> {
        use ComparisonOperator::*;
        Some(match self.config.comparison_operator? {
            GreaterThanThreshold => (f64::gt, "greater than"),
            GreaterThanOrEqualToThreshold => (f64::ge, "greater than or equal to"),
            LessThanThreshold => (f64::lt, "less than"),
            LessThanOrEqualToThreshold => (f64::le, "less than or equal to"),
            _ => return None,
        })
    }

    pub(super) fn missing_data(&self) -> &str {
        self.config.treat_missing_data.as_deref().unwrap_or("missing")
    }

    /// All queries of an alarm have the same period.
    pub(super) fn period_seconds(&self) -> u64 {
        let mut queries = self.config.metrics.iter().flatten();
        let period = queries
            .find_map(|query| query.metric_stat.as_ref().map(|stat| stat.period).or(query.period));
        self.config.period.or(period).unwrap_or(60).into()
    }

    /// The interval of evaluations, and how long each waits for the last samples of its window.
    fn cadence_seconds(&self) -> (u64, u64) {
        if self.period_seconds() < 60 { (10, 3) } else { (60, 13) }
    }

    fn periods(&self) -> usize {
        self.config.evaluation_periods.unwrap_or(1) as usize
    }

    fn breaches_needed(&self) -> usize {
        self.config.datapoints_to_alarm.map_or(self.periods(), |needed| needed as usize)
    }

    fn is_breach(&self, point: &PeriodValue) -> bool {
        let condition = self.comparison().zip(self.config.threshold);
        condition.is_some_and(|((breaches, _), threshold)| breaches(&point.value, &threshold))
    }

    /// AWS wants ten samples beyond the percentile, such as 1,000 in all for p99.
    fn has_too_few_samples(&self, points: &[PeriodValue]) -> bool {
        self.config.evaluate_low_sample_count_percentile.as_deref() == Some("ignore")
            && self.percentile().is_some_and(|percentile| {
                let beyond = percentile.min(100.0 - percentile);
                beyond > 0.0 && points.iter().any(|point| point.samples < (1000.0 / beyond).round())
            })
    }
}

fn counted(count: usize, noun: &str) -> String {
    match count {
        0 => format!("no {noun}s"),
        1 => format!("1 {noun}"),
        _ => format!("{count} {noun}s"),
    }
}

fn verb(count: usize) -> &'static str {
    if count == 1 { "was" } else { "were" }
}

fn were(count: usize, noun: &str) -> String {
    format!("{} {}", counted(count, noun), verb(count))
}
