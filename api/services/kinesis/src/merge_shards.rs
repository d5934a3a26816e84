//! `MergeShards`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::errors;
use super::hash_range::HashRange;
use super::rules::NAME;
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;
use super::violations::Violations;
use super::wire;

/// The shards to merge.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The first one.
    pub shard: ShardId,
    /// The other one.
    pub adjacent: ShardId,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    shard_to_merge: Option<String>,
    adjacent_shard_to_merge: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let adjacent = wire.adjacent_shard_to_merge;
        let adjacent = model.needed_text("adjacentShardToMerge", adjacent, &NAME);
        let shard = model.needed_text("shardToMerge", wire.shard_to_merge, &NAME);
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        Ok(Input {
            shard: wire::shard(&shard, &stream)?,
            adjacent: wire::shard(&adjacent, &stream)?,
            stream,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl Input {
    /// The range of the child of two shards that have these ranges.
    ///
    /// # Errors
    /// `InvalidArgumentException` if they are not next to each other.
    pub fn merge(&self, range: &HashRange, adjacent: &HashRange) -> Result<HashRange, ApiError> {
        let refuse = || errors::shards_not_adjacent(self.shard, self.adjacent, &self.stream);
        range.merge(adjacent).ok_or_else(refuse)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal};

    #[test]
    fn only_neighbours_are_merged() {
        let wire = json!({
            "StreamName": "s",
            "ShardToMerge": "shardId-000000000000",
            "AdjacentShardToMerge": "shardId-000000000002",
        });
        let merge: Input = input(wire).unwrap();
        let thirds = HashRange::evenly(3);
        let both = thirds[0].merge(&thirds[1]).unwrap();
        assert_eq!(merge.merge(&thirds[0], &thirds[1]), Ok(both));
        assert_eq!(
            merge.merge(&thirds[0], &thirds[2]).unwrap_err().to_string(),
            "InvalidArgumentException: Shards shardId-000000000000 and shardId-000000000002 in \
             stream s under account 000000000000 are not an adjacent pair of shards eligible for \
             merging"
        );
        let message = refusal::<Input>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'adjacentShardToMerge'"), "{message}");
    }
}
