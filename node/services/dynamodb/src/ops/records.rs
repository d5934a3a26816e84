//! Reads and writes the records in a table's group: items, pending writes and decisions.

use api_dynamodb::errors;
use api_dynamodb::item::ItemPositionRange;
use api_dynamodb::table::ItemPosition;
use api_dynamodb::value::{ItemAttributes, decode_item, encode_item};
use bytes::Bytes;
use node_core::service::fresh_invocation;
use prost::Message;
use raft::command::items::{
    self, FoundItems, ItemWrite, ItemsAnswer, ItemsOp, ListItems, ReadItems, TableItem, WriteItems,
};

use super::transact_write_items::TransactionToken;
use super::{Context, Result, table_deleted_error, unexpected_reply};
use crate::view::TableView;

/// Maximum items per table.
const ITEMS_MAX: u32 = 10_000;
/// Maximum total size of a table's items, in bytes.
const BYTES_MAX: u64 = 64 << 20;

/// The record stored at a place.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct TableRecord {
    pub(super) position: ItemPosition,
    /// 0 if the record does not exist.
    pub(super) version: u64,
    pub(super) stored: TableItem,
    /// Whether the stored record has a pending write.
    pub(super) is_pending: bool,
}

/// The result of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TableWriteOutcome {
    Done,
    /// A record's version has changed. Nothing was written.
    Conflict,
}

impl TableRecord {
    fn of(item: &items::StoredItem) -> Result<TableRecord> {
        let (position, stored) = (item.key[..].try_into(), TableItem::decode(item.value.clone()));
        let stored = stored.map_err(|error| unexpected_reply(&error))?;
        Ok(TableRecord {
            position: position.map_err(|_| unexpected_reply(item))?,
            version: item.version,
            is_pending: stored.pending.is_some(),
            stored,
        })
    }

    /// The item, if there is one, even if it has expired.
    pub(super) fn item(&self) -> Result<Option<ItemAttributes>> {
        if self.stored.attributes.is_empty() {
            Ok(None)
        } else {
            decode_item(&self.stored.attributes).map(Some)
        }
    }

    /// A write that replaces this record, or removes it.
    pub(super) fn replaced(&self, stored: Option<&TableItem>) -> ItemWrite {
        ItemWrite {
            key: Bytes::copy_from_slice(&self.position),
            version: self.version,
            stays: false,
            value: stored.map(|stored| stored.encode_to_vec().into()),
        }
    }

    /// A write that only asserts that this record is unchanged.
    pub(super) fn kept(&self) -> ItemWrite {
        ItemWrite { stays: true, ..self.replaced(None) }
    }
}

/// Encodes an item for storage. Empty if there is no item.
pub(super) fn encode_attributes(item: Option<&ItemAttributes>) -> Bytes {
    item.map_or_else(Bytes::new, |item| encode_item(item).into())
}

/// Reads the record at a place.
pub(super) async fn read_record(
    context: &Context<'_>,
    table: &TableView,
    position: ItemPosition,
) -> Result<TableRecord> {
    let read = ReadItems { key: Bytes::copy_from_slice(&position), max: 1, ..ReadItems::default() };
    let found = find_items(context, table, ItemsOp::Read(read)).await?;
    match found.items.first() {
        Some(item) => TableRecord::of(item),
        None => Ok(TableRecord { position, ..TableRecord::default() }),
    }
}

/// Reads the next records in a range, and whether there are more.
pub(super) async fn list_records(
    context: &Context<'_>,
    table: &TableView,
    range: ItemPositionRange,
    max: usize,
) -> Result<(Vec<TableRecord>, bool)> {
    let list = ListItems {
        first: Bytes::copy_from_slice(&range.first),
        last: Bytes::copy_from_slice(&range.last),
        max: u32::try_from(max).unwrap_or(u32::MAX),
    };
    let found = find_items(context, table, ItemsOp::List(list)).await?;
    let records = found.items.iter().map(TableRecord::of);
    Ok((records.collect::<Result<_>>()?, found.more))
}

/// Runs a read command on a table's group.
pub(super) async fn find_items(
    context: &Context<'_>,
    table: &TableView,
    op: ItemsOp,
) -> Result<FoundItems> {
    match context.items_answer(table.partition(0), op).await? {
        Some(ItemsAnswer::Found(found)) => Ok(found),
        Some(other) => Err(unexpected_reply(&other)),
        None => Err(table_deleted_error()),
    }
}

/// Writes records of one table atomically.
pub(super) async fn write_records(
    context: &Context<'_>,
    table: &TableView,
    writes: Vec<ItemWrite>,
) -> Result<TableWriteOutcome> {
    let write = WriteItems {
        writes,
        items_max: ITEMS_MAX,
        bytes_max: BYTES_MAX,
        invocation: fresh_invocation(&context.backend.env),
        parameters: 0,
    };
    send_write(context, table, write).await
}

/// Writes records of one table, at most once per token.
pub(super) async fn write_once(
    context: &Context<'_>,
    table: &TableView,
    writes: Vec<ItemWrite>,
    token: &TransactionToken,
) -> Result<TableWriteOutcome> {
    let write = WriteItems {
        writes,
        items_max: ITEMS_MAX,
        bytes_max: BYTES_MAX,
        invocation: token.invocation.clone(),
        parameters: token.parameters,
    };
    send_write(context, table, write).await
}

/// Whether a table has applied a write with this token. The probe expects a version that no item
/// has, so only a remembered token makes it succeed.
pub(super) async fn has_written(
    context: &Context<'_>,
    table: &TableView,
    token: &TransactionToken,
) -> Result<bool> {
    let impossible = TableRecord { version: u64::MAX, ..TableRecord::default() };
    Ok(write_once(context, table, vec![impossible.kept()], token).await? == TableWriteOutcome::Done)
}

/// Writes a record regardless of the table's size limits.
pub(super) async fn write_ignoring_limits(
    context: &Context<'_>,
    table: &TableView,
    write: ItemWrite,
) -> Result<TableWriteOutcome> {
    let write = WriteItems {
        writes: vec![write],
        items_max: u32::MAX,
        bytes_max: u64::MAX,
        invocation: fresh_invocation(&context.backend.env),
        parameters: 0,
    };
    send_write(context, table, write).await
}

async fn send_write(
    context: &Context<'_>,
    table: &TableView,
    write: WriteItems,
) -> Result<TableWriteOutcome> {
    match context.items_answer(table.partition(0), ItemsOp::Write(write)).await? {
        Some(ItemsAnswer::Done(_)) => Ok(TableWriteOutcome::Done),
        Some(ItemsAnswer::Conflict(_)) => Ok(TableWriteOutcome::Conflict),
        Some(ItemsAnswer::Mismatch(_)) => Err(errors::token_reused()),
        Some(ItemsAnswer::Full(_)) => Err(errors::table_full(ITEMS_MAX, BYTES_MAX)),
        Some(other) => Err(unexpected_reply(&other)),
        None => Err(table_deleted_error()),
    }
}
