//! `GetShardIterator`, `GetRecords` and `SubscribeToShard`.

use std::cell::Cell;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;
use base64_simd::STANDARD;
use bytes::Bytes;
use serde::ser::{Error, Serialize, Serializer};
use serde_json::value::RawValue;

use super::consumer_id::{self, ConsumerId, NamedConsumer};
use super::consumer_ref::ConsumerRef;
use super::errors;
use super::generated::*;
use super::shard_id::ShardId;
use super::shard_iterator::ShardIterator;
use super::starting_position::StartingPosition;
use super::stream_ref::StreamRef;

/// The limit of a `GetRecords` that has none.
const RECORDS_MAX: u32 = 10_000;
/// The capacity that a thread keeps in [`QUOTED`].
const QUOTED_BYTES_MAX: usize = 64 << 10;

thread_local! {
    /// The buffer for a record's data in JSON. It is empty between records.
    static QUOTED: Cell<String> = const { Cell::new(String::new()) };
}

/// The shard and the position to start at.
#[derive(Debug)]
pub struct GetShardIterator {
    /// The stream.
    pub stream: StreamRef,
    /// The shard.
    pub shard: ShardId,
    /// The position in the shard.
    pub position: StartingPosition,
    /// Whether this is a dry run.
    pub dry_run: bool,
}

impl FromRequest for GetShardIterator {
    type Request = GetShardIteratorInput;

    fn parse(request: GetShardIteratorInput, caller: &Caller) -> Result<Self, ApiError> {
        let stream = StreamRef::from_members(&request.stream_name, &request.stream_arn, caller)?;
        let shard = stream.shard(&request.shard_id)?;
        let (kind, number) =
            (request.shard_iterator_type, request.starting_sequence_number.as_deref());
        Ok(GetShardIterator {
            position: StartingPosition::check(kind, number, request.timestamp, (&stream, shard))?,
            shard,
            dry_run: request.dry_run.unwrap_or(false),
            stream,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// The position to read from, and the limit.
#[derive(Debug)]
pub struct GetRecords {
    /// The position. Its age has not been checked yet.
    pub iterator: ShardIterator,
    /// The maximum number of records.
    pub limit: u32,
    /// Whether this is a dry run.
    pub dry_run: bool,
}

impl FromRequest for GetRecords {
    type Request = GetRecordsInput;

    fn parse(request: GetRecordsInput, caller: &Caller) -> Result<Self, ApiError> {
        let iterator = ShardIterator::read(&request.shard_iterator)?;
        iterator.stream.check_region(caller)?;
        let is_other = |arn: String| StreamRef::read(&arn).as_ref() != Some(&iterator.stream);
        if request.stream_arn.is_some_and(is_other) {
            return Err(errors::invalid_iterator());
        }
        Ok(GetRecords {
            iterator,
            limit: request.limit.unwrap_or(RECORDS_MAX),
            dry_run: request.dry_run.unwrap_or(false),
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.iterator.stream.arn())
    }
}

impl GetRecordsOutput {
    /// The records, where to continue, and how much older than the newest record that is.
    pub fn new(records: Vec<Record>, next: &ShardIterator, millis_behind_latest: u64) -> Self {
        GetRecordsOutput {
            records,
            next_shard_iterator: Some(next.encode()),
            millis_behind_latest: Some(millis_behind_latest),
            child_shards: None,
        }
    }

    /// The end of a closed shard, with its children. It has no records, because a reader may drop
    /// those of a reply without an iterator.
    pub fn end(children: Vec<ChildShard>) -> Self {
        GetRecordsOutput {
            records: Vec::new(),
            next_shard_iterator: None,
            millis_behind_latest: Some(0),
            child_shards: Some(children).filter(|children| !children.is_empty()),
        }
    }
}

/// The consumer and the shard to subscribe to.
#[derive(Debug)]
pub struct SubscribeToShard {
    /// The consumer.
    pub consumer: ConsumerRef,
    /// The shard.
    pub shard: ShardId,
    /// The starting position.
    pub position: StartingPosition,
    /// Whether this is a dry run.
    pub dry_run: bool,
    named: NamedConsumer,
}

impl FromRequest for SubscribeToShard {
    type Request = SubscribeToShardInput;

    fn parse(request: SubscribeToShardInput, caller: &Caller) -> Result<Self, ApiError> {
        let consumer = consumer_id::consumer(&request.consumer_arn)?;
        let (stream, start) = (&consumer.stream, request.starting_position);
        stream.check_region(caller)?;
        let shard = stream.shard(&request.shard_id)?;
        let number = start.sequence_number.as_deref();
        Ok(SubscribeToShard {
            position: StartingPosition::check(
                start.r#type,
                number,
                start.timestamp,
                (stream, shard),
            )?,
            shard,
            dry_run: request.dry_run.unwrap_or(false),
            named: NamedConsumer::new(ConsumerId::Arn(consumer.clone())),
            consumer,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.named.arn())
    }
}

impl SubscribeToShardEvent {
    /// The last event of a closed shard. Clients recognise it by the missing continuation.
    pub fn end(children: Vec<ChildShard>) -> Self {
        SubscribeToShardEvent {
            child_shards: Some(children).filter(|children| !children.is_empty()),
            ..SubscribeToShardEvent::default()
        }
    }
}

/// The partition key of a record in a response, in UTF-8.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordKey(pub Bytes);

impl Serialize for RecordKey {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(str::from_utf8(&self.0).unwrap_or_default())
    }
}

/// The data of a record in a response.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RecordData(pub Bytes);

impl Serialize for RecordData {
    /// Base64 has nothing that JSON escapes. Searching for it would take longer than all other work
    /// for a long record.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if !serializer.is_human_readable() {
            return serializer.serialize_bytes(&self.0);
        }
        let mut json = QUOTED.take();
        json.reserve(STANDARD.encoded_length(self.0.len()) + 2);
        json.push('"');
        STANDARD.encode_append(&self.0, &mut json);
        json.push('"');
        let raw: &RawValue = serde_json::from_str(&json).map_err(S::Error::custom)?;
        let written = raw.serialize(serializer);
        if json.capacity() <= QUOTED_BYTES_MAX {
            json.clear();
            QUOTED.set(json);
        }
        written
    }
}

#[cfg(test)]
mod tests {
    use api_wire::protocol::StreamEvent;
    use api_wire::timestamp::Timestamp;
    use serde_json::json;

    use super::*;
    use crate::example::{input, iterator, record, rejection, stream};
    use crate::hash_range::HashRange;

    #[test]
    fn a_position_is_a_place_in_a_shard() {
        let input: GetShardIterator = input(json!({
            "StreamName": "s",
            "ShardId": "shardId-000000000003",
            "ShardIteratorType": "AT_TIMESTAMP",
            "Timestamp": 1_700_000_000.25,
            "DryRun": true,
        }))
        .unwrap();
        let time = Timestamp::from_millis(1_700_000_000_250).unwrap();
        assert_eq!(
            (input.shard, input.position),
            (ShardId(3), StartingPosition::AtTimestamp(time))
        );
        assert!(input.dry_run);
    }

    /// What kinesalite recorded of AWS, when streams had no ARNs in requests.
    #[test]
    fn get_shard_iterator_keeps_the_bounds_of_the_model() {
        assert_eq!(
            rejection::<GetShardIterator>(json!({ "StreamName": "s" })),
            "ValidationException: 2 validation errors detected: Value null at 'shardId' failed to \
             satisfy constraint: Member must not be null; Value null at 'shardIteratorType' failed \
             to satisfy constraint: Member must not be null"
        );
        let wire = json!({
            "StreamName": "",
            "ShardIteratorType": "",
            "ShardId": "",
            "StartingSequenceNumber": "",
        });
        let message = rejection::<GetShardIterator>(wire);
        assert!(message.starts_with("ValidationException: 6 validation errors"), "{message}");
    }

    #[test]
    fn an_iterator_says_where_to_read() {
        let text = iterator("s").encode();
        let read: GetRecords = input(json!({ "ShardIterator": text })).unwrap();
        assert_eq!((read.iterator, read.limit), (iterator("s"), 10_000));
        let wire = json!({ "ShardIterator": text, "StreamARN": stream("s"), "Limit": 7 });
        assert_eq!(input::<GetRecords>(wire).unwrap().limit, 7);
        let wire = json!({ "ShardIterator": text, "StreamARN": stream("other") });
        let rejected = "InvalidArgumentException: Invalid ShardIterator.";
        assert_eq!(rejection::<GetRecords>(wire), rejected);
        assert_eq!(rejection::<GetRecords>(json!({ "ShardIterator": "x" })), rejected);
    }

    /// What kinesalite recorded of AWS.
    #[test]
    fn get_records_keeps_the_bounds_of_the_model() {
        assert_eq!(
            rejection::<GetRecords>(json!({ "ShardIterator": "", "Limit": 0 })),
            "ValidationException: 2 validation errors detected: Value '0' at 'limit' failed to \
             satisfy constraint: Member must have value greater than or equal to 1; Value '' at \
             'shardIterator' failed to satisfy constraint: Member must have length greater than or \
             equal to 1"
        );
    }

    #[test]
    fn records_are_shown_with_where_to_go_on() {
        let next = iterator("s");
        let output = GetRecordsOutput::new(vec![record()], &next, 5);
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
        let output = GetRecordsOutput::end(vec![child]);
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }

    #[test]
    fn a_subscription_begins_at_a_position() {
        let arn = format!("{}/consumer/c:7", stream("s"));
        let input: SubscribeToShard = input(json!({
            "ConsumerARN": arn,
            "ShardId": "shardId-000000000001",
            "StartingPosition": {
                "Type": "AFTER_SEQUENCE_NUMBER",
                "SequenceNumber": record().sequence_number,
            },
        }))
        .unwrap();
        assert_eq!((input.consumer.name.as_str(), input.shard), ("c", ShardId(1)));
        let after = StartingPosition::AfterSequenceNumber(record().sequence_number);
        assert_eq!(input.position, after);
        assert_eq!(input.named.arn().to_string(), arn);
    }

    #[test]
    fn subscribe_to_shard_keeps_the_bounds_of_the_model() {
        let message = rejection::<SubscribeToShard>(json!({ "StartingPosition": { "Type": "X" } }));
        for text in ["null at 'consumerARN'", "null at 'shardId'", "'X' at 'startingPosition.type'"]
        {
            assert!(message.contains(text), "{message}");
        }
    }

    #[test]
    fn events_have_where_to_go_on() {
        let sequence_number = record().sequence_number;
        let event = StreamEvent::from(SubscribeToShardEvent {
            records: Vec::new(),
            continuation_sequence_number: Some(sequence_number),
            millis_behind_latest: 0,
            child_shards: None,
        });
        assert_eq!(event.name, "SubscribeToShardEvent");
        let expected = json!({
            "Records": [],
            "ContinuationSequenceNumber": sequence_number,
            "MillisBehindLatest": 0,
        });
        assert_eq!(serde_json::to_value(event.members).unwrap(), expected);
    }

    #[test]
    fn the_last_event_of_a_shard_has_nowhere_to_go_on() {
        let event = SubscribeToShardEvent::end(Vec::new());
        let expected = json!({ "Records": [], "MillisBehindLatest": 0 });
        assert_eq!(serde_json::to_value(event).unwrap(), expected);
    }
}
