//! `CreateStream`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::errors;
use super::rules::NAME;
use super::stream_ref::StreamRef;
use super::stream_settings::{RecordDistributionStrategy, StreamMode, StreamSettings};
use super::tags::{self, Tags};
use super::update_max_record_size::SIZE_KIB;
use super::update_stream_mode::ModeWire;
use super::violations::Violations;

/// How many shards an on-demand stream begins with.
pub const ON_DEMAND_SHARDS: u32 = 4;
const COUNT: (u32, u32) = (1, i32::MAX as u32);

/// A new stream.
#[derive(Debug)]
pub struct Input {
    /// The stream.
    pub stream: StreamRef,
    /// How many shards it begins with.
    pub shards: u32,
    /// Its settings.
    pub settings: StreamSettings,
    /// Its tags.
    pub tags: Tags,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    stream_name: Option<String>,
    shard_count: Option<Integer>,
    stream_mode_details: Option<ModeWire>,
    tags: Option<Tags>,
    #[serde(rename = "WarmThroughputMiBps")]
    warm_throughput: Option<Integer>,
    #[serde(rename = "MaxRecordSizeInKiB")]
    max_record_size: Option<Integer>,
    record_distribution_strategy: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let mut model = Violations::default();
        let default = StreamSettings::default();
        let max_record_size = model.number("maxRecordSizeInKiB", wire.max_record_size, SIZE_KIB);
        let strategy = wire.record_distribution_strategy.as_deref();
        let strategy = model.choice("recordDistributionStrategy", strategy);
        let shards = model.number("shardCount", wire.shard_count, COUNT);
        let mode = wire.stream_mode_details.map(|details| details.check(&mut model));
        let name = model.needed_text("streamName", wire.stream_name, &NAME);
        tags::check_lengths(&mut model, wire.tags.as_ref());
        let warm = (0, i32::MAX as u32);
        let warm = model.number("warmThroughputMiBps", wire.warm_throughput, warm);
        model.refuse()?;
        let implied = match shards {
            Some(_) => StreamMode::Provisioned,
            None => StreamMode::OnDemand,
        };
        let settings = StreamSettings {
            mode: mode.unwrap_or(implied),
            max_record_size_kib: max_record_size.unwrap_or(default.max_record_size_kib),
            warm_throughput_mibps: warm,
            record_distribution_strategy: strategy.unwrap_or(default.record_distribution_strategy),
            ..default
        };
        Ok(Input {
            stream: StreamRef::given(Some(&name), None, caller)?,
            shards: check_mode(&settings, shards)?,
            tags: tags::with(&Tags::new(), &tags::check(wire.tags.unwrap_or_default())?)?,
            settings,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::example::{input, refusal, stream};

    #[test]
    fn the_mode_follows_from_the_number_of_shards() {
        let created = |wire| input::<Input>(wire).unwrap();
        let named = created(json!({ "StreamName": "s" }));
        assert_eq!(named.stream, stream("s"));
        assert_eq!((named.shards, named.settings.mode), (4, StreamMode::OnDemand));
        let counted = created(json!({ "StreamName": "s", "ShardCount": 7, "Tags": { "a": "b" } }));
        assert_eq!(
            (counted.shards, counted.settings.mode),
            (7, StreamMode::Provisioned)
        );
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
        let settings = input::<Input>(all).unwrap().settings;
        assert_eq!(settings.attributes().len(), 4, "{settings:?}");
        for wire in [
            json!({ "StreamName": "s", "StreamModeDetails": on_demand, "ShardCount": 1 }),
            json!({ "StreamName": "s", "StreamModeDetails": { "StreamMode": "PROVISIONED" } }),
            json!({ "StreamName": "s", "ShardCount": 1, "WarmThroughputMiBps": 1 }),
            json!({ "StreamName": "s", "ShardCount": 1, "RecordDistributionStrategy": "AUTO" }),
        ] {
            let error = input::<Input>(wire).unwrap_err();
            assert!(error.is(&errors::INVALID_ARGUMENT), "{error}");
        }
    }

    #[test]
    fn members_keep_the_bounds_of_the_model() {
        let wire = json!({
            "ShardCount": 0,
            "StreamModeDetails": { "StreamMode": "x" },
            "MaxRecordSizeInKiB": 1023,
        });
        let message = refusal::<Input>(wire);
        assert!(
            message.starts_with("ValidationException: 4 validation errors"),
            "{message}"
        );
        for text in [
            "'1023' at 'maxRecordSizeInKiB'",
            "'0' at 'shardCount'",
            "'x' at 'streamModeDetails.streamMode'",
            "null at 'streamName'",
        ] {
            assert!(message.contains(text), "{text}: {message}");
        }
    }
}
