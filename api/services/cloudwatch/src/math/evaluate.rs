//! Operators and functions. The type of a result depends only on the types of the operands, so an
//! evaluation without data finds every type error.

use std::collections::BTreeMap;
use std::sync::Arc;

use super::parse::{Filler, Operator};
use super::{MetricKey, Outcome, Points, Window};
use crate::stat::Stat;

/// The work of one evaluation. Reading a point costs 1, and keeping a byte costs 1.
const WORK_MAX: u64 = 10 << 20;
const POINT_BYTES: u64 = size_of::<(u64, f64)>() as u64;

#[derive(Clone)]
pub(super) enum Value {
    /// NaN stands for no value, such as the maximum of an empty series.
    Scalar(f64),
    One(Series),
    Many(Vec<Series>),
    Filler(Filler),
}

#[derive(Clone)]
pub(super) struct Series {
    pub(super) points: Points,
    pub(super) period_seconds: u32,
    pub(super) label: Arc<str>,
    /// What labels show as properties.
    pub(super) origin: Option<(Arc<MetricKey>, Stat)>,
}

impl Value {
    pub(super) fn series(&self) -> Outcome<&[Series]> {
        match self {
            Value::One(series) => Ok(std::slice::from_ref(series)),
            Value::Many(all) => Ok(all),
            _ => Err("Expected a time series or an array of them".into()),
        }
    }

    /// The points of a single series. A scalar has none of its own.
    fn points(&self) -> &[(u64, f64)] {
        match self {
            Value::One(series) => &series.points,
            _ => &[],
        }
    }

    fn at(&self, time: u64) -> Option<f64> {
        if let Value::Scalar(value) = self {
            return Some(*value);
        }
        let index = self.points().binary_search_by_key(&time, |point| point.0);
        Some(self.points()[index.ok()?].1)
    }

    fn is_single(&self) -> bool {
        matches!(self, Value::Scalar(_) | Value::One(_))
    }
}

pub(super) struct Evaluator {
    pub(super) window: Window,
    pub(super) work: u64,
}

impl Evaluator {
    pub(super) fn charge(&mut self, count: usize, cost: u64) -> Outcome<()> {
        self.work = self.work.saturating_add(cost.saturating_mul(count as u64));
        match self.work <= WORK_MAX {
            true => Ok(()),
            false => Err("Too many data points. Increase the period, or shorten the range".into()),
        }
    }

    pub(super) fn binary(&mut self, operator: Operator, operands: &[Value]) -> Outcome<Value> {
        let apply = |a: f64, b: f64| match a.is_finite() && b.is_finite() {
            true => operator(a, b),
            false => f64::NAN,
        };
        let (each, other, is_swapped) = match operands {
            [Value::Scalar(a), Value::Scalar(b)] => return Ok(Value::Scalar(apply(*a, *b))),
            [a @ (Value::One(_) | Value::Many(_)), b] if b.is_single() => (a, b, false),
            [a, b] if a.is_single() => (b, a, true),
            _ => return Err("One operand must be a scalar or a single time series".into()),
        };
        self.map(each, |_, series| {
            let own = Value::One(series.clone());
            let (a, b) = if is_swapped { (other, &own) } else { (&own, other) };
            let mut points = [a.points(), b.points()].concat();
            points.sort_by_key(|point| point.0);
            points.dedup_by_key(|point| point.0);
            for (time, value) in &mut points {
                *value = apply(a.at(*time).unwrap_or(0.0), b.at(*time).unwrap_or(0.0));
            }
            Ok(points)
        })
    }

    pub(super) fn call(&mut self, function: &str, operands: &[Value]) -> Outcome<Value> {
        use Value::{Many, One, Scalar};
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
            ("RATE", [value]) => self.map(value, |_, series| {
                let pairs = series.points.windows(2);
                Ok(pairs.map(|pair| (pair[1].0, slope(pair[0], pair[1]))).collect())
            }),
            ("REMOVE_EMPTY", [value]) => {
                let all = value.series()?.iter();
                Ok(Many(all.filter(|series| !series.points.is_empty()).cloned().collect()))
            }
            ("FILL", [value, filler]) if !matches!(filler, Many(_)) => {
                self.map(value, |this, series| this.fill(series, filler))
            }
            ("IF", [condition, then, otherwise @ ..])
                if otherwise.len() <= 1 && operands.iter().all(Value::is_single) =>
            {
                self.choose(condition, then, otherwise.first().unwrap_or(&Scalar(f64::NAN)))
            }
            _ => Err(format!("Unsupported operands for {function}")),
        }
    }

    /// Replaces the points of each series. Drops undefined ones, as after a division by zero.
    fn map(
        &mut self,
        value: &Value,
        compute: impl Fn(&mut Self, &Series) -> Outcome<Vec<(u64, f64)>>,
    ) -> Outcome<Value> {
        let mut one = |series: &Series| {
            let mut points = compute(self, series)?;
            self.charge(points.len(), POINT_BYTES)?;
            points.retain(|point| point.1.is_finite());
            Ok(Series { points: points.into(), ..series.clone() })
        };
        match value {
            Value::One(series) => one(series).map(Value::One),
            _ => value.series()?.iter().map(one).collect::<Outcome<_>>().map(Value::Many),
        }
    }

    /// Reduces a series to a scalar, or an array to a series.
    fn reduce(&mut self, operator: Operator, value: &Value) -> Outcome<Value> {
        let all = value.series()?;
        self.charge(all.iter().map(|series| series.points.len()).sum(), 1)?;
        let points = all.iter().flat_map(|series| series.points.iter().copied());
        if value.is_single() {
            let result = points.map(|point| point.1).reduce(operator);
            return Ok(Value::Scalar(result.unwrap_or(f64::NAN)));
        }
        let mut by_time = BTreeMap::new();
        for (time, value) in points {
            by_time.entry(time).and_modify(|old| *old = operator(*old, value)).or_insert(value);
        }
        self.charge(by_time.len(), POINT_BYTES)?;
        Ok(Value::One(Series {
            points: by_time.into_iter().filter(|point| point.1.is_finite()).collect(),
            period_seconds: all.iter().map(|series| series.period_seconds).min().unwrap_or(60),
            label: Arc::default(),
            origin: None,
        }))
    }

    fn fill(&self, series: &Series, filler: &Value) -> Outcome<Vec<(u64, f64)>> {
        let (known, period) = (&series.points, series.period_seconds);
        // The caller charges for the points. This rejects too many before they are allocated.
        let periods = usize::try_from(self.window.periods(period)).unwrap_or(usize::MAX);
        Evaluator { ..*self }.charge(periods, POINT_BYTES)?;
        let mut points = known.to_vec();
        for time in (self.window.first(period)..self.window.end_seconds).step_by(period as usize) {
            let Err(next) = known.binary_search_by_key(&time, |point| point.0) else {
                continue;
            };
            let value = match (filler, known[..next].last(), known.get(next)) {
                (Value::Filler(Filler::Repeat), Some(before), _) => before.1,
                (Value::Filler(Filler::Linear), Some(before), Some(after)) => {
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
    fn choose(&mut self, condition: &Value, then: &Value, otherwise: &Value) -> Outcome<Value> {
        let Value::Scalar(condition) = *condition else {
            let pick = |&(time, condition): &(u64, f64)| match condition != 0.0 {
                true => (time, then.at(time).unwrap_or(0.0)),
                false => (time, otherwise.at(time).unwrap_or(f64::NAN)),
            };
            return self.map(condition, |_, series| Ok(series.points.iter().map(pick).collect()));
        };
        let is_true = condition != 0.0 && condition.is_finite();
        match if is_true { (then, otherwise) } else { (otherwise, then) } {
            (Value::Scalar(value), other @ Value::One(_)) => self.map(other, |_, series| {
                Ok(series.points.iter().map(|point| (point.0, *value)).collect())
            }),
            (chosen, _) => Ok(chosen.clone()),
        }
    }
}

/// The change per second between two points.
fn slope(before: (u64, f64), after: (u64, f64)) -> f64 {
    (after.1 - before.1) / (after.0 - before.0) as f64
}
