//! Flags for CloudWatch.

use std::num::{NonZeroU32, NonZeroU64};
use std::time::Duration;

use clap::Args;
use node_cloudwatch::Limits;
use node_logs::LogsConfig;
use serde::Deserialize;

/// Flags for CloudWatch. In a configuration file they form the table `cloudwatch`.
#[derive(Args, Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CloudWatchFlags {
    /// Approximate limit on the cluster's active custom metrics. Each set of dimensions is a metric
    /// [default: 50000].
    #[arg(
        long = "cloudwatch-custom-series-max",
        env = "MILLRACE_CLOUDWATCH_CUSTOM_SERIES_MAX",
        help_heading = "CloudWatch"
    )]
    custom_series_max: Option<u64>,
    /// Approximate limit on the cluster's active metrics in the AWS/ namespaces [default: 250000].
    #[arg(
        long = "cloudwatch-service-series-max",
        env = "MILLRACE_CLOUDWATCH_SERVICE_SERIES_MAX",
        help_heading = "CloudWatch"
    )]
    service_series_max: Option<u64>,
    /// Bytes of stored data points, for custom and for AWS/ metrics each. At the limit, custom
    /// points are rejected and the oldest AWS/ points are dropped [default: 16 GiB].
    #[arg(
        long = "cloudwatch-history-bytes-max",
        env = "MILLRACE_CLOUDWATCH_HISTORY_BYTES_MAX",
        help_heading = "CloudWatch"
    )]
    history_bytes_max: Option<u64>,
    /// How long a log group without a retention policy keeps events [default: 604800].
    #[arg(long, env = "MILLRACE_LOGS_RETENTION_SECONDS", help_heading = "CloudWatch")]
    logs_retention_seconds: Option<NonZeroU32>,
    /// Size beyond which a log group drops its oldest events [default: 64 MiB].
    #[arg(long, env = "MILLRACE_LOGS_GROUP_BYTES_MAX", help_heading = "CloudWatch")]
    logs_group_bytes_max: Option<NonZeroU64>,
}

impl CloudWatchFlags {
    /// Fills unset settings from `file`.
    pub(crate) fn or(self, file: CloudWatchFlags) -> CloudWatchFlags {
        CloudWatchFlags {
            custom_series_max: self.custom_series_max.or(file.custom_series_max),
            service_series_max: self.service_series_max.or(file.service_series_max),
            history_bytes_max: self.history_bytes_max.or(file.history_bytes_max),
            logs_retention_seconds: self.logs_retention_seconds.or(file.logs_retention_seconds),
            logs_group_bytes_max: self.logs_group_bytes_max.or(file.logs_group_bytes_max),
        }
    }

    /// The bounds of log groups.
    pub(crate) fn logs(&self) -> LogsConfig {
        let usual = LogsConfig::default();
        let span = |seconds: NonZeroU32| Duration::from_secs(seconds.get().into());
        LogsConfig {
            retention: self.logs_retention_seconds.map_or(usual.retention, span),
            group_bytes_max: self.logs_group_bytes_max.map_or(usual.group_bytes_max, u64::from),
        }
    }

    /// The limits on metrics.
    pub(crate) fn resolve(&self) -> Limits {
        let usual = Limits::default();
        Limits {
            custom_series: self.custom_series_max.unwrap_or(usual.custom_series),
            service_series: self.service_series_max.unwrap_or(usual.service_series),
            bytes: self.history_bytes_max.unwrap_or(usual.bytes),
        }
    }
}
