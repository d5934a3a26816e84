//! DescribeContinuousBackups and UpdateContinuousBackups: a setting that is kept and shown.

use api_dynamodb::{describe_continuous_backups as describe, update_continuous_backups as update};

use super::update_table::change_table;
use super::{Context, Result, current_table};

pub(super) async fn describe_continuous_backups(
    context: &Context<'_>,
    input: describe::Input,
) -> Result<describe::Output> {
    let table = current_table(context, &input.table).await?;
    Ok(describe::Output::new(&table.settings))
}

pub(super) async fn update_continuous_backups(
    context: &Context<'_>,
    input: update::Input,
) -> Result<update::Output> {
    let changed = change_table(context, &input.table, |settings| {
        settings.recovery_days = input.recovery_days;
        Ok(())
    });
    Ok(update::Output::new(&changed.await?.settings))
}
