//! AWS's service quotas for each account and region, and how much of them each resource uses.
//!
//! The catalog checks a quota while it applies a command, so concurrent calls are counted exactly.
//! The limits travel in the commands. So replicas agree even if their nodes have different flags.

use std::collections::BTreeMap;

use super::{CatalogOp, ResourceRecord, ResourceType, ShardPhase};

/// The bound on a record's name, attributes, tags and consumers together, in encoded bytes.
pub const RECORD_BYTES_MAX: usize = 1 << 20;

/// The kinds of quota. The numbers are on disk, and have no gaps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, prost::Enumeration)]
#[repr(i32)]
pub enum QuotaKind {
    /// Queues of both types.
    Queues = 0,
    /// Standard topics.
    Topics = 1,
    /// FIFO topics.
    FifoTopics = 2,
    /// Applications for mobile push.
    PlatformApplications = 3,
    /// Streams of both modes.
    Streams = 4,
    /// Streams in on-demand mode.
    OnDemandStreams = 5,
    /// Open shards of provisioned streams. During resharding, children count instead of parents.
    Shards = 6,
    /// DynamoDB tables.
    Tables = 7,
    /// Customer managed KMS keys.
    Keys = 8,
    /// Aliases of KMS keys.
    KeyAliases = 9,
    /// S3 buckets.
    Buckets = 10,
    /// Databases and tables of Glue together.
    GlueObjects = 11,
    /// Firehose delivery streams.
    DeliveryStreams = 12,
    /// Lambda functions.
    Functions = 13,
    /// Lambda's event source mappings.
    EventSourceMappings = 14,
    /// Log groups of CloudWatch Logs.
    LogGroups = 15,
    /// Bytes of the code of functions and applications.
    FunctionCodeBytes = 16,
    /// Flink applications.
    Applications = 17,
    /// Kinesis video streams.
    VideoStreams = 18,
}

/// Why a quota rejects a command.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct QuotaExceeded {
    #[prost(enumeration = "QuotaKind", tag = "1")]
    pub quota: i32,
    /// The account's limit.
    #[prost(uint64, tag = "2")]
    pub limit: u64,
    /// The account's usage before the command.
    #[prost(uint64, tag = "3")]
    pub used: u64,
    /// The amount that the command would add.
    #[prost(uint64, tag = "4")]
    pub more: u64,
}

impl CatalogOp {
    /// Writes the limits into an operation that can add to an account's usage.
    pub fn set_quotas(&mut self, limit: impl Fn(QuotaKind) -> u64) {
        let limits = match self {
            CatalogOp::CreateResource(create) => &mut create.quotas,
            CatalogOp::SetStream(set) => &mut set.quotas,
            _ => return,
        };
        let all = (0..).map_while(|number: i32| QuotaKind::try_from(number).ok());
        *limits = all.map(|quota| (quota.into(), limit(quota))).collect();
    }

    /// The limit that the operation carries. Without one, the quota does not apply.
    pub(crate) fn limit(&self, quota: QuotaKind) -> Option<u64> {
        let limits = match self {
            CatalogOp::CreateResource(create) => &create.quotas,
            CatalogOp::SetStream(set) => &set.quotas,
            _ => return None,
        };
        limits.get(&quota.into()).copied()
    }
}

impl ResourceRecord {
    /// The resource's usage of each quota. Every resource type must declare it here.
    pub(crate) fn usage(&self) -> BTreeMap<QuotaKind, u64> {
        let Some(key) = &self.key else {
            return BTreeMap::new();
        };
        let one = |quota| BTreeMap::from([(quota, 1)]);
        match key.resource_type() {
            ResourceType::Queue => one(QuotaKind::Queues),
            ResourceType::Topic if key.name.ends_with(".fifo") => one(QuotaKind::FifoTopics),
            ResourceType::Topic => one(QuotaKind::Topics),
            ResourceType::PlatformApplication => one(QuotaKind::PlatformApplications),
            ResourceType::Stream => BTreeMap::from([(QuotaKind::Streams, 1), self.capacity()]),
            ResourceType::Table => one(QuotaKind::Tables),
            ResourceType::Key if self.attributes.contains_key("ManagedFor") => BTreeMap::new(),
            ResourceType::Key => one(QuotaKind::Keys),
            ResourceType::KeyAlias => one(QuotaKind::KeyAliases),
            ResourceType::Bucket => one(QuotaKind::Buckets),
            ResourceType::GlueDatabase | ResourceType::GlueTable => one(QuotaKind::GlueObjects),
            ResourceType::DeliveryStream => one(QuotaKind::DeliveryStreams),
            ResourceType::Function => one(QuotaKind::Functions),
            ResourceType::EventSourceMapping => one(QuotaKind::EventSourceMappings),
            ResourceType::LogGroup => one(QuotaKind::LogGroups),
            ResourceType::Application => one(QuotaKind::Applications),
            ResourceType::VideoStream => one(QuotaKind::VideoStreams),
            ResourceType::FunctionCode | ResourceType::ApplicationCode => {
                let size = self.attributes.get("CodeSize").and_then(|size| size.parse().ok());
                BTreeMap::from([(QuotaKind::FunctionCodeBytes, size.unwrap_or(0))])
            }
            // Each belongs to a resource that is counted.
            ResourceType::Deliveries
            | ResourceType::PushDeliveries
            | ResourceType::FunctionEvents => BTreeMap::new(),
            // IAM's quotas are conditions of its transactions.
            ResourceType::Account
            | ResourceType::User
            | ResourceType::UserGroup
            | ResourceType::Role
            | ResourceType::ManagedPolicy
            | ResourceType::InstanceProfile
            | ResourceType::OidcProvider
            | ResourceType::AccessKey
            | ResourceType::TokenKey => BTreeMap::new(),
            // There is one for each account and region, or for the cluster.
            ResourceType::Alarms
            | ResourceType::TextMessages
            | ResourceType::BucketEvents
            | ResourceType::TextDeliveries
            | ResourceType::StreamAccount
            | ResourceType::Metrics
            | ResourceType::FunctionCoordinators
            | ResourceType::Signer => BTreeMap::new(),
        }
    }

    /// The shards of an on-demand stream do not count, as on AWS. Its scaling has its own bound.
    fn capacity(&self) -> (QuotaKind, u64) {
        if self.attributes.get("Mode").is_some_and(|mode| mode == "ON_DEMAND") {
            return (QuotaKind::OnDemandStreams, 1);
        }
        let shards = self.stream.iter().flat_map(|stream| &stream.shards);
        let open = shards.filter(|s| matches!(s.phase(), ShardPhase::Open | ShardPhase::Awaited));
        (QuotaKind::Shards, open.count() as u64)
    }
}
