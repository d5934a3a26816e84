//! The tags of keys.

use api_kms::*;
use node_core::service::Taggable;

use super::{Context, Page, Result, changeable, current, key_error};

pub(super) async fn tag_resource(
    context: &Context<'_>,
    input: TagResourceInput,
) -> Result<EmptyOutput> {
    let key = taggable(context, &input.key_id).await?;
    key.tag(context, checks::tags(input.tags)?).await.map(|()| EmptyOutput {})
}

pub(super) async fn untag_resource(
    context: &Context<'_>,
    input: UntagResourceInput,
) -> Result<EmptyOutput> {
    let key = taggable(context, &input.key_id).await?;
    key.untag(context, input.tag_keys).await.map(|()| EmptyOutput {})
}

pub(super) async fn list_resource_tags(
    context: &Context<'_>,
    input: ListResourceTagsInput,
) -> Result<ListResourceTagsOutput> {
    let key = current(context, &input.key_id).await?;
    let tags = key.record.tags.clone().into_iter();
    let tags = tags.map(|(tag_key, tag_value)| (tag_key.clone(), Tag { tag_key, tag_value }));
    let (tags, next_marker) = Page::of(context, input.marker, input.limit)?.take(tags);
    Ok(ListResourceTagsOutput {
        tags: Some(tags),
        truncated: Some(next_marker.is_some()),
        next_marker,
    })
}

async fn taggable(context: &Context<'_>, id: &str) -> Result<Taggable> {
    let key = changeable(context, id).await?;
    key.check_not_pending().map_err(key_error)?;
    Ok(Taggable {
        key: key.location.clone(),
        tags_max: checks::TAGS_MAX as u32,
        too_many: errors::too_many_tags(),
        missing: errors::not_found("Key", &key.location.name),
    })
}
