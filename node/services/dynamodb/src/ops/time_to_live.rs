//! DescribeTimeToLive and UpdateTimeToLive.

use api_dynamodb::{describe_time_to_live as describe, update_time_to_live as update};

use super::update_table::change_table;
use super::{Context, Result, current_table};

pub(super) async fn describe_time_to_live(
    context: &Context<'_>,
    input: describe::Input,
) -> Result<describe::Output> {
    let table = current_table(context, &input.table).await?;
    Ok(describe::Output::new(&table.settings))
}

pub(super) async fn update_time_to_live(
    context: &Context<'_>,
    input: update::Input,
) -> Result<update::Output> {
    change_table(context, &input.table, |settings| input.change(settings)).await?;
    Ok(input.output())
}
