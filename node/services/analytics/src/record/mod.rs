//! An application as the catalog stores it. The lifecycle and each version are JSON attributes of
//! their own, so a command carries only what changed. The names of fields are on disk.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use api_analytics::runner::{self, RunSettings};
use node_core::routing::catalog::ParsedResource;
use node_core::service::update::AttributeStrings;
use node_shared::code::CODE_IDS;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use serde::{Deserialize, Serialize};

pub(crate) mod lifecycle;

use lifecycle::ApplicationLifecycle;

const ID: &str = "Id";
const DESCRIPTION: &str = "Description";
const LIFECYCLE: &str = "Lifecycle";
const VERSION_PREFIX: &str = "Version:";

/// Beyond any of these three bounds, the oldest versions that are not in use are dropped.
const VERSIONS_MAX: usize = 20;
const HISTORY_BYTES_MAX: usize = 256 << 10;
const HISTORY_CODE_BYTES_MAX: u64 = 512 << 20;

#[derive(Clone, Default)]
pub(crate) struct ApplicationRecord {
    pub(crate) key: ResourceKey,
    /// See [`runner::ApplicationIdentity::id`].
    pub(crate) id: String,
    /// In whole seconds, because Terraform drops the fraction before it deletes.
    pub(crate) created_ms: u64,
    pub(crate) description: Option<String>,
    /// The last one is current. The code of each one exists.
    pub(crate) versions: BTreeMap<u64, Arc<ApplicationVersion>>,
    pub(crate) lifecycle: ApplicationLifecycle,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct ApplicationVersion {
    pub(crate) id: u64,
    pub(crate) created_ms: u64,
    /// The version that a rollback copied.
    pub(crate) rolled_back_to: Option<u64>,
    pub(crate) runtime: String,
    pub(crate) role: String,
    /// The type of code, which may be set before there is any.
    pub(crate) is_sql: Option<bool>,
    pub(crate) code: Option<StoredCode>,
    pub(crate) properties: BTreeMap<String, BTreeMap<String, String>>,
    /// This and the next two are `None` for the `ConfigurationType` `DEFAULT`.
    pub(crate) checkpoints: Option<CheckpointSettings>,
    pub(crate) monitoring: Option<MonitoringSettings>,
    pub(crate) parallelism: Option<ParallelismSettings>,
    pub(crate) snapshots_enabled: bool,
    pub(crate) rollback_enabled: bool,
    /// The ARN of at most one log stream, by the id of its logging option.
    pub(crate) log_streams: BTreeMap<String, String>,
    pub(crate) vpc: Option<ApplicationVpc>,
}

/// It is only shown. An application uses its runner's network.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct ApplicationVpc {
    pub(crate) id: String,
    pub(crate) subnets: Vec<String>,
    pub(crate) security_groups: Vec<String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct StoredCode {
    pub(crate) file: runner::ApplicationCode,
    pub(crate) md5: String,
    pub(crate) origin: Option<S3Object>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct S3Object {
    pub(crate) bucket_arn: String,
    pub(crate) key: String,
    pub(crate) version: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) struct CheckpointSettings {
    pub(crate) enabled: bool,
    pub(crate) interval_ms: u64,
    pub(crate) pause_ms: u64,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct MonitoringSettings {
    pub(crate) log_level: String,
    /// It is only shown. Metrics are always those of the whole application.
    pub(crate) metrics_level: String,
}

#[derive(Clone, Copy, PartialEq, Serialize, Deserialize)]
pub(crate) struct ParallelismSettings {
    pub(crate) tasks: u32,
    pub(crate) slots: u32,
    /// It is only shown. It cannot be rejected, because AWS's tools set it by default.
    pub(crate) auto_scaling: bool,
}

impl ParsedResource for ApplicationRecord {
    const TYPE: ResourceType = ResourceType::Application;

    fn parse(record: &ResourceRecord) -> ApplicationRecord {
        let attributes = &record.attributes;
        let versions = attributes.iter().filter_map(|(name, json)| {
            let id = name.strip_prefix(VERSION_PREFIX)?.parse().ok()?;
            Some((id, Arc::new(serde_json::from_str(json).unwrap_or_default())))
        });
        let lifecycle = attributes.get(LIFECYCLE).map_or("", String::as_str);
        ApplicationRecord {
            key: record.key.clone().unwrap_or_default(),
            id: attributes.get(ID).cloned().unwrap_or_default(),
            created_ms: record.created_ms / 1_000 * 1_000,
            description: attributes.get(DESCRIPTION).cloned(),
            versions: versions.collect(),
            lifecycle: serde_json::from_str(lifecycle).unwrap_or_default(),
        }
    }
}

impl ApplicationRecord {
    pub(crate) fn attributes(&self) -> AttributeStrings {
        let code = BTreeSet::from_iter(self.files().map(|file| file.id.as_str()));
        let mut all = AttributeStrings::from([
            (ID.into(), self.id.clone()),
            (CODE_IDS.into(), Vec::from_iter(code).join(" ")),
            (LIFECYCLE.into(), json(&self.lifecycle)),
        ]);
        all.extend(self.description.clone().map(|text| (DESCRIPTION.into(), text)));
        for (id, version) in &self.versions {
            all.insert(format!("{VERSION_PREFIX}{id}"), json(&**version));
        }
        all
    }

    pub(crate) fn arn(&self) -> String {
        arn(&self.key)
    }

    pub(crate) fn identity(&self) -> runner::ApplicationIdentity {
        runner::ApplicationIdentity {
            id: self.id.clone(),
            account: self.key.account.clone(),
            region: self.key.region.clone(),
            name: self.key.name.clone(),
        }
    }

    pub(crate) fn current(&self) -> &ApplicationVersion {
        let last = self.versions.values().next_back();
        last.expect("the current version is never dropped")
    }

    /// It differs between versions, and between applications of the same name.
    pub(crate) fn conditional_token(&self) -> String {
        format!("{}{:016x}", self.id, self.current().id)
    }

    /// Appends a copy of the version `to`, and returns the copy's id.
    pub(crate) fn roll_back(&mut self, to: u64, now_ms: u64) -> u64 {
        let mut copy = self.versions.get(&to).map_or(self.current(), Arc::as_ref).clone();
        let id = self.current().id + 1;
        (copy.id, copy.created_ms, copy.rolled_back_to) = (id, now_ms, Some(to));
        self.versions.insert(id, Arc::new(copy));
        id
    }

    /// Drops old versions until the history is within its bounds.
    pub(crate) fn prune(&mut self) {
        let mut in_use = self.lifecycle.versions();
        in_use.push(self.current().id);
        while self.has_long_history()
            && let Some(oldest) = self.versions.keys().copied().find(|id| !in_use.contains(id))
        {
            self.versions.remove(&oldest);
        }
    }

    fn has_long_history(&self) -> bool {
        let bytes = self.versions.values().map(|version| json(&**version).len());
        let code = BTreeMap::from_iter(self.files().map(|file| (&file.id, file.bytes)));
        self.versions.len() > VERSIONS_MAX
            || bytes.sum::<usize>() > HISTORY_BYTES_MAX
            || code.values().sum::<u64>() > HISTORY_CODE_BYTES_MAX
    }

    fn files(&self) -> impl Iterator<Item = &runner::ApplicationCode> {
        self.versions.values().filter_map(|version| Some(&version.code.as_ref()?.file))
    }
}

impl ApplicationVersion {
    /// The settings of a run, unless there is no code. The lifecycle adds its number and snapshot.
    pub(crate) fn run(&self) -> Option<RunSettings> {
        let checkpoints = self.checkpoints.unwrap_or_default();
        let parallelism = self.parallelism.unwrap_or_default();
        Some(RunSettings {
            version: self.id,
            runtime: self.runtime.clone(),
            code: self.code.as_ref()?.file.clone(),
            properties: self.properties.clone(),
            parallelism: parallelism.tasks,
            slots: parallelism.slots,
            checkpoint_interval_ms: checkpoints.enabled.then_some(checkpoints.interval_ms),
            checkpoint_pause_ms: checkpoints.pause_ms,
            log_level: self.monitoring.clone().unwrap_or_default().log_level,
            ..RunSettings::default()
        })
    }

    /// The names of the log group and the log stream.
    pub(crate) fn log_stream(&self) -> Option<(&str, &str)> {
        let (_, names) = self.log_streams.values().next()?.split_once(":log-group:")?;
        names.split_once(":log-stream:")
    }
}

impl Default for CheckpointSettings {
    fn default() -> CheckpointSettings {
        CheckpointSettings { enabled: true, interval_ms: 60_000, pause_ms: 5_000 }
    }
}

impl Default for MonitoringSettings {
    fn default() -> MonitoringSettings {
        MonitoringSettings { log_level: "INFO".into(), metrics_level: "APPLICATION".into() }
    }
}

impl Default for ParallelismSettings {
    fn default() -> ParallelismSettings {
        ParallelismSettings { tasks: 1, slots: 1, auto_scaling: false }
    }
}

pub(crate) fn arn(key: &ResourceKey) -> String {
    let resource = format!("application/{}", key.name);
    api_wire::arn::Arn::new("kinesisanalytics", &key.region, &key.account, &resource).to_string()
}

pub(crate) fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("all keys are strings or numbers")
}
