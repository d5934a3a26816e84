//! Creates, deletes and lists topics.

use api_sns::page::{AccountListing, PAGE_LENGTH};
use api_sns::topic_arn::TopicRef;
use api_sns::topic_name::TopicName;
use api_sns::{
    CreateTopicOutput, DeleteTopicInput, EmptyOutput, ListTopicsInput, ListTopicsOutput, NewTopic,
    OnTopic, errors,
};
use node_core::service::create::create_once_free;
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, CreateResource, RejectionReason, ResourceType,
};

use super::{Context, Result, unexpected_reply};
use crate::view::{TopicResource, topic_key};

pub(super) async fn create_topic(
    context: &Context<'_>,
    input: NewTopic,
) -> Result<CreateTopicOutput> {
    let topic = TopicRef::own(&context.call.caller, input.name);
    let command = CreateResource {
        key: Some(topic_key(&topic)),
        given: input.attributes.given,
        complete: input.attributes.complete,
        tags: input.tags.clone().unwrap_or_default(),
        partitions: 1,
        replicas: context.backend.partitions.replicas,
        ..CreateResource::default()
    };
    let record = {
        let (invocation, differs) =
            (context.invocation.clone(), errors::topic_has_other_attributes);
        create_once_free(context, invocation, command, differs, errors::topic_does_not_exist)
    }
    .await?;
    // An existing topic must have the given tags. It may have more.
    let mut tags = input.tags.iter().flatten();
    if tags.all(|(key, value)| record.tags.get(key) == Some(value)) {
        Ok(CreateTopicOutput { topic_arn: Some(topic.to_string()) })
    } else {
        Err(errors::topic_has_other_tags())
    }
}

/// Succeeds if the topic does not exist.
pub(super) async fn delete_topic(
    context: &Context<'_>,
    input: OnTopic<DeleteTopicInput>,
) -> Result<EmptyOutput> {
    let key = topic_key(&input.topic);
    let topic = context.resource::<TopicResource>(&key).await?;
    if topic.is_some_and(|topic| topic.settings.archive_ms.is_some()) {
        return Err(errors::topic_has_archive());
    }
    match context.catalog_answer(CatalogOp::DeleteResource(key)).await? {
        CatalogAnswer::Done(_) => Ok(EmptyOutput {}),
        CatalogAnswer::Rejected(rejection)
            if rejection.reason() == RejectionReason::NoSuchResource =>
        {
            Ok(EmptyOutput {})
        }
        other => Err(unexpected_reply(&other)),
    }
}

pub(super) async fn list_topics(
    context: &Context<'_>,
    input: AccountListing<ListTopicsInput>,
) -> Result<ListTopicsOutput> {
    let topics = own_topics(context, input.page.after(), PAGE_LENGTH + 1).await?;
    Ok(ListTopicsOutput::new(&input.page, topics.into_iter()))
}

/// The caller's topics after a name, in the order of their names.
pub(super) async fn own_topics(
    context: &Context<'_>,
    after: Option<&TopicName>,
    max: usize,
) -> Result<Vec<TopicRef>> {
    context.catch_up().await?;
    let first = context.own_key(ResourceType::Topic, "");
    let topics = context.backend.catalog.read(|catalog| {
        let topics = catalog.resources(&first, after.map(TopicName::as_str));
        let names = topics.filter_map(|topic| TopicName::parse(&topic.key.as_ref()?.name));
        let topics = names.map(|name| TopicRef::own(&context.call.caller, name));
        topics.take(max).collect()
    });
    Ok(topics)
}
