//! The tags of functions and of event source mappings.

use api_lambda::errors::{invalid, not_found};
use api_lambda::*;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::tags::{self, TagRule, TagRulePass, Tags};
use node_core::service::Taggable;
use raft::command::catalog::{ResourceKey, ResourceType};

use super::Result;
use crate::Context;

const TAGS_MAX: u32 = 50;

pub(crate) async fn tag_resource(context: &Context<'_>, input: TagResourceInput) -> Result {
    // A missing resource is reported before invalid tags.
    taggable(context, &input.resource)?.list(context).await?;
    taggable(context, &input.resource)?
        .tag(context, check(input.tags)?)
        .await
        .map(|()| EmptyOutput {})
}

pub(crate) async fn untag_resource(context: &Context<'_>, input: UntagResourceInput) -> Result {
    taggable(context, &input.resource)?
        .untag(context, input.tag_keys)
        .await
        .map(|()| EmptyOutput {})
}

pub(crate) async fn list_tags(
    context: &Context<'_>,
    input: ListTagsInput,
) -> Result<ListTagsOutput> {
    let tags = Some(taggable(context, &input.resource)?.list(context).await?);
    Ok(ListTagsOutput { tags })
}

pub(crate) fn check(given: Tags) -> Result<Tags> {
    const RULES: TagRulePass = &[
        (TagRule::CountMax(TAGS_MAX as usize), |_| too_many()),
        (TagRule::NoReservedPrefixInAnyCase, |_| invalid("A tag key cannot start with aws:.")),
    ];
    tags::check(&[RULES], given, "")
}

fn taggable(context: &Context<'_>, given: &str) -> Result<Taggable> {
    let arn = Arn::parse(given).filter(|arn| arn.region == context.call.caller.region.as_str());
    let arn = arn.ok_or_else(|| missing(given))?;
    let (resource_type, name) = match Vec::from_iter(arn.resource.split(':'))[..] {
        ["function", name] => (ResourceType::Function, name),
        ["event-source-mapping", uuid] => (ResourceType::EventSourceMapping, uuid),
        _ => return Err(invalid("Only unqualified functions and mappings have tags.")),
    };
    let key = ResourceKey::new(resource_type, arn.account, arn.region, name);
    Ok(Taggable { key, tags_max: TAGS_MAX, too_many: too_many(), missing: missing(given) })
}

fn too_many() -> ApiError {
    invalid("Number of tags exceeds resource tag limit.")
}

fn missing(arn: &str) -> ApiError {
    not_found(format!("Resource not found: {arn}"))
}
