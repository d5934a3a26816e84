//! `SplitShard`, `MergeShards` and `UpdateShardCount`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;

use super::errors;
use super::generated::{
    MergeShardsInput, SplitShardInput, UpdateShardCountInput, UpdateShardCountOutput,
};
use super::hash_key::HashKey;
use super::hash_range::HashRange;
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;
use super::target::{OnStream, addressed};

/// The shard to split, and the split point.
#[derive(Debug)]
pub struct SplitShard {
    /// The stream.
    pub stream: StreamRef,
    /// The shard.
    pub shard: ShardId,
    /// The first hash key of the second child.
    pub new_starting: HashKey,
}

impl FromRequest for SplitShard {
    type Request = SplitShardInput;

    fn parse(request: SplitShardInput, caller: &Caller) -> Result<Self, ApiError> {
        let stream = StreamRef::from_members(&request.stream_name, &request.stream_arn, caller)?;
        Ok(SplitShard {
            shard: stream.shard(&request.shard_to_split)?,
            // A number above all keys is rejected as the greatest key is.
            new_starting: HashKey::read(&request.new_starting_hash_key).unwrap_or(HashKey::MAX),
            stream,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl SplitShard {
    /// The ranges of the children of a shard that has this range.
    ///
    /// # Errors
    /// `InvalidArgumentException` if the shard cannot be split at this key.
    pub fn split(&self, range: &HashRange) -> Result<(HashRange, HashRange), ApiError> {
        let reject = || {
            let (key, shard) = (self.new_starting, self.shard);
            errors::invalid_new_starting_hash_key(key, shard, range, &self.stream)
        };
        range.split_at(self.new_starting).ok_or_else(reject)
    }
}

/// The shards to merge.
#[derive(Debug)]
pub struct MergeShards {
    /// The stream.
    pub stream: StreamRef,
    /// The first one.
    pub shard: ShardId,
    /// The other one.
    pub adjacent: ShardId,
}

impl FromRequest for MergeShards {
    type Request = MergeShardsInput;

    fn parse(request: MergeShardsInput, caller: &Caller) -> Result<Self, ApiError> {
        let stream = StreamRef::from_members(&request.stream_name, &request.stream_arn, caller)?;
        Ok(MergeShards {
            shard: stream.shard(&request.shard_to_merge)?,
            adjacent: stream.shard(&request.adjacent_shard_to_merge)?,
            stream,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl MergeShards {
    /// The range of the child of two shards that have these ranges.
    ///
    /// # Errors
    /// `InvalidArgumentException` if they are not next to each other.
    pub fn merge(&self, range: &HashRange, adjacent: &HashRange) -> Result<HashRange, ApiError> {
        let reject = || errors::shards_not_adjacent(self.shard, self.adjacent, &self.stream);
        range.merge(adjacent).ok_or_else(reject)
    }
}

addressed! {
    UpdateShardCountInput => StreamRef::from_members(stream_name, stream_arn);
}

impl UpdateShardCountInput {
    /// Rejects a target that is too far from the number of open shards.
    ///
    /// # Errors
    /// `InvalidArgumentException`.
    pub fn check_target(&self, open: usize) -> Result<(), ApiError> {
        match self.target_shard_count as usize {
            target if target > 2 * open => Err(errors::more_than_double(open, target)),
            target if 2 * target < open => Err(errors::less_than_half(open, target)),
            _ => Ok(()),
        }
    }
}

impl UpdateShardCountOutput {
    /// The response for a stream that had `open` shards.
    pub fn new(input: OnStream<UpdateShardCountInput>, open: usize) -> Self {
        UpdateShardCountOutput {
            stream_name: Some(input.stream.name.clone()),
            current_shard_count: Some(open as u32),
            target_shard_count: Some(input.request.target_shard_count),
            stream_arn: Some(input.stream),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, rejection};

    fn split(key: &str) -> SplitShard {
        let wire = json!({ "StreamName": "s", "ShardToSplit": "x-1", "NewStartingHashKey": key });
        input(wire).unwrap()
    }

    #[test]
    fn a_shard_is_split_inside_its_range() {
        let all = HashRange::evenly(1)[0];
        let halves = HashRange::evenly(2);
        let half = halves[1].first.to_string();
        assert_eq!(split(&half).split(&all), Ok((halves[0], halves[1])));
        assert_eq!(
            split("1").split(&all).unwrap_err().to_string(),
            "InvalidArgumentException: NewStartingHashKey 1 used in SplitShard() on shard \
             shardId-000000000001 in stream s under account 000000000000 is not both greater than \
             one plus the shard's StartingHashKey 0 and less than the shard's EndingHashKey \
             340282366920938463463374607431768211455."
        );
        assert!(split(&"9".repeat(39)).split(&all).is_err());
    }

    #[test]
    fn split_shard_keeps_the_bounds_of_the_model() {
        let message = rejection::<SplitShard>(json!({ "StreamName": "s" }));
        for text in ["null at 'newStartingHashKey'", "null at 'shardToSplit'"] {
            assert!(message.contains(text), "{message}");
        }
    }

    #[test]
    fn only_neighbours_are_merged() {
        let wire = json!({
            "StreamName": "s",
            "ShardToMerge": "shardId-000000000000",
            "AdjacentShardToMerge": "shardId-000000000002",
        });
        let merge: MergeShards = input(wire).unwrap();
        let thirds = HashRange::evenly(3);
        let both = thirds[0].merge(&thirds[1]).unwrap();
        assert_eq!(merge.merge(&thirds[0], &thirds[1]), Ok(both));
        assert_eq!(
            merge.merge(&thirds[0], &thirds[2]).unwrap_err().to_string(),
            "InvalidArgumentException: Shards shardId-000000000000 and shardId-000000000002 in \
             stream s under account 000000000000 are not an adjacent pair of shards eligible for \
             merging"
        );
        let message = rejection::<MergeShards>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'adjacentShardToMerge'"), "{message}");
    }

    fn to(target: u32) -> OnStream<UpdateShardCountInput> {
        let wire = json!({
            "StreamName": "s",
            "TargetShardCount": target,
            "ScalingType": "UNIFORM_SCALING",
        });
        input(wire).unwrap()
    }

    #[test]
    fn shards_are_doubled_or_halved_at_most() {
        for (open, target) in [(2, 4), (2, 1), (3, 2), (5, 10)] {
            assert_eq!(to(target).request.check_target(open), Ok(()));
        }
        let counts =
            |open, target| format!("Current open shard count: {open} Target shard count: {target}");
        for (open, target, direction) in [(2, 5, "up over double"), (3, 1, "down below half")] {
            let message = format!(
                "InvalidArgumentException: UpdateShardCount cannot scale {direction} your current open \
                 shard count. {}",
                counts(open, target)
            );
            assert_eq!(to(target).request.check_target(open).unwrap_err().to_string(), message);
        }
    }

    #[test]
    fn the_change_is_shown() {
        let expected = json!({
            "StreamName": "s",
            "CurrentShardCount": 2,
            "TargetShardCount": 4,
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
        });
        assert_eq!(serde_json::to_value(UpdateShardCountOutput::new(to(4), 2)).unwrap(), expected);
        let wire = json!({ "StreamName": "s", "ScalingType": "X", "TargetShardCount": 0 });
        let message = rejection::<OnStream<UpdateShardCountInput>>(wire);
        for text in ["enum value set: [UNIFORM_SCALING]", "'0' at 'targetShardCount'"] {
            assert!(message.contains(text), "{message}");
        }
    }
}
