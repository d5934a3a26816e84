//! Amazon DynamoDB: tables for leases. The catalog has the tables, and each has a group with its
//! items.

use std::sync::Arc;

use api::dynamodb::table::{Keys, TableRef, TableSettings};
use api::dynamodb::{Operation, errors};
use api::error::{self, ApiError};
use api::protocol::Body;
use http::Response;

use super::Context;
use super::client::unexpected_reply;
use super::dispatch::answer;
use crate::routing::catalog::{Table, TableView, table_key};

mod backups;
mod batch_write_item;
mod create_table;
mod delete_table;
mod describe_table;
mod find;
mod get_items;
mod list_tables;
mod pending;
mod records;
mod tags;
mod time_to_live;
mod token;
mod transact_write_items;
mod update_table;
mod write_item;

type Result<T> = std::result::Result<T, ApiError>;

/// How often a write is tried again because others have changed the item meanwhile. Of those that
/// compete for an item, one succeeds each time.
const ATTEMPTS_MAX: usize = 256;

/// Does what a call of DynamoDB asks for.
pub(super) async fn dispatch(context: &mut Context<'_>, operation: Operation) -> Response<Body> {
    match operation {
        Operation::BatchGetItem => answer!(context, get_items::batch),
        Operation::BatchWriteItem => answer!(context, batch_write_item::write),
        Operation::CreateTable => answer!(context, create_table::create),
        Operation::DeleteItem => answer!(context, write_item::delete),
        Operation::DeleteTable => answer!(context, delete_table::delete),
        Operation::DescribeContinuousBackups => answer!(context, backups::describe),
        Operation::DescribeTable => answer!(context, describe_table::describe),
        Operation::DescribeTimeToLive => answer!(context, time_to_live::describe),
        Operation::GetItem => answer!(context, get_items::get),
        Operation::ListTables => answer!(context, list_tables::list),
        Operation::ListTagsOfResource => answer!(context, tags::list),
        Operation::PutItem => answer!(context, write_item::put),
        Operation::Query => answer!(context, find::query),
        Operation::Scan => answer!(context, find::scan),
        Operation::TagResource => answer!(context, tags::tag),
        Operation::TransactGetItems => answer!(context, get_items::transact),
        Operation::TransactWriteItems => answer!(context, transact_write_items::write),
        Operation::UntagResource => answer!(context, tags::untag),
        Operation::UpdateContinuousBackups => answer!(context, backups::update),
        Operation::UpdateItem => answer!(context, write_item::update),
        Operation::UpdateTable => answer!(context, update_table::update),
        Operation::UpdateTimeToLive => answer!(context, time_to_live::update),
    }
}

/// A table that exists.
#[derive(Clone)]
struct Known {
    table: TableRef,
    view: Arc<TableView>,
    settings: TableSettings,
    keys: Keys,
}

impl Context<'_> {
    /// A table that must exist.
    async fn table(&self, table: &TableRef, missing: impl Fn() -> ApiError) -> Result<Known> {
        let view = self.resource::<Table>(&table_key(table)).await?;
        let view = view.ok_or_else(missing)?;
        let settings = view.settings.clone();
        let settings = settings.ok_or_else(|| unexpected_reply(&view.record))?;
        Ok(Known {
            table: table.clone(),
            keys: settings.keys()?,
            settings,
            view,
        })
    }

    /// The same, as it is now.
    async fn table_now(&self, table: &TableRef) -> Result<Known> {
        self.catch_up().await?;
        self.table(table, || errors::table_not_found(table.name())).await
    }

    /// The time, in seconds since the Unix epoch.
    fn now_seconds(&self) -> u64 {
        self.backend.catalog.time().0 / 1_000
    }
}

/// Other calls have come first, again and again.
fn gives_up(context: &Context<'_>) -> ApiError {
    context.call.framing.throttled()
}

/// A table was deleted while it was used. The next call finds that out.
fn is_gone() -> ApiError {
    error::service_unavailable()
}
