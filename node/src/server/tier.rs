//! Flags for tiered storage.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use node_core::config::errors::ConfigErrors;
use node_s3::{PrefixConfig, TierConfig};
use serde::Deserialize;

const DAY: u64 = 24 * 60 * 60;

/// Flags for tiered storage. In a configuration file they form the table `tier`.
#[derive(Args, Clone, Debug, Default, Deserialize, PartialEq)]
#[serde(deny_unknown_fields)]
pub struct TierFlags {
    /// Move old data of streams, Firehose, video and topic archives to this S3 bucket, given as
    /// `http(s)://HOST[:PORT]/BUCKET[/PREFIX]`. Use the same URL on all nodes [default: none].
    #[arg(long, env = "MILLRACE_TIER_URL")]
    #[arg(help_heading = "Tiered storage")]
    #[serde(rename = "url")]
    tier_url: Option<String>,
    /// Region of the bucket [default: us-east-1].
    #[arg(long, env = "MILLRACE_TIER_REGION")]
    #[arg(help_heading = "Tiered storage")]
    #[serde(rename = "region")]
    tier_region: Option<String>,
    /// File with the bucket's ACCESS_KEY_ID:SECRET. It is read at startup [default: the variables
    /// MILLRACE_TIER_ACCESS_KEY_ID and MILLRACE_TIER_SECRET_ACCESS_KEY].
    #[arg(long, env = "MILLRACE_TIER_CREDENTIALS_FILE")]
    #[arg(help_heading = "Tiered storage")]
    #[serde(rename = "credentials_file")]
    tier_credentials_file: Option<PathBuf>,
    /// How long data stays on the nodes' disks. It leaves earlier when a disk fills up [default:
    /// 86400].
    #[arg(long, env = "MILLRACE_TIER_LOCAL_RETENTION_SECONDS")]
    #[arg(help_heading = "Tiered storage")]
    #[serde(rename = "local_retention_seconds")]
    tier_local_retention_seconds: Option<u64>,
    /// Size of the objects. A node holds up to two in memory [default: 64 MiB].
    #[arg(long, env = "MILLRACE_TIER_OBJECT_BYTES")]
    #[arg(help_heading = "Tiered storage")]
    #[serde(rename = "object_bytes")]
    tier_object_bytes: Option<u64>,
    /// Memory for data that was read from the bucket [default: 64 MiB].
    #[arg(long, env = "MILLRACE_TIER_CACHE_BYTES")]
    #[arg(help_heading = "Tiered storage")]
    #[serde(rename = "cache_bytes")]
    tier_cache_bytes: Option<u64>,
    /// How long expired and deleted data stays in the bucket. A backup must finish within this time
    /// [default: 86400].
    #[arg(long, env = "MILLRACE_TIER_DELETE_AFTER_SECONDS")]
    #[arg(help_heading = "Tiered storage")]
    #[serde(rename = "delete_after_seconds")]
    tier_delete_after_seconds: Option<u64>,
}

impl TierFlags {
    /// Fills unset settings from `file`.
    pub(super) fn or(self, file: TierFlags) -> TierFlags {
        TierFlags {
            tier_url: self.tier_url.or(file.tier_url),
            tier_region: self.tier_region.or(file.tier_region),
            tier_credentials_file: self.tier_credentials_file.or(file.tier_credentials_file),
            tier_local_retention_seconds: self
                .tier_local_retention_seconds
                .or(file.tier_local_retention_seconds),
            tier_object_bytes: self.tier_object_bytes.or(file.tier_object_bytes),
            tier_cache_bytes: self.tier_cache_bytes.or(file.tier_cache_bytes),
            tier_delete_after_seconds: self
                .tier_delete_after_seconds
                .or(file.tier_delete_after_seconds),
        }
    }

    /// Validates the flags, and reads the credentials. An empty URL turns tiering off.
    pub(super) fn checked(&self, wrong: &mut ConfigErrors) -> Option<TierConfig> {
        wrong.ensure(self.tier_url.is_some() || *self == TierFlags::default(), || {
            "the flags of tiered storage need --tier-url".to_owned()
        });
        let url = self.tier_url.as_deref().filter(|url| !url.is_empty())?;
        let (region, file) = (self.tier_region.as_deref(), self.tier_credentials_file.as_deref());
        let prefix = PrefixConfig::from_flags("tier", url, region, file);
        let prefix = prefix.map_err(|message| wrong.add(message)).ok()?;
        let mut number = |flag: &str, given: Option<u64>, default, range| {
            wrong.within(&format!("--tier-{flag}"), given.unwrap_or(default), range)
        };
        let mut time = |flag, given| Duration::from_secs(number(flag, given, DAY, 0..=3650 * DAY));
        Some(TierConfig {
            prefix,
            local_retention: time("local-retention-seconds", self.tier_local_retention_seconds),
            delete_after: time("delete-after-seconds", self.tier_delete_after_seconds),
            object_bytes: number(
                "object-bytes",
                self.tier_object_bytes,
                64 << 20,
                1 << 20..=1 << 30,
            ),
            cache_bytes: number("cache-bytes", self.tier_cache_bytes, 64 << 20, 4 << 20..=1 << 40),
        })
    }
}
