//! The parsed view of a stream.

use api_kinesis::{HashKey, HashRange, StreamMode, StreamRef, StreamSettings};
use api_wire::arn::Arn;
use node_core::routing::catalog::{ParsedResource, Partition, ResourceView};
use node_core::sealing::ResourceEncryption;
use raft::command::catalog::{
    ResourceKey, ResourceRecord, ResourceType, ShardLineage, ShardPhase, ShardRecord, StreamRecord,
};
use raft::command::shard::ConfigureShard;
use raft::types::{GroupId, Millis};

/// A stream's attributes in typed form, and an index from hash keys to shards.
pub struct ParsedStream {
    /// The stream's settings.
    pub settings: StreamSettings,
    /// The KMS key for new records.
    pub encryption: Option<ResourceEncryption>,
    /// The shards that accept records, sorted by last hash key, each with its shard index and
    /// partition index.
    by_last_key: Vec<(HashKey, usize, usize)>,
    /// The closed shards, sorted by closing time, each with its shard index.
    by_closed_ms: Vec<(u64, usize)>,
    /// Which shards are open for clients.
    pub lineage: ShardLineage,
}

/// A stream's record, partitions and parsed attributes.
pub type StreamView = ResourceView<ParsedStream>;

impl ParsedResource for ParsedStream {
    const TYPE: ResourceType = ResourceType::Stream;

    fn parse(record: &ResourceRecord) -> ParsedStream {
        let (mut by_last_key, mut by_closed_ms) = (Vec::new(), Vec::new());
        let shards = record.stream.iter().flat_map(|stream| &stream.shards);
        // Intermediate shards have no group.
        let mut partition = 0;
        for (position, shard) in shards.enumerate() {
            if accepts_records(shard) {
                by_last_key.push((range_of(shard).last, position, partition));
            } else if shard.phase() == ShardPhase::Closed {
                by_closed_ms.push((shard.closed_ms, position));
            }
            partition += usize::from(shard.group != 0);
        }
        by_last_key.sort_unstable();
        by_closed_ms.sort_unstable();
        let settings = StreamSettings::of(&record.attributes);
        let key_id = settings.key_id.as_ref().zip(record.key.as_ref());
        ParsedStream {
            encryption: key_id.map(|(key_id, stream)| encryption(stream, key_id)),
            settings,
            by_last_key,
            by_closed_ms,
            lineage: record.stream.as_ref().map(ShardLineage::of).unwrap_or_default(),
        }
    }
}

/// The encryption of a stream under a KMS key.
pub fn encryption(stream: &ResourceKey, key_id: &str) -> ResourceEncryption {
    let name = format!("stream/{}", stream.name);
    let arn = Arn::new("kinesis", &stream.region, &stream.account, &name);
    ResourceEncryption::new(key_id, arn.to_string(), None)
}

/// Values derived from a stream's settings and record.
pub trait StreamViewExt {
    /// The stream's shards and consumers.
    fn content(&self) -> &StreamRecord;

    /// The shard that currently covers a hash key, and its partition.
    fn shard_of(&self, key: HashKey) -> Option<(&ShardRecord, &Partition)>;

    /// The closed shards, the most recently closed first.
    fn closed(&self) -> impl Iterator<Item = &ShardRecord>;

    /// How long records are kept.
    fn retention(&self) -> Millis;

    /// The shard with this number, and its partition if it has one.
    fn shard(&self, number: u32) -> Option<(&ShardRecord, Option<&Partition>)>;

    /// The settings that each shard's state machine needs. `is_limited` enforces AWS's throughput
    /// limits on provisioned shards.
    fn configure(&self, is_limited: bool) -> ConfigureShard;
}

impl StreamViewExt for StreamView {
    #[inline]
    fn content(&self) -> &StreamRecord {
        static NOTHING: StreamRecord = StreamRecord {
            shards: Vec::new(),
            consumers: Vec::new(),
            scaled_ms: Vec::new(),
            mode_changed_ms: Vec::new(),
            next_shard: 0,
        };
        self.record.stream.as_ref().unwrap_or(&NOTHING)
    }

    #[inline]
    fn shard_of(&self, key: HashKey) -> Option<(&ShardRecord, &Partition)> {
        let at = self.by_last_key.partition_point(|(last, ..)| *last < key);
        let (_, shard, partition) = self.by_last_key.get(at)?;
        let shard = &self.content().shards[*shard];
        range_of(shard).contains(key).then(|| (shard, &self.partitions[*partition]))
    }

    fn closed(&self) -> impl Iterator<Item = &ShardRecord> {
        let closed = self.by_closed_ms.iter().rev();
        closed.map(|(_, index)| &self.content().shards[*index])
    }

    fn retention(&self) -> Millis {
        Millis(self.settings.retention_ms())
    }

    fn shard(&self, number: u32) -> Option<(&ShardRecord, Option<&Partition>)> {
        let shard = self.content().shard(number)?;
        let group = (shard.group != 0).then_some(GroupId(shard.group));
        Some((shard, group.and_then(|group| self.of_group(group))))
    }

    fn configure(&self, is_limited: bool) -> ConfigureShard {
        let (records, bytes) = if is_limited && self.settings.mode == StreamMode::Provisioned {
            (SHARD_RECORDS_PER_SECOND, SHARD_BYTES_PER_SECOND)
        } else {
            (0, 0)
        };
        ConfigureShard {
            version: self.record.version,
            retention_ms: self.retention().0,
            records_per_second: records,
            bytes_per_second: bytes,
            kept_since_ms: self.settings.kept_since_ms,
            bytes_max: 0,
        }
    }
}

/// A provisioned shard's write capacity per second.
pub const SHARD_RECORDS_PER_SECOND: u32 = 1_000;
pub const SHARD_BYTES_PER_SECOND: u64 = 1 << 20;

/// Whether a shard accepts records, according to the catalog.
fn accepts_records(shard: &ShardRecord) -> bool {
    matches!(shard.phase(), ShardPhase::Open | ShardPhase::Closing)
}

/// The hash keys of a shard.
#[inline]
pub fn range_of(shard: &ShardRecord) -> HashRange {
    let key = |bytes: &[u8], default| HashKey::from_bytes(bytes).unwrap_or(default);
    HashRange {
        first: key(&shard.first_hash_key, HashKey::MIN),
        last: key(&shard.last_hash_key, HashKey::MAX),
    }
}

/// The catalog key of a stream.
pub fn stream_key(stream: &StreamRef) -> ResourceKey {
    ResourceKey::new(
        ResourceType::Stream,
        stream.account.as_str(),
        stream.region.as_str(),
        stream.name.as_str(),
    )
}
