//! UpdateTable, and what all changes of a table's settings have in common.

use api_dynamodb::errors;
use api_dynamodb::table::{TableRef, TableSettings};
use api_dynamodb::update_table::{Input, Output};
use node_core::service::change_attributes;

use super::describe_table::table_description;
use super::{Context, Known, Result, current_table, unexpected_reply};
use crate::view::{Table, table_key};

/// Indexes are there at once: they are views of the table.
pub(super) async fn update_table(context: &Context<'_>, input: Input) -> Result<Output> {
    let table = change_table(context, &input.table, |settings| input.change(settings)).await?;
    Ok(Output {
        table_description: table_description(context, &table).await?,
    })
}

/// Changes a table's settings. Gives the table as it is then.
pub(super) async fn change_table(
    context: &Context<'_>,
    table: &TableRef,
    change: impl Fn(&mut TableSettings) -> Result<()>,
) -> Result<Known> {
    let (key, missing) = (table_key(table), errors::no_such_table);
    current_table(context, table).await?;
    change_attributes::change::<Table>(context, &key, missing, |view| {
        let settings = view.settings.clone();
        let mut settings = settings.ok_or_else(|| unexpected_reply(&view.record))?;
        change(&mut settings)?;
        Ok(settings.into_attributes())
    })
    .await?;
    current_table(context, table).await
}
