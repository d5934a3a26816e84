//! Secondary indexes. An index is a view of its table: other keys, and perhaps fewer attributes.

use std::collections::BTreeSet;

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use super::capacity::{self, OnDemandCapacity, ProvisionedCapacity, WarmCapacity};
use super::keys::KeySchemaElement;
use crate::expression::path::DocumentPath;

/// An index, as requests declare it and as the catalog keeps it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct SecondaryIndex {
    /// Its name.
    pub index_name: String,
    /// The index's key attributes.
    pub key_schema: Vec<KeySchemaElement>,
    /// The projected attributes.
    #[serde(default)]
    pub projection: IndexProjection,
    /// Only stored and returned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub provisioned_throughput: Option<ProvisionedCapacity>,
    /// Only stored and returned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) on_demand_throughput: Option<OnDemandCapacity>,
    /// Only stored and returned.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) warm_throughput: Option<WarmCapacity>,
}

/// The attributes that an index projects.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct IndexProjection {
    /// `ALL`, `KEYS_ONLY` or `INCLUDE`; `ALL` if it is missing.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub projection_type: Option<String>,
    /// Further attributes for `INCLUDE`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub non_key_attributes: Option<Vec<String>>,
}

impl SecondaryIndex {
    pub(super) fn check(&self) -> Result<(), ApiError> {
        super::name::check_name("indexName", &self.index_name)?;
        capacity::check(
            self.provisioned_throughput,
            self.on_demand_throughput,
            self.warm_throughput,
        )?;
        let projection = &self.projection;
        let has_others = projection.non_key_attributes.is_some();
        match projection.projection_type.as_deref() {
            None | Some("ALL" | "KEYS_ONLY") if !has_others => Ok(()),
            Some("INCLUDE") if has_others => Ok(()),
            _ => Err(crate::errors::invalid_parameters(
                "ProjectionType and NonKeyAttributes do not fit each other",
            )),
        }
    }

    /// The projected attributes, given the names of all keys. `None` means all attributes.
    pub(crate) fn projected_paths<'a>(
        &'a self,
        keys: impl Iterator<Item = &'a str>,
    ) -> Option<Vec<DocumentPath>> {
        let others = match self.projection.projection_type.as_deref() {
            Some("KEYS_ONLY") => &[][..],
            Some("INCLUDE") => self.projection.non_key_attributes.as_deref().unwrap_or_default(),
            _ => return None,
        };
        let names: BTreeSet<&str> = keys.chain(others.iter().map(String::as_str)).collect();
        Some(names.into_iter().map(DocumentPath::attribute).collect())
    }
}
