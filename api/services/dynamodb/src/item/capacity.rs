//! The capacity that a call would consume on AWS. Millrace reports it but does not enforce it.

use api_wire::error::ApiError;
use serde::{Deserialize, Serialize};

use crate::errors::not_in_enum;
use crate::table::TableRef;
use crate::value::{Item, item_bytes};

/// The wire form of `ReturnConsumedCapacity`.
#[derive(Debug, Default, Deserialize)]
#[serde(rename_all = "PascalCase", default)]
pub(crate) struct WireCapacity {
    return_consumed_capacity: Option<String>,
}

/// Whether the caller requested the consumed capacity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ShowsCapacity(bool);

/// `ConsumedCapacity`.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct ConsumedCapacity {
    table_name: String,
    capacity_units: f64,
}

impl WireCapacity {
    pub(crate) fn check(self) -> Result<ShowsCapacity, ApiError> {
        match self.return_consumed_capacity.as_deref() {
            None | Some("NONE") => Ok(ShowsCapacity(false)),
            Some("TOTAL" | "INDEXES") => Ok(ShowsCapacity(true)),
            Some(other) => {
                Err(not_in_enum(other, "returnConsumedCapacity", "INDEXES, TOTAL, NONE"))
            }
        }
    }
}

impl ShowsCapacity {
    /// The capacity that a read consumes: half a unit for each 4 KiB.
    pub(crate) fn of_read(self, table: &TableRef, bytes: usize) -> Option<ConsumedCapacity> {
        self.of(table, 0.5 * bytes.div_ceil(4 << 10).max(1) as f64)
    }

    /// The capacity that a write consumes: one unit for each KiB of the larger of the old and new
    /// item.
    pub fn of_write(
        self,
        table: &TableRef,
        before: Option<&Item>,
        after: Option<&Item>,
    ) -> Option<ConsumedCapacity> {
        let bytes = before.into_iter().chain(after).map(item_bytes).max();
        self.of(table, bytes.unwrap_or_default().div_ceil(1 << 10).max(1) as f64)
    }

    fn of(self, table: &TableRef, capacity_units: f64) -> Option<ConsumedCapacity> {
        self.0.then(|| ConsumedCapacity { table_name: table.name().to_owned(), capacity_units })
    }
}
