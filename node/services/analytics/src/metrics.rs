//! The metrics of applications, for Prometheus and CloudWatch. The catalog's leader has them.

use std::time::Duration;

use api_analytics::runner::{RunPhase, RunReport};
use node_core::meters::{GaugeReading, Gauges, MeterNamespace};
use node_core::metrics::MetricsPage;

use crate::runners::RunnerScheduler;

node_core::declare_metrics! {
    /// The metrics of Flink applications.
    METRICS;

    RUNNERS: Gauge One [] "millrace_flink_runners"
        "Flink runners that send heartbeats. Take the maximum over nodes.";
    UP: Gauge One ["account", "region", "application"] "millrace_flink_application_up"
        "1 if all tasks of a started application run, and otherwise 0.";
    FAILING: Gauge One ["account", "region", "application"] "millrace_flink_application_failing"
        "1 if an application's job keeps restarting or has been down for minutes, and otherwise 0.";
    BAD: Counter One ["account", "region", "application"] "millrace_flink_bad_records_total"
        "Records that an application's sources could not read, and skipped.";
    LAG: Gauge Seconds ["account", "region", "application"] "millrace_flink_lag_seconds"
        "How far an application's slowest source is behind its stream.";
    RESTARTS: Counter One ["account", "region", "application"] "millrace_flink_restarts_total"
        "Restarts of an application's job.";
    CHECKPOINT: Gauge Seconds ["account", "region", "application"] "millrace_flink_last_checkpoint_seconds"
        "The duration of an application's last checkpoint.";
    FAILED: Counter One ["account", "region", "application"] "millrace_flink_failed_checkpoints_total"
        "Failed checkpoints of an application's job.";
}

static ANALYTICS: MeterNamespace =
    MeterNamespace { name: "AWS/KinesisAnalytics", dimension: "Application" };

pub(crate) const LAG_NAME: &str = "millisBehindLatest";
pub(crate) const RESTARTS_NAME: &str = "numRestarts";
pub(crate) const BAD_NAME: &str = "numRecordsInErrors";
const CHECKPOINT_NAME: &str = "lastCheckpointDuration";
const FAILED_NAME: &str = "numberOfFailedCheckpoints";

/// The names and units in CloudWatch. A runner's other values are ignored.
const PUBLISHED: &[(&str, &str)] = &[
    (LAG_NAME, "Milliseconds"),
    (RESTARTS_NAME, "Count"),
    (CHECKPOINT_NAME, "Milliseconds"),
    (FAILED_NAME, "Count"),
    (BAD_NAME, "Count"),
    ("lastCheckpointSize", "Bytes"),
    ("numberOfCompletedCheckpoints", "Count"),
    ("numLateRecordsDropped", "Count"),
    ("numRecordsIn", "Count"),
    ("numRecordsOut", "Count"),
    ("uptime", "Milliseconds"),
];

/// Flink has negative values for what it does not know yet.
pub(crate) fn value(report: &RunReport, name: &str) -> Option<u64> {
    report.metrics.get(name).filter(|value| **value >= 0.0).map(|value| *value as u64)
}

pub(crate) fn sample(leader: &RunnerScheduler, gauges: &mut Gauges) {
    leader.each_active(&mut |application, report| {
        let readings = PUBLISHED.iter().filter_map(|(name, unit)| {
            Some((ANALYTICS.metric(name, unit), GaugeReading::Number(value(report?, name)?)))
        });
        gauges.set(&application.key, readings.collect());
    });
}

pub(crate) fn collect(leader: &RunnerScheduler, page: &mut MetricsPage) {
    let runners = leader.each_active(&mut |application, report| {
        let key = &application.key;
        let labels = || [&key.account, &key.region, &key.name].map(|text| text.clone().into());
        page.gauge(&UP, labels(), report.is_some_and(|one| one.phase == RunPhase::Running));
        page.gauge(&FAILING, labels(), report.is_some_and(|one| one.is_failing));
        for (metric, name) in [(&LAG, LAG_NAME), (&CHECKPOINT, CHECKPOINT_NAME)] {
            if let Some(ms) = report.and_then(|report| value(report, name)) {
                page.gauge(metric, labels(), Duration::from_millis(ms));
            }
        }
        for (metric, name) in [(&RESTARTS, RESTARTS_NAME), (&FAILED, FAILED_NAME), (&BAD, BAD_NAME)]
        {
            if let Some(count) = report.and_then(|report| value(report, name)) {
                page.counter(metric, labels(), count);
            }
        }
    });
    page.gauge(&RUNNERS, [], runners);
}
