//! `SubscribeToShard`: a reply that goes on with events.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol::{self, Event};
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::consumer_id::{self, ConsumerId, NamedConsumer};
use super::consumer_ref::ConsumerRef;
use super::rules::{CONSUMER_ARN, NAME, SEQUENCE_NUMBER};
use super::sequence_number::SequenceNumber;
use super::shape::{ChildShard, Record};
use super::shard_id::ShardId;
use super::starting_position::{PositionWire, StartingPosition};
use super::violations::Violations;
use super::wire;

/// Who wants the records of which shard.
#[derive(Debug)]
pub struct Input {
    /// The consumer.
    pub consumer: ConsumerRef,
    /// The shard.
    pub shard: ShardId,
    /// Where to begin.
    pub position: StartingPosition,
    /// Whether nothing is to be done.
    pub dry_run: bool,
    named: NamedConsumer,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    #[serde(rename = "ConsumerARN")]
    consumer_arn: Option<String>,
    shard_id: Option<String>,
    starting_position: Option<PositionWire>,
    dry_run: Option<bool>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let arn = model.needed_text("consumerARN", wire.consumer_arn, &CONSUMER_ARN);
        let shard = model.needed_text("shardId", wire.shard_id, &NAME);
        let position = model.needed("startingPosition", wire.starting_position);
        let number = position.sequence_number.as_deref();
        model.text("startingPosition.sequenceNumber", number, &SEQUENCE_NUMBER);
        let kind = model.needed_choice("startingPosition.type", position.r#type.as_deref());
        model.refuse()?;
        let consumer = consumer_id::consumer(&arn)?;
        let stream = &consumer.stream;
        stream.check_region(caller)?;
        let shard = wire::shard(&shard, stream)?;
        let place = (stream, shard);
        Ok(Input {
            position: StartingPosition::check(kind, number, position.timestamp, place)?,
            shard,
            dry_run: wire.dry_run.unwrap_or(false),
            named: NamedConsumer::new(ConsumerId::Arn(consumer.clone())),
            consumer,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.named.arn())
    }
}

/// What the reply begins with. All else are events.
#[derive(Clone, Copy, Debug, Default, Serialize)]
pub struct Output {}

/// Records in their order, or news that there are none.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct SubscribeToShardEvent {
    /// The records.
    pub records: Vec<Record>,
    /// Where another subscription goes on: behind this one. Clients take its absence for the end of
    /// the shard.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub continuation_sequence_number: Option<SequenceNumber>,
    /// How much older than the newest record the last one is.
    pub millis_behind_latest: u64,
    /// At the end of a closed shard: those that take its place.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub child_shards: Vec<ChildShard>,
}

impl From<SubscribeToShardEvent> for Event<SubscribeToShardEvent> {
    fn from(members: SubscribeToShardEvent) -> Event<SubscribeToShardEvent> {
        Event {
            name: "SubscribeToShardEvent",
            members,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, record, refusal, stream};

    #[test]
    fn a_subscription_begins_at_a_position() {
        let arn = format!("{}/consumer/c:7", stream("s"));
        let input: Input = input(json!({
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
    fn members_keep_the_bounds_of_the_model() {
        let message = refusal::<Input>(json!({ "StartingPosition": { "Type": "X" } }));
        for text in [
            "null at 'consumerARN'",
            "null at 'shardId'",
            "'X' at 'startingPosition.type'",
        ] {
            assert!(message.contains(text), "{message}");
        }
    }

    #[test]
    fn events_have_where_to_go_on() {
        let sequence_number = record().sequence_number;
        let event = Event::from(SubscribeToShardEvent {
            records: Vec::new(),
            continuation_sequence_number: Some(sequence_number),
            millis_behind_latest: 0,
            child_shards: Vec::new(),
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
        let event = SubscribeToShardEvent {
            records: Vec::new(),
            continuation_sequence_number: None,
            millis_behind_latest: 0,
            child_shards: Vec::new(),
        };
        let expected = json!({ "Records": [], "MillisBehindLatest": 0 });
        assert_eq!(serde_json::to_value(event).unwrap(), expected);
    }
}
