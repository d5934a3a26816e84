//! Records, and what comes behind the last one of a shard.

use api_wire::timestamp::Timestamp;
use api_wire::types::Blob;
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::Serialize;
use serde::ser::{Error, Serializer};
use serde_json::value::RawValue;

use crate::hash_range::HashRange;
use crate::sequence_number::SequenceNumber;
use crate::shard_id::ShardId;
use crate::stream_settings::EncryptionType;

/// A record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Record {
    /// Its place.
    pub sequence_number: SequenceNumber,
    /// When it was put.
    pub approximate_arrival_timestamp: Timestamp,
    /// Its content, which is nobody's business but the clients'.
    #[serde(serialize_with = "unescaped")]
    pub data: Blob,
    /// What it was put with.
    pub partition_key: String,
    /// How it is encrypted; absent if it is not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub encryption_type: Option<EncryptionType>,
}

/// Base64 has nothing that JSON escapes. To look for it in each byte takes longer than all else
/// that is done for a long record.
fn unescaped<S: Serializer>(data: &Blob, serializer: S) -> Result<S::Ok, S::Error> {
    if !serializer.is_human_readable() {
        return data.serialize(serializer);
    }
    let mut json = String::with_capacity(data.0.len().div_ceil(3) * 4 + 2);
    json.push('"');
    STANDARD.encode_string(&data.0, &mut json);
    json.push('"');
    let json = RawValue::from_string(json).map_err(S::Error::custom)?;
    json.serialize(serializer)
}

/// A shard that takes the place of a closed one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct ChildShard {
    /// Its id.
    pub shard_id: ShardId,
    /// The shards that it takes the place of.
    pub parent_shards: Vec<ShardId>,
    /// Its hash keys.
    pub hash_key_range: HashRange,
}
