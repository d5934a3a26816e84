//! A queue's tags.

use api_sqs::tags::TAGS_MAX;
use api_sqs::{Done, list_queue_tags, tag_queue, untag_queue};
use raft::command::catalog::{CatalogOp, TagResource, UntagResource};

use super::{Context, Result, ask_catalog, current_queue};
use crate::view::key_of;

pub(super) async fn list_queue_tags(
    context: &Context<'_>,
    input: list_queue_tags::Input,
) -> Result<list_queue_tags::Output> {
    let queue = current_queue(context, &input.queue).await?;
    Ok(list_queue_tags::Output { tags: queue.record.tags.clone() })
}

pub(super) async fn tag_queue(context: &Context<'_>, input: tag_queue::Input) -> Result<Done> {
    let command =
        TagResource { key: Some(key_of(&input.queue)), tags: input.tags, tags_max: TAGS_MAX };
    ask_catalog(context, CatalogOp::TagResource(command)).await?;
    Ok(Done {})
}

pub(super) async fn untag_queue(context: &Context<'_>, input: untag_queue::Input) -> Result<Done> {
    let command = UntagResource { key: Some(key_of(&input.queue)), tag_keys: input.keys };
    ask_catalog(context, CatalogOp::UntagResource(command)).await?;
    Ok(Done {})
}
