//! The operation that moves blocks to a bucket. Shards, topics and video streams accept it.

use bytes::Bytes;
use prost::Message as _;

/// Ends an upload: the oldest local blocks are now in an object. Or declares an object lost.
#[derive(Clone, PartialEq, prost::Message)]
pub struct Tier {
    /// Without blocks, it only uses up its sequence.
    #[prost(message, required, tag = "1")]
    pub(crate) object: Object,
    /// The group's key, if this is its first encrypted object.
    #[prost(bytes = "vec", tag = "2")]
    pub(crate) key: Vec<u8>,
}

/// All that a replica knows of an object.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Object {
    #[prost(uint64, tag = "1")]
    pub(crate) sequence: u64,
    #[prost(fixed64, tag = "2")]
    pub(crate) nonce: u64,
    /// Its live part. The object may begin with blocks that have been dropped.
    #[prost(message, required, tag = "3")]
    pub(crate) extent: Extent,
    #[prost(uint32, tag = "4")]
    pub(crate) index_at: u32,
    #[prost(uint32, tag = "5")]
    pub(crate) index_bytes: u32,
    #[prost(fixed32, tag = "6")]
    pub(crate) index_checksum: u32,
    #[prost(bool, tag = "7")]
    pub(crate) is_encrypted: bool,
    /// An operator has accepted its loss. Reads skip it, and it expires as usual.
    #[prost(bool, tag = "8")]
    pub(crate) is_lost: bool,
}

/// Consecutive numbers and their times: a shard's records, a topic's messages or video's blocks.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct Extent {
    #[prost(uint64, tag = "1")]
    pub(crate) first: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) end: u64,
    #[prost(uint64, tag = "3")]
    pub(crate) oldest_ms: u64,
    #[prost(uint64, tag = "4")]
    pub(crate) newest_ms: u64,
}

/// A command with this operation alone, as all three kinds read it.
#[derive(Clone, PartialEq, prost::Message)]
struct TierCommand {
    #[prost(message, required, tag = "41")]
    op: Tier,
}

impl Tier {
    pub(crate) fn into_command(self) -> Bytes {
        TierCommand { op: self }.encode_to_vec().into()
    }
}

impl Object {
    pub(crate) fn bytes(&self) -> u64 {
        u64::from(self.index_at) + u64::from(self.index_bytes)
    }
}

impl Extent {
    pub(crate) fn of_one(number: u64, time_ms: u64) -> Extent {
        Extent { first: number, end: number + 1, oldest_ms: time_ms, newest_ms: time_ms }
    }

    /// Extends it to the end of a later one.
    pub(crate) fn with(self, later: Extent) -> Extent {
        Extent { end: later.end, newest_ms: later.newest_ms, ..self }
    }

    /// Whether it has nothing for a reader that starts at this number and time.
    pub(crate) fn is_before(&self, from: u64, since_ms: u64) -> bool {
        self.end <= from || self.newest_ms < since_ms
    }
}
