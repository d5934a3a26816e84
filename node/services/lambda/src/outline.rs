//! Functions and event source mappings, for the map of an account.

use node_core::service::Backend;
use raft::command::catalog::ResourceKey;
use raft::types::GroupId;

use crate::function::FunctionRecord;
use crate::function::layer::is_layer;
use crate::mappings::record::{MappingSource, SourceMapping};
use crate::{LambdaService, LastInvocations, partitions};

/// A function, and the ARNs that its versions send the results of asynchronous invocations to.
pub struct FunctionOutline {
    /// Such as `python3.12`.
    pub runtime: String,
    /// When its code or its settings last changed.
    pub modified_ms: u64,
    /// The name of the group that has its output.
    pub log_group: String,
    /// The group whose leader runs its invocations.
    pub coordinator: Option<GroupId>,
    /// The destinations of successes.
    pub on_success: Vec<String>,
    /// The destinations of failures, and the dead-letter queues or topics.
    pub on_failure: Vec<String>,
}

impl FunctionOutline {
    /// Reads the local catalog. A layer has a key of the same type, but no outline.
    pub fn of(backend: &Backend, key: &ResourceKey) -> Option<FunctionOutline> {
        if is_layer(key) {
            return None;
        }
        let function = backend.catalog.local_resource::<FunctionRecord>(key)?;
        let configs = || function.event_configs.values();
        let dead_letters = function.versions().map(|version| &version.config.dead_letter_arn);
        let on_failure = configs().map(|config| &config.on_failure).chain(dead_letters);
        Some(FunctionOutline {
            runtime: function.latest.config.runtime.clone(),
            modified_ms: function.record.modified_ms,
            log_group: function.latest.config.log_group_of(&key.name),
            coordinator: partitions::find(backend)
                .map(|all| all.partition(partitions::of_function(key).into()).group),
            on_success: configs().filter_map(|config| config.on_success.clone()).collect(),
            on_failure: on_failure.flatten().cloned().collect(),
        })
    }
}

/// How a function's last invocations through this node ended.
pub fn last_invocations(backend: &Backend, function: &ResourceKey) -> Option<LastInvocations> {
    backend.with_service(|lambda: &LambdaService| lambda.invoker.last_invocations(function))?
}

/// The records per second that this node reads from streams, by the UUID of each mapping.
pub fn mapping_rates(backend: &Backend, account: &str, region: &str) -> Vec<(String, f64)> {
    let is_wanted = |key: &ResourceKey| key.account == account && key.region == region;
    let all = backend.with_service(|lambda: &LambdaService| lambda.reads.rates(is_wanted));
    let all = all.into_iter().flatten();
    all.map(|(key, rates)| (key.name, rates.values().map(|rate| rate.sum).sum())).collect()
}

/// An event source mapping.
pub struct MappingOutline {
    /// A queue, a stream or a stream's consumer.
    pub source_arn: String,
    /// It may have a qualifier.
    pub function_arn: String,
    /// Whether it polls.
    pub is_enabled: bool,
    /// How long it may wait to fill a batch.
    pub batching_window_seconds: u32,
    /// Its filter patterns.
    pub patterns: Vec<String>,
    /// The ARN that is told about discarded batches.
    pub on_failure: Option<String>,
}

impl MappingOutline {
    /// Reads the local catalog.
    pub fn of(backend: &Backend, key: &ResourceKey) -> Option<MappingOutline> {
        let mapping = backend.catalog.read(|catalog| SourceMapping::of(catalog.resource(key)?))?;
        Some(MappingOutline {
            source_arn: mapping.source_arn,
            function_arn: mapping.function_arn,
            is_enabled: mapping.enabled,
            batching_window_seconds: mapping.batching_window_seconds,
            patterns: mapping.patterns,
            on_failure: match mapping.source {
                MappingSource::Stream(settings) => settings.on_failure,
                MappingSource::Queue(_) => None,
            },
        })
    }
}
