//! A table as requests need it.

use api_dynamodb::table::{TableRef, TableSettings};
use node_core::routing::catalog::{Resource, View};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};

/// A table's attributes in typed form.
pub(crate) struct Table {
    /// Its schema and settings. None if a later version wrote them otherwise.
    pub settings: Option<TableSettings>,
}

/// A table as requests need it. Its only partition has its items.
pub(crate) type TableView = View<Table>;

impl Resource for Table {
    const TYPE: ResourceType = ResourceType::Table;

    fn parse(record: &ResourceRecord) -> Table {
        Table {
            settings: TableSettings::of(&record.attributes),
        }
    }
}

/// The resource that a table is.
pub(crate) fn table_key(table: &TableRef) -> ResourceKey {
    ResourceKey {
        resource_type: ResourceType::Table.into(),
        account: table.account.to_string(),
        region: table.region.to_string(),
        name: table.name().to_owned(),
    }
}
