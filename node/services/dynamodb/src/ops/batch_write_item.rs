//! BatchWriteItem: writes without conditions, each for itself.

use api_dynamodb::batch_write_item::{Input, Output};
use api_dynamodb::errors;
use api_dynamodb::item::ReturnValues;
use futures::future::try_join_all;

use super::write_item::write_one;
use super::{Context, Result, find_table};

pub(super) async fn batch_write_item(context: &Context<'_>, input: Input) -> Result<Output> {
    let mut tables = Vec::new();
    for (table, writes) in &input.tables {
        let table = find_table(context, table, errors::no_such_table).await?;
        let places = writes
            .iter()
            .map(|write| Ok(table.keys.place(&write.key(&table.keys)?)));
        let mut places = places.collect::<Result<Vec<_>>>()?;
        places.sort_unstable();
        if places.windows(2).any(|pair| pair[0] == pair[1]) {
            return Err(errors::invalid("Provided list of item keys contains duplicates"));
        }
        tables.push((table, writes));
    }
    let writes = tables.iter().flat_map(|(table, writes)| {
        let writes = writes.iter();
        writes.map(|write| write_one(context, table, write, ReturnValues::None, |_, _| None))
    });
    try_join_all(writes).await?;
    Ok(Output::default())
}
