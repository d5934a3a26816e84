//! Operators and functions. The type of a result depends only on the types of the operands, so an
//! evaluation without data finds every type error.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_wire::timestamp::utc;

use super::parse::MathOperator;
use super::{MetricKey, Outcome, QueryWindow, TimedValues};
use crate::stat::MetricStatistic;

/// The work of one evaluation. Reading a point costs 1, and keeping a byte costs 1.
const WORK_MAX: u64 = 10 << 20;
const POINT_BYTES: u64 = size_of::<(u64, f64)>() as u64;
/// The functions that give a part of each period's time, with the part's format.
const TIME_PARTS: [(&str, &str); 7] = [
    ("MINUTE", "%M"),
    ("HOUR", "%H"),
    ("DAY", "%u"),
    ("DATE", "%d"),
    ("MONTH", "%m"),
    ("YEAR", "%Y"),
    ("EPOCH", "%s"),
];

#[derive(Clone)]
pub(super) enum MathValue {
    /// NaN stands for no value, such as the maximum of an empty series.
    Scalar(f64),
    One(MathSeries),
    Many(Vec<MathSeries>),
    Keyword(&'static str),
}

#[derive(Clone, Default)]
pub(super) struct MathSeries {
    pub(super) points: TimedValues,
    pub(super) period_seconds: u32,
    pub(super) label: Arc<str>,
    /// What labels show as properties.
    pub(super) origin: Option<(Arc<MetricKey>, MetricStatistic)>,
    pub(super) has_arithmetic_error: bool,
}

impl MathValue {
    pub(super) fn series(&self) -> Outcome<&[MathSeries]> {
        match self {
            MathValue::One(series) => Ok(std::slice::from_ref(series)),
            MathValue::Many(all) => Ok(all),
            _ => Err("Expected a time series or an array of them".into()),
        }
    }

    pub(super) fn series_mut(&mut self) -> &mut [MathSeries] {
        match self {
            MathValue::One(series) => std::slice::from_mut(series),
            MathValue::Many(all) => all.as_mut_slice(),
            _ => &mut [],
        }
    }

    /// The points of a single series. A scalar has none of its own.
    fn points(&self) -> &[(u64, f64)] {
        match self {
            MathValue::One(series) => &series.points,
            _ => &[],
        }
    }

    fn at(&self, time: u64) -> Option<f64> {
        if let MathValue::Scalar(value) = self {
            return Some(*value);
        }
        let index = self.points().binary_search_by_key(&time, |point| point.0);
        Some(self.points()[index.ok()?].1)
    }

    fn is_single(&self) -> bool {
        matches!(self, MathValue::Scalar(_) | MathValue::One(_))
    }
}

pub(super) struct MathEvaluator {
    pub(super) window: QueryWindow,
    pub(super) work_units: u64,
    /// The period of the series that the current query makes from a scalar.
    pub(super) period_seconds: u32,
}

impl MathEvaluator {
    pub(super) fn charge(&mut self, count: usize, cost: u64) -> Outcome<()> {
        self.work_units = self.work_units.saturating_add(cost.saturating_mul(count as u64));
        if self.work_units <= WORK_MAX {
            Ok(())
        } else {
            Err("Too many data points. Increase the period, or shorten the range".into())
        }
    }

    pub(super) fn binary(
        &mut self,
        operator: MathOperator,
        operands: &[MathValue],
    ) -> Outcome<MathValue> {
        // NaN means that an operand has no value, and infinity means an arithmetic error.
        let apply = |a: f64, b: f64| match operator(a, b) {
            _ if a.is_nan() || b.is_nan() => f64::NAN,
            value if value.is_finite() && a.is_finite() && b.is_finite() => value,
            _ => f64::INFINITY,
        };
        let (each, other, is_swapped) = match operands {
            [MathValue::Scalar(a), MathValue::Scalar(b)] => {
                return Ok(MathValue::Scalar(apply(*a, *b)));
            }
            [a @ (MathValue::One(_) | MathValue::Many(_)), b] if b.is_single() => (a, b, false),
            [a, b] if a.is_single() => (b, a, true),
            _ => return Err("One operand must be a scalar or a single time series".into()),
        };
        let mut result = self.map(each, |_, series| {
            let own = MathValue::One(series.clone());
            let (a, b) = if is_swapped { (other, &own) } else { (&own, other) };
            let mut points = [a.points(), b.points()].concat();
            points.sort_by_key(|point| point.0);
            points.dedup_by_key(|point| point.0);
            for (time, value) in &mut points {
                *value = apply(a.at(*time).unwrap_or(0.0), b.at(*time).unwrap_or(0.0));
            }
            Ok(points)
        })?;
        if matches!(other, MathValue::One(series) if series.has_arithmetic_error) {
            result.series_mut().iter_mut().for_each(|series| series.has_arithmetic_error = true);
        }
        Ok(result)
    }

    pub(super) fn call(&mut self, function: &str, operands: &[MathValue]) -> Outcome<MathValue> {
        use MathValue::{Keyword, Many, One, Scalar};
        match (function, operands) {
            ("ABS", [value]) => self.binary(|a, _| a.abs(), &[value.clone(), Scalar(0.0)]),
            ("CEIL", [value]) => self.binary(|a, _| a.ceil(), &[value.clone(), Scalar(0.0)]),
            ("FLOOR", [value]) => self.binary(|a, _| a.floor(), &[value.clone(), Scalar(0.0)]),
            ("MAX", [value]) => self.reduce(f64::max, value),
            ("MIN", [value]) => self.reduce(f64::min, value),
            ("SUM", [value]) => self.reduce(|a, b| a + b, value),
            ("AVG", [value]) => {
                let count = if let Many(all) = value { all.len() } else { value.points().len() };
                let sum = self.call("SUM", operands)?;
                self.binary(|a, b| a / b, &[sum, Scalar(count as f64)])
            }
            ("PERIOD", [One(series)]) => Ok(Scalar(series.period_seconds.into())),
            ("RATE", [value]) => self.changes(value, |change, seconds| change / seconds),
            ("DIFF", [value]) => self.changes(value, |change, _| change),
            ("DIFF_TIME", [value]) => self.changes(value, |_, seconds| seconds),
            ("RUNNING_SUM", [value]) => self.map(value, |_, series| {
                let mut points = series.points.to_vec();
                for index in 1..points.len() {
                    points[index].1 += points[index - 1].1;
                }
                Ok(points)
            }),
            ("TIME_SERIES", [value @ Scalar(_)]) => {
                let empty =
                    MathSeries { period_seconds: self.period_seconds, ..MathSeries::default() };
                self.map(&One(empty), |this, series| this.fill(series, value))
            }
            ("METRIC_COUNT", [value]) => Ok(Scalar(value.series()?.len() as f64)),
            ("SLICE", [value, Scalar(start), end @ ..]) => {
                let all = value.series()?.iter().take(bound(end)?);
                Ok(Many(all.skip(*start as usize).cloned().collect()))
            }
            (
                "SORT",
                [
                    value,
                    Keyword(by @ ("AVG" | "MAX" | "MIN" | "SUM")),
                    Keyword(order @ ("ASC" | "DESC")),
                    limit @ ..,
                ],
            ) => self.sort(value, by, if *order == "ASC" { 1.0 } else { -1.0 }, bound(limit)?),
            ("REMOVE_EMPTY", [value]) => {
                let all = value.series()?.iter();
                Ok(Many(all.filter(|series| !series.points.is_empty()).cloned().collect()))
            }
            ("FILL", [value, filler @ (Scalar(_) | One(_) | Keyword("LINEAR" | "REPEAT"))]) => {
                self.map(value, |this, series| this.fill(series, filler))
            }
            ("IF", [condition, then, otherwise @ ..])
                if otherwise.len() <= 1 && operands.iter().all(MathValue::is_single) =>
            {
                self.choose(condition, then, otherwise.first().unwrap_or(&Scalar(f64::NAN)))
            }
            _ => match (TIME_PARTS.iter().find(|(name, _)| *name == function), operands) {
                (Some((_, format)), [value @ One(_)]) => self.time_part(value, format),
                _ => Err(format!("Unsupported operands for {function}")),
            },
        }
    }

    /// Computes each point from the change since the point before, and the seconds between them.
    fn changes(&mut self, value: &MathValue, operator: MathOperator) -> Outcome<MathValue> {
        let between = |pair: &[(u64, f64)]| {
            (pair[1].0, operator(pair[1].1 - pair[0].1, (pair[1].0 - pair[0].0) as f64))
        };
        self.map(value, |_, series| Ok(series.points.windows(2).map(between).collect()))
    }

    /// A part of the time in UTC, for every period of the window.
    fn time_part(&mut self, value: &MathValue, format: &str) -> Outcome<MathValue> {
        self.map(value, |this, series| {
            let mut points = this.fill(series, &MathValue::Scalar(0.0))?;
            for (time, value) in &mut points {
                let part = utc(time.saturating_mul(1000)).format(format).to_string();
                *value = part.parse().unwrap_or(f64::NAN);
            }
            Ok(points)
        })
    }

    /// Sorts by `sign` times the result of a function. Series without points come last.
    fn sort(&mut self, value: &MathValue, by: &str, sign: f64, limit: usize) -> Outcome<MathValue> {
        let mut ranked = Vec::new();
        for series in value.series()? {
            let rank = self.call(by, &[MathValue::One(series.clone())])?.at(0);
            let rank = rank.filter(|rank| !rank.is_nan()).map_or(f64::INFINITY, |rank| sign * rank);
            ranked.push((rank, series.clone()));
        }
        ranked.sort_by(|left, right| left.0.total_cmp(&right.0));
        Ok(MathValue::Many(ranked.into_iter().take(limit).map(|(_, series)| series).collect()))
    }

    /// Replaces the points of each series. Drops undefined ones, as after a division by zero.
    fn map(
        &mut self,
        value: &MathValue,
        compute: impl Fn(&mut Self, &MathSeries) -> Outcome<Vec<(u64, f64)>>,
    ) -> Outcome<MathValue> {
        let mut one = |series: &MathSeries| {
            let mut points = compute(self, series)?;
            self.charge(points.len(), POINT_BYTES)?;
            let has_arithmetic_error =
                series.has_arithmetic_error || points.iter().any(|point| point.1.is_infinite());
            points.retain(|point| point.1.is_finite());
            Ok(MathSeries { points: points.into(), has_arithmetic_error, ..series.clone() })
        };
        match value {
            MathValue::One(series) => one(series).map(MathValue::One),
            _ => value.series()?.iter().map(one).collect::<Outcome<_>>().map(MathValue::Many),
        }
    }

    /// Reduces a series to a scalar, or an array to a series.
    fn reduce(&mut self, operator: MathOperator, value: &MathValue) -> Outcome<MathValue> {
        let all = value.series()?;
        self.charge(all.iter().map(|series| series.points.len()).sum(), 1)?;
        let points = all.iter().flat_map(|series| series.points.iter().copied());
        if value.is_single() {
            let result = points.map(|point| point.1).reduce(operator);
            return Ok(MathValue::Scalar(result.unwrap_or(f64::NAN)));
        }
        let mut by_time = BTreeMap::new();
        for (time, value) in points {
            by_time.entry(time).and_modify(|old| *old = operator(*old, value)).or_insert(value);
        }
        self.charge(by_time.len(), POINT_BYTES)?;
        Ok(MathValue::One(MathSeries {
            points: by_time.into_iter().filter(|point| point.1.is_finite()).collect(),
            period_seconds: all.iter().map(|series| series.period_seconds).min().unwrap_or(60),
            has_arithmetic_error: all.iter().any(|series| series.has_arithmetic_error),
            ..MathSeries::default()
        }))
    }

    fn fill(&self, series: &MathSeries, filler: &MathValue) -> Outcome<Vec<(u64, f64)>> {
        let (known, period) = (&series.points, series.period_seconds);
        // The caller charges for the points. This rejects too many before they are allocated.
        let periods = usize::try_from(self.window.periods(period)).unwrap_or(usize::MAX);
        MathEvaluator { ..*self }.charge(periods, POINT_BYTES)?;
        let mut points = known.to_vec();
        for time in (self.window.first(period)..self.window.end_seconds).step_by(period as usize) {
            let Err(next) = known.binary_search_by_key(&time, |point| point.0) else {
                continue;
            };
            let value = match (filler, known[..next].last(), known.get(next)) {
                (MathValue::Keyword("REPEAT"), Some(before), _) => before.1,
                (MathValue::Keyword("LINEAR"), Some(before), Some(after)) => {
                    let share = (time - before.0) as f64 / (after.0 - before.0) as f64;
                    before.1 + (after.1 - before.1) * share
                }
                _ => filler.at(time).unwrap_or(f64::NAN),
            };
            points.push((time, value));
        }
        points.sort_by_key(|point| point.0);
        Ok(points)
    }

    /// `IF`. As on AWS, a missing point is 0 in the first branch and stays missing in the second.
    fn choose(
        &mut self,
        condition: &MathValue,
        then: &MathValue,
        otherwise: &MathValue,
    ) -> Outcome<MathValue> {
        let MathValue::Scalar(condition) = *condition else {
            let pick = |&(time, condition): &(u64, f64)| {
                if condition != 0.0 {
                    (time, then.at(time).unwrap_or(0.0))
                } else {
                    (time, otherwise.at(time).unwrap_or(f64::NAN))
                }
            };
            return self.map(condition, |_, series| Ok(series.points.iter().map(pick).collect()));
        };
        let is_true = condition != 0.0 && condition.is_finite();
        match if is_true { (then, otherwise) } else { (otherwise, then) } {
            (MathValue::Scalar(value), other @ MathValue::One(_)) => self
                .map(other, |_, series| {
                    Ok(series.points.iter().map(|point| (point.0, *value)).collect())
                }),
            (chosen, _) => Ok(chosen.clone()),
        }
    }
}

/// The optional last operand of `SLICE` and `SORT`.
fn bound(operands: &[MathValue]) -> Outcome<usize> {
    match operands {
        [] => Ok(usize::MAX),
        [MathValue::Scalar(bound)] => Ok(*bound as usize),
        _ => Err("The last operand must be one number".into()),
    }
}
