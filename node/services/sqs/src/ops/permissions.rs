//! Adds statements to a queue's policy, and removes them.

use api_sqs::attributes::{POLICY_BYTES_MAX, STATEMENTS_MAX};
use api_sqs::{AddQueuePermission, EmptyOutput, RemoveQueuePermission};
use raft::command::catalog::{AddPermission, CatalogOp, RemovePermission};

use super::{Context, Result, call_catalog};
use crate::view::key_of;

pub(super) async fn add_permission(
    context: &Context<'_>,
    input: AddQueuePermission,
) -> Result<EmptyOutput> {
    let command = AddPermission {
        key: Some(key_of(&input.queue)),
        label: input.label,
        accounts: input.accounts.iter().map(ToString::to_string).collect(),
        actions: input.actions,
        statements_max: STATEMENTS_MAX,
        policy_bytes_max: POLICY_BYTES_MAX,
    };
    call_catalog(context, CatalogOp::AddPermission(command)).await?;
    Ok(EmptyOutput {})
}

pub(super) async fn remove_permission(
    context: &Context<'_>,
    input: RemoveQueuePermission,
) -> Result<EmptyOutput> {
    let command = RemovePermission { key: Some(key_of(&input.queue)), label: input.label };
    call_catalog(context, CatalogOp::RemovePermission(command)).await?;
    Ok(EmptyOutput {})
}
