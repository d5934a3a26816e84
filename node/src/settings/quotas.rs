//! Flags that change the quotas of accounts. Any number is valid: 0 forbids a kind of resource.

use clap::Args;
use node_core::admission::DefaultLimits;
use node_core::config::Quotas;

#[derive(Args, Debug)]
#[group(id = "account-limits")]
#[command(next_help_heading = "Default limits of accounts other than 000000000000")]
pub(super) struct AccountFlags {
    /// Memory that an account's resources may take in the catalog [default: 1/16 of the smallest
    /// node's memory].
    #[arg(long, env = "MILLRACE_ACCOUNT_CATALOG_BYTES", value_name = "BYTES")]
    account_catalog_bytes: Option<u64>,
    /// Partitions and shards that an account may have in use on each node [default: as many as fit
    /// into 1/8 of that memory].
    #[arg(long, env = "MILLRACE_ACCOUNT_OPEN_REPLICAS", value_name = "COUNT")]
    account_open_replicas: Option<u64>,
    /// Bytes that an account may store on each node [default: half of the node's disk].
    #[arg(long, env = "MILLRACE_ACCOUNT_STORED_BYTES", value_name = "BYTES")]
    account_stored_bytes: Option<u64>,
    /// Calls a second that an account may make to all nodes together [default: 50000].
    #[arg(long, env = "MILLRACE_ACCOUNT_CALLS_PER_SECOND", value_name = "COUNT")]
    account_calls_per_second: Option<u64>,
}

impl AccountFlags {
    pub(super) fn resolve(&self) -> DefaultLimits {
        [
            self.account_catalog_bytes,
            self.account_open_replicas,
            self.account_stored_bytes,
            self.account_calls_per_second,
        ]
    }
}

/// Declares a flag and a variable for each field of [`Quotas`].
macro_rules! quota_flags {
    ($(#[doc = $help:tt] $field:ident: $flag:tt, $variable:tt;)*) => {
        #[derive(Args, Debug)]
        #[group(id = "quotas")]
        #[command(next_help_heading = "Quotas (use the same values on all nodes)")]
        pub(super) struct QuotaFlags {$(
            #[doc = $help]
            #[arg(long = $flag, env = $variable, value_name = "LIMIT")]
            #[arg(default_value_t = Quotas::default().$field)]
            $field: u64,
        )*}

        impl QuotaFlags {
            pub(super) fn resolve(&self) -> Quotas {
                Quotas { $($field: self.$field,)* }
            }
        }
    };
}

quota_flags! {
    /// Queues per account and region.
    queues: "quota-queues", "MILLRACE_QUOTA_QUEUES";
    /// Standard topics per account and region.
    topics: "quota-topics", "MILLRACE_QUOTA_TOPICS";
    /// FIFO topics per account and region.
    fifo_topics: "quota-fifo-topics", "MILLRACE_QUOTA_FIFO_TOPICS";
    /// Subscriptions per standard topic.
    subscriptions: "quota-subscriptions", "MILLRACE_QUOTA_SUBSCRIPTIONS";
    /// Subscriptions per FIFO topic.
    fifo_subscriptions: "quota-fifo-subscriptions", "MILLRACE_QUOTA_FIFO_SUBSCRIPTIONS";
    /// Platform applications per account and region.
    platform_applications: "quota-platform-applications", "MILLRACE_QUOTA_PLATFORM_APPLICATIONS";
    /// Streams per account and region.
    streams: "quota-streams", "MILLRACE_QUOTA_STREAMS";
    /// On-demand streams per account and region.
    on_demand_streams: "quota-on-demand-streams", "MILLRACE_QUOTA_ON_DEMAND_STREAMS";
    /// Open shards of provisioned streams per account and region.
    shards: "quota-shards", "MILLRACE_QUOTA_SHARDS";
    /// Tables per account and region.
    tables: "quota-tables", "MILLRACE_QUOTA_TABLES";
    /// Customer managed KMS keys per account and region.
    keys: "quota-keys", "MILLRACE_QUOTA_KEYS";
    /// Aliases of KMS keys per account and region.
    key_aliases: "quota-key-aliases", "MILLRACE_QUOTA_KEY_ALIASES";
    /// Buckets per account.
    buckets: "quota-buckets", "MILLRACE_QUOTA_BUCKETS";
    /// Glue databases and tables per account and region.
    glue_objects: "quota-glue-objects", "MILLRACE_QUOTA_GLUE_OBJECTS";
    /// Delivery streams per account and region.
    delivery_streams: "quota-delivery-streams", "MILLRACE_QUOTA_DELIVERY_STREAMS";
    /// Lambda functions per account and region.
    functions: "quota-functions", "MILLRACE_QUOTA_FUNCTIONS";
    /// Event source mappings per account and region.
    event_source_mappings: "quota-event-source-mappings", "MILLRACE_QUOTA_EVENT_SOURCE_MAPPINGS";
    /// Log groups per account and region.
    log_groups: "quota-log-groups", "MILLRACE_QUOTA_LOG_GROUPS";
    /// Bytes of function and application code per account and region.
    function_code_bytes: "quota-function-code-bytes", "MILLRACE_QUOTA_FUNCTION_CODE_BYTES";
    /// Flink applications per account and region.
    applications: "quota-applications", "MILLRACE_QUOTA_APPLICATIONS";
    /// Video streams per account and region.
    video_streams: "quota-video-streams", "MILLRACE_QUOTA_VIDEO_STREAMS";
}
