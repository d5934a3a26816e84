//! AddPermission.

use api_sqs::Done;
use api_sqs::add_permission::Input;
use api_sqs::attributes::{POLICY_BYTES_MAX, STATEMENTS_MAX};
use raft::command::catalog::{AddPermission, CatalogOp};

use super::{Context, Result, ask_catalog};
use crate::view::key_of;

pub(super) async fn add_permission(context: &Context<'_>, input: Input) -> Result<Done> {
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
