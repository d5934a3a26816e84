//! The settings of a stream, and the attributes in which the catalog keeps them.

use std::collections::{BTreeMap, BTreeSet};

use api_wire::validation::Enumeration;

use super::generated::{EncryptionType, RecordDistributionStrategy, ShardLevelMetric, StreamMode};

/// Attributes of streams by name.
pub type StreamAttributes = BTreeMap<String, String>;

const RETENTION_HOURS: &str = "RetentionHours";
const KEPT_SINCE_MS: &str = "KeptSinceMs";
const MODE: &str = "Mode";
const MAX_RECORD_SIZE_KIB: &str = "MaxRecordSizeKiB";
const ENCRYPTION_TYPE: &str = "EncryptionType";
const KEY_ID: &str = "KeyId";
const SHARD_LEVEL_METRICS: &str = "ShardLevelMetrics";
const WARM_THROUGHPUT_MIBPS: &str = "WarmThroughputMiBps";
const RECORD_DISTRIBUTION_STRATEGY: &str = "RecordDistributionStrategy";
const POLICY: &str = "Policy";

/// A stream's settings. Those missing from the catalog have their defaults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StreamSettings {
    /// How long records are kept.
    pub retention_hours: u32,
    /// Records that arrived before this time were too old when the retention last grew, and stay
    /// so. In milliseconds since the Unix epoch.
    pub kept_since_ms: u64,
    /// The capacity mode, which decides who sets the shard count.
    pub mode: StreamMode,
    /// The maximum size of a record, including its partition key.
    pub max_record_size_kib: u32,
    /// The encryption type of records.
    pub encryption_type: EncryptionType,
    /// The key they are encrypted with.
    pub key_id: Option<String>,
    /// The metrics that are kept for each shard.
    pub shard_level_metrics: BTreeSet<ShardLevelMetric>,
    /// The traffic that an on-demand stream is always ready for.
    pub warm_throughput_mibps: Option<u32>,
    /// The strategy that assigns records to shards.
    pub record_distribution_strategy: RecordDistributionStrategy,
    /// The stream's resource policy.
    pub policy: Option<String>,
}

impl Default for StreamSettings {
    fn default() -> StreamSettings {
        StreamSettings {
            retention_hours: 24,
            kept_since_ms: 0,
            mode: StreamMode::Provisioned,
            max_record_size_kib: 1024,
            encryption_type: EncryptionType::None,
            key_id: None,
            shard_level_metrics: BTreeSet::new(),
            warm_throughput_mibps: None,
            record_distribution_strategy: RecordDistributionStrategy::UserPartitionKey,
            policy: None,
        }
    }
}

impl StreamSettings {
    /// Parses the settings from attributes.
    pub fn of(attributes: &StreamAttributes) -> StreamSettings {
        let default = StreamSettings::default();
        let text = |name: &str| attributes.get(name).filter(|value| !value.is_empty());
        let number = |name: &str| text(name)?.parse().ok();
        let metrics = text(SHARD_LEVEL_METRICS).map_or("", |list| list.as_str());
        StreamSettings {
            retention_hours: number(RETENTION_HOURS).unwrap_or(default.retention_hours),
            kept_since_ms: text(KEPT_SINCE_MS).and_then(|ms| ms.parse().ok()).unwrap_or(0),
            mode: choice(text(MODE), default.mode),
            max_record_size_kib: number(MAX_RECORD_SIZE_KIB).unwrap_or(default.max_record_size_kib),
            encryption_type: choice(text(ENCRYPTION_TYPE), default.encryption_type),
            key_id: text(KEY_ID).cloned(),
            shard_level_metrics: metrics.split(',').filter_map(Enumeration::parse).collect(),
            warm_throughput_mibps: number(WARM_THROUGHPUT_MIBPS),
            record_distribution_strategy: choice(
                text(RECORD_DISTRIBUTION_STRATEGY),
                default.record_distribution_strategy,
            ),
            policy: text(POLICY).cloned(),
        }
    }

    /// How long records are kept, in milliseconds.
    pub fn retention_ms(&self) -> u64 {
        u64::from(self.retention_hours) * 60 * 60 * 1000
    }

    /// The attributes for these settings. Default values are omitted.
    pub fn attributes(&self) -> StreamAttributes {
        let all = self.all();
        let default = StreamSettings::default().all();
        let set = all.into_iter().zip(default).filter(|(own, default)| own != default);
        set.map(|((name, value), _)| (name.to_owned(), value)).collect()
    }

    /// The attribute changes that turn these settings into `new`. An empty value removes an
    /// attribute.
    pub fn changes_to(&self, new: &StreamSettings) -> StreamAttributes {
        let (before, mut changes) = (self.attributes(), new.attributes());
        for name in before.keys() {
            changes.entry(name.clone()).or_default();
        }
        changes.retain(|name, value| before.get(name) != Some(value));
        changes
    }

    fn all(&self) -> [(&'static str, String); 10] {
        let metrics = self.shard_level_metrics.iter().map(|metric| metric.name());
        let mut metrics: Vec<&str> = metrics.collect();
        metrics.sort_unstable();
        let warm = self.warm_throughput_mibps.map(|warm| warm.to_string());
        let strategy = self.record_distribution_strategy;
        [
            (RETENTION_HOURS, self.retention_hours.to_string()),
            (KEPT_SINCE_MS, self.kept_since_ms.to_string()),
            (MODE, self.mode.to_string()),
            (MAX_RECORD_SIZE_KIB, self.max_record_size_kib.to_string()),
            (ENCRYPTION_TYPE, self.encryption_type.to_string()),
            (KEY_ID, self.key_id.clone().unwrap_or_default()),
            (SHARD_LEVEL_METRICS, metrics.join(",")),
            (WARM_THROUGHPUT_MIBPS, warm.unwrap_or_default()),
            (RECORD_DISTRIBUTION_STRATEGY, strategy.to_string()),
            (POLICY, self.policy.clone().unwrap_or_default()),
        ]
    }
}

fn choice<C: Enumeration>(text: Option<&String>, default: C) -> C {
    text.and_then(|text| C::parse(text)).unwrap_or(default)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn all_set() -> StreamSettings {
        StreamSettings {
            retention_hours: 48,
            kept_since_ms: 1_700_000_000_000,
            mode: StreamMode::OnDemand,
            max_record_size_kib: 2048,
            encryption_type: EncryptionType::Kms,
            key_id: Some("alias/aws/kinesis".to_owned()),
            shard_level_metrics: [ShardLevelMetric::OutgoingBytes, ShardLevelMetric::IncomingBytes]
                .into(),
            warm_throughput_mibps: Some(100),
            record_distribution_strategy: RecordDistributionStrategy::Auto,
            policy: Some("{}".to_owned()),
        }
    }

    #[test]
    fn settings_are_read_from_the_attributes_that_stand_for_them() {
        let default = StreamSettings::default();
        assert_eq!(default.attributes(), StreamAttributes::new());
        assert_eq!(StreamSettings::of(&StreamAttributes::new()), default);
        let attributes = all_set().attributes();
        assert_eq!(attributes.len(), 10);
        assert_eq!(attributes[SHARD_LEVEL_METRICS], "IncomingBytes,OutgoingBytes");
        assert_eq!(attributes[MODE], "ON_DEMAND");
        assert_eq!(StreamSettings::of(&attributes), all_set());
    }

    #[test]
    fn only_what_differs_is_changed() {
        let before = all_set();
        let after = StreamSettings { retention_hours: 72, key_id: None, ..before.clone() };
        let changes = before.changes_to(&after);
        let expected = [("KeyId", ""), ("RetentionHours", "72")];
        let expected = expected.map(|(name, value)| (name.to_owned(), value.to_owned()));
        assert_eq!(changes, StreamAttributes::from(expected));
        assert_eq!(before.changes_to(&before), StreamAttributes::new());
    }
}
