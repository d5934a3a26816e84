//! ListTagsForResource, TagResource and UntagResource.

use api_sns::tags::TAGS_MAX;
use api_sns::topic_arn::TopicRef;
use api_sns::{Done, errors, list_tags_for_resource as list, tag_resource, untag_resource};
use node_core::service::Taggable;

use super::{Context, Result};
use crate::view::topic_key;

pub(super) async fn list_tags_for_resource(
    context: &Context<'_>,
    input: list::Input,
) -> Result<list::Output> {
    Ok(list::Output::new(taggable(&input.topic).list(context).await?))
}

pub(super) async fn tag_resource(
    context: &Context<'_>,
    input: tag_resource::Input,
) -> Result<tag_resource::Output> {
    taggable(&input.topic).tag(context, input.tags).await.map(|()| Done {})
}

pub(super) async fn untag_resource(
    context: &Context<'_>,
    input: untag_resource::Input,
) -> Result<untag_resource::Output> {
    taggable(&input.topic).untag(context, input.tag_keys).await.map(|()| Done {})
}

fn taggable(topic: &TopicRef) -> Taggable {
    Taggable {
        key: topic_key(topic),
        tags_max: TAGS_MAX,
        too_many: errors::too_many_tags(),
        missing: errors::resource_does_not_exist(),
    }
}
