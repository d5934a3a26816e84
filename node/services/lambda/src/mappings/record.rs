//! An event source mapping as the catalog keeps it. The record's name is the mapping's UUID.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use node_core::service::ServiceRequest;
use node_core::service::update::AttributeStrings;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use serde::{Deserialize, Serialize};

use super::filters::MappingFilters;

/// The attribute that has the [`SourceMapping`] as JSON.
const SETTINGS: &str = "Settings";
/// The attribute that has the source and the function. The catalog keeps it unique.
const PAIR: &str = "Pair";

/// A source, a function, and how batches get from one to the other. Field names are on disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SourceMapping {
    pub(crate) uuid: String,
    pub(crate) account: String,
    pub(crate) region: String,
    /// A function of the same account and region, perhaps with a qualifier. It may be gone.
    pub(crate) function_arn: String,
    pub(crate) source_arn: String,
    pub(crate) enabled: bool,
    pub(crate) created_ms: u64,
    pub(crate) modified_ms: u64,
    pub(crate) batch_size: u32,
    pub(crate) batching_window_seconds: u32,
    /// Filter patterns, as the caller wrote them.
    pub(crate) patterns: Vec<String>,
    pub(crate) reports_item_failures: bool,
    /// The groups of `MetricsConfig`, which are only shown.
    pub(crate) metrics: Vec<String>,
    pub(crate) source: MappingSource,
}

/// The settings that depend on the kind of source.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MappingSource {
    Queue(QueueSettings),
    Stream(StreamSettings),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct QueueSettings {
    pub(crate) maximum_concurrency: Option<u32>,
    pub(crate) pollers: PollerSettings,
}

/// The members of `ProvisionedPollerConfig`. Only the maximum has an effect.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct PollerSettings {
    pub(crate) min: Option<u32>,
    pub(crate) max: Option<u32>,
    pub(crate) group: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StreamSettings {
    pub(crate) start: MappingStart,
    /// For [`MappingStart::Latest`], the end of each shard when the mapping was created.
    pub(crate) start_indexes: BTreeMap<u64, u64>,
    pub(crate) parallelization_factor: u32,
    pub(crate) bisects: bool,
    pub(crate) retries_max: Option<u32>,
    pub(crate) record_age_seconds_max: Option<u32>,
    /// 0 if there are no windows.
    pub(crate) tumbling_window_seconds: u32,
    /// The ARN of a queue, a topic or a bucket.
    pub(crate) on_failure: Option<String>,
}

/// Where a new mapping starts to read a stream.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum MappingStart {
    #[default]
    TrimHorizon,
    Latest,
    /// In milliseconds since the epoch.
    AtTimestamp(u64),
}

impl SourceMapping {
    pub(crate) fn of(record: &ResourceRecord) -> Option<SourceMapping> {
        serde_json::from_str(record.attributes.get(SETTINGS)?).ok()
    }

    pub(super) fn attributes(&self) -> AttributeStrings {
        let settings = serde_json::to_string(self).expect("a mapping has only plain values");
        [(SETTINGS.to_owned(), settings), (PAIR.to_owned(), self.pair())].into()
    }

    fn pair(&self) -> String {
        let function = self.function_arn.trim_end_matches(":$LATEST");
        format!("{} {function}", self.source_arn)
    }

    pub(crate) fn key(&self) -> ResourceKey {
        key(&self.account, &self.region, &self.uuid)
    }

    pub(crate) fn arn(&self) -> String {
        arn(&self.key())
    }

    /// The function's name, without its qualifier.
    pub(crate) fn function_name(&self) -> &str {
        self.function_arn.split(':').nth(6).unwrap_or_default()
    }

    pub(crate) fn is_fifo(&self) -> bool {
        matches!(self.source, MappingSource::Queue(_)) && self.source_arn.ends_with(".fifo")
    }

    /// Compiles the patterns. They were checked before they were stored.
    pub(crate) fn filters(&self) -> MappingFilters {
        MappingFilters::parse(&self.patterns).unwrap_or_default()
    }
}

pub(super) fn arn(key: &ResourceKey) -> String {
    let resource = format!("event-source-mapping:{}", key.name);
    Arn::new("lambda", &key.region, &key.account, &resource).to_string()
}

/// The key of one of the caller's mappings.
pub(super) fn key_of(request: &ServiceRequest<'_>, uuid: &str) -> ResourceKey {
    let caller = &request.call.caller;
    key(caller.account.as_str(), caller.region.as_str(), uuid)
}

pub(super) fn key(account: &str, region: &str, uuid: &str) -> ResourceKey {
    ResourceKey::new(ResourceType::EventSourceMapping, account, region, uuid)
}
