//! Requests that change a setting of a stream: retention, encryption, mode, size and monitoring.

use std::collections::BTreeSet;

use api_wire::error::ApiError;
use api_wire::validation::Enumeration;

use super::errors;
use super::generated::*;
use super::stream_ref::StreamRef;
use super::target::{OnStream, addressed};

const HOURS_MIN: u32 = 24;
/// 365 days.
const HOURS_MAX: u32 = 8760;

addressed! {
    DecreaseStreamRetentionPeriodInput => StreamRef::from_members(stream_name, stream_arn),
        |request| retention(request.retention_period_hours).map(drop);
    IncreaseStreamRetentionPeriodInput => StreamRef::from_members(stream_name, stream_arn),
        |request| retention(request.retention_period_hours).map(drop);
    StartStreamEncryptionInput => StreamRef::from_members(stream_name, stream_arn),
        |request| check_encryption(request.encryption_type);
    StopStreamEncryptionInput => StreamRef::from_members(stream_name, stream_arn),
        |request| check_encryption(request.encryption_type);
    DisableEnhancedMonitoringInput => StreamRef::from_members(stream_name, stream_arn);
    EnableEnhancedMonitoringInput => StreamRef::from_members(stream_name, stream_arn);
    UpdateMaxRecordSizeInput => StreamRef::from_arn(stream_arn);
    UpdateStreamModeInput => StreamRef::from_arn(stream_arn), check_warm_throughput;
    UpdateStreamRecordDistributionStrategyInput => StreamRef::from_arn(stream_arn);
    UpdateStreamWarmThroughputInput => StreamRef::from_members(stream_name, stream_arn);
}

/// The model has no bounds for the retention period.
fn retention(hours: i64) -> Result<u32, ApiError> {
    match u32::try_from(hours) {
        Ok(hours @ HOURS_MIN..=HOURS_MAX) => Ok(hours),
        _ if hours < HOURS_MIN.into() => Err(errors::retention_too_short(hours, HOURS_MIN)),
        _ => Err(errors::retention_too_long(hours, HOURS_MAX)),
    }
}

impl OnStream<IncreaseStreamRetentionPeriodInput> {
    /// The new retention of a stream that now retains `existing` hours.
    ///
    /// # Errors
    /// `InvalidArgumentException` if it is shorter.
    pub fn new_hours(&self, existing: u32) -> Result<u32, ApiError> {
        match retention(self.request.retention_period_hours)? {
            hours if hours >= existing => Ok(hours),
            hours => Err(errors::retention_not_increased(&self.stream, hours, existing)),
        }
    }
}

impl OnStream<DecreaseStreamRetentionPeriodInput> {
    /// The new retention of a stream that now retains `existing` hours.
    ///
    /// # Errors
    /// `InvalidArgumentException` if it is longer.
    pub fn new_hours(&self, existing: u32) -> Result<u32, ApiError> {
        match retention(self.request.retention_period_hours)? {
            hours if hours <= existing => Ok(hours),
            hours => Err(errors::retention_not_decreased(&self.stream, hours, existing)),
        }
    }
}

fn check_encryption(kind: EncryptionType) -> Result<(), ApiError> {
    match kind {
        EncryptionType::Kms => Ok(()),
        EncryptionType::None => Err(errors::no_encryption_type()),
    }
}

fn check_warm_throughput(request: &UpdateStreamModeInput) -> Result<(), ApiError> {
    match (request.stream_mode_details.stream_mode, request.warm_throughput_mi_bps) {
        (mode @ StreamMode::Provisioned, Some(_)) => {
            Err(errors::not_in_mode("WarmThroughputMiBps", mode))
        }
        _ => Ok(()),
    }
}

impl UpdateStreamModeInput {
    /// Checks the new mode against the stream's strategy.
    ///
    /// # Errors
    /// If the stream is to be provisioned, and ignores partition keys.
    pub fn check_existing(&self, strategy: RecordDistributionStrategy) -> Result<(), ApiError> {
        match (self.stream_mode_details.stream_mode, strategy) {
            (mode @ StreamMode::Provisioned, RecordDistributionStrategy::Auto) => {
                Err(errors::not_in_mode("RecordDistributionStrategy AUTO", mode))
            }
            _ => Ok(()),
        }
    }
}

impl WarmThroughputObject {
    /// Streams here are ready for any traffic at once.
    pub(super) fn reached(mibps: u32) -> Self {
        WarmThroughputObject { target_mi_bps: Some(mibps), current_mi_bps: Some(mibps) }
    }
}

impl From<OnStream<UpdateStreamWarmThroughputInput>> for UpdateStreamWarmThroughputOutput {
    fn from(OnStream { stream, request }: OnStream<UpdateStreamWarmThroughputInput>) -> Self {
        UpdateStreamWarmThroughputOutput {
            stream_name: Some(stream.name.clone()),
            stream_arn: Some(stream),
            warm_throughput: Some(WarmThroughputObject::reached(request.warm_throughput_mi_bps)),
        }
    }
}

impl ShardLevelMetric {
    /// The metrics that a request names. The result never holds `ALL`, which stands for the others.
    pub fn expand(named: &[ShardLevelMetric]) -> BTreeSet<ShardLevelMetric> {
        let metrics = if named.contains(&Self::All) { Self::ALL } else { named };
        metrics.iter().copied().filter(|metric| *metric != Self::All).collect()
    }
}

impl EnableEnhancedMonitoringInput {
    /// The new metrics of a stream that has `current` now.
    pub fn desired(&self, current: &BTreeSet<ShardLevelMetric>) -> BTreeSet<ShardLevelMetric> {
        current | &ShardLevelMetric::expand(&self.shard_level_metrics)
    }
}

impl DisableEnhancedMonitoringInput {
    /// The new metrics of a stream that has `current` now.
    pub fn desired(&self, current: &BTreeSet<ShardLevelMetric>) -> BTreeSet<ShardLevelMetric> {
        current - &ShardLevelMetric::expand(&self.shard_level_metrics)
    }
}

impl EnhancedMonitoringOutput {
    /// The metrics before and after the change.
    pub fn new(
        stream: StreamRef,
        current: BTreeSet<ShardLevelMetric>,
        desired: BTreeSet<ShardLevelMetric>,
    ) -> Self {
        EnhancedMonitoringOutput {
            stream_name: Some(stream.name.clone()),
            current_shard_level_metrics: Some(current),
            desired_shard_level_metrics: Some(desired),
            stream_arn: Some(stream),
        }
    }
}

#[cfg(test)]
mod tests {
    use api_wire::timestamp::Timestamp;
    use serde_json::{Value, json};

    use super::*;
    use crate::example::{input, rejection, stream};

    #[test]
    fn records_are_kept_from_a_day_to_a_year() {
        let of = |hours: i64| {
            rejection::<OnStream<IncreaseStreamRetentionPeriodInput>>(
                json!({ "StreamName": "s", "RetentionPeriodHours": hours }),
            )
        };
        assert_eq!((of(24), of(8760)), (String::new(), String::new()));
        for (hours, direction, bound, side) in [
            (23, "Minimum", 24, "short"),
            (-1, "Minimum", 24, "short"),
            (8761, "Maximum", 8760, "long"),
        ] {
            assert_eq!(
                of(hours),
                format!(
                    "InvalidArgumentException: {direction} allowed retention period is {bound} hours. \
                     Requested retention period ({hours} hours) is too {side}."
                )
            );
        }
        let message =
            rejection::<OnStream<IncreaseStreamRetentionPeriodInput>>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'retentionPeriodHours'"), "{message}");
    }

    #[test]
    fn the_period_gets_longer() {
        let wire = json!({ "StreamName": "s", "RetentionPeriodHours": 48 });
        let input: OnStream<IncreaseStreamRetentionPeriodInput> = input(wire).unwrap();
        assert_eq!(input.new_hours(48), Ok(48));
        let (valid_hours, invalid_hours) = (24, 72);
        assert_eq!(input.new_hours(valid_hours), Ok(48));
        assert_eq!(
            input.new_hours(invalid_hours).unwrap_err().to_string(),
            format!(
                "InvalidArgumentException: Requested retention period (48 hours) for stream s can \
                 not be shorter than existing retention period ({invalid_hours} hours). Use \
                 DecreaseRetentionPeriod API."
            )
        );
    }

    #[test]
    fn the_period_gets_shorter() {
        let wire = json!({ "StreamName": "s", "RetentionPeriodHours": 48 });
        let input: OnStream<DecreaseStreamRetentionPeriodInput> = input(wire).unwrap();
        assert_eq!(input.new_hours(48), Ok(48));
        let (valid_hours, invalid_hours) = (72, 24);
        assert_eq!(input.new_hours(valid_hours), Ok(48));
        assert_eq!(
            input.new_hours(invalid_hours).unwrap_err().to_string(),
            format!(
                "InvalidArgumentException: Requested retention period (48 hours) for stream s can \
                 not be longer than existing retention period ({invalid_hours} hours). Use \
                 IncreaseRetentionPeriod API."
            )
        );
    }

    #[test]
    fn a_key_encrypts_a_stream() {
        let key = "alias/aws/kinesis";
        let wire = json!({ "StreamName": "s", "EncryptionType": "KMS", "KeyId": key });
        assert_eq!(
            input::<OnStream<StartStreamEncryptionInput>>(wire).unwrap().request.key_id,
            key
        );
        let wire = json!({ "StreamName": "s", "EncryptionType": "NONE", "KeyId": key });
        assert_eq!(
            rejection::<OnStream<StartStreamEncryptionInput>>(wire),
            errors::no_encryption_type().to_string()
        );
        let message = rejection::<OnStream<StartStreamEncryptionInput>>(
            json!({ "StreamName": "s", "EncryptionType": "X" }),
        );
        for text in ["enum value set: [NONE, KMS]", "null at 'keyId'"] {
            assert!(message.contains(text), "{message}");
        }
    }

    fn of(metrics: Value) -> Value {
        json!({ "StreamName": "s", "ShardLevelMetrics": metrics })
    }

    #[test]
    fn metrics_are_added_and_taken_away() {
        let (one, other) = (ShardLevelMetric::IncomingBytes, ShardLevelMetric::OutgoingBytes);
        let enable: OnStream<EnableEnhancedMonitoringInput> =
            input(of(json!(["IncomingBytes"]))).unwrap();
        assert_eq!(enable.request.desired(&[other].into()), [one, other].into());
        let disable: OnStream<DisableEnhancedMonitoringInput> = input(of(json!(["ALL"]))).unwrap();
        assert_eq!(disable.request.desired(&[one, other].into()), BTreeSet::new());
        let output = EnhancedMonitoringOutput::new(stream("s"), [one].into(), BTreeSet::new());
        let expected = json!({
            "StreamName": "s",
            "CurrentShardLevelMetrics": ["IncomingBytes"],
            "DesiredShardLevelMetrics": [],
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
        });
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }

    #[test]
    fn other_metrics_are_rejected() {
        for (metrics, text) in [
            (Value::Null, "null at 'shardLevelMetrics'"),
            (json!([]), "'[]' at 'shardLevelMetrics'"),
            (json!(["X"]), "ReadProvisionedThroughputExceeded, ALL]]"),
        ] {
            let message = rejection::<OnStream<EnableEnhancedMonitoringInput>>(of(metrics));
            assert!(message.starts_with("ValidationException: 1 validation error"), "{message}");
            assert!(message.contains(text), "{message}");
        }
    }

    #[test]
    fn records_have_from_one_to_ten_mebibytes() {
        let of = |size: u32| json!({ "StreamARN": stream("s"), "MaxRecordSizeInKiB": size });
        assert_eq!(
            input::<OnStream<UpdateMaxRecordSizeInput>>(of(10_240))
                .unwrap()
                .request
                .max_record_size_in_ki_b,
            10_240
        );
        for (size, bound) in [(1023, "greater than or equal to 1024"), (10_241, "less than")] {
            let message = rejection::<OnStream<UpdateMaxRecordSizeInput>>(of(size));
            assert!(message.contains(bound), "{message}");
        }
    }

    #[test]
    fn a_stream_gets_another_mode() {
        let wire = json!({
            "StreamARN": stream("s"),
            "StreamModeDetails": { "StreamMode": "ON_DEMAND" },
            "WarmThroughputMiBps": 7,
        });
        let input: OnStream<UpdateStreamModeInput> = input(wire).unwrap();
        assert_eq!(
            (input.stream, input.request.stream_mode_details.stream_mode),
            (stream("s"), StreamMode::OnDemand)
        );
        assert_eq!(input.request.warm_throughput_mi_bps, Some(7));
        let wire = json!({
            "StreamARN": stream("s"),
            "StreamModeDetails": { "StreamMode": "PROVISIONED" },
            "WarmThroughputMiBps": 7,
        });
        let rejected = errors::not_in_mode("WarmThroughputMiBps", StreamMode::Provisioned);
        assert_eq!(rejection::<OnStream<UpdateStreamModeInput>>(wire), rejected.to_string());
        let message =
            rejection::<OnStream<UpdateStreamModeInput>>(json!({ "StreamModeDetails": {} }));
        for text in ["null at 'streamARN'", "null at 'streamModeDetails.streamMode'"] {
            assert!(message.contains(text), "{message}");
        }
    }

    #[test]
    fn a_strategy_is_one_of_two() {
        let of =
            |name: &str| json!({ "StreamARN": stream("s"), "RecordDistributionStrategy": name });
        let auto: OnStream<UpdateStreamRecordDistributionStrategyInput> =
            input(of("AUTO")).unwrap();
        assert_eq!(auto.request.record_distribution_strategy, RecordDistributionStrategy::Auto);
        let message =
            rejection::<OnStream<UpdateStreamRecordDistributionStrategyInput>>(of("RANDOM"));
        assert!(message.ends_with("enum value set: [AUTO, USER_PARTITION_KEY]"), "{message}");
    }

    #[test]
    fn warm_throughput_is_shown() {
        let wire = json!({ "StreamName": "s", "WarmThroughputMiBps": 0 });
        let output = UpdateStreamWarmThroughputOutput::from(
            input::<OnStream<UpdateStreamWarmThroughputInput>>(wire).unwrap(),
        );
        let expected = json!({
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
            "StreamName": "s",
            "WarmThroughput": { "TargetMiBps": 0, "CurrentMiBps": 0 },
        });
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
        let message =
            rejection::<OnStream<UpdateStreamWarmThroughputInput>>(json!({ "StreamName": "s" }));
        assert!(message.contains("null at 'warmThroughputMiBps'"), "{message}");
    }

    #[test]
    fn an_account_commits_itself_or_does_not() {
        let of = |name: &str| json!({ "MinimumThroughputBillingCommitment": { "Status": name } });
        let enable: UpdateAccountSettingsInput = input(of("ENABLED")).unwrap();
        assert_eq!(enable.minimum_throughput_billing_commitment.status, CommitmentStatus::Enabled);
        let message = rejection::<UpdateAccountSettingsInput>(of("X"));
        assert!(
            message.contains("'X' at 'minimumThroughputBillingCommitment.status'"),
            "{message}"
        );
        let message = rejection::<UpdateAccountSettingsInput>(json!({}));
        assert!(message.contains("null at 'minimumThroughputBillingCommitment'"), "{message}");
        let output = UpdateAccountSettingsOutput {
            minimum_throughput_billing_commitment: Some(Commitment {
                status: CommitmentStatus::Enabled,
                started_at: Timestamp::from_millis(1_500),
                ended_at: None,
            }),
        };
        let status = json!({ "Status": "ENABLED", "StartedAt": 1.5 });
        let expected = json!({ "MinimumThroughputBillingCommitment": status });
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }
}
