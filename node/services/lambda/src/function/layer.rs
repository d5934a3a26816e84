//! A layer's name, and its record in the catalog. The names of the fields are on disk, as JSON.
//!
//! The record has the type of a function, so the catalog's rules and quotas for code apply to it.
//! It outlives its versions, so that no number is used twice.

use std::collections::BTreeMap;
use std::sync::Arc;

use api_lambda::{ensure, errors};
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use node_core::routing::catalog::ParsedResource;
use node_core::service::update::AttributeStrings;
use node_shared::code::CODE_IDS;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::record::{CodeReference, VERSION_PREFIX};

/// The start of a record's name. It sorts after all functions, whose names have no colon.
const KEY_PREFIX: &str = "~layer:";
const LAST_NUMBER: &str = "LastNumber";

#[derive(Clone, Default)]
pub(crate) struct LayerRecord {
    /// The number of the last published version, which may have been deleted.
    pub(crate) last_number: u64,
    pub(crate) versions: BTreeMap<u64, Arc<LayerVersion>>,
}

#[derive(Serialize, Deserialize)]
pub(crate) struct LayerVersion {
    pub(crate) created_ms: u64,
    pub(crate) code: CodeReference,
    pub(crate) description: String,
    pub(crate) license: Option<String>,
    /// This and the architectures only filter lists, as on AWS.
    pub(crate) runtimes: Option<Vec<String>>,
    pub(crate) architectures: Option<Vec<String>>,
}

impl ParsedResource for LayerRecord {
    const TYPE: ResourceType = ResourceType::Function;

    fn parse(record: &ResourceRecord) -> LayerRecord {
        let last_number = record.attributes.get(LAST_NUMBER).and_then(|last| last.parse().ok());
        let versions = record.attributes.iter().filter_map(|(name, json)| {
            let number: u64 = name.strip_prefix(VERSION_PREFIX)?.parse().ok()?;
            Some((number, Arc::new(serde_json::from_str::<LayerVersion>(json).ok()?)))
        });
        LayerRecord { last_number: last_number.unwrap_or(0), versions: versions.collect() }
    }
}

impl LayerRecord {
    pub(crate) fn attributes(&self) -> AttributeStrings {
        let ids = Vec::from_iter(self.versions.values().map(|version| version.code.id.as_str()));
        let mut attributes = AttributeStrings::from([
            (LAST_NUMBER.to_owned(), self.last_number.to_string()),
            (CODE_IDS.to_owned(), ids.join(" ")),
        ]);
        for (number, version) in &self.versions {
            attributes.insert(format!("{VERSION_PREFIX}{number}"), json!(**version).to_string());
        }
        attributes
    }
}

/// A layer of any account and region. It need not exist.
#[derive(Clone, PartialEq)]
pub(crate) struct LayerName {
    pub(crate) key: ResourceKey,
}

impl LayerName {
    pub(crate) fn new(account: &str, region: &str, name: &str) -> LayerName {
        let name = format!("{KEY_PREFIX}{name}");
        LayerName { key: ResourceKey::new(LayerRecord::TYPE, account, region, &name) }
    }

    /// Parses a request's `LayerName`: a name, or an ARN without a version.
    pub(crate) fn parse(caller: &Caller, given: &str) -> LayerName {
        let (account, region) = (caller.account.as_str(), caller.region.as_str());
        LayerName::from_arn(given).unwrap_or_else(|| LayerName::new(account, region, given))
    }

    /// Parses the ARN of a version.
    pub(crate) fn with_number(arn: &str) -> Result<(LayerName, u64), ApiError> {
        let (layer, number) = arn.rsplit_once(':').unwrap_or_default();
        let name = LayerName::from_arn(layer).ok_or_else(|| foreign_layer(arn))?;
        Ok((name, version_number(number)?))
    }

    fn from_arn(arn: &str) -> Option<LayerName> {
        let arn = Arn::parse(arn)?;
        Some(LayerName::new(arn.account, arn.region, arn.resource.strip_prefix("layer:")?))
    }

    pub(crate) fn name(&self) -> &str {
        self.key.name.strip_prefix(KEY_PREFIX).unwrap_or_default()
    }

    pub(crate) fn arn(&self) -> String {
        let resource = format!("layer:{}", self.name());
        Arn::new("lambda", &self.key.region, &self.key.account, &resource).to_string()
    }

    pub(crate) fn version_arn(&self, number: u64) -> String {
        format!("{}:{number}", self.arn())
    }
}

/// Whether a key of the type `Function` is a layer's.
pub(crate) fn is_layer(key: &ResourceKey) -> bool {
    key.name.starts_with(KEY_PREFIX)
}

/// Parses a request's `VersionNumber`.
pub(crate) fn version_number(given: &str) -> Result<u64, ApiError> {
    let malformed = |_| errors::invalid(format!("'{given:.32}' can not be converted to Long"));
    let number = given.parse::<i64>().map_err(malformed)?;
    ensure!(number >= 1, "Layer Version Cannot be less than 1");
    Ok(number.unsigned_abs())
}

pub(crate) fn foreign_layer(arn: &str) -> ApiError {
    errors::invalid(format!(
        "The layer {arn} belongs to another account. This cluster shares no layers, and does not \
         have AWS's public ones. Publish its zip file in the function's account, and use that ARN."
    ))
}
