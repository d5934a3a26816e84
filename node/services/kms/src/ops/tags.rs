//! The tags of keys.

use api_kms::*;
use raft::command::catalog::{CatalogOp, TagResource, UntagResource};

use super::{Context, Page, Result, changeable, current, execute, key_error};

pub(super) async fn tag_resource(context: &Context<'_>, input: TagResourceInput) -> Result<Done> {
    let key = changeable(context, &input.key_id).await?;
    key.check_not_pending().map_err(key_error)?;
    let tag = TagResource {
        key: Some(key.place.clone()),
        tags: checks::tags(input.tags)?,
        tags_max: checks::TAGS_MAX as u32,
    };
    execute(context, "Key", CatalogOp::TagResource(tag)).await
}

pub(super) async fn untag_resource(
    context: &Context<'_>,
    input: UntagResourceInput,
) -> Result<Done> {
    let key = changeable(context, &input.key_id).await?;
    key.check_not_pending().map_err(key_error)?;
    let untag = UntagResource { key: Some(key.place.clone()), tag_keys: input.tag_keys };
    execute(context, "Key", CatalogOp::UntagResource(untag)).await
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
