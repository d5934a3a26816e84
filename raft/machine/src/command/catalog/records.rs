//! The records that the catalog stores: nodes, resources and Raft groups.
//!
//! A *resource* is anything that a client names, such as a queue or an IAM role. If it holds data,
//! its record lists one group for each partition. A group's record lists the nodes of its replicas.
//! The same protobuf messages serve in commands, in replies and as the catalog's rows.

use std::collections::BTreeMap;
use std::fmt;

use bytes::Bytes;

use super::streams::StreamRecord;

/// A node's identity and addresses.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct NodeRecord {
    #[prost(uint64, tag = "1")]
    pub node_id: u64,
    /// The random id of the node's data directory. The same node id with another incarnation has
    /// lost its votes, and is rejected.
    #[prost(bytes = "bytes", tag = "2")]
    pub incarnation: Bytes,
    /// `host:port` of the node's peer listener.
    #[prost(string, tag = "3")]
    pub peer_address: String,
    /// `host:port` of the node's AWS API.
    #[prost(string, tag = "4")]
    pub api_address: String,
    /// `host:port` of the node's admin listener.
    #[prost(string, tag = "5")]
    pub admin_address: String,
    /// Failure zone; empty if unknown.
    #[prost(string, tag = "6")]
    pub zone: String,
    /// The version of Millrace it runs, with its level: see
    /// [`NodeVersion`](crate::feature_level::NodeVersion).
    #[prost(string, tag = "7")]
    pub version: String,
}

/// The types of resources. The numbers are on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, prost::Enumeration)]
#[repr(i32)]
pub enum ResourceType {
    /// A queue of SQS.
    Queue = 0,
    /// A topic of SNS.
    Topic = 1,
    /// A topic's deliveries to endpoints other than SQS. It has the topic's name.
    Deliveries = 2,
    /// A key with which nodes sign. It has no groups.
    Signer = 3,
    /// An application for mobile push. Its items are the endpoints: apps on devices.
    PlatformApplication = 4,
    /// A platform application's pending deliveries. It has the application's name.
    PushDeliveries = 5,
    /// An account's SMS settings in a region. Its items are phone numbers.
    TextMessages = 6,
    /// Text messages to phone numbers, with the name of the account's resource for them.
    TextDeliveries = 7,
    /// A stream of Kinesis. Its groups are its shards.
    Stream = 8,
    /// A table of DynamoDB.
    Table = 9,
    /// An account's Kinesis settings in a region. It has no groups.
    StreamAccount = 10,
    /// An account. This type and those up to `TokenKey` belong to IAM, and have no groups.
    Account = 11,
    /// An IAM user.
    User = 12,
    /// A group of IAM users.
    UserGroup = 13,
    /// An IAM role.
    Role = 14,
    /// A customer managed policy, with its versions.
    ManagedPolicy = 15,
    /// An instance profile.
    InstanceProfile = 16,
    /// An OpenID Connect provider.
    OidcProvider = 17,
    /// An access key with its secret.
    AccessKey = 18,
    /// The cluster's secret for session tokens.
    TokenKey = 19,
    /// A key of KMS, with its grants. It has no groups.
    Key = 20,
    /// An alias of a KMS key. It has no groups.
    KeyAlias = 21,
    /// The owner and settings of an S3 bucket. It has no groups: objects are in the store.
    Bucket = 22,
    /// A database of Glue. It has no groups.
    GlueDatabase = 23,
    /// A table of Glue, which is only a schema. It has no groups.
    GlueTable = 24,
    /// A delivery stream of Firehose. Its groups buffer the records.
    DeliveryStream = 25,
    /// The undelivered S3 events of an account in a region. They outlive their buckets.
    BucketEvents = 27,
    /// CloudWatch's time series. The cluster has one such resource.
    Metrics = 28,
    /// The alarms and Auto Scaling groups of an account in a region, as items.
    Alarms = 29,
    /// A Lambda function, with its versions and aliases. It has no groups.
    Function = 30,
    /// An event source mapping. It has no groups.
    EventSourceMapping = 31,
    /// A zip file of a function, as the records of one shard.
    FunctionCode = 32,
    /// The queue of a function's asynchronous invocations.
    FunctionEvents = 33,
    /// The positions of all mappings, as items. The cluster has one such resource, and the leader
    /// of each partition coordinates a share of the functions.
    FunctionCoordinators = 34,
    /// A log group. Its events are the records of one shard.
    LogGroup = 35,
    /// A Flink application, with its versions, operations and snapshots. It has no groups.
    Application = 36,
    /// A jar or script of an application, as the records of one shard.
    ApplicationCode = 37,
    /// A video stream. It has one group.
    VideoStream = 38,
}

impl ResourceType {
    /// Whether a transaction may write this type. IAM's records qualify. So do applications and
    /// video streams, which use a transaction to be deleted at a given version.
    pub(crate) fn allows_transactions(self) -> bool {
        (ResourceType::Account..=ResourceType::TokenKey).contains(&self)
            || matches!(self, ResourceType::Application | ResourceType::VideoStream)
    }

    /// The type that stores the code of a function or an application. Code types return themselves.
    pub const fn code(self) -> ResourceType {
        match self {
            Self::Application | Self::ApplicationCode => Self::ApplicationCode,
            _ => Self::FunctionCode,
        }
    }

    /// The type that queues this type's deliveries, if it has any.
    pub const fn deliveries(self) -> Option<ResourceType> {
        match self {
            ResourceType::Topic => Some(ResourceType::Deliveries),
            ResourceType::PlatformApplication => Some(ResourceType::PushDeliveries),
            ResourceType::TextMessages => Some(ResourceType::TextDeliveries),
            _ => None,
        }
    }

    /// The type whose deliveries this type queues, if any.
    pub fn sender(self) -> Option<ResourceType> {
        match self {
            ResourceType::Deliveries => Some(ResourceType::Topic),
            ResourceType::PushDeliveries => Some(ResourceType::PlatformApplication),
            ResourceType::TextDeliveries => Some(ResourceType::TextMessages),
            _ => None,
        }
    }

    /// The types whose machines have [`LogPolicy::is_bulk`](crate::LogPolicy::is_bulk). Together
    /// they may take only a share of each disk.
    pub const BULK: [ResourceType; 1] = [ResourceType::VideoStream];
}

/// Identifies a resource by type, account, region and name. The default type is a queue.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, prost::Message)]
pub struct ResourceKey {
    #[prost(enumeration = "ResourceType", tag = "4")]
    pub resource_type: i32,
    /// The account id, 12 digits.
    #[prost(string, tag = "1")]
    pub account: String,
    /// The region, such as `us-east-1`.
    #[prost(string, tag = "2")]
    pub region: String,
    /// The resource's name. A FIFO queue's name includes `.fifo`.
    #[prost(string, tag = "3")]
    pub name: String,
}

impl ResourceKey {
    /// With an empty name, the key sorts before all resources of its type, account and region.
    pub fn new(resource_type: ResourceType, account: &str, region: &str, name: &str) -> Self {
        let (account, region, name) = (account.to_owned(), region.to_owned(), name.to_owned());
        ResourceKey { resource_type: resource_type.into(), account, region, name }
    }

    /// The function or application that owns this code. Code is named `OWNER.UUID`.
    pub fn code_owner(&self) -> Option<ResourceKey> {
        let mut owner = self.with_type(match self.resource_type() {
            ResourceType::FunctionCode => ResourceType::Function,
            ResourceType::ApplicationCode => ResourceType::Application,
            _ => return None,
        });
        owner.name.truncate(self.name.rfind('.')?);
        Some(owner)
    }

    /// The resource of another type that has the same name.
    pub fn with_type(&self, resource_type: ResourceType) -> ResourceKey {
        ResourceKey { resource_type: resource_type.into(), ..self.clone() }
    }
}

impl fmt::Display for ResourceKey {
    /// Formats the key for operators, as `account/region/name`. A queue of deliveries has its
    /// sender's name, so it gets a suffix.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}/{}/{}", self.account, self.region, self.name)?;
        match self.resource_type() {
            ResourceType::Deliveries
            | ResourceType::PushDeliveries
            | ResourceType::TextDeliveries => f.write_str(" (deliveries)"),
            _ => Ok(()),
        }
    }
}

/// Records that a resource gained partitions, so that a retry can find its earlier partition.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct PartitionGrowth {
    /// The partition count before.
    #[prost(uint32, tag = "1")]
    pub partitions: u32,
    /// When the resource grew, in milliseconds since the Unix epoch.
    #[prost(uint64, tag = "2")]
    pub at_ms: u64,
}

/// A resource as the catalog holds it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ResourceRecord {
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// Every settable attribute, in canonical form.
    #[prost(btree_map = "string, string", tag = "2")]
    pub attributes: BTreeMap<String, String>,
    #[prost(btree_map = "string, string", tag = "3")]
    pub tags: BTreeMap<String, String>,
    /// When the resource was created, in milliseconds since the Unix epoch.
    #[prost(uint64, tag = "4")]
    pub created_ms: u64,
    /// When the attributes last changed, in milliseconds since the Unix epoch.
    #[prost(uint64, tag = "5")]
    pub modified_ms: u64,
    /// The catalog's version at this record's last change.
    #[prost(uint64, tag = "6")]
    pub version: u64,
    /// The group id of each partition.
    #[prost(uint64, repeated, tag = "7")]
    pub partitions: Vec<u64>,
    /// The growths of the last hour, oldest first.
    #[prost(message, repeated, tag = "8")]
    pub growths: Vec<PartitionGrowth>,
    /// A stream's shards and consumers; `None` for other resources. Its shards are the partitions.
    #[prost(message, optional, tag = "9")]
    pub stream: Option<StreamRecord>,
}

/// A group's placement and owner.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct GroupRecord {
    #[prost(uint64, tag = "1")]
    pub group_id: u64,
    /// The wanted replicas. The first is the preferred leader.
    #[prost(uint64, repeated, tag = "2")]
    pub replicas: Vec<u64>,
    /// The resource that owns the group. Its type decides the kind of state machine.
    #[prost(message, optional, tag = "3")]
    pub resource: Option<ResourceKey>,
    /// The nodes that may have a replica, sorted: the wanted ones, and former ones until the leader
    /// reports their removal.
    #[prost(uint64, repeated, tag = "4")]
    pub members: Vec<u64>,
    /// The initial members. Only a recovery that starts the group empty changes them.
    #[prost(uint64, repeated, tag = "5")]
    pub bootstrap_members: Vec<u64>,
    /// The nodes that ever joined or rejoined the group, sorted.
    #[prost(uint64, repeated, tag = "6")]
    pub joined: Vec<u64>,
    /// Rises with each change of `replicas`.
    #[prost(uint64, tag = "7")]
    pub version: u64,
    /// The last version that the leader has carried out.
    #[prost(uint64, tag = "8")]
    pub settled: u64,
    /// The number of times that the group was recovered. Replicas of earlier epochs are invalid.
    #[prost(uint64, tag = "11")]
    pub epoch: u64,
    /// The node whose replica began that epoch; 0 in epoch 0, and if a restore began it.
    #[prost(uint64, tag = "12")]
    pub survivor: u64,
    /// During a move, the fewest members that the group can have at any step. It is 0 if that is
    /// unknown, and after the move.
    #[prost(uint32, tag = "13")]
    pub members_min: u32,
}

impl GroupRecord {
    /// Whether the group has its wanted members, as far as the catalog knows.
    pub fn is_settled(&self) -> bool {
        self.settled == self.version
    }

    /// Whether `node` is an initial member that never left.
    pub fn is_initial_member(&self, node: u64) -> bool {
        self.epoch == 0 && self.bootstrap_members.contains(&node) && !self.joined.contains(&node)
    }
}
