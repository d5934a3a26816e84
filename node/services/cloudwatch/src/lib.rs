//! Amazon CloudWatch on a node: metrics and alarms.

use std::future::ready;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use futures::future::BoxFuture;
use node_core::metrics::MetricsPage;
use node_core::service::{Backend, Service};
use node_core::workers::Workers;

pub mod alarms;
mod custom;
mod permissions;
mod publish;
mod query;
mod series_handler;
mod store;

use alarms::{AlarmsShared, PolicyRunner, describe, ops};
pub use series_handler::SeriesHandler;
pub use store::MetricLimits;

/// The service.
#[derive(Default)]
pub struct CloudWatch {
    alarms: AlarmsShared,
    large_reads: query::LargeReads,
    limits: MetricLimits,
    metrics_put: AtomicU64,
    publish_failures: Arc<AtomicU64>,
}

impl CloudWatch {
    /// Creates the service.
    pub fn new(limits: MetricLimits) -> CloudWatch {
        CloudWatch { limits, ..CloudWatch::default() }
    }

    /// Lets alarms run scaling policies.
    pub fn with_policies(mut self, policies: Arc<dyn PolicyRunner>) -> CloudWatch {
        self.alarms.policies = Some(policies);
        self
    }
}

node_core::declare_metrics! {
    /// The metrics about CloudWatch.
    METRICS;

    ALARM_EVALUATIONS: Counter One ["outcome"] "millrace_alarm_evaluations_total"
        "Evaluations of alarms: `ok`, or `failed` if metrics or state were unavailable.";
    ALARM_NOTIFICATIONS: Counter One ["outcome"] "millrace_alarm_notifications_total"
        "Notifications of alarms and Auto Scaling groups: `ok`, or `failed` if they were dropped.";
    CLOUDWATCH_METRICS: Counter One [] "millrace_cloudwatch_metrics_total"
        "Data points accepted by CloudWatch's PutMetricData.";
    PUBLISH_FAILURES: Counter One [] "millrace_cloudwatch_publish_failures_total"
        "Writes of the services' metrics that lost points, because the store was unavailable or full.";
    SERIES: Gauge One ["class"] "millrace_cloudwatch_series"
        "Series in the open partitions that this node leads. The class is custom or service.";
    HISTORY_BYTES: Gauge Bytes ["class"] "millrace_cloudwatch_history_bytes"
        "Bytes of data points in the open partitions that this node leads.";
}

impl Service for CloudWatch {
    fn data_operations(&self) -> &'static [&'static str] {
        &["GetMetricData", "GetMetricStatistics", "ListMetrics", "PutMetricData"]
    }

    fn add_workers(&self, backend: &Backend, workers: &mut Workers) {
        self.alarms.add_workers(backend, workers);
        if backend.limits.service_metrics {
            workers.add_sweep(publish::MetricPublisher {
                backend: backend.clone(),
                limits: self.limits,
                failures: self.publish_failures.clone(),
                gauges: Default::default(),
            });
        }
    }

    fn collect<'a>(&'a self, backend: &'a Backend, page: &'a mut MetricsPage) -> BoxFuture<'a, ()> {
        for (is_ok, outcome) in [(true, "ok"), (false, "failed")] {
            page.counter(&ALARM_EVALUATIONS, [outcome.into()], self.alarms.evaluations.get(is_ok));
            page.counter(
                &ALARM_NOTIFICATIONS,
                [outcome.into()],
                self.alarms.notifications.get(is_ok),
            );
        }
        page.counter(&CLOUDWATCH_METRICS, [], self.metrics_put.load(Ordering::Relaxed));
        page.counter(&PUBLISH_FAILURES, [], self.publish_failures.load(Ordering::Relaxed));
        for (class, series, bytes) in store::usage(backend) {
            page.gauge(&SERIES, [class.into()], series);
            page.gauge(&HISTORY_BYTES, [class.into()], bytes);
        }
        Box::pin(ready(()))
    }
}

node_core::handlers! {
    CloudWatch serves api_cloudwatch;
    DeleteAlarms => ops::delete_alarms,
    DescribeAlarmHistory => describe::describe_alarm_history,
    DescribeAlarms => describe::describe_alarms,
    DescribeAlarmsForMetric => describe::describe_alarms_for_metric,
    DisableAlarmActions => ops::disable_alarm_actions,
    EnableAlarmActions => ops::enable_alarm_actions,
    ListTagsForResource => ops::list_tags_for_resource,
    PutCompositeAlarm => ops::put_composite_alarm,
    PutMetricAlarm => ops::put_metric_alarm,
    SetAlarmState => ops::set_alarm_state,
    TagResource => ops::tag_resource,
    UntagResource => ops::untag_resource,

    GetMetricData => query::get_metric_data,
    GetMetricStatistics => query::get_metric_statistics,

    ListMetrics => custom::list_metrics,
    PutMetricData => custom::put_metric_data,
}
