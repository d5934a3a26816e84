//! Flags for CloudWatch.

use std::time::Duration;

use clap::{Args, value_parser};
use node_cloudwatch::MetricLimits;
use node_logs::LogsConfig;

#[derive(Args, Clone, Debug)]
#[group(id = "cloudwatch")]
#[command(next_help_heading = "CloudWatch")]
pub(super) struct CloudWatchFlags {
    /// Approximate limit on the cluster's active custom metrics. Each set of dimensions is a
    /// metric.
    #[arg(
        long = "cloudwatch-custom-series-max",
        env = "MILLRACE_CLOUDWATCH_CUSTOM_SERIES_MAX",
        value_name = "COUNT"
    )]
    #[arg(default_value_t = MetricLimits::default().custom_series)]
    custom_series_max: u64,
    /// Approximate limit on the cluster's active metrics in the AWS/ namespaces.
    #[arg(
        long = "cloudwatch-service-series-max",
        env = "MILLRACE_CLOUDWATCH_SERVICE_SERIES_MAX",
        value_name = "COUNT"
    )]
    #[arg(default_value_t = MetricLimits::default().service_series)]
    service_series_max: u64,
    /// Bytes of stored data points, for custom and for AWS/ metrics each. At the limit, custom
    /// points are rejected and the oldest AWS/ points are dropped.
    #[arg(
        long = "cloudwatch-history-bytes-max",
        env = "MILLRACE_CLOUDWATCH_HISTORY_BYTES_MAX",
        value_name = "BYTES"
    )]
    #[arg(default_value_t = MetricLimits::default().bytes)]
    history_bytes_max: u64,
    /// How long a log group that a service has created keeps events, until a client configures it.
    #[arg(long, env = "MILLRACE_LOGS_RETENTION_SECONDS", value_name = "SECONDS")]
    #[arg(default_value_t = LogsConfig::default().retention.as_secs())]
    #[arg(value_parser = value_parser!(u64).range(1..=u64::from(u32::MAX)))]
    logs_retention_seconds: u64,
    /// Size beyond which such a log group drops its oldest events.
    #[arg(long, env = "MILLRACE_LOGS_GROUP_BYTES_MAX", value_name = "BYTES")]
    #[arg(default_value_t = LogsConfig::default().group_bytes_max)]
    #[arg(value_parser = value_parser!(u64).range(1..))]
    logs_group_bytes_max: u64,
}

impl CloudWatchFlags {
    pub(super) fn logs(&self) -> LogsConfig {
        LogsConfig {
            retention: Duration::from_secs(self.logs_retention_seconds),
            group_bytes_max: self.logs_group_bytes_max,
        }
    }

    pub(super) fn metrics(&self) -> MetricLimits {
        MetricLimits {
            custom_series: self.custom_series_max,
            service_series: self.service_series_max,
            bytes: self.history_bytes_max,
        }
    }
}
