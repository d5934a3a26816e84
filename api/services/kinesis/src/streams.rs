//! Creating, describing, listing and deleting streams.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::page;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use api_wire::validation::FromRequest;

use super::errors;
use super::generated::*;
use super::page::KinesisPage;
use super::shard_id::ShardId;
use super::stream_name::StreamName;
use super::stream_ref::StreamRef;
use super::stream_settings::StreamSettings;
use super::tags::{self, Tags};
use super::target::addressed;

/// How many shards an on-demand stream begins with.
pub const ON_DEMAND_SHARDS: u32 = 4;
/// A page never has more streams or shards, whatever the request asks for.
const PAGE_MAX: u32 = 100;

addressed! {
    DeleteStreamInput => StreamRef::from_members(stream_name, stream_arn);
    DescribeStreamSummaryInput => StreamRef::from_members(stream_name, stream_arn);
}

/// A new stream.
#[derive(Debug)]
pub struct CreateStream {
    /// The stream.
    pub stream: StreamRef,
    /// How many shards it begins with.
    pub shards: u32,
    /// Its settings.
    pub settings: StreamSettings,
    /// Its tags.
    pub tags: Tags,
}

impl FromRequest for CreateStream {
    type Request = CreateStreamInput;

    fn parse(request: CreateStreamInput, caller: &Caller) -> Result<Self, ApiError> {
        let default = StreamSettings::default();
        let implied = match request.shard_count {
            Some(_) => StreamMode::Provisioned,
            None => StreamMode::OnDemand,
        };
        let (size, strategy) =
            (request.max_record_size_in_ki_b, request.record_distribution_strategy);
        let settings = StreamSettings {
            mode: request.stream_mode_details.map_or(implied, |details| details.stream_mode),
            max_record_size_kib: size.unwrap_or(default.max_record_size_kib),
            warm_throughput_mibps: request.warm_throughput_mi_bps,
            record_distribution_strategy: strategy.unwrap_or(default.record_distribution_strategy),
            ..default
        };
        let stream = StreamRef::given(Some(&request.stream_name), None, caller)?;
        let shards = check_mode(&settings, request.shard_count)?;
        tags::check_initial(request.tags.as_ref())?;
        Ok(CreateStream { stream, shards, settings, tags: request.tags.unwrap_or_default() })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// The number of shards, if the mode allows all that is asked for.
fn check_mode(settings: &StreamSettings, shards: Option<u32>) -> Result<u32, ApiError> {
    let is_auto = settings.record_distribution_strategy == RecordDistributionStrategy::Auto;
    match settings.mode {
        StreamMode::OnDemand if shards.is_some() => {
            Err(errors::not_in_mode("ShardCount", settings.mode))
        }
        StreamMode::OnDemand => Ok(ON_DEMAND_SHARDS),
        mode if settings.warm_throughput_mibps.is_some() => {
            Err(errors::not_in_mode("WarmThroughputMiBps", mode))
        }
        mode if is_auto => Err(errors::not_in_mode("RecordDistributionStrategy AUTO", mode)),
        StreamMode::Provisioned => shards.ok_or_else(errors::shard_count_missing),
    }
}

/// A stream as it is now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamState {
    /// The stream.
    pub stream: StreamRef,
    /// Its lifecycle status.
    pub status: StreamStatus,
    /// The creation time.
    pub created: Timestamp,
    /// Its settings.
    pub settings: StreamSettings,
}

/// The stream and the page of shards to describe.
#[derive(Debug)]
pub struct DescribeStream {
    /// The stream.
    pub stream: StreamRef,
    /// The page starts after this shard.
    pub after: Option<ShardId>,
    limit: u32,
}

impl FromRequest for DescribeStream {
    type Request = DescribeStreamInput;

    fn parse(request: DescribeStreamInput, caller: &Caller) -> Result<Self, ApiError> {
        let stream = StreamRef::from_members(&request.stream_name, &request.stream_arn, caller)?;
        Ok(DescribeStream {
            after: request.exclusive_start_shard_id.map(|id| stream.shard(&id)).transpose()?,
            limit: request.limit.unwrap_or(PAGE_MAX).min(PAGE_MAX),
            stream,
        })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

impl DescribeStreamOutput {
    /// The stream and a page of its shards, which are sorted and all after
    /// [`DescribeStream::after`].
    pub fn new(
        input: &DescribeStream,
        state: StreamState,
        shards: impl Iterator<Item = Shard>,
    ) -> Self {
        let (shards, has_more_shards) = page::take(shards, input.limit as usize);
        let settings = state.settings;
        let stream_description = StreamDescription {
            stream_name: state.stream.name.clone(),
            stream_arn: state.stream,
            stream_status: state.status,
            stream_mode_details: details(settings.mode),
            shards,
            has_more_shards,
            retention_period_hours: settings.retention_hours.into(),
            stream_creation_timestamp: state.created,
            enhanced_monitoring: monitoring(&settings),
            encryption_type: Some(settings.encryption_type),
            key_id: settings.key_id,
        };
        DescribeStreamOutput { stream_description }
    }
}

impl DescribeStreamSummaryOutput {
    /// A stream, and how many open shards and consumers it has.
    pub fn new(state: StreamState, open_shards: usize, consumers: usize) -> Self {
        let settings = state.settings;
        let stream_description_summary = StreamDescriptionSummary {
            stream_name: state.stream.name.clone(),
            stream_arn: state.stream,
            stream_status: state.status,
            stream_mode_details: details(settings.mode),
            retention_period_hours: settings.retention_hours.into(),
            stream_creation_timestamp: state.created,
            enhanced_monitoring: monitoring(&settings),
            encryption_type: Some(settings.encryption_type),
            key_id: settings.key_id,
            open_shard_count: open_shards as u32,
            consumer_count: Some(consumers as u32),
            warm_throughput: settings.warm_throughput_mibps.map(WarmThroughputObject::reached),
            max_record_size_in_ki_b: Some(settings.max_record_size_kib),
            record_distribution_strategy: Some(settings.record_distribution_strategy),
        };
        DescribeStreamSummaryOutput { stream_description_summary }
    }
}

fn details(stream_mode: StreamMode) -> Option<StreamModeDetails> {
    Some(StreamModeDetails { stream_mode })
}

/// AWS shows a list of one.
fn monitoring(settings: &StreamSettings) -> Vec<EnhancedMetrics> {
    let shard_level_metrics = Some(settings.shard_level_metrics.clone());
    vec![EnhancedMetrics { shard_level_metrics }]
}

/// The page of the caller's streams to list.
#[derive(Debug)]
pub struct ListStreams {
    /// The page, by name.
    pub page: KinesisPage<StreamName>,
}

impl FromRequest for ListStreams {
    type Request = ListStreamsInput;

    fn parse(request: ListStreamsInput, caller: &Caller) -> Result<Self, ApiError> {
        let list = ["ListStreams", caller.region.as_str(), caller.account.as_str()];
        let length = request.limit.unwrap_or(PAGE_MAX).min(PAGE_MAX);
        let page =
            KinesisPage::check(request.next_token.as_deref(), &list, length, StreamName::parse)?;
        let start = request.exclusive_start_stream_name.as_deref();
        Ok(ListStreams { page: page.or_after(start.and_then(StreamName::parse)) })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

impl ListStreamsOutput {
    /// Fills the page from the caller's streams, which are sorted by name and all after
    /// [`KinesisPage::after`].
    ///
    /// # Errors
    /// `ExpiredNextTokenException`.
    pub fn new(
        page: &KinesisPage<StreamName>,
        streams: impl Iterator<Item = StreamSummary>,
        now_ms: u64,
    ) -> Result<Self, ApiError> {
        let name = |stream: &StreamSummary| stream.stream_name.clone();
        let (streams, next_token) = page.fill(streams, name, now_ms)?;
        Ok(ListStreamsOutput {
            stream_names: streams.iter().map(name).collect(),
            has_more_streams: next_token.is_some(),
            next_token,
            stream_summaries: Some(streams),
        })
    }
}

impl StreamSummary {
    /// A stream as lists show it.
    pub fn new(
        stream: StreamRef,
        status: StreamStatus,
        mode: StreamMode,
        created: Timestamp,
    ) -> Self {
        StreamSummary {
            stream_name: stream.name.clone(),
            stream_arn: stream,
            stream_status: status,
            stream_mode_details: details(mode),
            stream_creation_timestamp: Some(created),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::example::{input, rejection, shard, state, stream};

    #[test]
    fn the_mode_follows_from_the_number_of_shards() {
        let created = |wire| input::<CreateStream>(wire).unwrap();
        let named = created(json!({ "StreamName": "s" }));
        assert_eq!(named.stream, stream("s"));
        assert_eq!((named.shards, named.settings.mode), (4, StreamMode::OnDemand));
        let counted = created(json!({ "StreamName": "s", "ShardCount": 7, "Tags": { "a": "b" } }));
        assert_eq!((counted.shards, counted.settings.mode), (7, StreamMode::Provisioned));
        assert_eq!(counted.tags["a"], "b");
    }

    #[test]
    fn each_mode_has_settings_of_its_own() {
        let on_demand = json!({ "StreamMode": "ON_DEMAND" });
        let all = json!({
            "StreamName": "s",
            "StreamModeDetails": on_demand,
            "WarmThroughputMiBps": 100,
            "MaxRecordSizeInKiB": 10_240,
            "RecordDistributionStrategy": "AUTO",
        });
        let settings = input::<CreateStream>(all).unwrap().settings;
        assert_eq!(settings.attributes().len(), 4, "{settings:?}");
        for wire in [
            json!({ "StreamName": "s", "StreamModeDetails": on_demand, "ShardCount": 1 }),
            json!({ "StreamName": "s", "StreamModeDetails": { "StreamMode": "PROVISIONED" } }),
            json!({ "StreamName": "s", "ShardCount": 1, "WarmThroughputMiBps": 1 }),
            json!({ "StreamName": "s", "ShardCount": 1, "RecordDistributionStrategy": "AUTO" }),
        ] {
            let error = input::<CreateStream>(wire).unwrap_err();
            assert!(error.is(&errors::INVALID_ARGUMENT), "{error}");
        }
    }

    #[test]
    fn create_stream_keeps_the_bounds_of_the_model() {
        let wire = json!({
            "ShardCount": 0,
            "StreamModeDetails": { "StreamMode": "x" },
            "MaxRecordSizeInKiB": 1023,
        });
        let message = rejection::<CreateStream>(wire);
        assert!(message.starts_with("ValidationException: 4 validation errors"), "{message}");
        for text in [
            "'1023' at 'maxRecordSizeInKiB'",
            "'0' at 'shardCount'",
            "'x' at 'streamModeDetails.streamMode'",
            "null at 'streamName'",
        ] {
            assert!(message.contains(text), "{text}: {message}");
        }
    }

    #[test]
    fn a_page_has_up_to_100_shards() {
        let of = |limit: u32| {
            let wire = json!({ "StreamName": "s", "Limit": limit, "ExclusiveStartShardId": "x-0" });
            let input: DescribeStream = input(wire).unwrap();
            assert_eq!(input.after, Some(ShardId(0)));
            DescribeStreamOutput::new(&input, state("s"), (1..=150).map(shard)).stream_description
        };
        assert_eq!((of(10_000).shards.len(), of(10_000).has_more_shards), (100, true));
        assert_eq!(of(1).shards, [shard(1)]);
    }

    #[test]
    fn a_stream_is_described_as_the_model_has_it() {
        let input: DescribeStream = input(json!({ "StreamName": "s" })).unwrap();
        let output = DescribeStreamOutput::new(&input, state("s"), [shard(1)].into_iter());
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
    fn describe_stream_keeps_the_bounds_of_the_model() {
        let wire = json!({ "StreamName": "", "Limit": 0, "ExclusiveStartShardId": "" });
        let message = rejection::<DescribeStream>(wire);
        assert!(message.starts_with("ValidationException: 5 validation errors"), "{message}");
        let wire = json!({ "StreamName": "s", "ExclusiveStartShardId": "nope" });
        assert_eq!(
            rejection::<DescribeStream>(wire),
            "ResourceNotFoundException: Could not find shard nope in stream s under account \
             000000000000."
        );
    }

    #[test]
    fn a_stream_is_summed_up_as_the_model_has_it() {
        let mut state = state("s");
        state.settings.warm_throughput_mibps = Some(100);
        let expected = json!({ "StreamDescriptionSummary": {
            "StreamName": "s",
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
            "StreamStatus": "ACTIVE",
            "StreamModeDetails": { "StreamMode": "PROVISIONED" },
            "RetentionPeriodHours": 24,
            "StreamCreationTimestamp": 1_700_000_000.25,
            "EnhancedMonitoring": [{ "ShardLevelMetrics": [] }],
            "EncryptionType": "NONE",
            "OpenShardCount": 4,
            "ConsumerCount": 2,
            "WarmThroughput": { "TargetMiBps": 100, "CurrentMiBps": 100 },
            "MaxRecordSizeInKiB": 1024,
            "RecordDistributionStrategy": "USER_PARTITION_KEY",
        } });
        assert_eq!(
            serde_json::to_value(DescribeStreamSummaryOutput::new(state, 4, 2)).unwrap(),
            expected
        );
    }

    fn page(wire: Value) -> Value {
        let input: ListStreams = input(wire).unwrap();
        let after = input.page.after().map(StreamName::to_string).unwrap_or_default();
        let names = ["a", "b", "c"].into_iter().filter(|name| **name > *after);
        let streams = names.map(|name| {
            let state = state(name);
            StreamSummary::new(state.stream, state.status, state.settings.mode, state.created)
        });
        serde_json::to_value(ListStreamsOutput::new(&input.page, streams, 0).unwrap()).unwrap()
    }

    #[test]
    fn names_and_summaries_come_in_pages() {
        let first = page(json!({ "Limit": 2 }));
        assert_eq!(
            (&first["StreamNames"], &first["HasMoreStreams"]),
            (&json!(["a", "b"]), &json!(true))
        );
        let expected = json!({
            "StreamName": "a",
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/a",
            "StreamStatus": "ACTIVE",
            "StreamModeDetails": { "StreamMode": "PROVISIONED" },
            "StreamCreationTimestamp": 1_700_000_000.25,
        });
        assert_eq!(first["StreamSummaries"][0], expected);
        let second = page(json!({ "NextToken": first["NextToken"] }));
        let same = page(json!({ "ExclusiveStartStreamName": "b" }));
        assert_eq!(second, same);
        assert_eq!(
            (&second["StreamNames"], &second["HasMoreStreams"]),
            (&json!(["c"]), &json!(false))
        );
    }
}
