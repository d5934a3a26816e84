//! `GetShardIterator`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use serde::{Deserialize, Serialize};

use super::rules::{NAME, SEQUENCE_NUMBER};
use super::shard_id::ShardId;
use super::shard_iterator::ShardIterator;
use super::starting_position::StartingPosition;
use super::stream_ref::StreamRef;
use super::violations::Violations;
use super::wire;

/// Where to begin in which shard.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// The shard.
    pub shard: ShardId,
    /// The place in it.
    pub position: StartingPosition,
    /// Whether nothing is to be done.
    pub dry_run: bool,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    shard_id: Option<String>,
    shard_iterator_type: Option<String>,
    starting_sequence_number: Option<String>,
    timestamp: Option<Timestamp>,
    dry_run: Option<bool>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let shard = model.needed_text("shardId", wire.shard_id, &NAME);
        let kind = wire.shard_iterator_type.as_deref();
        let kind = model.needed_choice("shardIteratorType", kind);
        let number = wire.starting_sequence_number.as_deref();
        model.text("startingSequenceNumber", number, &SEQUENCE_NUMBER);
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        let shard = wire::shard(&shard, &stream)?;
        let place = (&stream, shard);
        Ok(Input {
            position: StartingPosition::check(kind, number, wire.timestamp, place)?,
            shard,
            dry_run: wire.dry_run.unwrap_or(false),
            stream,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// The place, as `GetRecords` takes it.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    shard_iterator: String,
}

impl From<&ShardIterator> for Output {
    fn from(iterator: &ShardIterator) -> Output {
        Output {
            shard_iterator: iterator.encode(),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal};

    #[test]
    fn a_position_is_a_place_in_a_shard() {
        let input: Input = input(json!({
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
    fn members_keep_the_bounds_of_the_model() {
        assert_eq!(
            refusal::<Input>(json!({ "StreamName": "s" })),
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
        let message = refusal::<Input>(wire);
        assert!(
            message.starts_with("ValidationException: 6 validation errors"),
            "{message}"
        );
    }
}
