//! Shards.

use serde::Serialize;

use crate::hash_range::HashRange;
use crate::sequence_number::SequenceNumber;
use crate::shard_id::ShardId;

/// A shard.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Shard {
    /// Its id.
    pub shard_id: ShardId,
    /// The shard that was split, or one of two that were merged.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub parent_shard_id: Option<ShardId>,
    /// The other one of two that were merged.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub adjacent_parent_shard_id: Option<ShardId>,
    /// Its hash keys.
    pub hash_key_range: HashRange,
    /// Its sequence numbers.
    pub sequence_number_range: SequenceNumberRange,
}

/// The sequence numbers of a shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct SequenceNumberRange {
    /// Where it begins: [`SequenceNumber::first`].
    pub starting_sequence_number: SequenceNumber,
    /// Where it ends, once it is closed: [`SequenceNumber::last`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ending_sequence_number: Option<SequenceNumber>,
}
