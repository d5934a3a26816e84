//! The catalog's record of a Kinesis stream's shards and consumers, and the commands that change
//! it.
//!
//! A node computes a split or a merge, and stores the new shards with [`SetStream`]. The parents
//! are then *closing*, and the children *awaited*. Each parent's group stops taking records, which
//! is reported with [`EndShard`]. A child opens once all its ancestors have closed (`lineage.rs`).

use std::collections::BTreeMap;

use bytes::Bytes;

use super::records::{ResourceKey, ResourceRecord};

/// The shards and consumers of a stream.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct StreamRecord {
    /// The shards, by ascending number. Closed ones stay as long as they may have records.
    #[prost(message, repeated, tag = "1")]
    pub shards: Vec<ShardRecord>,
    /// Consumers with enhanced fan-out, in the order of their names.
    #[prost(message, repeated, tag = "2")]
    pub consumers: Vec<ConsumerRecord>,
    /// When `UpdateShardCount` was called within the last day.
    #[prost(uint64, repeated, tag = "3")]
    pub scaled_ms: Vec<u64>,
    /// When the stream's mode was changed within the last day.
    #[prost(uint64, repeated, tag = "4")]
    pub mode_changed_ms: Vec<u64>,
    /// The number of the next shard.
    #[prost(uint32, tag = "5")]
    pub next_shard: u32,
}

impl StreamRecord {
    /// The most shards that the catalog keeps for a stream, including closed ones. This protects
    /// the nodes' memory from a client that reshards in a loop.
    pub const SHARDS_MAX: usize = 100_000;
}

/// A shard as the catalog holds it.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ShardRecord {
    /// The shard's number within the stream: `shardId-000000000007` has 7.
    #[prost(uint32, tag = "1")]
    pub number: u32,
    /// The shard's group. A command passes 0 for a new shard, and the catalog creates the group.
    #[prost(uint64, tag = "2")]
    pub group: u64,
    /// The lowest hash key, 16 bytes, big-endian.
    #[prost(bytes = "bytes", tag = "3")]
    pub first_hash_key: Bytes,
    /// The highest hash key.
    #[prost(bytes = "bytes", tag = "4")]
    pub last_hash_key: Bytes,
    /// The numbers of the shards that this one replaces: none, one that was split, or two that were
    /// merged. The parent with the lower hash keys comes first.
    #[prost(uint32, repeated, tag = "5")]
    pub parents: Vec<u32>,
    /// The creation time, in seconds since the Unix epoch. It is always later than the parents'.
    /// The shard's sequence numbers begin with it.
    #[prost(uint64, tag = "6")]
    pub created_seconds: u64,
    #[prost(enumeration = "ShardPhase", tag = "7")]
    pub phase: i32,
    /// For a closed shard, the number of records that it ever had.
    #[prost(uint64, tag = "8")]
    pub records: u64,
    /// When the shard closed, in milliseconds since the Unix epoch. If its children open later,
    /// this becomes that time.
    #[prost(uint64, tag = "9")]
    pub closed_ms: u64,
    /// For a closed shard, when its last record arrived, in milliseconds since the Unix epoch. 0 if
    /// it never had one.
    #[prost(uint64, tag = "10")]
    pub last_arrived_ms: u64,
}

/// The lifecycle of a shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum ShardPhase {
    /// The shard accepts records.
    Open = 0,
    /// The shard waits for its ancestors to close.
    Awaited = 1,
    /// The shard accepts records until its group has applied the command to close.
    Closing = 2,
    /// The shard accepts no more records.
    Closed = 3,
}

/// A consumer with enhanced fan-out.
#[derive(Clone, PartialEq, Eq, prost::Message)]
pub struct ConsumerRecord {
    #[prost(string, tag = "1")]
    pub name: String,
    /// When the consumer was registered, in milliseconds since the Unix epoch.
    #[prost(uint64, tag = "2")]
    pub created_ms: u64,
    #[prost(btree_map = "string, string", tag = "3")]
    pub tags: BTreeMap<String, String>,
    /// The consumer's resource policy, or empty.
    #[prost(string, tag = "4")]
    pub policy: String,
}

/// Replaces the shards and consumers of a stream, and changes its attributes in the same step. New
/// shards get a group. The groups of removed shards are deleted. Replies `Resource` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct SetStream {
    /// The stream.
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// The version of the record that the caller read. The command is rejected if it has changed.
    #[prost(uint64, tag = "2")]
    pub version: u64,
    /// The new shards and consumers.
    #[prost(message, optional, tag = "3")]
    pub stream: Option<StreamRecord>,
    /// New values of attributes; an empty value removes the attribute.
    #[prost(btree_map = "string, string", tag = "4")]
    pub changes: BTreeMap<String, String>,
    /// The wanted replicas of each new group; fewer are placed if there are fewer nodes.
    #[prost(uint32, tag = "5")]
    pub replicas: u32,
    /// As in [`CreateResource`](super::CreateResource).
    #[prost(uint64, repeated, tag = "6")]
    pub candidates: Vec<u64>,
    /// As in [`CreateResource`](super::CreateResource).
    #[prost(btree_map = "int32, uint64", tag = "7")]
    pub quotas: BTreeMap<i32, u64>,
    /// Whether `stream` lists only new and changed shards. The reply then has no shards.
    #[prost(bool, tag = "8")]
    pub is_partial: bool,
    /// The numbers of the shards that a partial command removes.
    #[prost(uint32, repeated, tag = "9")]
    pub removed: Vec<u32>,
}

impl SetStream {
    /// Builds a partial command, with only the shards that differ from `record`.
    pub fn new(record: &ResourceRecord, mut stream: Option<StreamRecord>) -> Self {
        let mut removed = Vec::new();
        if let (Some(before), Some(after)) = (&record.stream, &mut stream) {
            let numbers = before.shards.iter().map(|shard| shard.number);
            removed.extend(numbers.filter(|number| after.shard(*number).is_none()));
            after.shards = after.shards_differing_from(before).cloned().collect();
        }
        SetStream {
            key: record.key.clone(),
            version: record.version,
            stream,
            is_partial: true,
            removed,
            ..SetStream::default()
        }
    }

    /// The complete shards and consumers after the command. `None` if it changes only attributes.
    pub(crate) fn content(&self, record: &ResourceRecord) -> Option<StreamRecord> {
        let mut stream = self.stream.clone()?;
        if self.is_partial {
            let before = record.stream.iter().flat_map(|stream| &stream.shards);
            let mut shards = BTreeMap::new();
            shards.extend(before.chain(&stream.shards).map(|shard| (shard.number, shard)));
            for number in &self.removed {
                shards.remove(number);
            }
            stream.shards = shards.into_values().cloned().collect();
        }
        Some(stream)
    }
}

/// Reports that the group of a closing shard has closed. It names no version, so shards that close
/// together do not compete. A repeat changes nothing. Replies `Done` or a rejection.
#[derive(Clone, PartialEq, prost::Message)]
pub struct EndShard {
    /// The stream.
    #[prost(message, optional, tag = "1")]
    pub key: Option<ResourceKey>,
    /// The shard's group.
    #[prost(uint64, tag = "2")]
    pub group: u64,
    /// As in [`ShardRecord`].
    #[prost(uint64, tag = "3")]
    pub records: u64,
    /// As in [`ShardRecord`].
    #[prost(uint64, tag = "4")]
    pub last_arrived_ms: u64,
}
