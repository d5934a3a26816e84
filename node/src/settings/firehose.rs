//! Flags for Firehose.

use std::time::Duration;

use clap::{Args, value_parser};
use node_firehose::FirehoseConfig;
use node_sns::config::SnsConfig;

#[derive(Args, Clone, Debug)]
#[group(id = "firehose")]
#[command(next_help_heading = "Firehose")]
pub(super) struct FirehoseFlags {
    /// Cap on the buffering intervals of all delivery streams, so that tests need not wait.
    #[arg(
        long = "firehose-interval-max-seconds",
        env = "MILLRACE_FIREHOSE_INTERVAL_MAX_SECONDS",
        value_name = "SECONDS"
    )]
    interval_max_seconds: Option<u32>,
    /// Age at which a delivery stream drops records that it cannot deliver.
    #[arg(
        long = "firehose-retention-seconds",
        env = "MILLRACE_FIREHOSE_RETENTION_SECONDS",
        value_name = "SECONDS"
    )]
    #[arg(default_value_t = FirehoseConfig::default().retention.as_secs())]
    #[arg(value_parser = value_parser!(u64).range(1..=u64::from(u32::MAX)))]
    retention_seconds: u64,
}

impl FirehoseFlags {
    /// The settings, with the same endpoints as SNS. The binary adds the formats.
    pub(super) fn resolve(&self, sns: &SnsConfig) -> FirehoseConfig {
        FirehoseConfig {
            private_endpoints: sns.private_endpoints,
            interval_max: self.interval_max_seconds.map(|max| Duration::from_secs(max.into())),
            retention: Duration::from_secs(self.retention_seconds),
            ..FirehoseConfig::default()
        }
    }
}
