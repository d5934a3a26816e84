//! A queue's tags.

use api_sqs::queue_url::QueueRef;
use api_sqs::tags::TAGS_MAX;
use api_sqs::{
    EmptyOutput, ListQueueTagsInput, ListQueueTagsOutput, OnQueue, TagQueue, UntagQueue, errors,
};
use node_core::service::Taggable;

use super::{Context, Result};
use crate::view::key_of;

pub(super) async fn list_queue_tags(
    context: &Context<'_>,
    input: OnQueue<ListQueueTagsInput>,
) -> Result<ListQueueTagsOutput> {
    Ok(ListQueueTagsOutput { tags: taggable(&input.queue).list(context).await? })
}

pub(super) async fn tag_queue(context: &Context<'_>, input: TagQueue) -> Result<EmptyOutput> {
    taggable(&input.queue).tag(context, input.tags).await.map(|()| EmptyOutput {})
}

pub(super) async fn untag_queue(context: &Context<'_>, input: UntagQueue) -> Result<EmptyOutput> {
    taggable(&input.queue).untag(context, input.keys).await.map(|()| EmptyOutput {})
}

fn taggable(queue: &QueueRef) -> Taggable {
    let key = key_of(queue);
    let (too_many, missing) = (errors::too_many_tags(&key.name), errors::queue_does_not_exist());
    Taggable { key, tags_max: TAGS_MAX, too_many, missing }
}
