//! UntagQueue.

use api_sqs::Done;
use api_sqs::untag_queue::Input;
use raft::command::catalog::{CatalogOp, UntagResource};

use super::{Context, Result, ask_catalog};
use crate::view::key_of;

pub(super) async fn untag_queue(context: &Context<'_>, input: Input) -> Result<Done> {
    let command = UntagResource {
        key: Some(key_of(&input.queue)),
        tag_keys: input.keys,
    };
    ask_catalog(context, CatalogOp::UntagResource(command)).await?;
    Ok(Done {})
}
