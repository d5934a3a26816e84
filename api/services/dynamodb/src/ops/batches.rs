//! Batches of reads and writes.

use std::collections::BTreeMap;

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::json::JsonFragment;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::items::{ItemProjection, ProjectionMembers};
use crate::errors::{invalid, missing};
use crate::item::reports::CapacityReportMembers;
use crate::item::{CapacityTotals, ConditionalWrite, ItemAction, RequestedReports};
use crate::table::TableRef;
use crate::value::wire::{self, UncheckedItem};
use crate::value::{ItemAttributes, item_bytes};

/// Items that one request may ask for.
const KEYS_MAX: usize = 100;
/// The items of one reply have at most 16 MiB, as on AWS. They are measured as JSON.
const BYTES_MAX: usize = 16 << 20;

/// Independent reads of items.
#[derive(Debug)]
pub struct BatchGetItem {
    /// By table.
    pub tables: Vec<BatchTableRead>,
}

/// The requested items of one table.
#[derive(Debug)]
pub struct BatchTableRead {
    pub table: TableRef,
    /// The items' keys.
    pub keys: Vec<ItemAttributes>,
    /// The table's name as the request gives it.
    name: String,
    shown: ItemProjection,
    options: BatchReadOptions,
    reports: RequestedReports,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct BatchGetItemRequest {
    request_items: Option<BTreeMap<String, WireKeysAndAttributes>>,
    #[serde(flatten)]
    reports: CapacityReportMembers,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
struct WireKeysAndAttributes {
    keys: Vec<UncheckedItem>,
    #[serde(flatten)]
    options: BatchReadOptions,
}

/// The members beside a table's keys. `UnprocessedKeys` repeats them.
#[derive(Clone, Debug, Deserialize, Serialize)]
#[serde(rename_all = "PascalCase")]
struct BatchReadOptions {
    #[serde(skip_serializing_if = "Option::is_none")]
    consistent_read: Option<bool>,
    #[serde(flatten)]
    shown: ProjectionMembers,
}

impl protocol::OperationInput for BatchGetItem {
    type Wire = BatchGetItemRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        let reports = request.reports.check()?;
        let tables = request.request_items.ok_or_else(|| missing("requestItems"))?;
        let tables = tables.into_iter().map(|(name, read)| {
            let keys = read.keys.into_iter().map(wire::item);
            let keys: Vec<ItemAttributes> = keys.collect::<Result<_, _>>()?;
            if (1..keys.len()).any(|at| keys[..at].contains(&keys[at])) {
                return Err(invalid("Provided list of item keys contains duplicates"));
            }
            Ok(BatchTableRead {
                table: TableRef::read(Some(name.clone()), caller)?,
                keys,
                name,
                shown: read.options.shown.clone().check()?,
                options: read.options,
                reports,
            })
        });
        let tables: Vec<BatchTableRead> = tables.collect::<Result<_, _>>()?;
        match tables.iter().map(|read| read.keys.len()).sum() {
            0 => Err(missing("requestItems.member.keys")),
            1..=KEYS_MAX => Ok(BatchGetItem { tables }),
            _ => Err(invalid("Too many items requested for the BatchGetItem call")),
        }
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// The items that exist.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct BatchGetItemOutput {
    responses: BTreeMap<String, Vec<JsonFragment>>,
    unprocessed_keys: BTreeMap<String, Unprocessed>,
    #[serde(flatten)]
    totals: CapacityTotals,
    /// The length of the items that were added, including one that did not fit.
    #[serde(skip)]
    bytes: usize,
}

/// The keys of a table that the client has to ask for again.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Unprocessed {
    keys: Vec<ItemAttributes>,
    #[serde(flatten)]
    options: BatchReadOptions,
}

impl BatchGetItemOutput {
    /// Whether all further keys stay unprocessed, so that their items need not be read.
    pub fn is_full(&self) -> bool {
        self.bytes > BYTES_MAX
    }

    /// Adds the item of a key, if there is one. The key stays unprocessed if the reply is full.
    pub fn add(
        &mut self,
        read: &BatchTableRead,
        key: &ItemAttributes,
        item: Option<ItemAttributes>,
    ) {
        let report = read.reports.of_read(&read.table, item.as_ref().map_or(0, item_bytes));
        let item = item.map(|item| JsonFragment::of(&read.shown.of(item)));
        self.bytes += item.as_ref().map_or(0, JsonFragment::bytes);
        if !self.is_full() {
            self.responses.entry(read.name.clone()).or_default().extend(item);
            self.totals.add(&read.table, report);
            return;
        }
        let unprocessed = self.unprocessed_keys.entry(read.name.clone());
        let unprocessed = unprocessed
            .or_insert_with(|| Unprocessed { keys: Vec::new(), options: read.options.clone() });
        unprocessed.keys.push(key.clone());
    }
}

/// Writes of one request.
const WRITES_MAX: usize = 25;

/// Independent puts and deletes.
#[derive(Debug)]
pub struct BatchWriteItem {
    /// By table.
    pub tables: Vec<(TableRef, Vec<ConditionalWrite>)>,
    pub reports: RequestedReports,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct BatchWriteItemRequest {
    request_items: Option<BTreeMap<String, Vec<BatchWriteRequest>>>,
    #[serde(flatten)]
    reports: CapacityReportMembers,
}

#[derive(Debug, Deserialize)]
enum BatchWriteRequest {
    PutRequest {
        #[serde(rename = "Item")]
        item: UncheckedItem,
    },
    DeleteRequest {
        #[serde(rename = "Key")]
        key: UncheckedItem,
    },
}

impl protocol::OperationInput for BatchWriteItem {
    type Wire = BatchWriteItemRequest;

    fn check(request: Self::Wire, caller: &Caller) -> Result<Self, ApiError> {
        let reports = request.reports.check()?;
        let tables = request.request_items.ok_or_else(|| missing("requestItems"))?;
        let tables = tables.into_iter().map(|(name, writes)| {
            let writes = writes.into_iter().map(|write| {
                Ok(ConditionalWrite {
                    action: match write {
                        BatchWriteRequest::PutRequest { item } => {
                            ItemAction::Put(wire::item(item)?)
                        }
                        BatchWriteRequest::DeleteRequest { key } => {
                            ItemAction::Delete(wire::item(key)?)
                        }
                    },
                    condition: None,
                    shows_item: false,
                })
            });
            Ok((TableRef::read(Some(name), caller)?, writes.collect::<Result<_, ApiError>>()?))
        });
        let tables: Vec<(TableRef, Vec<ConditionalWrite>)> =
            tables.collect::<Result<_, ApiError>>()?;
        match tables.iter().map(|(_, writes)| writes.len()).sum() {
            0 => Err(missing("requestItems.member")),
            1..=WRITES_MAX => Ok(BatchWriteItem { tables, reports }),
            _ => Err(invalid("Too many items requested for the BatchWriteItem call")),
        }
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// The output after all writes were applied.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct BatchWriteItemOutput {
    /// Always empty.
    unprocessed_items: BTreeMap<String, ()>,
    /// The reports on all writes.
    #[serde(flatten)]
    pub totals: CapacityTotals,
}
