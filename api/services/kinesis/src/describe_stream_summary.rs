//! `DescribeStreamSummary`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use serde::Serialize;

use super::shape::{EnhancedMonitoring, StreamModeDetails, StreamState, StreamStatus};
use super::stream_name::StreamName;
use super::stream_ref::StreamRef;
use super::stream_settings::{EncryptionType, RecordDistributionStrategy};
use super::update_stream_warm_throughput::WarmThroughput;
use super::wire::OnlyStream;

/// The stream to describe.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
}

impl protocol::Input for Input {
    type Wire = OnlyStream;

    fn check(wire: OnlyStream, caller: &Caller) -> Result<Input, ApiError> {
        let stream = wire.stream(caller)?;
        Ok(Input { stream })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.stream.arn())
    }
}

/// A stream without its shards.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    stream_description_summary: Summary,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Summary {
    stream_name: StreamName,
    #[serde(rename = "StreamARN")]
    stream_arn: StreamRef,
    stream_status: StreamStatus,
    stream_mode_details: StreamModeDetails,
    retention_period_hours: u32,
    stream_creation_timestamp: Timestamp,
    enhanced_monitoring: [EnhancedMonitoring; 1],
    encryption_type: EncryptionType,
    #[serde(skip_serializing_if = "Option::is_none")]
    key_id: Option<String>,
    open_shard_count: usize,
    consumer_count: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    warm_throughput: Option<WarmThroughput>,
    #[serde(rename = "MaxRecordSizeInKiB")]
    max_record_size: u32,
    record_distribution_strategy: RecordDistributionStrategy,
}

impl Output {
    /// A stream, and how many open shards and consumers it has.
    pub fn new(state: StreamState, open_shards: usize, consumers: usize) -> Output {
        let settings = state.settings;
        Output {
            stream_description_summary: Summary {
                stream_name: state.stream.name.clone(),
                stream_arn: state.stream,
                stream_status: state.status,
                stream_mode_details: settings.mode.into(),
                retention_period_hours: settings.retention_hours,
                stream_creation_timestamp: state.created,
                enhanced_monitoring: EnhancedMonitoring::list(settings.shard_level_metrics),
                encryption_type: settings.encryption_type,
                key_id: settings.key_id,
                open_shard_count: open_shards,
                consumer_count: consumers,
                warm_throughput: settings.warm_throughput_mibps.map(WarmThroughput::reached),
                max_record_size: settings.max_record_size_kib,
                record_distribution_strategy: settings.record_distribution_strategy,
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::state;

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
        assert_eq!(serde_json::to_value(Output::new(state, 4, 2)).unwrap(), expected);
    }
}
