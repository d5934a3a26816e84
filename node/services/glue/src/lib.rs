//! The databases and tables of AWS Glue. The README has the map and the invariants.

use api_glue::{TableRef, specs};
use api_wire::error::{self, ApiError};
use node_core::access::{AccessControl, ConditionKeys, Requester};
use node_core::routing::catalog::CatalogView;
use node_core::service::Service;
use raft::command::catalog::{QuotaExceeded, ResourceKey};
use serde_json::Value;

mod ops;
mod permissions;
mod store;

use store::DatabaseRef;

/// The service.
pub struct GlueService;

impl Service for GlueService {
    fn over_quota(&self, _: &ResourceKey, exceeded: QuotaExceeded) -> ApiError {
        let message = error::quota_reached(exceeded.limit, "databases and tables");
        ApiError::new(&specs::RESOURCE_NUMBER_LIMIT_EXCEEDED, message)
    }
}

/// The name and the Hive type of each column of a table, without its partition keys. It reads the
/// local catalog.
///
/// # Errors
/// If the version does not exist, or `reader` lacks `glue:GetTableVersions`.
pub fn columns(
    access: &AccessControl,
    catalog: &CatalogView,
    reader: &Requester,
    table: &TableRef,
) -> Result<Vec<(String, String)>, ApiError> {
    let database = DatabaseRef::new(catalog, &table.account, &table.region, &table.database);
    for target in database.targets(Some(&table.table)) {
        let checked =
            access.check(reader, "glue:GetTableVersions", &target, &ConditionKeys::default());
        checked.map_err(|denied| api_glue::SERVICE.unauthorized(denied.to_string()))?;
    }
    let version = database.table(&table.table)?.version(table.version)?;
    let columns = version["StorageDescriptor"]["Columns"].as_array().into_iter().flatten();
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    Ok(columns.map(|column| (text(&column["Name"]), text(&column["Type"]))).collect())
}
