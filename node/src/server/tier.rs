//! Flags for tiered storage.

use std::path::PathBuf;
use std::time::Duration;

use clap::Args;
use node_core::config::errors::ConfigErrors;
use node_object_store::{PrefixConfig, TierConfig};

const DAY: u64 = 24 * 60 * 60;
const DEFAULTS: TierFlags = TierFlags {
    tier_url: None,
    tier_region: None,
    tier_credentials_file: None,
    tier_local_retention_seconds: DAY,
    tier_object_bytes: 64 << 20,
    tier_cache_bytes: 64 << 20,
    tier_delete_after_seconds: DAY,
};

#[derive(Args, Debug, PartialEq)]
#[group(id = "tier")]
#[command(next_help_heading = "Tiered storage")]
pub(super) struct TierFlags {
    /// Move old data of streams, Firehose, video and topic archives to this S3 bucket.
    ///
    /// The form is `http(s)://HOST[:PORT]/BUCKET[/PREFIX]`. Use the same URL on all nodes.
    #[arg(long, env = "MILLRACE_TIER_URL", value_name = "URL")]
    tier_url: Option<String>,
    /// Region of the bucket [default: us-east-1].
    #[arg(long, env = "MILLRACE_TIER_REGION", value_name = "REGION")]
    tier_region: Option<String>,
    /// File with the bucket's ACCESS_KEY_ID:SECRET. It is read at startup [default: the variables
    /// MILLRACE_TIER_ACCESS_KEY_ID and MILLRACE_TIER_SECRET_ACCESS_KEY].
    #[arg(long, env = "MILLRACE_TIER_CREDENTIALS_FILE", value_name = "FILE")]
    tier_credentials_file: Option<PathBuf>,
    /// How long data stays on the nodes' disks. It leaves earlier when a disk fills up.
    #[arg(long, env = "MILLRACE_TIER_LOCAL_RETENTION_SECONDS", value_name = "SECONDS")]
    #[arg(default_value_t = DEFAULTS.tier_local_retention_seconds)]
    tier_local_retention_seconds: u64,
    /// Size of the objects. A node holds up to two in memory.
    #[arg(long, env = "MILLRACE_TIER_OBJECT_BYTES", value_name = "BYTES")]
    #[arg(default_value_t = DEFAULTS.tier_object_bytes)]
    tier_object_bytes: u64,
    /// Memory for data that was read from the bucket.
    #[arg(long, env = "MILLRACE_TIER_CACHE_BYTES", value_name = "BYTES")]
    #[arg(default_value_t = DEFAULTS.tier_cache_bytes)]
    tier_cache_bytes: u64,
    /// How long expired and deleted data stays in the bucket. A backup must finish within this
    /// time.
    #[arg(long, env = "MILLRACE_TIER_DELETE_AFTER_SECONDS", value_name = "SECONDS")]
    #[arg(default_value_t = DEFAULTS.tier_delete_after_seconds)]
    tier_delete_after_seconds: u64,
}

impl TierFlags {
    /// Validates the flags, and reads the credentials. An empty URL turns tiering off.
    pub(super) fn checked(&self, errors: &mut ConfigErrors) -> Option<TierConfig> {
        errors.ensure(self.tier_url.is_some() || *self == DEFAULTS, || {
            "the flags of tiered storage need --tier-url".to_owned()
        });
        let url = self.tier_url.as_deref().filter(|url| !url.is_empty())?;
        let (region, file) = (self.tier_region.as_deref(), self.tier_credentials_file.as_deref());
        let prefix = PrefixConfig::from_flags("tier", url, region, file);
        let prefix = prefix.map_err(|message| errors.add(message)).ok()?;
        let mut number =
            |flag: &str, given, range| errors.within(&format!("--tier-{flag}"), given, range);
        let mut time = |flag, given| Duration::from_secs(number(flag, given, 0..=3650 * DAY));
        Some(TierConfig {
            prefix,
            local_retention: time("local-retention-seconds", self.tier_local_retention_seconds),
            delete_after: time("delete-after-seconds", self.tier_delete_after_seconds),
            object_bytes: number("object-bytes", self.tier_object_bytes, 1 << 20..=1 << 30),
            cache_bytes: number("cache-bytes", self.tier_cache_bytes, 4 << 20..=1 << 40),
        })
    }
}
