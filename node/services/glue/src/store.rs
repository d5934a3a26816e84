//! How databases and tables are kept in the catalog.
//!
//! A table's record is named after its database's random id. So deleting the database removes all
//! its tables from sight at once, even one that is being created.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use api_glue::specs;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, internal_failure};
use node_core::access::PolicyTarget;
use node_core::routing::catalog::{CatalogView, ParsedResource, ResourceView};
use node_core::service::ServiceRequest;
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};
use serde_json::Value;

/// The attribute of a database that has its id.
pub(crate) const ID: &str = "Id";
/// The attribute of a database that has its description, as JSON.
pub(crate) const DESCRIPTION: &str = "Description";
/// The attribute of a table that has its partition indexes, as JSON.
pub(crate) const INDEXES: &str = "PartitionIndexes";

/// A database that may or may not exist in the local catalog.
pub(crate) struct DatabaseRef<'a> {
    catalog: &'a CatalogView,
    pub(crate) key: ResourceKey,
}

impl<'a> DatabaseRef<'a> {
    pub(crate) fn new(catalog: &'a CatalogView, account: &str, region: &str, name: &str) -> Self {
        let key =
            ResourceKey::new(ResourceType::GlueDatabase, account, region, &name.to_lowercase());
        DatabaseRef { catalog, key }
    }

    pub(crate) fn of_caller(request: &ServiceRequest<'a>, name: &str) -> Self {
        let (catalog, caller) = (&request.backend.catalog, &request.call.caller);
        DatabaseRef::new(catalog, caller.account.as_str(), caller.region.as_str(), name)
    }

    pub(crate) fn at(request: &ServiceRequest<'a>, arn: &str) -> Result<Self, ApiError> {
        let named =
            Arn::parse(arn).and_then(|arn| Some((arn, arn.resource.strip_prefix("database/")?)));
        let (arn, name) = named.ok_or_else(|| invalid("ResourceArn must name a database."))?;
        Ok(DatabaseRef::new(&request.backend.catalog, arn.account, arn.region, name))
    }

    pub(crate) fn attribute(&self, name: &str) -> Result<String, ApiError> {
        let value = self.catalog.read(|c| c.resource(&self.key)?.attributes.get(name).cloned());
        value.ok_or_else(|| not_found(&format!("Database {}", self.key.name)))
    }

    pub(crate) fn table_key(&self, name: &str) -> Result<ResourceKey, ApiError> {
        Ok(ResourceKey {
            name: format!("{}/{}", self.attribute(ID)?, name.to_lowercase()),
            ..self.key.with_type(ResourceType::GlueTable)
        })
    }

    pub(crate) fn table(&self, name: &str) -> Result<Arc<ResourceView<StoredTable>>, ApiError> {
        let table = self.catalog.local_resource(&self.table_key(name)?);
        table.ok_or_else(|| not_found(&format!("Table {name}")))
    }

    /// The resources on which a call needs its action: as on AWS, the subject and its ancestors.
    pub(crate) fn targets(&self, table: Option<&str>) -> Vec<PolicyTarget> {
        let ResourceKey { account, region, name, .. } = &self.key;
        let arn = |resource: &str| Arn::new("glue", region, account, resource).to_string();
        let tags = self.catalog.read(|c| c.resource(&self.key).map(|own| own.tags.clone()));
        let table = table.map(|table| arn(&format!("table/{name}/{}", table.to_lowercase())));
        let own =
            PolicyTarget::new(arn(&format!("database/{name}")), "", &tags.unwrap_or_default());
        table
            .map(PolicyTarget::named)
            .into_iter()
            .chain([own, PolicyTarget::named(arn("catalog"))])
            .collect()
    }

    /// The tables of all deleted databases in this account and region. The quota bounds the scan.
    pub(crate) fn orphans(&self) -> Vec<ResourceKey> {
        let databases = ResourceKey { name: String::new(), ..self.key.clone() };
        let tables = databases.with_type(ResourceType::GlueTable);
        self.catalog.read(|c| {
            let ids = c.resources(&databases, None).filter_map(|own| own.attributes.get(ID));
            let ids = BTreeSet::from_iter(ids.map(String::as_str));
            let keys = c.resources(&tables, None).filter_map(|table| table.key.as_ref());
            keys.filter(|key| key.name.split_once('/').is_some_and(|(id, _)| !ids.contains(id)))
                .cloned()
                .collect()
        })
    }
}

/// The type under which an update reads a database's record.
pub(crate) struct DatabaseRecord;

impl ParsedResource for DatabaseRecord {
    const TYPE: ResourceType = ResourceType::GlueDatabase;

    fn parse(_: &ResourceRecord) -> DatabaseRecord {
        DatabaseRecord
    }
}

/// A table. Each version is an attribute that is named by its number, with its description as JSON.
pub(crate) struct StoredTable {
    pub(crate) versions: BTreeMap<u64, String>,
}

impl ParsedResource for StoredTable {
    const TYPE: ResourceType = ResourceType::GlueTable;

    fn parse(record: &ResourceRecord) -> StoredTable {
        let all = record.attributes.iter();
        let versions = all.filter_map(|(name, json)| Some((name.parse().ok()?, json.clone())));
        StoredTable { versions: versions.collect() }
    }
}

impl StoredTable {
    pub(crate) fn latest(&self) -> u64 {
        self.versions.keys().next_back().copied().unwrap_or_default()
    }

    /// The description of a version, by default of the latest.
    pub(crate) fn version(&self, number: Option<u64>) -> Result<Value, ApiError> {
        let json = self.versions.get(&number.unwrap_or(self.latest()));
        parse(json.ok_or_else(|| not_found("Version"))?)
    }
}

pub(crate) fn parse(json: &str) -> Result<Value, ApiError> {
    serde_json::from_str(json).map_err(|_| internal_failure())
}

pub(crate) fn not_found(kind: &str) -> ApiError {
    ApiError::new(&specs::ENTITY_NOT_FOUND, format!("{kind} not found."))
}

pub(crate) fn invalid(message: &'static str) -> ApiError {
    ApiError::new(&specs::INVALID_INPUT, message)
}
