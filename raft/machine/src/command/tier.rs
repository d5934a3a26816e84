//! The command that replaces a group's oldest local blocks with an object in a bucket.
//!
//! The leader proposes it after the upload has succeeded, so all replicas drop the same blocks at
//! the same log index. Shards, topics and video streams accept it under one tag. `base/tier`
//! explains tiered storage.

use bytes::Bytes;
use prost::Message as _;

/// Ends an upload: the oldest local blocks are now in an object. Or declares an object lost.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TierBlocks {
    /// An object without blocks only consumes its sequence, which cancels unfinished uploads.
    #[prost(message, required, tag = "1")]
    pub(crate) object: TierObject,
    /// The group's key, if this is its first encrypted object.
    #[prost(bytes = "vec", tag = "2")]
    pub(crate) key: Vec<u8>,
}

/// A replica's record of one object.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct TierObject {
    #[prost(uint64, tag = "1")]
    pub(crate) sequence: u64,
    #[prost(fixed64, tag = "2")]
    pub(crate) nonce: u64,
    /// The live part of the object, which may begin with blocks that have been dropped.
    #[prost(message, required, tag = "3")]
    pub(crate) extent: TierExtent,
    #[prost(uint32, tag = "4")]
    pub(crate) index_at: u32,
    #[prost(uint32, tag = "5")]
    pub(crate) index_bytes: u32,
    #[prost(fixed32, tag = "6")]
    pub(crate) index_checksum: u32,
    #[prost(bool, tag = "7")]
    pub(crate) is_encrypted: bool,
    /// Whether an operator has accepted the object's loss. Reads skip it, and it expires as usual.
    #[prost(bool, tag = "8")]
    pub(crate) is_lost: bool,
}

/// Consecutive numbers and their times: a shard's records, a topic's messages or video's blocks.
#[derive(Clone, Copy, PartialEq, prost::Message)]
pub(crate) struct TierExtent {
    #[prost(uint64, tag = "1")]
    pub(crate) first: u64,
    #[prost(uint64, tag = "2")]
    pub(crate) end: u64,
    #[prost(uint64, tag = "3")]
    pub(crate) oldest_ms: u64,
    #[prost(uint64, tag = "4")]
    pub(crate) newest_ms: u64,
}

/// A command with only this operation. All three kinds decode it as their own command type.
#[derive(Clone, PartialEq, prost::Message)]
struct TierCommand {
    #[prost(message, required, tag = "41")]
    op: TierBlocks,
}

impl TierBlocks {
    pub(crate) fn into_command(self) -> Bytes {
        TierCommand { op: self }.encode_to_vec().into()
    }
}

impl TierObject {
    pub(crate) fn bytes(&self) -> u64 {
        u64::from(self.index_at) + u64::from(self.index_bytes)
    }
}

impl TierExtent {
    pub(crate) fn of_one(number: u64, time_ms: u64) -> TierExtent {
        TierExtent { first: number, end: number + 1, oldest_ms: time_ms, newest_ms: time_ms }
    }

    /// Extends this extent to the end of a later one.
    pub(crate) fn with(self, later: TierExtent) -> TierExtent {
        TierExtent { end: later.end, newest_ms: later.newest_ms, ..self }
    }

    /// Whether a reader that starts at this number and time can skip the whole extent.
    pub(crate) fn is_before(&self, from: u64, since_ms: u64) -> bool {
        self.end <= from || self.newest_ms < since_ms
    }
}
