//! Items: how they are written, and how they are found.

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
    /// What to answer.
    pub returns: ReturnValues,
    /// Whether to say what it took.
    pub capacity: ShowsCapacity,
}

/// What these three answer.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct WriteOutput {
    /// The attributes that were asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub attributes: Option<Item>,
    /// What it took.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub consumed_capacity: Option<ConsumedCapacity>,
}
