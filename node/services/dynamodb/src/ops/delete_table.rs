//! DeleteTable.

use api_dynamodb::delete_table::{Input, Output};
use api_dynamodb::errors;
use raft::command::catalog::{CatalogAnswer, CatalogOp, RefusalReason};

use super::describe_table::table_description;
use super::{Context, Result, current_table, unexpected_reply};
use crate::view::table_key;

pub(super) async fn delete_table(context: &Context<'_>, input: Input) -> Result<Output> {
    let table = current_table(context, &input.table).await?;
    if table.settings.deletion_protection_enabled {
        return Err(errors::invalid(
            "Resource cannot be deleted as it is currently protected against deletion. Disable deletion protection first.",
        ));
    }
    let description = table_description(context, &table).await?;
    let delete = CatalogOp::DeleteResource(table_key(&input.table));
    match context.catalog_answer(delete).await? {
        CatalogAnswer::Done(_) => Ok(Output {
            table_description: description.deleted(),
        }),
        CatalogAnswer::Refused(refusal) if refusal.reason() == RefusalReason::NoSuchResource => {
            Err(errors::table_not_found(input.table.name()))
        }
        other => Err(unexpected_reply(&other)),
    }
}
