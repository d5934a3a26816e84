//! Catalog commands that create resources, or change their attributes, partitions, policy or tags.
//!
//! One set of commands serves every resource type. The API layer has already validated the values.
//! Limits and reachable nodes travel in the command, so that every replica decides the same.

use std::collections::BTreeMap;

use super::records::ResourceKey;
use super::streams::StreamRecord;

/// Creates a resource. Replies `Resource` or a rejection. If the resource exists with the `given`
/// attributes, the reply has the existing record.
#[derive(Clone, PartialEq, prost::Message)]
pub struct CreateResource {
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// The attributes that the caller gave, in canonical form; compared with an existing
    /// resource's.
    #[prost(btree_map = "string, string", tag = "2")]
    pub given: BTreeMap<String, String>,
    /// Every settable attribute of the new resource: the given ones over the defaults.
    #[prost(btree_map = "string, string", tag = "3")]
    pub complete: BTreeMap<String, String>,
    /// Tags of the new resource.
    #[prost(btree_map = "string, string", tag = "4")]
    pub tags: BTreeMap<String, String>,
    /// The initial number of partitions.
    #[prost(uint32, tag = "5")]
    pub partitions: u32,
    /// The wanted replicas of each partition; fewer are placed if there are fewer nodes.
    #[prost(uint32, tag = "6")]
    pub replicas: u32,
    /// The nodes that the catalog's leader could reach when it proposed this. They are preferred.
    /// Empty if unknown.
    #[prost(uint64, repeated, tag = "7")]
    pub candidates: Vec<u64>,
    /// For a stream, the initial shards. They replace `partitions`.
    #[prost(message, optional, tag = "8")]
    pub stream: Option<StreamRecord>,
    /// The account's limits, by the number of their [`QuotaKind`](super::QuotaKind).
    #[prost(btree_map = "int32, uint64", tag = "9")]
    pub quotas: BTreeMap<i32, u64>,
    /// Whether a deleted name is free as soon as its groups have closed.
    #[prost(bool, tag = "10")]
    pub skips_cooldown: bool,
}

/// Changes attributes. Replies `Resource` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SetAttributes {
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// New values in canonical form; an empty value removes the attribute.
    #[prost(btree_map = "string, string", tag = "2")]
    pub changes: BTreeMap<String, String>,
    /// The version of the record that the changes were checked against; 0 for any. The command is
    /// rejected if the version has changed.
    #[prost(uint64, tag = "3")]
    pub version: u64,
}

/// Adds partitions to a resource that may grow. It does nothing if the count is no longer `seen`.
/// Replies `Resource` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AddPartitions {
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// The partition count that the caller saw.
    #[prost(uint32, tag = "2")]
    pub seen: u32,
    /// The new partition count.
    #[prost(uint32, tag = "3")]
    pub wanted: u32,
    /// The wanted replicas of each new partition; fewer are placed if there are fewer nodes.
    #[prost(uint32, tag = "4")]
    pub replicas: u32,
    /// As in [`CreateResource`].
    #[prost(uint64, repeated, tag = "5")]
    pub candidates: Vec<u64>,
}

/// Adds a statement to a queue's policy. Replies `Done` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct AddPermission {
    /// The queue.
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// The statement's label, unique within the policy.
    #[prost(string, tag = "2")]
    pub label: String,
    /// The permitted accounts, 12 digits each.
    #[prost(string, repeated, tag = "3")]
    pub accounts: Vec<String>,
    /// The permitted operations, or `*`.
    #[prost(string, repeated, tag = "4")]
    pub actions: Vec<String>,
    /// The limit on the policy's statements.
    #[prost(uint32, tag = "5")]
    pub statements_max: u32,
    /// The limit on the policy's size.
    #[prost(uint32, tag = "6")]
    pub policy_bytes_max: u32,
}

/// Removes a statement of a queue's policy. Replies `Done` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct RemovePermission {
    /// The queue.
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// The statement's label.
    #[prost(string, tag = "2")]
    pub label: String,
}

/// Adds tags, or overwrites their values. Replies `Done` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TagResource {
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// Tags by key.
    #[prost(btree_map = "string, string", tag = "2")]
    pub tags: BTreeMap<String, String>,
    /// The limit on the resource's tags after the command.
    #[prost(uint32, tag = "3")]
    pub tags_max: u32,
}

/// Removes tags, and ignores those that do not exist. Replies `Done` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct UntagResource {
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    #[prost(string, repeated, tag = "2")]
    pub tag_keys: Vec<String>,
}
