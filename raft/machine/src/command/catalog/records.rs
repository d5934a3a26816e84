//! The catalog's records: nodes, resources and groups.

use std::collections::BTreeMap;
use std::fmt;

use bytes::Bytes;

use super::streams::StreamRecord;

/// Who a node is and where it is reached.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct NodeRecord {
    /// The node's number.
    #[prost(uint64, tag = "1")]
    pub node_id: u64,
    /// Random bits that the node's data folder was born with. The same number with other bits is
    /// another disk, which has forgotten its votes: it is refused.
    #[prost(bytes = "bytes", tag = "2")]
    pub incarnation: Bytes,
    /// `host:port` of its peer listener.
    #[prost(string, tag = "3")]
    pub peer_address: String,
    /// `host:port` of its AWS API.
    #[prost(string, tag = "4")]
    pub api_address: String,
    /// `host:port` of its admin listener.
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
    /// What a topic has to deliver to endpoints that are no queues. It has the topic's name.
    Deliveries = 2,
    /// A key with which nodes sign. It has no groups.
    Signer = 3,
    /// An application for mobile push. Its items are the endpoints: apps on devices.
    PlatformApplication = 4,
    /// What is to be delivered to the endpoints of a platform application. It has the application's
    /// name.
    PushDeliveries = 5,
    /// What an account has for text messages in a region. Its items are phone numbers.
    TextMessages = 6,
    /// Text messages to phone numbers, with the name of the account's resource for them.
    TextDeliveries = 7,
    /// A stream of Kinesis. Its groups are its shards.
    Stream = 8,
    /// A table of DynamoDB.
    Table = 9,
    /// What an account has set for all its streams in a region. It has no groups.
    StreamAccount = 10,
    /// A counter, which exists in tests only.
    #[cfg(feature = "counter")]
    Counter = 100,
}

impl ResourceType {
    /// The type of the resource with what such a one has to deliver, if it delivers at all.
    pub const fn deliveries(self) -> Option<ResourceType> {
        match self {
            ResourceType::Topic => Some(ResourceType::Deliveries),
            ResourceType::PlatformApplication => Some(ResourceType::PushDeliveries),
            ResourceType::TextMessages => Some(ResourceType::TextDeliveries),
            _ => None,
        }
    }

    /// The reverse: whose deliveries such a resource has, if it has any.
    pub fn sender(self) -> Option<ResourceType> {
        match self {
            ResourceType::Deliveries => Some(ResourceType::Topic),
            ResourceType::PushDeliveries => Some(ResourceType::PlatformApplication),
            ResourceType::TextDeliveries => Some(ResourceType::TextMessages),
            _ => None,
        }
    }
}

/// What names a resource: the same name may exist in other accounts and regions, and for resources
/// of other types. By default it is that of a queue.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, prost::Message)]
pub struct ResourceKey {
    /// What it is. Before there were others than queues, keys did not say so.
    #[prost(enumeration = "ResourceType", tag = "4")]
    pub resource_type: i32,
    /// 12 digits.
    #[prost(string, tag = "1")]
    pub account: String,
    /// Such as `us-east-1`.
    #[prost(string, tag = "2")]
    pub region: String,
    /// Its name, such as a queue's, with `.fifo` if that is FIFO.
    #[prost(string, tag = "3")]
    pub name: String,
}

impl ResourceKey {
    /// The resource of another type that has the same name.
    pub fn with_type(&self, resource_type: ResourceType) -> ResourceKey {
        ResourceKey {
            resource_type: resource_type.into(),
            ..self.clone()
        }
    }
}

impl fmt::Display for ResourceKey {
    /// As operators read and give it: `account/region/name`. A topic's deliveries have its name,
    /// and say so.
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

/// One growth of a resource.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Growth {
    /// How many partitions it had before.
    #[prost(uint32, tag = "1")]
    pub partitions: u32,
    /// When it grew.
    #[prost(uint64, tag = "2")]
    pub at_ms: u64,
}

/// A resource as the catalog holds it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ResourceRecord {
    /// What it is called.
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// Every settable attribute, in canonical form.
    #[prost(btree_map = "string, string", tag = "2")]
    pub attributes: BTreeMap<String, String>,
    /// Tags.
    #[prost(btree_map = "string, string", tag = "3")]
    pub tags: BTreeMap<String, String>,
    /// When it was created.
    #[prost(uint64, tag = "4")]
    pub created_ms: u64,
    /// When its attributes last changed.
    #[prost(uint64, tag = "5")]
    pub modified_ms: u64,
    /// Rises with each change of this record, across the whole catalog.
    #[prost(uint64, tag = "6")]
    pub version: u64,
    /// The groups of its partitions.
    #[prost(uint64, repeated, tag = "7")]
    pub partitions: Vec<u64>,
    /// How it came to have so many: the growths of the last hour, the oldest first.
    #[prost(message, repeated, tag = "8")]
    pub growths: Vec<Growth>,
    /// What a stream has besides; none for other resources. Its shards are the partitions.
    #[prost(message, optional, tag = "9")]
    pub stream: Option<StreamRecord>,
    /// Whether its sequence numbers are shown from a start of its own. True if it was created at
    /// level 9 or later: an older node would show lower numbers than a newer one has shown.
    #[prost(bool, tag = "15")]
    pub has_own_numbers: bool,
}

/// Where a group lives and whose it is.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct GroupRecord {
    /// The group.
    #[prost(uint64, tag = "1")]
    pub group_id: u64,
    /// Nodes that are to have a replica; the first one is to lead if it can.
    #[prost(uint64, repeated, tag = "2")]
    pub replicas: Vec<u64>,
    /// The resource that it is a partition of. Its type says what the group holds.
    #[prost(message, optional, tag = "3")]
    pub resource: Option<ResourceKey>,
    /// Nodes that may have a replica: those above, and those that are no member any more only once
    /// the leader has said so. In order of number.
    #[prost(uint64, repeated, tag = "4")]
    pub members: Vec<u64>,
    /// The replicas that the group was made with, for ever.
    #[prost(uint64, repeated, tag = "5")]
    pub founders: Vec<u64>,
    /// Nodes that came to the group later, or came back to it, whether they still have a replica or
    /// not. In order of number.
    #[prost(uint64, repeated, tag = "6")]
    pub joined: Vec<u64>,
    /// Rises with each change of `replicas`.
    #[prost(uint64, tag = "7")]
    pub version: u64,
    /// The last version that the leader has carried out.
    #[prost(uint64, tag = "8")]
    pub settled: u64,
    /// How often the group had to go on without its majority. Replicas of earlier epochs are worth
    /// nothing.
    #[prost(uint64, tag = "11")]
    pub epoch: u64,
    /// The node whose replica began that epoch; 0 in epoch 0.
    #[prost(uint64, tag = "12")]
    pub survivor: u64,
    /// While the group moves: how many members it has at least, whatever of the move is done. 0 if
    /// that is not known, and once it has moved.
    #[prost(uint32, tag = "13")]
    pub members_min: u32,
}

impl GroupRecord {
    /// Whether the group's members are those that it is to have, as far as the catalog knows.
    pub fn is_settled(&self) -> bool {
        self.settled == self.version
    }

    /// Whether `node` had its replica from the beginning.
    pub fn is_initial_member(&self, node: u64) -> bool {
        self.epoch == 0 && self.founders.contains(&node) && !self.joined.contains(&node)
    }
}
