//! Reads and writes the records in a table's group: items, pending writes and decisions.

use api_dynamodb::errors;
use api_dynamodb::item::Places;
use api_dynamodb::table::Place;
use api_dynamodb::value::{Item, item_text, read_item};
use bytes::Bytes;
use node_core::service::fresh_invocation;
use prost::Message;
use raft::command::items::{
    self, Found, ItemWrite, ItemsAnswer, ItemsOp, ListItems, ReadItems, TableItem, WriteItems,
};

use super::transact_write_items::Token;
use super::{Context, Result, is_gone, unexpected_reply};
use crate::view::TableView;

/// Maximum items per table.
const ITEMS_MAX: u32 = 10_000;
/// Maximum total size of a table's items, in bytes.
const BYTES_MAX: u64 = 64 << 20;

/// The record stored at a place.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Record {
    pub(super) place: Place,
    /// 0 if the record does not exist.
    pub(super) version: u64,
    pub(super) stored: TableItem,
    /// Whether the stored record has a pending write.
    pub(super) is_pending: bool,
}

/// The result of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    Done,
    /// A record's version has changed. Nothing was written.
    Conflict,
}

impl Record {
    fn of(item: &items::Item) -> Result<Record> {
        let (place, stored) = (item.key[..].try_into(), TableItem::decode(item.value.clone()));
        let stored = stored.map_err(|error| unexpected_reply(&error))?;
        Ok(Record {
            place: place.map_err(|_| unexpected_reply(item))?,
            version: item.version,
            is_pending: stored.pending.is_some(),
            stored,
        })
    }

    /// The item, if there is one, even if it has expired.
    pub(super) fn item(&self) -> Result<Option<Item>> {
        match self.stored.attributes.is_empty() {
            true => Ok(None),
            false => read_item(&self.stored.attributes).map(Some),
        }
    }

    /// A write that replaces this record, or removes it.
    pub(super) fn replaced(&self, stored: Option<&TableItem>) -> ItemWrite {
        ItemWrite {
            key: Bytes::copy_from_slice(&self.place),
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
pub(super) fn text(item: Option<&Item>) -> Bytes {
    item.map_or_else(Bytes::new, |item| item_text(item).into())
}

/// Reads the record at a place.
pub(super) async fn read_record(
    context: &Context<'_>,
    table: &TableView,
    place: Place,
) -> Result<Record> {
    let read = ReadItems { key: Bytes::copy_from_slice(&place), max: 1, ..ReadItems::default() };
    let found = find_items(context, table, ItemsOp::Read(read)).await?;
    match found.items.first() {
        Some(item) => Record::of(item),
        None => Ok(Record { place, ..Record::default() }),
    }
}

/// Reads the next records in a range, and whether there are more.
pub(super) async fn list_records(
    context: &Context<'_>,
    table: &TableView,
    places: Places,
    max: usize,
) -> Result<(Vec<Record>, bool)> {
    let list = ListItems {
        first: Bytes::copy_from_slice(&places.first),
        last: Bytes::copy_from_slice(&places.last),
        max: u32::try_from(max).unwrap_or(u32::MAX),
    };
    let found = find_items(context, table, ItemsOp::List(list)).await?;
    let records = found.items.iter().map(Record::of);
    Ok((records.collect::<Result<_>>()?, found.more))
}

/// Runs a read command on a table's group.
pub(super) async fn find_items(
    context: &Context<'_>,
    table: &TableView,
    op: ItemsOp,
) -> Result<Found> {
    match context.items_answer(table.partition(0), op).await? {
        Some(ItemsAnswer::Found(found)) => Ok(found),
        Some(other) => Err(unexpected_reply(&other)),
        None => Err(is_gone()),
    }
}

/// Writes records of one table atomically.
pub(super) async fn write_records(
    context: &Context<'_>,
    table: &TableView,
    writes: Vec<ItemWrite>,
) -> Result<Outcome> {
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
    token: &Token,
) -> Result<Outcome> {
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
    token: &Token,
) -> Result<bool> {
    let impossible = Record { version: u64::MAX, ..Record::default() };
    Ok(write_once(context, table, vec![impossible.kept()], token).await? == Outcome::Done)
}

/// Writes a record regardless of the table's size limits.
pub(super) async fn write_anyway(
    context: &Context<'_>,
    table: &TableView,
    write: ItemWrite,
) -> Result<Outcome> {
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
) -> Result<Outcome> {
    match context.items_answer(table.partition(0), ItemsOp::Write(write)).await? {
        Some(ItemsAnswer::Done(_)) => Ok(Outcome::Done),
        Some(ItemsAnswer::Conflict(_)) => Ok(Outcome::Conflict),
        Some(ItemsAnswer::Mismatch(_)) => Err(errors::token_reused()),
        Some(ItemsAnswer::Full(_)) => Err(errors::table_full(ITEMS_MAX, BYTES_MAX)),
        Some(other) => Err(unexpected_reply(&other)),
        None => Err(is_gone()),
    }
}
