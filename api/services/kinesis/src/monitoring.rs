//! What operations on enhanced monitoring have in common: a stream, and metrics that are kept for
//! each of its shards.

use std::collections::BTreeSet;

use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::choices::{self, Choice};
use super::stream_name::StreamName;
use super::stream_ref::StreamRef;
use super::stream_settings::ShardLevelMetric;
use super::violations::Violations;
use super::wire;

/// Stands for every metric.
const ALL: &str = "ALL";
const METRICS: (usize, usize) = (1, 7);

/// A stream and metrics as requests have them.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct MonitoringWire {
    stream_name: Option<String>,
    #[serde(rename = "StreamARN")]
    stream_arn: Option<String>,
    shard_level_metrics: Option<Vec<String>>,
}

impl MonitoringWire {
    pub(super) fn check(
        self,
        caller: &Caller,
    ) -> Result<(StreamRef, BTreeSet<ShardLevelMetric>), ApiError> {
        let mut model = Violations::default();
        let place = "shardLevelMetrics";
        let is_there = self.shard_level_metrics.is_some();
        let given = model.needed(place, self.shard_level_metrics);
        let shown = format!("'[{}]'", given.join(", "));
        let read = |name: &String| choices::read::<ShardLevelMetric>(name);
        if !given.iter().all(|name| name == ALL || read(name).is_some()) {
            let all: Vec<&str> = ShardLevelMetric::ALL.iter().map(|metric| metric.text()).collect();
            let bound = format_args!(
                "Member must satisfy constraint: [Member must satisfy enum value set: [{}, {ALL}]]",
                all.join(", ")
            );
            model.add(place, &shown, bound);
        }
        if is_there {
            model.length(place, &shown, given.len(), METRICS);
        }
        let (name, arn) = (self.stream_name.as_deref(), self.stream_arn.as_deref());
        let stream = wire::stream(model, name, arn, caller)?;
        let metrics = match given.iter().any(|name| name == ALL) {
            true => ShardLevelMetric::ALL.iter().copied().collect(),
            false => given.iter().filter_map(read).collect(),
        };
        Ok((stream, metrics))
    }
}

/// The metrics before and after the change.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct MonitoringOutput {
    stream_name: StreamName,
    current_shard_level_metrics: BTreeSet<ShardLevelMetric>,
    desired_shard_level_metrics: BTreeSet<ShardLevelMetric>,
    #[serde(rename = "StreamARN")]
    stream_arn: StreamRef,
}

impl MonitoringOutput {
    /// The change from some metrics to others.
    pub fn new(
        stream: StreamRef,
        current: BTreeSet<ShardLevelMetric>,
        desired: BTreeSet<ShardLevelMetric>,
    ) -> MonitoringOutput {
        MonitoringOutput {
            stream_name: stream.name.clone(),
            current_shard_level_metrics: current,
            desired_shard_level_metrics: desired,
            stream_arn: stream,
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::example::{input, refusal, stream};
    use crate::{disable_enhanced_monitoring, enable_enhanced_monitoring};

    fn of(metrics: Value) -> Value {
        json!({ "StreamName": "s", "ShardLevelMetrics": metrics })
    }

    #[test]
    fn metrics_are_added_and_taken_away() {
        let (one, other) = (ShardLevelMetric::IncomingBytes, ShardLevelMetric::OutgoingBytes);
        let enable: enable_enhanced_monitoring::Input =
            input(of(json!(["IncomingBytes"]))).unwrap();
        assert_eq!(enable.desired(&[other].into()), [one, other].into());
        let disable: disable_enhanced_monitoring::Input = input(of(json!(["ALL"]))).unwrap();
        assert_eq!(disable.desired(&[one, other].into()), BTreeSet::new());
        let output = MonitoringOutput::new(stream("s"), [one].into(), BTreeSet::new());
        let expected = json!({
            "StreamName": "s",
            "CurrentShardLevelMetrics": ["IncomingBytes"],
            "DesiredShardLevelMetrics": [],
            "StreamARN": "arn:aws:kinesis:us-east-1:000000000000:stream/s",
        });
        assert_eq!(serde_json::to_value(output).unwrap(), expected);
    }

    #[test]
    fn other_metrics_are_refused() {
        for (metrics, text) in [
            (Value::Null, "null at 'shardLevelMetrics'"),
            (json!([]), "'[]' at 'shardLevelMetrics'"),
            (json!(["X"]), "ReadProvisionedThroughputExceeded, ALL]]"),
        ] {
            let message = refusal::<enable_enhanced_monitoring::Input>(of(metrics));
            assert!(
                message.starts_with("ValidationException: 1 validation error"),
                "{message}"
            );
            assert!(message.contains(text), "{message}");
        }
    }
}
