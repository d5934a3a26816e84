//! ListTables.

use api_dynamodb::list_tables::{Input, Output};
use raft::command::catalog::{ResourceKey, ResourceType};

use super::{Context, Result};

pub(super) async fn list_tables(context: &Context<'_>, input: Input) -> Result<Output> {
    context.catch_up().await?;
    let caller = &context.call.caller;
    let first = ResourceKey {
        resource_type: ResourceType::Table.into(),
        account: caller.account.to_string(),
        region: caller.region.to_string(),
        name: String::new(),
    };
    let names = context.backend.catalog.read(|catalog| {
        let found = catalog.resources(&first, input.after.as_deref());
        let names = found.filter_map(|record| Some(record.key.as_ref()?.name.clone()));
        names.take(input.limit + 1).collect()
    });
    Ok(Output::new(&input, names))
}
