//! ListTagsOfResource, TagResource and UntagResource.

use api_dynamodb::table::TableRef;
use api_dynamodb::{
    EmptyOutput, ListTableTags, ListTagsOfResourceOutput, TagTable, UntagTable, errors, tags,
};
use node_core::service::Taggable;

use super::{Context, Result};
use crate::view::table_key;

pub(super) async fn list_tags_of_resource(
    context: &Context<'_>,
    input: ListTableTags,
) -> Result<ListTagsOfResourceOutput> {
    let tags = taggable(&input.table).list(context).await?;
    Ok(ListTagsOfResourceOutput { tags: Some(tags::to_list(tags)), next_token: None })
}

pub(super) async fn tag_resource(context: &Context<'_>, input: TagTable) -> Result<EmptyOutput> {
    taggable(&input.table).tag(context, input.tags).await.map(|()| EmptyOutput {})
}

pub(super) async fn untag_resource(
    context: &Context<'_>,
    input: UntagTable,
) -> Result<EmptyOutput> {
    taggable(&input.table).untag(context, input.tag_keys).await.map(|()| EmptyOutput {})
}

fn taggable(table: &TableRef) -> Taggable {
    Taggable {
        key: table_key(table),
        tags_max: tags::TAGS_MAX,
        too_many: tags::too_many(),
        missing: errors::no_such_resource(&table.arn().to_string()),
    }
}
