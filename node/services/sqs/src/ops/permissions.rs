//! Adds statements to a queue's policy, and removes them.

use api_sqs::attributes::{POLICY_BYTES_MAX, STATEMENTS_MAX};
use api_sqs::{AddQueuePermission, Done, RemoveQueuePermission};
use raft::command::catalog::{AddPermission, CatalogOp, RemovePermission};

use super::{Context, Result, ask_catalog};
use crate::view::key_of;

pub(super) async fn add_permission(
    context: &Context<'_>,
    input: AddQueuePermission,
) -> Result<Done> {
    let command = AddPermission {
        key: Some(key_of(&input.queue)),
        label: input.label,
        accounts: input.accounts.iter().map(ToString::to_string).collect(),
        actions: input.actions,
        statements_max: STATEMENTS_MAX,
        policy_bytes_max: POLICY_BYTES_MAX,
    };
    ask_catalog(context, CatalogOp::AddPermission(command)).await?;
    Ok(Done {})
}

pub(super) async fn remove_permission(
    context: &Context<'_>,
    input: RemoveQueuePermission,
) -> Result<Done> {
    let command = RemovePermission { key: Some(key_of(&input.queue)), label: input.label };
    ask_catalog(context, CatalogOp::RemovePermission(command)).await?;
    Ok(Done {})
}
