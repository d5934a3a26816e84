//! The table settings that the catalog stores.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use api_wire::types::MessageId;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::capacity::{self, OnDemandCapacity, ProvisionedCapacity, WarmCapacity};
use super::index::SecondaryIndex;
use super::keys::{AttributeDefinition, KeyAttributes, KeySchemaElement};
use crate::errors::{invalid, invalid_parameters, not_in_enum};
use crate::value::{AttributeValue, ItemAttributes, check_limits};

/// Indexes that a table may have.
const INDEXES_MAX: usize = 20;
/// How long an item stays after its time to live. AWS deletes it "within a few days", and shows it
/// until then. Programs that set too short a time depend on that.
const DELETION_DELAY_SECONDS: u64 = 6 * 3_600;
/// AWS never deletes an item whose time is more than five years ago. Programs write 0 for "never".
const EXPIRY_AGE_MAX_SECONDS: u64 = (5 * 365 + 1) * 86_400;

/// A table's schema and its settings.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct TableSettings {
    /// The id that distinguishes it from earlier tables with the same name.
    #[serde(default)]
    pub(crate) table_id: Option<String>,
    /// The types of all attributes that keys use.
    pub attribute_definitions: Vec<AttributeDefinition>,
    /// The primary key.
    pub key_schema: Vec<KeySchemaElement>,
    /// Indexes with the table's partition key.
    #[serde(default)]
    pub local_secondary_indexes: Vec<SecondaryIndex>,
    /// Indexes with any keys.
    #[serde(default)]
    pub global_secondary_indexes: Vec<SecondaryIndex>,
    /// Only stored and returned. None if the table is billed per request.
    #[serde(default)]
    pub provisioned_throughput: Option<ProvisionedCapacity>,
    /// Only stored and returned.
    #[serde(default)]
    pub(crate) on_demand_throughput: Option<OnDemandCapacity>,
    /// Only stored and returned.
    #[serde(default)]
    pub(crate) warm_throughput: Option<WarmCapacity>,
    /// Whether it names the KMS key that AWS manages. Only stored and returned.
    #[serde(default)]
    pub(crate) has_kms_key: bool,
    /// Only stored and returned.
    #[serde(default)]
    pub table_class: Option<String>,
    /// Whether the table cannot be deleted.
    #[serde(default)]
    pub deletion_protection_enabled: bool,
    /// The attribute that holds an item's expiry time, in seconds since the Unix epoch.
    #[serde(default)]
    pub time_to_live: Option<String>,
}

impl TableSettings {
    /// Sets the table id.
    pub fn with_id(self, id: MessageId) -> TableSettings {
        TableSettings { table_id: Some(id.to_string()), ..self }
    }

    /// The attributes that the catalog keeps: each member as JSON.
    pub fn into_attributes(self) -> BTreeMap<String, String> {
        // Strings, numbers and lists of them always serialize to JSON.
        let members = match serde_json::to_value(self) {
            Ok(Value::Object(members)) => members,
            _ => Map::new(),
        };
        let members = members.into_iter().filter(|(_, value)| !value.is_null());
        members.map(|(name, value)| (name, value.to_string())).collect()
    }

    /// Parses the catalog's attributes. Returns `None` if a later version wrote an unknown format.
    pub fn of(attributes: &BTreeMap<String, String>) -> Option<TableSettings> {
        let members = attributes.iter();
        let members = members.map(|(name, value)| {
            let value = serde_json::from_str(value).ok()?;
            Some((name.clone(), value))
        });
        let members: Option<Map<String, Value>> = members.collect();
        let settings: TableSettings = serde_json::from_value(members?.into()).ok()?;
        settings.check().is_ok().then_some(settings)
    }

    /// Checks that the parts fit together.
    pub(crate) fn check(&self) -> Result<(), ApiError> {
        for definition in &self.attribute_definitions {
            if !["S", "N", "B"].contains(&definition.attribute_type.as_str()) {
                return Err(not_in_enum(
                    &definition.attribute_type,
                    "attributeDefinitions.member.attributeType",
                    "B, N, S",
                ));
            }
        }
        self.keys()?;
        capacity::check(
            self.provisioned_throughput,
            self.on_demand_throughput,
            self.warm_throughput,
        )?;
        let indexes: Vec<&SecondaryIndex> = self.indexes().collect();
        if indexes.len() > INDEXES_MAX {
            return Err(invalid_parameters(format!(
                "Number of indexes exceeds the limit of {INDEXES_MAX}"
            )));
        }
        for (at, index) in indexes.iter().enumerate() {
            index.check()?;
            self.keys_of(index)?;
            if indexes[..at].iter().any(|other| other.index_name == index.index_name) {
                return Err(invalid_parameters(format!(
                    "Duplicate index name: {}",
                    index.index_name
                )));
            }
        }
        for index in &self.local_secondary_indexes {
            if index.key_schema[0].attribute_name != self.key_schema[0].attribute_name {
                return Err(invalid_parameters(format!(
                    "Index KeySchema does not have the same leading hash key as table KeySchema for index: {}",
                    index.index_name
                )));
            }
        }
        Ok(())
    }

    /// Whether any key uses an attribute.
    pub(crate) fn uses(&self, attribute: &str) -> bool {
        let indexes = self.indexes().flat_map(|index| &index.key_schema);
        let mut parts = self.key_schema.iter().chain(indexes);
        parts.any(|part| part.attribute_name == attribute)
    }

    /// All indexes.
    pub(crate) fn indexes(&self) -> impl Iterator<Item = &SecondaryIndex> {
        self.local_secondary_indexes.iter().chain(&self.global_secondary_indexes)
    }

    /// An index that a request names.
    pub(crate) fn index(&self, name: &str) -> Result<&SecondaryIndex, ApiError> {
        let found = self.indexes().find(|index| index.index_name == name);
        found.ok_or_else(|| invalid(format!("The table does not have the specified index: {name}")))
    }

    /// The primary key.
    ///
    /// # Errors
    /// If the key schema is invalid.
    pub fn keys(&self) -> Result<KeyAttributes, ApiError> {
        KeyAttributes::of(&self.key_schema, &self.attribute_definitions)
    }

    /// The key of an index.
    pub(crate) fn keys_of(&self, index: &SecondaryIndex) -> Result<KeyAttributes, ApiError> {
        KeyAttributes::of(&index.key_schema, &self.attribute_definitions)
    }

    /// Checks an item that is to be written.
    pub(crate) fn check_item(&self, item: &ItemAttributes) -> Result<(), ApiError> {
        for index in self.indexes() {
            self.keys_of(index)?.check_index(&index.index_name, item)?;
        }
        check_limits(item)
    }

    /// Whether an item counts as deleted, because its time to live passed long enough ago.
    pub fn has_expired(&self, item: &ItemAttributes, now_seconds: u64) -> bool {
        let ends = self.time_to_live.as_ref().and_then(|name| item.get(name));
        match ends {
            Some(AttributeValue::N(seconds)) => {
                let age = seconds.as_seconds().and_then(|ends| now_seconds.checked_sub(ends));
                age.is_some_and(|age| {
                    (DELETION_DELAY_SECONDS..=EXPIRY_AGE_MAX_SECONDS).contains(&age)
                })
            }
            _ => false,
        }
    }
}
