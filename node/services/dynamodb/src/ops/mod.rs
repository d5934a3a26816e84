//! The operation handlers, each named after its operation, and their shared helpers.

use std::sync::Arc;

use api_dynamodb::errors;
use api_dynamodb::table::{KeyAttributes, TableRef, TableSettings};
use api_wire::error::{self, ApiError};
use node_core::service::client::unexpected_reply;

use crate::DynamoDb;
use crate::view::{ParsedTable, TableView, table_key};

mod find;
mod get_items;
mod pending;
mod records;
mod tables;
mod tags;
mod transact_write_items;
mod write_item;

// `with_handlers!` finds each handler by the name of its operation.
use find::*;
use get_items::*;
use tables::*;
use tags::*;
use transact_write_items::*;
use write_item::*;

type Context<'a> = node_core::service::HandlerContext<'a, DynamoDb>;
type Result<T> = std::result::Result<T, ApiError>;

/// The most times that a call reads items again because others have changed them. Writes that meet
/// a version conflict are retried by `retry_conflicts` instead.
const REREADS_MAX: usize = 256;

api_dynamodb::with_handlers!(node_core::handlers! {
    DynamoDb serves api_dynamodb;
});

/// An existing table with its parsed settings.
#[derive(Clone)]
struct ResolvedTable {
    table: TableRef,
    view: Arc<TableView>,
    settings: TableSettings,
    keys: KeyAttributes,
}

/// Looks up a table. Fails with `missing` if it does not exist.
async fn find_table(
    context: &Context<'_>,
    table: &TableRef,
    missing: impl Fn() -> ApiError,
) -> Result<ResolvedTable> {
    let view = context.resource::<ParsedTable>(&table_key(table)).await?;
    let view = view.ok_or_else(missing)?;
    let settings = view.settings.clone();
    let settings = settings.ok_or_else(|| unexpected_reply(&view.record))?;
    Ok(ResolvedTable { table: table.clone(), keys: settings.keys()?, settings, view })
}

/// Like `find_table`, but catches up with the catalog first.
async fn current_table(context: &Context<'_>, table: &TableRef) -> Result<ResolvedTable> {
    context.catch_up().await?;
    find_table(context, table, || errors::table_not_found(table.name())).await
}

/// The time, in seconds since the Unix epoch.
fn now_seconds(context: &Context<'_>) -> u64 {
    context.backend.catalog.time().0 / 1_000
}

/// The error for a call that lost too many races.
fn contention_error(context: &Context<'_>) -> ApiError {
    context.call.framing.throttled()
}

/// The error for a table that was deleted during the call. The next call detects the deletion.
fn table_deleted_error() -> ApiError {
    error::service_unavailable()
}
