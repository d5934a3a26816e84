//! The parsed view of a table.

use api_dynamodb::table::{TableRef, TableSettings};
use node_core::routing::catalog::{ParsedResource, ResourceView};
use raft::command::catalog::{ResourceKey, ResourceRecord, ResourceType};

/// A table's attributes in typed form.
pub(crate) struct ParsedTable {
    /// The schema and settings. `None` if a later version wrote them in another format.
    pub settings: Option<TableSettings>,
}

/// A table's view. Its only partition stores its items.
pub(crate) type TableView = ResourceView<ParsedTable>;

impl ParsedResource for ParsedTable {
    const TYPE: ResourceType = ResourceType::Table;

    fn parse(record: &ResourceRecord) -> ParsedTable {
        ParsedTable { settings: TableSettings::of(&record.attributes) }
    }
}

/// The catalog key of a table.
pub(crate) fn table_key(table: &TableRef) -> ResourceKey {
    ResourceKey::new(
        ResourceType::Table,
        table.account.as_str(),
        table.region.as_str(),
        table.name(),
    )
}
