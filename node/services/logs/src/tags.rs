//! The tags of log groups. The older calls name a group, and the newer ones its ARN.

use api_logs::*;
use api_wire::error::ApiError;
use node_core::service::Taggable;

use crate::group::key_of;
use crate::{Context, Result};

const TAGS_MAX: u32 = 50;

pub(crate) async fn tag_resource(
    context: &Context<'_>,
    input: TagResourceInput,
) -> Result<EmptyOutput> {
    check_tags(&input.tags)?;
    group(context, &input.resource_arn)?.tag(context, input.tags).await.map(|()| EmptyOutput {})
}

pub(crate) async fn tag_log_group(
    context: &Context<'_>,
    input: TagLogGroupInput,
) -> Result<EmptyOutput> {
    check_tags(&input.tags)?;
    let mut group = group(context, &input.log_group_name)?;
    // This call's model has no error for the limit.
    group.too_many = invalid(group.too_many.message());
    group.tag(context, input.tags).await.map(|()| EmptyOutput {})
}

pub(crate) async fn untag_resource(
    context: &Context<'_>,
    input: UntagResourceInput,
) -> Result<EmptyOutput> {
    group(context, &input.resource_arn)?
        .untag(context, input.tag_keys)
        .await
        .map(|()| EmptyOutput {})
}

pub(crate) async fn untag_log_group(
    context: &Context<'_>,
    input: UntagLogGroupInput,
) -> Result<EmptyOutput> {
    group(context, &input.log_group_name)?.untag(context, input.tags).await.map(|()| EmptyOutput {})
}

pub(crate) async fn list_tags_for_resource(
    context: &Context<'_>,
    input: ListTagsForResourceInput,
) -> Result<ListTagsForResourceOutput> {
    let tags = Some(group(context, &input.resource_arn)?.list(context).await?);
    Ok(ListTagsForResourceOutput { tags })
}

pub(crate) async fn list_tags_log_group(
    context: &Context<'_>,
    input: ListTagsLogGroupInput,
) -> Result<ListTagsLogGroupOutput> {
    let tags = Some(group(context, &input.log_group_name)?.list(context).await?);
    Ok(ListTagsLogGroupOutput { tags })
}

fn group(context: &Context<'_>, identifier: &str) -> Result<Taggable> {
    let too_many = format!("A log group can have at most {TAGS_MAX} tags.");
    Ok(Taggable {
        key: key_of(context, identifier)?,
        tags_max: TAGS_MAX,
        too_many: ApiError::new(&specs::TOO_MANY_TAGS, too_many),
        missing: not_found("group"),
    })
}
