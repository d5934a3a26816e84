//! `GetRecords`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::errors;
use super::rules::{SHARD_ITERATOR, STREAM_ARN};
use super::shape::{ChildShard, Record};
use super::shard_iterator::ShardIterator;
use super::stream_ref::StreamRef;
use super::violations::Violations;

/// At most this many records are read, also if the caller does not say how many.
const LIMIT: (u32, u32) = (1, 10_000);

/// Where to read.
#[derive(Debug)]
pub struct Input {
    /// The place. Its age is yet to be checked.
    pub iterator: ShardIterator,
    /// How many records at most.
    pub limit: u32,
    /// Whether nothing is to be done.
    pub dry_run: bool,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    shard_iterator: Option<String>,
    limit: Option<Integer>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    dry_run: Option<bool>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let limit = model.number("limit", wire.limit, LIMIT);
        let iterator = model.needed_text("shardIterator", wire.shard_iterator, &SHARD_ITERATOR);
        model.text("streamARN", wire.stream_arn.as_deref(), &STREAM_ARN);
        model.refuse()?;
        let iterator = ShardIterator::read(&iterator)?;
        iterator.stream.check_region(caller)?;
        let is_other = |arn: String| StreamRef::read(&arn).as_ref() != Some(&iterator.stream);
        if wire.stream_arn.is_some_and(is_other) {
            return Err(errors::invalid_iterator());
        }
        Ok(Input {
            iterator,
            limit: limit.unwrap_or(LIMIT.1),
            dry_run: wire.dry_run.unwrap_or(false),
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.iterator.stream.arn())
    }
}

/// Records in their order.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    records: Vec<Record>,
    /// AWS omits this member at the end of a shard. Some readers take `null` for an iterator.
    #[serde(skip_serializing_if = "Option::is_none")]
    next_shard_iterator: Option<String>,
    millis_behind_latest: u64,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    child_shards: Vec<ChildShard>,
}

impl Output {
    /// What was read, where to go on, and how much older than the newest record that is.
    pub fn new(records: Vec<Record>, next: &ShardIterator, millis_behind_latest: u64) -> Output {
        Output {
            records,
            next_shard_iterator: Some(next.encode()),
            millis_behind_latest,
            child_shards: Vec::new(),
        }
    }

    /// The end of a closed shard, with its children. It has no records, because a reader may drop
    /// those of a reply without an iterator.
    pub fn end(child_shards: Vec<ChildShard>) -> Output {
        Output {
            records: Vec::new(),
            next_shard_iterator: None,
            millis_behind_latest: 0,
            child_shards,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, iterator, record, refusal, stream};
    use crate::hash_range::HashRange;
    use crate::shard_id::ShardId;

    #[test]
    fn an_iterator_says_where_to_read() {
        let text = iterator("s").encode();
        let read: Input = input(json!({ "ShardIterator": text })).unwrap();
        assert_eq!((read.iterator, read.limit), (iterator("s"), 10_000));
        let wire = json!({ "ShardIterator": text, "StreamARN": stream("s"), "Limit": 7 });
        assert_eq!(input::<Input>(wire).unwrap().limit, 7);
        let wire = json!({ "ShardIterator": text, "StreamARN": stream("other") });
        let refused = "InvalidArgumentException: Invalid ShardIterator.";
        assert_eq!(refusal::<Input>(wire), refused);
        assert_eq!(refusal::<Input>(json!({ "ShardIterator": "x" })), refused);
    }

    /// What kinesalite recorded of AWS.
    #[test]
    fn members_keep_the_bounds_of_the_model() {
        assert_eq!(
            refusal::<Input>(json!({ "ShardIterator": "", "Limit": 0 })),
            "ValidationException: 2 validation errors detected: Value '0' at 'limit' failed to \
             satisfy constraint: Member must have value greater than or equal to 1; Value '' at \
             'shardIterator' failed to satisfy constraint: Member must have length greater than or \
             equal to 1"
        );
    }

    #[test]
    fn records_are_shown_with_where_to_go_on() {
        let next = iterator("s");
        let output = Output::new(vec![record()], &next, 5);
        let expected = json!({
            "Records": [{
                "SequenceNumber": record().sequence_number,
                "ApproximateArrivalTimestamp": 1_700_000_000.25,
                "Data": "//4=",
                "PartitionKey": "k",
            }],
            "NextShardIterator": next.encode(),
            "MillisBehindLatest": 5,
        });
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }

    #[test]
    fn a_closed_shard_ends_with_its_children() {
        let child = ChildShard {
            shard_id: ShardId(2),
            parent_shards: vec![ShardId(0), ShardId(1)],
            hash_key_range: HashRange::evenly(1)[0],
        };
        let expected = json!({
            "Records": [],
            "MillisBehindLatest": 0,
            "ChildShards": [{
                "ShardId": "shardId-000000000002",
                "ParentShards": ["shardId-000000000000", "shardId-000000000001"],
                "HashKeyRange": {
                    "StartingHashKey": "0",
                    "EndingHashKey": "340282366920938463463374607431768211455",
                },
            }],
        });
        let output = Output::end(vec![child]);
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }
}
