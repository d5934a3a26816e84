//! The response to one Prometheus scrape.
//!
//! A node keeps no registry of live metrics. Each scrape creates a page, every component adds its
//! current values, and the page is rendered as OpenMetrics text in the order of declaration.

use std::borrow::Cow;
use std::collections::BTreeMap;

use prometheus_client::collector::Collector;
use prometheus_client::encoding::text::encode;
use prometheus_client::encoding::{DescriptorEncoder, MetricEncoder, NoLabelSet};
use prometheus_client::metrics::MetricType;
use prometheus_client::registry::{Registry, Unit as OpenMetricsUnit};
use raft::histogram::HistogramSnapshot;

use super::declare::{
    Counter, DeclaredMetric, DeclaredUnit, Gauge, Histogram, MetricDeclaration, MetricKind,
};

/// The content type of a rendered page.
pub const CONTENT_TYPE: &str = "application/openmetrics-text; version=1.0.0; charset=utf-8";

/// The value of a label.
pub(super) type Label = Cow<'static, str>;

/// A page of metrics. Metrics without a value yet are listed by name.
#[derive(Debug)]
pub struct MetricsPage {
    declarations: &'static [&'static MetricDeclaration],
    samples: BTreeMap<&'static str, Vec<Sample>>,
}

#[derive(Debug)]
struct Sample {
    labels: Vec<(&'static str, Label)>,
    value: Value,
}

#[derive(Debug)]
enum Value {
    Number(SampleNumber),
    /// The sum of all values, and the buckets by upper bound.
    Histogram(f64, Vec<(f64, u64)>),
}

/// A metric value. Integers stay exact.
#[derive(Clone, Copy, Debug)]
pub enum SampleNumber {
    /// A count.
    Whole(u64),
    /// A time, or a fraction.
    Real(f64),
}

impl From<u64> for SampleNumber {
    fn from(number: u64) -> SampleNumber {
        SampleNumber::Whole(number)
    }
}

impl From<usize> for SampleNumber {
    fn from(number: usize) -> SampleNumber {
        SampleNumber::Whole(number as u64)
    }
}

impl From<bool> for SampleNumber {
    fn from(is_true: bool) -> SampleNumber {
        SampleNumber::Whole(is_true.into())
    }
}

impl From<f64> for SampleNumber {
    fn from(number: f64) -> SampleNumber {
        SampleNumber::Real(number)
    }
}

impl From<std::time::Duration> for SampleNumber {
    fn from(time: std::time::Duration) -> SampleNumber {
        SampleNumber::Real(time.as_secs_f64())
    }
}

impl MetricsPage {
    /// Creates a page for these metrics, with no values.
    pub fn new(declarations: &'static [&'static MetricDeclaration]) -> MetricsPage {
        MetricsPage { declarations, samples: BTreeMap::new() }
    }

    /// Adds a value of a counter.
    pub fn counter<const N: usize>(
        &mut self,
        metric: &'static DeclaredMetric<Counter, N>,
        labels: [Label; N],
        value: impl Into<SampleNumber>,
    ) {
        self.add(&metric.declaration, labels, Value::Number(value.into()));
    }

    /// Adds a value of a gauge.
    pub fn gauge<const N: usize>(
        &mut self,
        metric: &'static DeclaredMetric<Gauge, N>,
        labels: [Label; N],
        value: impl Into<SampleNumber>,
    ) {
        self.add(&metric.declaration, labels, Value::Number(value.into()));
    }

    /// Adds a histogram. Its values are in nanoseconds if the metric is in seconds.
    pub fn histogram<const N: usize>(
        &mut self,
        metric: &'static DeclaredMetric<Histogram, N>,
        labels: [Label; N],
        counted: &HistogramSnapshot,
    ) {
        let shown = |value: u64| match metric.declaration.unit {
            DeclaredUnit::Seconds => value as f64 / 1e9,
            DeclaredUnit::One | DeclaredUnit::Bytes => value as f64,
        };
        let bound = |bound| match bound {
            // The encoder's value for an unbounded bucket.
            u64::MAX => f64::MAX,
            bound => shown(bound),
        };
        let buckets = counted.buckets.iter();
        let buckets = buckets.map(|(greatest, count)| (bound(*greatest), *count)).collect();
        let value = Value::Histogram(shown(counted.sum), buckets);
        self.add(&metric.declaration, labels, value);
    }

    fn add<const N: usize>(
        &mut self,
        declaration: &'static MetricDeclaration,
        labels: [Label; N],
        value: Value,
    ) {
        let labels = labels.into_iter().map(escaped);
        let labels = declaration.labels.iter().copied().zip(labels).collect();
        let samples = self.samples.entry(declaration.name).or_default();
        samples.push(Sample { labels, value });
    }

    /// Renders the page as text.
    pub fn render(self) -> String {
        let mut registry = Registry::default();
        registry.register_collector(Box::new(self));
        let mut text = String::new();
        if encode(&mut text, &registry).is_err() {
            tracing::error!("metrics could not be encoded");
        }
        text
    }
}

impl Collector for MetricsPage {
    fn encode(&self, mut encoder: DescriptorEncoder) -> Result<(), std::fmt::Error> {
        for declaration in self.declarations {
            let (kind, suffix) = match declaration.kind {
                MetricKind::Counter => (MetricType::Counter, "_total"),
                MetricKind::Gauge => (MetricType::Gauge, ""),
                MetricKind::Histogram => (MetricType::Histogram, ""),
            };
            let (unit, unit_suffix) = match declaration.unit {
                DeclaredUnit::One => (None, ""),
                DeclaredUnit::Seconds => (Some(OpenMetricsUnit::Seconds), "_seconds"),
                DeclaredUnit::Bytes => (Some(OpenMetricsUnit::Bytes), "_bytes"),
            };
            // The encoder appends the unit and `_total` itself.
            let stem = declaration.name.strip_suffix(suffix).unwrap_or(declaration.name);
            let stem = stem.strip_suffix(unit_suffix).unwrap_or(stem);
            let mut metric =
                encoder.encode_descriptor(stem, declaration.help, unit.as_ref(), kind)?;
            for sample in self.samples.get(declaration.name).into_iter().flatten() {
                if sample.labels.is_empty() {
                    encode_value(&mut metric, declaration.kind, &sample.value)?;
                } else {
                    encode_value(
                        &mut metric.encode_family(&sample.labels)?,
                        declaration.kind,
                        &sample.value,
                    )?;
                }
            }
        }
        Ok(())
    }
}

/// Escapes a label value. The encoder does not, and clients choose region names.
fn escaped(label: Label) -> Label {
    if !label.contains(['\\', '"', '\n']) {
        return label;
    }
    let escaped = label.replace('\\', "\\\\").replace('"', "\\\"");
    escaped.replace('\n', "\\n").into()
}

fn encode_value(
    metric: &mut MetricEncoder,
    kind: MetricKind,
    value: &Value,
) -> Result<(), std::fmt::Error> {
    match (kind, value) {
        (_, Value::Histogram(sum, buckets)) => {
            let count = buckets.iter().map(|(_, count)| count).sum();
            metric.encode_histogram::<NoLabelSet>(*sum, count, buckets, None)
        }
        (MetricKind::Counter, Value::Number(SampleNumber::Whole(value))) => {
            metric.encode_counter::<NoLabelSet, u64, f64>(value, None)
        }
        (MetricKind::Counter, Value::Number(SampleNumber::Real(value))) => {
            metric.encode_counter::<NoLabelSet, f64, f64>(value, None)
        }
        (_, Value::Number(SampleNumber::Whole(value))) => metric.encode_gauge(value),
        (_, Value::Number(SampleNumber::Real(value))) => metric.encode_gauge(value),
    }
}

impl MetricsPage {
    /// The lines of a metric's values, without its name. For tests.
    pub fn lines<K, const N: usize>(self, metric: &'static DeclaredMetric<K, N>) -> Vec<String> {
        let name = metric.declaration.name;
        let text = self.render();
        let lines = text.lines().filter_map(|line| line.strip_prefix(name));
        lines.map(|line| line.trim_start().to_owned()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    crate::declare_metrics! {
        #[allow(unreachable_pub)]
        SOME;
        REQUESTS: Counter One ["operation", "status", "code"] "millrace_requests_total" "A.";
        QUEUE_VISIBLE: Gauge One ["account", "region", "queue"] "millrace_queue_messages_visible"
            "Messages available to receive in the partitions that this node leads (CloudWatch: ApproximateNumberOfMessagesVisible).";
        WAL_SYNC: Histogram Seconds [] "millrace_wal_sync_duration_seconds" "C.";
        READY: Gauge One [] "millrace_ready" "D.";
        DESCRIPTORS: Gauge One [] "process_open_fds" "E.";
    }

    #[test]
    fn values_are_written_as_openmetrics() {
        let mut page = MetricsPage::new(SOME);
        page.counter(&REQUESTS, ["SendMessage".into(), "200".into(), "".into()], 3_u64);
        page.gauge(&READY, [], true);
        page.gauge(&QUEUE_VISIBLE, ["0".into(), "r".into(), "a\"b\\c\n".into()], 5_u64);
        let counted = HistogramSnapshot {
            buckets: vec![(1_000_000, 2), (2_000_000, 0), (u64::MAX, 1)],
            sum: 3_500_000_000,
        };
        page.histogram(&WAL_SYNC, [], &counted);
        let text = page.render();
        for expected in [
            "# TYPE millrace_requests counter\n\
             millrace_requests_total{operation=\"SendMessage\",status=\"200\",code=\"\"} 3\n",
            "# TYPE millrace_ready gauge\nmillrace_ready 1\n",
            "millrace_queue_messages_visible{account=\"0\",region=\"r\",queue=\"a\\\"b\\\\c\\n\"} 5\n",
            "# UNIT millrace_wal_sync_duration_seconds seconds\n\
             millrace_wal_sync_duration_seconds_sum 3.5\n\
             millrace_wal_sync_duration_seconds_count 3\n\
             millrace_wal_sync_duration_seconds_bucket{le=\"0.001\"} 2\n\
             millrace_wal_sync_duration_seconds_bucket{le=\"0.002\"} 2\n\
             millrace_wal_sync_duration_seconds_bucket{le=\"+Inf\"} 3\n",
            // A metric without a value is still listed.
            "# TYPE process_open_fds gauge\n#",
        ] {
            assert!(text.contains(expected), "no {expected} in {text}");
        }
        assert!(text.ends_with("# EOF\n"));
    }
}
