//! DescribeTable.

use api_dynamodb::describe_table::{Input, Output};
use api_dynamodb::table::{Contents, TableDescription};
use raft::command::items::{ItemsOp, ListItems};

use super::records::find_items;
use super::{Context, Known, Result, current_table};

pub(super) async fn describe_table(context: &Context<'_>, input: Input) -> Result<Output> {
    let table = current_table(context, &input.table).await?;
    Ok(Output {
        table: table_description(context, &table).await?,
    })
}

/// A table as clients see it.
pub(super) async fn table_description(
    context: &Context<'_>,
    table: &Known,
) -> Result<TableDescription> {
    let nothing = ListItems {
        first: vec![0; 16].into(),
        last: vec![0; 16].into(),
        max: 0,
    };
    let found = find_items(context, &table.view, ItemsOp::List(nothing)).await?;
    let contents = Contents {
        items: found.count,
        bytes: found.bytes,
    };
    let (settings, created) = (table.settings.clone(), table.view.record.created_ms);
    Ok(TableDescription::new(&table.table, settings, created, contents))
}
