//! `PutMetricData`. It is validated by hand, because AWS's errors differ from the generic ones.

use std::collections::BTreeMap;
use std::fmt::Display;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::number::WireFloat;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use api_wire::validation::Enumeration;
use serde::Deserialize;

use super::{StandardUnit, errors};

/// Metrics in one call.
const METRICS_MAX: usize = 1_000;
/// Different values of one metric.
const VALUES_MAX: usize = 150;
const DIMENSIONS_MAX: usize = 30;
const NAME_MAX: usize = 255;
const DIMENSION_VALUE_MAX: usize = 1_024;
/// 2 to the power of 360, AWS's limit on the magnitude of a value.
const MAGNITUDE_MAX: f64 = f64::from_bits((1_023 + 360) << 52);
/// AWS accepts timestamps from two weeks ago to two hours ahead.
const PAST_S_MAX: u64 = 14 * 86_400;
const FUTURE_S_MAX: u64 = 2 * 3_600;

/// A validated call. No name has control characters.
#[derive(Clone, Debug, PartialEq)]
pub struct CheckedMetricData {
    /// The namespace, which is outside `AWS/`.
    pub namespace: String,
    /// 1 to 1,000 data points.
    pub data: Vec<DataPoint>,
}

/// Samples of one metric at one time.
#[derive(Clone, Debug, PartialEq)]
pub struct DataPoint {
    /// The metric's name.
    pub name: String,
    /// Up to 30 values, by name.
    pub dimensions: BTreeMap<String, String>,
    /// The unit.
    pub unit: StandardUnit,
    /// The samples.
    pub samples: MetricSamples,
    timestamp: Option<Timestamp>,
    resolution_s: u64,
}

/// Samples, in finite numbers. No count is negative.
#[derive(Clone, Debug, PartialEq)]
pub enum MetricSamples {
    /// 1 to 150 values, each with its count.
    Values(Vec<(f64, f64)>),
    /// Their count, sum, minimum and maximum.
    Statistics([f64; 4]),
}

impl DataPoint {
    /// Its time, or else `now_s`, in seconds since the Unix epoch. It is rounded down to the
    /// storage resolution.
    ///
    /// # Errors
    /// If it is more than two weeks ago, or more than two hours ahead.
    pub fn time_s(&self, now_s: u64) -> Result<u64, ApiError> {
        let time_s = self.timestamp.map_or(now_s, |time| time.as_millis() / 1_000);
        if time_s + PAST_S_MAX < now_s || time_s > now_s + FUTURE_S_MAX {
            let message = "The parameter Timestamp must specify a time within the past two weeks, \
                           and no more than two hours in the future.";
            return Err(ApiError::new(&errors::INVALID_PARAMETER_VALUE, message));
        }
        Ok(time_s - time_s % self.resolution_s)
    }
}

/// What the wire says, unchecked.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct RawMetricData {
    namespace: Option<String>,
    metric_data: Option<Vec<Datum>>,
    entity_metric_data: Option<Vec<OfEntity>>,
}

/// The metrics of one entity. Which one that is does not matter here.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct OfEntity {
    metric_data: Option<Vec<Datum>>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Datum {
    metric_name: Option<String>,
    dimensions: Option<Vec<Dimension>>,
    value: Option<WireFloat>,
    statistic_values: Option<Statistics>,
    values: Option<Vec<WireFloat>>,
    counts: Option<Vec<WireFloat>>,
    timestamp: Option<Timestamp>,
    unit: Option<String>,
    storage_resolution: Option<WireFloat>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Dimension {
    name: Option<String>,
    value: Option<String>,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Statistics {
    sample_count: Option<WireFloat>,
    sum: Option<WireFloat>,
    minimum: Option<WireFloat>,
    maximum: Option<WireFloat>,
}

impl protocol::OperationInput for CheckedMetricData {
    type Wire = RawMetricData;

    fn check(wire: RawMetricData, _: &Caller) -> Result<CheckedMetricData, ApiError> {
        let namespace = name(wire.namespace, NAME_MAX, "Namespace")?;
        if namespace.starts_with(':') {
            return Err(errors::invalid("Namespace", namespace));
        }
        if namespace.starts_with("AWS/") {
            return Err(errors::invalid("Namespace", "AWS/"));
        }
        let of_entities = wire.entity_metric_data.unwrap_or_default().into_iter();
        let lists = of_entities.enumerate().map(|(at, of_entity)| {
            let list = format!("EntityMetricData.member.{}.MetricData", at + 1);
            (list, of_entity.metric_data.unwrap_or_default())
        });
        let own = ("MetricData".to_owned(), wire.metric_data.unwrap_or_default());
        let mut data = Vec::new();
        for (list, members) in std::iter::once(own).chain(lists) {
            if data.len() + members.len() > METRICS_MAX {
                return Err(errors::too_many(list, METRICS_MAX));
            }
            for (at, datum) in members.into_iter().enumerate() {
                data.push(datum.check(&format!("{list}.member.{}", at + 1))?);
            }
        }
        if data.is_empty() {
            Err(errors::missing("MetricData"))
        } else {
            Ok(CheckedMetricData { namespace, data })
        }
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

impl Datum {
    /// `path` is what its members' names begin with in messages.
    fn check(mut self, path: &str) -> Result<DataPoint, ApiError> {
        let of = |member: &str| format!("{path}.{member}");
        let unit = name(self.unit.take().or(Some("None".into())), NAME_MAX, of("Unit"))?;
        Ok(DataPoint {
            name: name(self.metric_name.take(), NAME_MAX, of("MetricName"))?,
            dimensions: dimensions(self.dimensions.take().unwrap_or_default(), &of("Dimensions"))?,
            unit: StandardUnit::parse(&unit).ok_or_else(|| errors::invalid(of("Unit"), unit))?,
            samples: self.samples(path)?,
            timestamp: self.timestamp,
            resolution_s: match self.storage_resolution.map_or(60.0, |number| number.0) {
                seconds @ (1.0 | 60.0) => seconds as u64,
                other => return Err(errors::invalid(of("StorageResolution"), other)),
            },
        })
    }

    fn samples(&self, path: &str) -> Result<MetricSamples, ApiError> {
        let of = |member: &str| format!("{path}.{member}");
        let both = |one, other| Err(errors::mutually_exclusive(of(one), of(other)));
        let values = self.values.as_deref().unwrap_or_default();
        let counts = self.counts.as_deref().unwrap_or_default();
        if !counts.is_empty() && counts.len() != values.len() {
            return Err(errors::invalid(of("Counts"), format_args!("of {} items", counts.len())));
        }
        let counted = |(at, value): (usize, &WireFloat)| {
            let times =
                counts.get(at).map_or(Ok(1.0), |n| number(Some(*n), 0.0, path, "Counts"))?;
            Ok((number(Some(*value), -MAGNITUDE_MAX, path, "Values")?, times))
        };
        match (self.value, &self.statistic_values, values.len()) {
            (Some(_), Some(_), _) => both("Value", "StatisticValues"),
            (Some(_), None, 1..) => both("Value", "Values"),
            (None, Some(_), 1..) => both("Values", "StatisticValues"),
            (None, Some(statistics), 0) => statistics.check(&of("StatisticValues")),
            (value, None, 0) => Ok(MetricSamples::Values(vec![(
                number(value, -MAGNITUDE_MAX, path, "Value")?,
                1.0,
            )])),
            (None, None, ..=VALUES_MAX) => {
                let values: Result<_, _> = values.iter().enumerate().map(counted).collect();
                values.map(MetricSamples::Values)
            }
            (None, None, _) => Err(errors::too_many(of("Values"), VALUES_MAX)),
        }
    }
}

impl Statistics {
    fn check(&self, path: &str) -> Result<MetricSamples, ApiError> {
        let count = number(self.sample_count, 0.0, path, "SampleCount")?;
        let sum = number(self.sum, -MAGNITUDE_MAX, path, "Sum")?;
        let min = number(self.minimum, -MAGNITUDE_MAX, path, "Minimum")?;
        let max = number(self.maximum, min, path, "Maximum")?;
        Ok(MetricSamples::Statistics([count, sum, min, max]))
    }
}

fn dimensions(list: Vec<Dimension>, path: &str) -> Result<BTreeMap<String, String>, ApiError> {
    if list.len() > DIMENSIONS_MAX {
        return Err(errors::too_many(path, DIMENSIONS_MAX));
    }
    let mut dimensions = BTreeMap::new();
    for (at, dimension) in (1..).zip(list) {
        let key = name(dimension.name, NAME_MAX, format_args!("{path}.member.{at}.Name"))?;
        let value =
            name(dimension.value, DIMENSION_VALUE_MAX, format_args!("{path}.member.{at}.Value"))?;
        if dimensions.insert(key, value).is_some() {
            let message = format!("The collection {path} must not have a name twice.");
            return Err(ApiError::new(&errors::INVALID_PARAMETER_VALUE, message));
        }
    }
    Ok(dimensions)
}

/// A required string of printable ASCII characters.
fn name(text: Option<String>, bytes_max: usize, path: impl Display) -> Result<String, ApiError> {
    match text.filter(|text| !text.is_empty()) {
        None => Err(errors::missing(path)),
        Some(text) if text.len() > bytes_max => {
            Err(errors::invalid(path, format_args!("of {} bytes", text.len())))
        }
        Some(text) if !text.is_ascii() => {
            let message = format!("The parameter {path} contains non-ASCII characters.");
            Err(ApiError::new(&errors::INVALID_PARAMETER_VALUE, message))
        }
        Some(text) if text.contains(char::is_control) || text.trim().is_empty() => {
            Err(errors::invalid(path, text.escape_debug()))
        }
        Some(text) => Ok(text),
    }
}

/// A required number of at least `min`.
fn number(given: Option<WireFloat>, min: f64, path: &str, member: &str) -> Result<f64, ApiError> {
    match given {
        Some(WireFloat(number)) if (min..=MAGNITUDE_MAX).contains(&number) => Ok(number),
        Some(WireFloat(number)) => Err(errors::invalid(format_args!("{path}.{member}"), number)),
        None => Err(errors::missing(format_args!("{path}.{member}"))),
    }
}

#[cfg(test)]
mod tests {
    use api_wire::protocol::OperationInput as _;
    use api_wire::sigv4::Signature;
    use serde_json::json;

    use super::*;

    fn check(wire: serde_json::Value) -> Result<usize, String> {
        let caller = Caller::of(&Signature::of(None, None)).unwrap();
        let wire = serde_json::from_value(wire).unwrap();
        let input = CheckedMetricData::check(wire, &caller);
        input.map(|input| input.data.len()).map_err(|error| error.message().to_owned())
    }

    fn one(datum: serde_json::Value) -> Result<usize, String> {
        check(json!({ "Namespace": "app", "MetricData": [datum] }))
    }

    #[test]
    fn metrics_have_a_name_and_one_kind_of_value() {
        let statistics = json!({ "SampleCount": 2, "Sum": 3.5, "Minimum": 1, "Maximum": 2.5 });
        assert_eq!(one(json!({ "MetricName": "m", "Value": 1 })), Ok(1));
        assert_eq!(one(json!({ "MetricName": "m", "StatisticValues": statistics })), Ok(1));
        assert_eq!(one(json!({ "MetricName": "m", "Values": [1, 2], "Counts": [3, 4] })), Ok(1));
        for (datum, member) in [
            (json!({ "Value": 1 }), "MetricName"),
            (json!({ "MetricName": "m" }), "Value"),
            (json!({ "MetricName": "m", "StatisticValues": {} }), "StatisticValues.SampleCount"),
            (
                json!({ "MetricName": "m", "Value": 1, "Dimensions": [{ "Name": "n" }] }),
                "Dimensions.member.1.Value",
            ),
        ] {
            let message = format!("The parameter MetricData.member.1.{member} is required.");
            assert_eq!(one(datum), Err(message));
        }
        let both = json!({ "MetricName": "m", "Value": 1, "StatisticValues": statistics });
        assert!(one(both).unwrap_err().contains("mutually exclusive"));
        let odd = json!({ "MetricName": "m", "Values": [1, 2], "Counts": [3] });
        assert!(one(odd).unwrap_err().contains("Counts"));
    }

    #[test]
    fn a_call_has_metrics_and_not_too_many() {
        let datum = json!({ "MetricName": "m", "Value": 1 });
        let many = |count| check(json!({ "Namespace": "app", "MetricData": vec![&datum; count] }));
        assert_eq!(many(METRICS_MAX), Ok(METRICS_MAX));
        assert!(many(METRICS_MAX + 1).is_err());
        assert!(many(0).is_err());
        let of_entity = json!({ "EntityMetricData": [{ "MetricData": [datum] }] });
        assert!(check(of_entity.clone()).unwrap_err().contains("Namespace"));
        let mut named = of_entity;
        named["Namespace"] = json!("app");
        assert_eq!(check(named.clone()), Ok(1));
        named["Namespace"] = json!("AWS/SQS");
        assert!(check(named).is_err());
    }
}
