//! ListTagsForResource, TagResource and UntagResource.

use api_sns::tags::TAGS_MAX;
use api_sns::{errors, list_tags_for_resource as list, tag_resource, untag_resource};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, RejectionReason, TagResource, UntagResource,
};

use super::{Context, Result, unexpected_reply};
use crate::view::{Topic, topic_key};

pub(super) async fn list_tags_for_resource(
    context: &Context<'_>,
    input: list::Input,
) -> Result<list::Output> {
    context.catch_up().await?;
    let topic = context.resource::<Topic>(&topic_key(&input.topic)).await?;
    let topic = topic.ok_or_else(errors::resource_does_not_exist)?;
    Ok(list::Output::new(topic.record.tags.clone()))
}

pub(super) async fn tag_resource(
    context: &Context<'_>,
    input: tag_resource::Input,
) -> Result<tag_resource::Output> {
    let tag =
        TagResource { key: Some(topic_key(&input.topic)), tags: input.tags, tags_max: TAGS_MAX };
    change(context, CatalogOp::TagResource(tag)).await
}

pub(super) async fn untag_resource(
    context: &Context<'_>,
    input: untag_resource::Input,
) -> Result<untag_resource::Output> {
    let untag = UntagResource { key: Some(topic_key(&input.topic)), tag_keys: input.tag_keys };
    change(context, CatalogOp::UntagResource(untag)).await
}

async fn change(context: &Context<'_>, op: CatalogOp) -> Result<api_sns::Done> {
    match context.catalog_answer(op).await? {
        CatalogAnswer::Done(_) => Ok(api_sns::Done {}),
        CatalogAnswer::Rejected(rejection) => Err(match rejection.reason() {
            RejectionReason::NoSuchResource => errors::resource_does_not_exist(),
            RejectionReason::TooManyTags => errors::too_many_tags(),
            _ => unexpected_reply(&rejection),
        }),
        other => Err(unexpected_reply(&other)),
    }
}
