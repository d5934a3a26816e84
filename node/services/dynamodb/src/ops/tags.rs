//! ListTagsOfResource, TagResource and UntagResource.

use api_dynamodb::table::TableRef;
use api_dynamodb::{
    Done, errors, list_tags_of_resource as list_tags, tag_resource, tags, untag_resource,
};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, RejectionReason, TagResource, UntagResource,
};

use super::{Context, Result, find_table, unexpected_reply};
use crate::view::table_key;

pub(super) async fn list_tags_of_resource(
    context: &Context<'_>,
    input: list_tags::Input,
) -> Result<list_tags::Output> {
    context.catch_up().await?;
    let table = find_table(context, &input.table, || no_such_resource(&input.table)).await?;
    Ok(list_tags::Output::new(table.view.record.tags.clone()))
}

pub(super) async fn tag_resource(
    context: &Context<'_>,
    input: tag_resource::Input,
) -> Result<Done> {
    let tag = TagResource {
        key: Some(table_key(&input.table)),
        tags: input.tags,
        tags_max: tags::TAGS_MAX,
    };
    change(context, &input.table, CatalogOp::TagResource(tag)).await
}

pub(super) async fn untag_resource(
    context: &Context<'_>,
    input: untag_resource::Input,
) -> Result<Done> {
    let untag = UntagResource { key: Some(table_key(&input.table)), tag_keys: input.tag_keys };
    change(context, &input.table, CatalogOp::UntagResource(untag)).await
}

async fn change(context: &Context<'_>, table: &TableRef, op: CatalogOp) -> Result<Done> {
    match context.catalog_answer(op).await? {
        CatalogAnswer::Done(_) => Ok(Done {}),
        CatalogAnswer::Rejected(rejection) => Err(match rejection.reason() {
            RejectionReason::NoSuchResource => no_such_resource(table),
            RejectionReason::TooManyTags => tags::too_many(),
            _ => unexpected_reply(&rejection),
        }),
        other => Err(unexpected_reply(&other)),
    }
}

fn no_such_resource(table: &TableRef) -> api_wire::error::ApiError {
    errors::no_such_resource(&table.arn().to_string())
}
