//! The names of series and units, and their stored forms.
//!
//! A stored name is the account, region, namespace and metric name, each followed by `END`. Then
//! each dimension follows as `DIMENSION`, name, `END`, value, `END`. So a filter is a prefix and
//! some substrings. `PutMetricData` rejects control characters.

use std::collections::BTreeMap;

use raft::command::series::ListSeries;

const END: &str = "\0";
const DIMENSION: &str = "\x01";
/// Precedes the metric name.
const METRIC: &str = "\x02";

/// The positions are on disk, so new units go at the end.
#[rustfmt::skip]
const UNITS: [&str; 27] = [
    "None", "Count", "Percent", "Seconds", "Milliseconds", "Microseconds", "Count/Second",
    "Bytes", "Kilobytes", "Megabytes", "Gigabytes", "Terabytes",
    "Bits", "Kilobits", "Megabits", "Gigabits", "Terabits",
    "Bytes/Second", "Kilobytes/Second", "Megabytes/Second", "Gigabytes/Second", "Terabytes/Second",
    "Bits/Second", "Kilobits/Second", "Megabits/Second", "Gigabits/Second", "Terabits/Second",
];

/// Identifies a series. As on AWS, each set of dimensions is a series of its own.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct SeriesKey {
    pub(crate) account: String,
    pub(crate) region: String,
    pub(crate) namespace: String,
    pub(crate) name: String,
    pub(crate) dimensions: BTreeMap<String, String>,
}

/// Selects series of one account and region.
#[derive(Clone, Debug, Default)]
pub(crate) struct SeriesFilter {
    pub(crate) account: String,
    pub(crate) region: String,
    pub(crate) namespace: Option<String>,
    pub(crate) name: Option<String>,
    /// A series must have these dimensions, and may have more. `None` matches any value.
    pub(crate) dimensions: Vec<(String, Option<String>)>,
    /// Whether it must have been written in the last 3 hours, instead of 2 weeks.
    pub(crate) is_recent: bool,
}

/// One of CloudWatch's units. The default is `None`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct MetricUnit(pub(super) u32);

impl SeriesKey {
    pub(super) fn encode(&self) -> String {
        let mut parts = vec![&self.account, END, &self.region, END, &self.namespace, END];
        parts.extend([METRIC, &self.name, END]);
        for (name, value) in &self.dimensions {
            parts.extend([DIMENSION, name, END, value, END]);
        }
        parts.concat()
    }

    pub(super) fn decode(stored: &str) -> SeriesKey {
        let parts = stored.split_terminator(END);
        let mut parts = parts.map(|part| part.trim_start_matches(char::is_control).to_owned());
        let [account, region, namespace, name] = [(); 4].map(|()| parts.next().unwrap_or_default());
        let dimensions = std::iter::from_fn(|| parts.next().zip(parts.next())).collect();
        SeriesKey { account, region, namespace, name, dimensions }
    }
}

impl SeriesFilter {
    pub(super) fn to_list(&self, from: u64, names_max: usize) -> ListSeries {
        let ended =
            |part: &Option<String>| part.clone().map_or_else(String::new, |part| part + END);
        let name = self.name.iter().map(|name| [METRIC, name, END].concat());
        let dimensions = self.dimensions.iter();
        let dimensions =
            dimensions.map(|(name, value)| [DIMENSION, name, END, &ended(value)].concat());
        ListSeries {
            from,
            prefix: [&self.account, END, &self.region, END, &ended(&self.namespace)].concat(),
            parts: name.chain(dimensions).collect(),
            is_recent: self.is_recent,
            names_max: names_max as u64,
        }
    }
}

impl MetricUnit {
    /// The unit with a name of the model's `StandardUnit`.
    pub(crate) fn from_name(name: &str) -> Option<MetricUnit> {
        UNITS.iter().position(|unit| *unit == name).map(|at| MetricUnit(at as u32))
    }

    pub(crate) fn name(self) -> &'static str {
        UNITS.get(self.0 as usize).unwrap_or(&UNITS[0])
    }
}
