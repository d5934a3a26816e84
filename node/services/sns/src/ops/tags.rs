//! ListTagsForResource, TagResource and UntagResource.

use api_sns::tags::TAGS_MAX;
use api_sns::topic_arn::TopicRef;
use api_sns::{
    ListTagsForResourceInput, ListTagsForResourceOutput, OnTopic, TagResourceOutput, TopicTagging,
    TopicUntagging, UntagResourceOutput, errors,
};
use node_core::service::Taggable;

use super::{Context, Result};
use crate::view::topic_key;

pub(super) async fn list_tags_for_resource(
    context: &Context<'_>,
    input: OnTopic<ListTagsForResourceInput>,
) -> Result<ListTagsForResourceOutput> {
    Ok(ListTagsForResourceOutput::new(taggable(&input.topic).list(context).await?))
}

pub(super) async fn tag_resource(
    context: &Context<'_>,
    input: TopicTagging,
) -> Result<TagResourceOutput> {
    taggable(&input.topic).tag(context, input.tags).await.map(|()| TagResourceOutput {})
}

pub(super) async fn untag_resource(
    context: &Context<'_>,
    input: TopicUntagging,
) -> Result<UntagResourceOutput> {
    taggable(&input.topic).untag(context, input.tag_keys).await.map(|()| UntagResourceOutput {})
}

fn taggable(topic: &TopicRef) -> Taggable {
    Taggable {
        key: topic_key(topic),
        tags_max: TAGS_MAX,
        too_many: errors::too_many_tags(),
        missing: errors::resource_does_not_exist(),
    }
}
