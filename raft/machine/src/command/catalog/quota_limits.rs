//! The limit of each quota, for one account in one region, with its default.
//!
//! A node gets the limits from its flags, and writes them into each command that needs them. The
//! catalog stores none, so its replicas agree whatever their nodes' flags are.

use super::QuotaKind;

/// The quotas. The node that receives a call writes them into the call's command.
#[derive(Clone, Copy, Debug)]
pub struct Quotas {
    /// Queues.
    pub queues: u64,
    /// Standard topics.
    pub topics: u64,
    /// FIFO topics.
    pub fifo_topics: u64,
    /// Subscriptions of each standard topic.
    pub subscriptions: u64,
    /// Subscriptions of each FIFO topic.
    pub fifo_subscriptions: u64,
    /// Applications for mobile push.
    pub platform_applications: u64,
    /// Streams of both modes.
    pub streams: u64,
    /// On-demand streams.
    pub on_demand_streams: u64,
    /// Open shards of provisioned streams.
    pub shards: u64,
    /// Tables.
    pub tables: u64,
    /// Customer managed KMS keys.
    pub keys: u64,
    /// Aliases of KMS keys.
    pub key_aliases: u64,
    /// Buckets.
    pub buckets: u64,
    /// Glue databases and tables.
    pub glue_objects: u64,
    /// Delivery streams.
    pub delivery_streams: u64,
    /// Lambda functions.
    pub functions: u64,
    /// Event source mappings.
    pub event_source_mappings: u64,
    /// Log groups.
    pub log_groups: u64,
    /// Bytes of the code of functions and applications.
    pub function_code_bytes: u64,
    /// Flink applications.
    pub applications: u64,
    /// Video streams.
    pub video_streams: u64,
}

impl Quotas {
    /// The limit of a quota that the catalog enforces.
    pub fn limit(&self, quota: QuotaKind) -> u64 {
        match quota {
            QuotaKind::Queues => self.queues,
            QuotaKind::Topics => self.topics,
            QuotaKind::FifoTopics => self.fifo_topics,
            QuotaKind::PlatformApplications => self.platform_applications,
            QuotaKind::Streams => self.streams,
            QuotaKind::OnDemandStreams => self.on_demand_streams,
            QuotaKind::Shards => self.shards,
            QuotaKind::Tables => self.tables,
            QuotaKind::Keys => self.keys,
            QuotaKind::KeyAliases => self.key_aliases,
            QuotaKind::Buckets => self.buckets,
            QuotaKind::GlueObjects => self.glue_objects,
            QuotaKind::DeliveryStreams => self.delivery_streams,
            QuotaKind::Functions => self.functions,
            QuotaKind::EventSourceMappings => self.event_source_mappings,
            QuotaKind::LogGroups => self.log_groups,
            QuotaKind::FunctionCodeBytes => self.function_code_bytes,
            QuotaKind::Applications => self.applications,
            QuotaKind::VideoStreams => self.video_streams,
        }
    }
}

impl Default for Quotas {
    /// AWS's defaults in us-east-1. It has none for queues, platform applications, streams, key
    /// aliases, functions and mappings. Those for Glue and log groups are far lower here, because
    /// every node holds all records.
    fn default() -> Quotas {
        Quotas {
            queues: 1_000_000,
            topics: 100_000,
            fifo_topics: 1_000,
            subscriptions: 12_500_000,
            fifo_subscriptions: 100,
            platform_applications: 100_000,
            streams: 20_000,
            on_demand_streams: 50,
            shards: 20_000,
            tables: 2_500,
            keys: 100_000,
            key_aliases: 10_000,
            buckets: 10_000,
            glue_objects: 10_000,
            delivery_streams: 5_000,
            functions: 10_000,
            event_source_mappings: 10_000,
            log_groups: 20_000,
            function_code_bytes: 75 << 30,
            applications: 100,
            video_streams: 10_000,
        }
    }
}
