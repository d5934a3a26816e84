//! The checked inputs of the operations, grouped into files by subject.

mod batches;
mod items;
mod queries;
pub(crate) mod table_settings;
mod tables;
mod tags;
mod transactions;
mod update_table;

pub use batches::{BatchGetItem, BatchGetItemOutput, BatchWriteItem, BatchWriteItemOutput};
pub use items::{DeleteTableItem, GetItemOutput, GetTableItem, PutTableItem, UpdateTableItem};
pub use queries::{QueryTable, ScanTable};
pub use table_settings::{UpdateContinuousBackups, UpdateTimeToLive};
pub use tables::{CreateTable, ListTables, NamedTable};
pub use tags::{ListTableTags, TagTable, UntagTable};
pub use transactions::{TransactGetItems, TransactGetItemsOutput, TransactWriteItems};
pub use update_table::UpdateTable;
