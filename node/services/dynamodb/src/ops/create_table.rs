//! CreateTable.

use api_dynamodb::create_table::{Input, Output};
use api_dynamodb::errors;
use api_dynamodb::table::{Contents, TableDescription};
use api_wire::error;
use api_wire::types::MessageId;
use node_core::service::create::create_once_free;
use raft::command::catalog::CreateResource;

use super::{Context, Result, unexpected_reply};
use crate::view::table_key;

/// A table that exists is refused, whatever it is like. Each table has an id, by which a repetition
/// of the call knows its own one.
pub(super) async fn create_table(context: &Context<'_>, input: Input) -> Result<Output> {
    let id = context.invocation[..].try_into();
    let id = MessageId(id.map_err(|_| unexpected_reply(&context.invocation))?);
    let settings = input.settings.with_id(id);
    let complete = settings.clone().into_attributes();
    let given = complete.iter().filter(|(name, _)| *name == "TableId");
    let create = CreateResource {
        key: Some(table_key(&input.table)),
        given: given.map(|(name, id)| (name.clone(), id.clone())).collect(),
        complete,
        tags: input.tags,
        partitions: 1,
        replicas: context.backend.partitions.replicas,
        ..CreateResource::default()
    };
    let exists = || errors::table_exists(input.table.name());
    let invocation = context.invocation.clone();
    let missing = error::internal_failure;
    let record = create_once_free(context, invocation, create, exists, missing).await?;
    let (created, contents) = (record.created_ms, Contents::default());
    Ok(Output {
        table_description: TableDescription::new(&input.table, settings, created, contents),
    })
}
