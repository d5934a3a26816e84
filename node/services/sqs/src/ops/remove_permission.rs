//! RemovePermission.

use api_sqs::Done;
use api_sqs::remove_permission::Input;
use raft::command::catalog::{CatalogOp, RemovePermission};

use super::{Context, Result, ask_catalog};
use crate::view::key_of;

pub(super) async fn remove_permission(context: &Context<'_>, input: Input) -> Result<Done> {
    let command = RemovePermission {
        key: Some(key_of(&input.queue)),
        label: input.label,
    };
    ask_catalog(context, CatalogOp::RemovePermission(command)).await?;
    Ok(Done {})
}
