//! The tags of a stream. One of them chooses the format of converted objects.

use api_firehose::settings::DeliverySettings;
use api_firehose::*;
use api_wire::error::ApiError;
use api_wire::page;
use api_wire::tags::{self, TagRule, TagRulePass, Tags};
use node_core::service::Taggable;

use super::{Result, checks, current};
use crate::Context;
use crate::stored::{self, DeliveryAttributes};

const TAGS_MAX: u32 = 50;

pub(crate) async fn tag_delivery_stream(
    context: &Context<'_>,
    input: TagDeliveryStreamInput,
) -> Result {
    let (record, tags) =
        (current(context, &input.delivery_stream_name).await?, by_key(input.tags)?);
    if tags.contains_key(DeliverySettings::FORMAT_TAG) {
        checks::format(context, DeliveryAttributes::read(&record)?.settings, &tags)?;
    }
    taggable(context, &input.delivery_stream_name).tag(context, tags).await.map(|()| EmptyOutput {})
}

pub(crate) async fn untag_delivery_stream(
    context: &Context<'_>,
    input: UntagDeliveryStreamInput,
) -> Result {
    let stream = taggable(context, &input.delivery_stream_name);
    stream.untag(context, input.tag_keys).await.map(|()| EmptyOutput {})
}

pub(crate) async fn list_tags_for_delivery_stream(
    context: &Context<'_>,
    input: ListTagsForDeliveryStreamInput,
) -> Result<ListTagsForDeliveryStreamOutput> {
    let all = taggable(context, &input.delivery_stream_name).list(context).await?.into_iter();
    let later = all.filter(|(key, _)| Some(key) > input.exclusive_start_tag_key.as_ref());
    let tags = later.map(|(key, value)| Tag { key, value: Some(value) });
    let (tags, has_more_tags) = page::take(tags, input.limit.unwrap_or(TAGS_MAX) as usize);
    Ok(ListTagsForDeliveryStreamOutput { tags, has_more_tags })
}

/// The tags of a request. With a repeated key, a policy could see another value than is stored.
pub(super) fn by_key(given: Vec<Tag>) -> Result<Tags> {
    const RULES: TagRulePass =
        &[(TagRule::DistinctKeys, |_| errors::invalid("A tag key occurs twice."))];
    let pairs = given.into_iter().map(|tag| (tag.key, tag.value.unwrap_or_default()));
    tags::check(&[RULES], pairs, "")
}

fn taggable(context: &Context<'_>, name: &str) -> Taggable {
    let too_many = format!("A stream has at most {TAGS_MAX} tags.");
    Taggable {
        key: stored::key(&context.call.caller, name),
        tags_max: TAGS_MAX,
        too_many: ApiError::new(&specs::LIMIT_EXCEEDED, too_many),
        missing: errors::not_found(&context.call.caller, name),
    }
}
