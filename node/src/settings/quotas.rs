//! Flags that change the quotas of accounts.

use clap::Args;
use node_core::config::Quotas;
use serde::Deserialize;

/// Quota flags. In a configuration file, they form the table `quotas`, without the prefix: `queues
/// = 500`.
#[derive(Args, Clone, Copy, Debug, Default, Deserialize)]
#[serde(deny_unknown_fields)]
#[command(next_help_heading = "Quotas")]
pub struct QuotaFlags {
    /// Queues per account and region [default: 1000000].
    #[arg(long = "quota-queues", env = "MILLRACE_QUOTA_QUEUES")]
    pub queues: Option<u64>,
    /// Standard topics per account and region [default: 100000].
    #[arg(long = "quota-topics", env = "MILLRACE_QUOTA_TOPICS")]
    pub topics: Option<u64>,
    /// FIFO topics per account and region [default: 1000].
    #[arg(long = "quota-fifo-topics", env = "MILLRACE_QUOTA_FIFO_TOPICS")]
    pub fifo_topics: Option<u64>,
    /// Subscriptions per standard topic [default: 12500000].
    #[arg(long = "quota-subscriptions", env = "MILLRACE_QUOTA_SUBSCRIPTIONS")]
    pub subscriptions: Option<u64>,
    /// Subscriptions per FIFO topic [default: 100].
    #[arg(long = "quota-fifo-subscriptions", env = "MILLRACE_QUOTA_FIFO_SUBSCRIPTIONS")]
    pub fifo_subscriptions: Option<u64>,
    /// Platform applications per account and region [default: 100000].
    #[arg(long = "quota-platform-applications", env = "MILLRACE_QUOTA_PLATFORM_APPLICATIONS")]
    pub platform_applications: Option<u64>,
    /// Streams per account and region [default: 20000].
    #[arg(long = "quota-streams", env = "MILLRACE_QUOTA_STREAMS")]
    pub streams: Option<u64>,
    /// On-demand streams per account and region [default: 50].
    #[arg(long = "quota-on-demand-streams", env = "MILLRACE_QUOTA_ON_DEMAND_STREAMS")]
    pub on_demand_streams: Option<u64>,
    /// Open shards of provisioned streams per account and region [default: 20000].
    #[arg(long = "quota-shards", env = "MILLRACE_QUOTA_SHARDS")]
    pub shards: Option<u64>,
    /// Tables per account and region [default: 2500].
    #[arg(long = "quota-tables", env = "MILLRACE_QUOTA_TABLES")]
    pub tables: Option<u64>,
    /// Customer managed KMS keys per account and region [default: 100000].
    #[arg(long = "quota-keys", env = "MILLRACE_QUOTA_KEYS")]
    pub keys: Option<u64>,
    /// Aliases of KMS keys per account and region [default: 10000].
    #[arg(long = "quota-key-aliases", env = "MILLRACE_QUOTA_KEY_ALIASES")]
    pub key_aliases: Option<u64>,
    /// Buckets in the whole cluster [default: 10000].
    #[arg(long = "quota-buckets", env = "MILLRACE_QUOTA_BUCKETS")]
    pub buckets: Option<u64>,
    /// Glue databases and tables per account and region [default: 10000].
    #[arg(long = "quota-glue-objects", env = "MILLRACE_QUOTA_GLUE_OBJECTS")]
    pub glue_objects: Option<u64>,
    /// Delivery streams per account and region [default: 5000].
    #[arg(long = "quota-delivery-streams", env = "MILLRACE_QUOTA_DELIVERY_STREAMS")]
    pub delivery_streams: Option<u64>,
    /// Lambda functions per account and region [default: 10000].
    #[arg(long = "quota-functions", env = "MILLRACE_QUOTA_FUNCTIONS")]
    pub functions: Option<u64>,
    /// Event source mappings per account and region [default: 10000].
    #[arg(long = "quota-event-source-mappings", env = "MILLRACE_QUOTA_EVENT_SOURCE_MAPPINGS")]
    pub event_source_mappings: Option<u64>,
    /// Log groups per account and region [default: 20000].
    #[arg(long = "quota-log-groups", env = "MILLRACE_QUOTA_LOG_GROUPS")]
    pub log_groups: Option<u64>,
    /// Bytes of function and application code per account and region [default: 80530636800].
    #[arg(long = "quota-function-code-bytes", env = "MILLRACE_QUOTA_FUNCTION_CODE_BYTES")]
    pub function_code_bytes: Option<u64>,
    /// Flink applications per account and region [default: 100].
    #[arg(long = "quota-applications", env = "MILLRACE_QUOTA_APPLICATIONS")]
    pub applications: Option<u64>,
    /// Video streams per account and region [default: 10000].
    #[arg(long = "quota-video-streams", env = "MILLRACE_QUOTA_VIDEO_STREAMS")]
    pub video_streams: Option<u64>,
}

/// Builds a struct whose fields are those of `$first`, with `$second` for the missing ones.
macro_rules! merged {
    ($type:ident, $first:ident.$or:ident($second:ident)) => {
        merged!($type, $first.$or($second):
            queues topics fifo_topics subscriptions fifo_subscriptions platform_applications
            streams on_demand_streams shards tables keys key_aliases
            buckets glue_objects delivery_streams video_streams
            functions event_source_mappings log_groups function_code_bytes applications)
    };
    ($type:ident, $first:ident.$or:ident($second:ident): $($quota:ident)*) => {
        $type { $($quota: $first.$quota.$or($second.$quota),)* }
    };
}

impl QuotaFlags {
    /// Fills unset settings from `file`.
    pub(crate) fn or(self, file: QuotaFlags) -> QuotaFlags {
        merged!(QuotaFlags, self.or(file))
    }

    /// The given quotas over the defaults. Any number is valid: 0 forbids a kind of resource.
    pub(crate) fn resolve(self) -> Quotas {
        let defaults = Quotas::default();
        merged!(Quotas, self.unwrap_or(defaults))
    }
}
