//! A function's record in the catalog. The names of the fields are on disk, as JSON.
//!
//! Each version has its own attribute, so a change does not send all versions through the log.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};

use api_lambda::runner::LogLevels;
use node_core::access::PolicyTarget;
use node_core::routing::catalog::ParsedResource;
use node_core::service::update::AttributeStrings;
use node_shared::code::CODE_IDS;
use raft::command::catalog::{ResourceRecord, ResourceType};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// The name of the version that can change.
pub(crate) const LATEST: &str = "$LATEST";
const SETTINGS: &str = "Settings";
pub(super) const VERSION_PREFIX: &str = "Version/";

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct FunctionRecord {
    #[serde(skip)]
    pub(crate) latest: Arc<StoredVersion>,
    #[serde(skip)]
    pub(crate) published: BTreeMap<u64, Arc<StoredVersion>>,
    /// The number of the last published version, which may have been deleted.
    pub(crate) last_number: u64,
    /// Whether that version has the code and the configuration of `latest`.
    pub(crate) is_published: bool,
    pub(crate) aliases: BTreeMap<String, FunctionAlias>,
    /// By qualifier. That of the function itself is [`LATEST`].
    pub(crate) policies: BTreeMap<String, FunctionPolicy>,
    /// By qualifier, likewise.
    pub(crate) event_configs: BTreeMap<String, EventConfig>,
    pub(crate) reserved_concurrency: Option<u32>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct StoredVersion {
    /// [`LATEST`] or a number.
    pub(crate) name: String,
    /// A UUID that is new after each change.
    pub(crate) revision: String,
    pub(crate) modified_ms: u64,
    pub(crate) code: CodeReference,
    pub(crate) config: StoredConfiguration,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct StoredConfiguration {
    pub(crate) runtime: String,
    pub(crate) handler: String,
    pub(crate) role: String,
    pub(crate) description: String,
    pub(crate) timeout_seconds: u32,
    pub(crate) memory_mb: u32,
    pub(crate) environment: BTreeMap<String, String>,
    pub(crate) dead_letter_arn: Option<String>,
    pub(crate) log_group: Option<String>,
    /// `None` if the `LogFormat` is `Text`.
    pub(crate) json_logs: Option<LogLevels>,
    /// In the order in which they are unpacked.
    pub(crate) layers: Vec<UsedLayer>,
    /// This and the following settings are only shown.
    pub(crate) architecture: String,
    pub(crate) storage_mb: u32,
    pub(crate) has_active_tracing: bool,
    pub(crate) has_snap_start: bool,
    pub(crate) vpc: Option<FunctionVpc>,
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct FunctionVpc {
    pub(crate) subnets: Vec<String>,
    pub(crate) security_groups: Vec<String>,
    pub(crate) allows_ipv6: bool,
}

/// A function's own reference to a layer's code. It outlives the layer's version.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct UsedLayer {
    pub(crate) arn: String,
    pub(crate) code: CodeReference,
}

/// A reference to a zip file.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct CodeReference {
    /// The name of its resource: `OWNER.UUID`.
    pub(crate) id: String,
    /// In base64.
    pub(crate) sha256: String,
    pub(crate) bytes: u64,
    pub(crate) unzipped_bytes: u64,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct FunctionAlias {
    pub(crate) version: String,
    pub(crate) description: String,
    /// A second version, and its share of the invocations.
    pub(crate) weighted: Option<(String, f64)>,
    pub(crate) revision: String,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct FunctionPolicy {
    pub(crate) statements: Vec<Value>,
    #[serde(skip)]
    pub(super) compiled: OnceLock<Arc<PolicyTarget>>,
}

/// The settings for asynchronous invocations.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct EventConfig {
    pub(crate) retries: Option<u32>,
    pub(crate) age_seconds_max: Option<u32>,
    pub(crate) on_success: Option<String>,
    pub(crate) on_failure: Option<String>,
    pub(crate) modified_ms: u64,
}

impl ParsedResource for FunctionRecord {
    const TYPE: ResourceType = ResourceType::Function;

    fn parse(record: &ResourceRecord) -> FunctionRecord {
        let settings = record.attributes.get(SETTINGS).map_or("", String::as_str);
        let mut function: FunctionRecord = serde_json::from_str(settings).unwrap_or_default();
        for (name, json) in &record.attributes {
            if let Some(name) = name.strip_prefix(VERSION_PREFIX)
                && let Ok(version) = serde_json::from_str(json).map(Arc::new)
            {
                match name.parse() {
                    Ok(number) => drop(function.published.insert(number, version)),
                    Err(_) => function.latest = version,
                }
            }
        }
        function
    }
}

impl FunctionRecord {
    pub(crate) fn attributes(&self) -> AttributeStrings {
        let layers = self.versions().flat_map(|version| &version.config.layers);
        let code = self.versions().map(|version| &version.code).chain(layers.map(|it| &it.code));
        let ids = BTreeSet::from_iter(code.map(|code| code.id.as_str()));
        let mut attributes = AttributeStrings::from([
            (SETTINGS.to_owned(), json!(self).to_string()),
            (CODE_IDS.to_owned(), Vec::from_iter(ids).join(" ")),
        ]);
        for version in self.versions() {
            let name = format!("{VERSION_PREFIX}{}", version.name);
            attributes.insert(name, json!(**version).to_string());
        }
        attributes
    }

    /// [`LATEST`], then the published versions in order.
    pub(crate) fn versions(&self) -> impl Iterator<Item = &Arc<StoredVersion>> {
        std::iter::once(&self.latest).chain(self.published.values())
    }

    /// The version with this name, or the main version of this alias. `01` names no version, or it
    /// would avoid the policies for `1`.
    pub(crate) fn version(&self, qualifier: &str) -> Option<&Arc<StoredVersion>> {
        match self.aliases.get(qualifier).map_or(qualifier, |alias| &alias.version) {
            LATEST => Some(&self.latest),
            name => self.published.get(&name.parse().ok()?).filter(|found| found.name == name),
        }
    }
}

impl StoredConfiguration {
    pub(crate) fn log_group_of(&self, function: &str) -> String {
        self.log_group.clone().unwrap_or_else(|| format!("/aws/lambda/{function}"))
    }
}

impl FunctionAlias {
    pub(crate) fn uses(&self, version: &str) -> bool {
        self.version == version || self.weighted.iter().any(|(second, _)| second == version)
    }
}

impl FunctionPolicy {
    pub(crate) fn document(&self) -> String {
        json!({"Version": "2012-10-17", "Id": "default", "Statement": self.statements}).to_string()
    }
}
