//! The tags of functions and of event source mappings.

use api_lambda::errors::{invalid, not_found};
use api_lambda::*;
use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::tags::{self, Pass, Rule, Tags};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, RejectionReason, ResourceKey, ResourceType, TagResource,
    UntagResource,
};

use super::Result;
use crate::Context;

const TAGS_MAX: u32 = 50;

pub(crate) async fn tag_resource(context: &Context<'_>, input: TagResourceInput) -> Result {
    let key = Some(find(context, &input.resource).await?.0);
    let command = TagResource { key, tags: check(input.tags)?, tags_max: TAGS_MAX };
    outcome(context.catalog_answer(CatalogOp::TagResource(command)).await?, &input.resource)
}

pub(crate) async fn untag_resource(context: &Context<'_>, input: UntagResourceInput) -> Result {
    let key = Some(find(context, &input.resource).await?.0);
    let command = UntagResource { key, tag_keys: input.tag_keys };
    outcome(context.catalog_answer(CatalogOp::UntagResource(command)).await?, &input.resource)
}

pub(crate) async fn list_tags(
    context: &Context<'_>,
    input: ListTagsInput,
) -> Result<ListTagsOutput> {
    let tags = Some(find(context, &input.resource).await?.1);
    Ok(ListTagsOutput { tags })
}

pub(crate) fn check(given: Tags) -> Result<Tags> {
    const RULES: Pass = &[
        (Rule::CountMax(TAGS_MAX as usize), |_| too_many()),
        (Rule::NoReservedPrefixInAnyCase, |_| invalid("A tag key cannot start with aws:.")),
    ];
    tags::check(&[RULES], given, "")
}

async fn find(context: &Context<'_>, given: &str) -> Result<(ResourceKey, Tags)> {
    let arn = Arn::parse(given).filter(|arn| arn.region == context.call.caller.region.as_str());
    let arn = arn.ok_or_else(|| missing(given))?;
    let (resource_type, name) = match Vec::from_iter(arn.resource.split(':'))[..] {
        ["function", name] => (ResourceType::Function, name),
        ["event-source-mapping", uuid] => (ResourceType::EventSourceMapping, uuid),
        _ => return Err(invalid("Only unqualified functions and mappings have tags.")),
    };
    let key = ResourceKey {
        resource_type: resource_type.into(),
        account: arn.account.to_owned(),
        region: arn.region.to_owned(),
        name: name.to_owned(),
    };
    context.catch_up().await?;
    let tags = context.backend.catalog.read(|c| Some(c.resource(&key)?.tags.clone()));
    Ok((key, tags.ok_or_else(|| missing(given))?))
}

fn outcome(answer: CatalogAnswer, arn: &str) -> Result {
    match answer {
        CatalogAnswer::Rejected(why) if why.reason() == RejectionReason::TooManyTags => {
            Err(too_many())
        }
        CatalogAnswer::Rejected(_) => Err(missing(arn)),
        _ => Ok(Done {}),
    }
}

fn too_many() -> ApiError {
    invalid("Number of tags exceeds resource tag limit.")
}

fn missing(arn: &str) -> ApiError {
    not_found(format!("Resource not found: {arn}"))
}
