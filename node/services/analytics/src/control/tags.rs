//! The tags of applications.

use api_analytics::errors::invalid;
use api_analytics::*;
use api_wire::error::ApiError;
use api_wire::tags::{self, TagRule, TagRulePass, Tags};
use node_core::service::{ServiceRequest, Taggable};

use crate::{Context, Result, record, store};

const TAGS_MAX: u32 = 50;

pub(crate) async fn tag_resource(
    context: &Context<'_>,
    input: TagResourceInput,
) -> Result<EmptyOutput> {
    let name = name_in(context, &input.resource_arn)?;
    // A missing application is reported before invalid tags.
    store::current(context, name).await?;
    taggable(context, name).tag(context, check(&input.tags)?).await.map(|()| EmptyOutput {})
}

pub(crate) async fn untag_resource(
    context: &Context<'_>,
    input: UntagResourceInput,
) -> Result<EmptyOutput> {
    let name = name_in(context, &input.resource_arn)?;
    taggable(context, name).untag(context, input.tag_keys).await.map(|()| EmptyOutput {})
}

pub(crate) async fn list_tags_for_resource(
    context: &Context<'_>,
    input: ListTagsForResourceInput,
) -> Result<ListTagsForResourceOutput> {
    let tags = taggable(context, name_in(context, &input.resource_arn)?).list(context).await?;
    let tag = |(key, value)| Tag { key, value: Some(value) };
    let tags = Some(tags.into_iter().map(tag).collect());
    Ok(ListTagsForResourceOutput { tags })
}

/// The name in the ARN of one of the caller's applications.
pub(crate) fn name_in<'a>(request: &ServiceRequest<'_>, arn: &'a str) -> Result<&'a str> {
    let prefix = record::arn(&store::key(&request.call.caller, ""));
    arn.strip_prefix(&prefix)
        .ok_or_else(|| invalid(format!("ResourceARN must start with {prefix}.")))
}

pub(crate) fn pairs(tags: &[Tag]) -> impl Iterator<Item = (&String, &str)> {
    tags.iter().map(|tag| (&tag.key, tag.value.as_deref().unwrap_or_default()))
}

pub(super) fn check(given: &[Tag]) -> Result<Tags> {
    const RULES: TagRulePass = &[
        (TagRule::CountMax(TAGS_MAX as usize), |_| too_many()),
        (TagRule::DistinctKeys, |_| invalid("Tag keys must be unique.")),
        (TagRule::NoReservedPrefixInAnyCase, |_| invalid("The prefix aws: is reserved.")),
    ];
    let given = pairs(given).map(|(key, value)| (key.clone(), value.to_owned()));
    tags::check(&[RULES], given, "")
}

fn taggable(context: &Context<'_>, name: &str) -> Taggable {
    let key = store::key(&context.call.caller, name);
    Taggable { key, tags_max: TAGS_MAX, too_many: too_many(), missing: store::missing(name) }
}

fn too_many() -> ApiError {
    let message = format!("An application has at most {TAGS_MAX} tags.");
    ApiError::new(&specs::TOO_MANY_TAGS, message)
}
