//! Flags for Firehose.

use std::time::Duration;

use clap::Args;
use node_firehose::FirehoseConfig;
use node_sns::config::SnsConfig;
use serde::Deserialize;

/// Flags for Firehose. In a configuration file they form the table `firehose`.
#[derive(Args, Clone, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FirehoseFlags {
    /// Caps the buffering intervals of all delivery streams, so that tests need not wait
    /// [default: no cap].
    #[arg(
        long = "firehose-interval-max-seconds",
        env = "MILLRACE_FIREHOSE_INTERVAL_MAX_SECONDS",
        help_heading = "Firehose"
    )]
    interval_max_seconds: Option<u32>,
    /// Age at which a delivery stream drops records that it cannot deliver [default: 86400].
    #[arg(
        long = "firehose-retention-seconds",
        env = "MILLRACE_FIREHOSE_RETENTION_SECONDS",
        help_heading = "Firehose"
    )]
    retention_seconds: Option<std::num::NonZeroU32>,
}

impl FirehoseFlags {
    /// Fills unset settings from `file`.
    pub(crate) fn or(self, file: FirehoseFlags) -> FirehoseFlags {
        FirehoseFlags {
            interval_max_seconds: self.interval_max_seconds.or(file.interval_max_seconds),
            retention_seconds: self.retention_seconds.or(file.retention_seconds),
        }
    }

    /// The settings, with the same endpoints as SNS. The binary adds the formats.
    pub(crate) fn resolve(&self, sns: &SnsConfig) -> FirehoseConfig {
        let (usual, span) =
            (FirehoseConfig::default(), |seconds: u32| Duration::from_secs(seconds.into()));
        FirehoseConfig {
            private_endpoints: sns.private_endpoints,
            interval_max: self.interval_max_seconds.map(span),
            retention: self
                .retention_seconds
                .map_or(usual.retention, |seconds| span(seconds.get())),
            ..usual
        }
    }
}
