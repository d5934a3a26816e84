//! `DescribeStream`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::page;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use serde::{Deserialize, Serialize};

use super::rules::NAME;
use super::shape::{EnhancedMonitoring, Shard, StreamModeDetails, StreamState, StreamStatus};
use super::shard_id::ShardId;
use super::stream_name::StreamName;
use super::stream_ref::StreamRef;
use super::stream_settings::EncryptionType;
use super::violations::Violations;
use super::wire;

/// A page never has more shards, whatever is asked for.
const SHARDS_MAX: u32 = 100;
const LIMIT: (u32, u32) = (1, 10_000);

/// Which shards to show of which stream.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// Only shards with greater numbers are of interest.
    pub after: Option<ShardId>,
    limit: u32,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    limit: Option<Integer>,
    exclusive_start_shard_id: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let after = wire.exclusive_start_shard_id.as_deref();
        model.text("exclusiveStartShardId", after, &NAME);
        let limit = model.number("limit", wire.limit, LIMIT);
        let (name, arn) = (wire.stream_name.as_deref(), wire.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        Ok(Input {
            after: after.map(|shard| wire::shard(shard, &stream)).transpose()?,
            limit: limit.unwrap_or(SHARDS_MAX).min(SHARDS_MAX),
            stream,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// A stream and a page of its shards.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    stream_description: Description,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Description {
    stream_name: StreamName,
    #[serde(rename = "StreamARN")]
    stream_arn: StreamRef,
    stream_status: StreamStatus,
    stream_mode_details: StreamModeDetails,
    shards: Vec<Shard>,
    has_more_shards: bool,
    retention_period_hours: u32,
    stream_creation_timestamp: Timestamp,
    enhanced_monitoring: [EnhancedMonitoring; 1],
    encryption_type: EncryptionType,
    #[serde(skip_serializing_if = "Option::is_none")]
    key_id: Option<String>,
}

impl Output {
    /// The stream, and as many of its shards as are asked for. They are in ascending order and all
    /// behind [`Input::after`].
    pub fn new(input: &Input, state: StreamState, shards: impl Iterator<Item = Shard>) -> Output {
        let (shards, has_more_shards) = page::take(shards, input.limit as usize);
        let settings = state.settings;
        Output {
            stream_description: Description {
                stream_name: state.stream.name.clone(),
                stream_arn: state.stream,
                stream_status: state.status,
                stream_mode_details: settings.mode.into(),
                shards,
                has_more_shards,
                retention_period_hours: settings.retention_hours,
                stream_creation_timestamp: state.created,
                enhanced_monitoring: EnhancedMonitoring::list(settings.shard_level_metrics),
                encryption_type: settings.encryption_type,
                key_id: settings.key_id,
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal, shard, state};

    #[test]
    fn a_page_has_up_to_100_shards() {
        let of = |limit: u32| {
            let wire = json!({ "StreamName": "s", "Limit": limit, "ExclusiveStartShardId": "x-0" });
            let input: Input = input(wire).unwrap();
            assert_eq!(input.after, Some(ShardId(0)));
            Output::new(&input, state("s"), (1..=150).map(shard)).stream_description
        };
        assert_eq!((of(10_000).shards.len(), of(10_000).has_more_shards), (100, true));
        assert_eq!(of(1).shards, [shard(1)]);
    }

    #[test]
    fn a_stream_is_described_as_the_model_has_it() {
        let input: Input = input(json!({ "StreamName": "s" })).unwrap();
        let output = Output::new(&input, state("s"), [shard(1)].into_iter());
        let expected = json!({ "StreamDescription": {
            "StreamName": "s",
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
            "StreamStatus": "ACTIVE",
            "StreamModeDetails": { "StreamMode": "PROVISIONED" },
            "Shards": [{
                "ShardId": "shardId-000000000001",
                "HashKeyRange": {
                    "StartingHashKey": "0",
                    "EndingHashKey": "340282366920938463463374607431768211455",
                },
                "SequenceNumberRange": {
                    "StartingSequenceNumber": shard(1).sequence_number_range.starting_sequence_number,
                },
            }],
            "HasMoreShards": false,
            "RetentionPeriodHours": 24,
            "StreamCreationTimestamp": 1_700_000_000.25,
            "EnhancedMonitoring": [{ "ShardLevelMetrics": [] }],
            "EncryptionType": "NONE",
        } });
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }

    #[test]
    fn members_keep_the_bounds_of_the_model() {
        let wire = json!({ "StreamName": "", "Limit": 0, "ExclusiveStartShardId": "" });
        let message = refusal::<Input>(wire);
        assert!(
            message.starts_with("ValidationException: 5 validation errors"),
            "{message}"
        );
        let wire = json!({ "StreamName": "s", "ExclusiveStartShardId": "nope" });
        assert_eq!(
            refusal::<Input>(wire),
            "ResourceNotFoundException: Could not find shard nope in stream s under account \
             000000000000."
        );
    }
}
