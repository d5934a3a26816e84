//! DeleteQueue.

use api_sqs::Done;
use api_sqs::delete_queue::Input;
use raft::command::catalog::CatalogOp;

use super::{Context, Result, ask_catalog};
use crate::view::key_of;

pub(super) async fn delete_queue(context: &Context<'_>, input: Input) -> Result<Done> {
    let key = key_of(&input.queue);
    ask_catalog(context, CatalogOp::DeleteResource(key)).await?;
    Ok(Done {})
}
