//! Writing and finding items.

pub(crate) mod find;
pub(crate) mod page;
pub(crate) mod parameters;
pub(crate) mod reports;
pub(crate) mod write;

use serde::Serialize;

pub use find::{ItemPositionRange, ItemSearch};
pub use page::{ItemPage, ItemPageBuilder};
pub use reports::{CapacityReport, CapacityTotals, RequestedReports};
pub use write::{ConditionalWrite, ItemAction, ReturnValues};

use super::table::TableRef;
use super::value::ItemAttributes;

/// A write of one item, as `PutItem`, `UpdateItem` and `DeleteItem` ask for it.
#[derive(Debug)]
pub struct WriteItemInput {
    /// The table.
    pub table: TableRef,
    /// The write.
    pub write: ConditionalWrite,
    /// The attributes to return.
    pub returns: ReturnValues,
    /// What else to return.
    pub reports: RequestedReports,
}

/// The output of `PutItem`, `UpdateItem` and `DeleteItem`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct WriteItemOutput {
    /// The attributes that were requested.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attributes: Option<ItemAttributes>,
    /// The consumed capacity, and the item's collection.
    #[serde(flatten)]
    pub report: CapacityReport,
}
