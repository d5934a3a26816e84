//! Writing and finding items.

pub(crate) mod capacity;
pub(crate) mod find;
pub(crate) mod page;
pub(crate) mod parameters;
pub(crate) mod write;

use serde::Serialize;

pub use capacity::{ConsumedCapacity, ShowsCapacity};
pub use find::{Find, Places};
pub use page::{Page, Pager};
pub use write::{Action, ReturnValues, Write};

use super::table::TableRef;
use super::value::Item;

/// A write of one item, as `PutItem`, `UpdateItem` and `DeleteItem` ask for it.
#[derive(Debug)]
pub struct WriteInput {
    /// The table.
    pub table: TableRef,
    /// The write.
    pub write: Write,
    /// The attributes to return.
    pub returns: ReturnValues,
    /// Whether to return the consumed capacity.
    pub capacity: ShowsCapacity,
}

/// The output of `PutItem`, `UpdateItem` and `DeleteItem`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct WriteOutput {
    /// The attributes that were requested.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attributes: Option<Item>,
    /// The consumed capacity.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consumed_capacity: Option<ConsumedCapacity>,
}
