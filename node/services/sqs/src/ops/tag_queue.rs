//! TagQueue.

use api_sqs::Done;
use api_sqs::tag_queue::Input;
use api_sqs::tags::TAGS_MAX;
use raft::command::catalog::{CatalogOp, TagResource};

use super::{Context, Result, ask_catalog};
use crate::view::key_of;

pub(super) async fn tag_queue(context: &Context<'_>, input: Input) -> Result<Done> {
    let command = TagResource {
        key: Some(key_of(&input.queue)),
        tags: input.tags,
        tags_max: TAGS_MAX,
    };
    ask_catalog(context, CatalogOp::TagResource(command)).await?;
    Ok(Done {})
}
