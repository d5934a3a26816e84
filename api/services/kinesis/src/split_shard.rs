//! `SplitShard`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::errors;
use super::hash_key::HashKey;
use super::hash_range::HashRange;
use super::rules::{HASH_KEY, NAME};
use super::shard_id::ShardId;
use super::stream_ref::StreamRef;
use super::violations::Violations;
use super::wire;

/// Where to split which shard.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The shard.
    pub shard: ShardId,
    /// The first hash key of the second child.
    pub new_starting: HashKey,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    shard_to_split: Option<String>,
    new_starting_hash_key: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let key = model.needed_text("newStartingHashKey", wire.new_starting_hash_key, &HASH_KEY);
        let shard = model.needed_text("shardToSplit", wire.shard_to_split, &NAME);
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        Ok(Input {
            shard: wire::shard(&shard, &stream)?,
            // Whatever is greater than all keys is refused as the greatest one is.
            new_starting: HashKey::read(&key).unwrap_or(HashKey::MAX),
            stream,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl Input {
    /// The ranges of the children of a shard that has this range.
    ///
    /// # Errors
    /// `InvalidArgumentException` if the shard cannot be split at this key.
    pub fn split(&self, range: &HashRange) -> Result<(HashRange, HashRange), ApiError> {
        let refuse = || {
            let (key, shard) = (self.new_starting, self.shard);
            errors::invalid_new_starting_hash_key(key, shard, range, &self.stream)
        };
        range.split_at(self.new_starting).ok_or_else(refuse)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal};

    fn split(key: &str) -> Input {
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
    fn members_keep_the_bounds_of_the_model() {
        let message = refusal::<Input>(json!({ "StreamName": "s" }));
        for text in ["null at 'newStartingHashKey'", "null at 'shardToSplit'"] {
            assert!(message.contains(text), "{message}");
        }
    }
}
