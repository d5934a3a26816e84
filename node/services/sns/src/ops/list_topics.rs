//! ListTopics.

use api_sns::list_topics::{Input, Output};
use api_sns::page::PAGE_LENGTH;
use api_sns::topic_arn::TopicRef;
use api_sns::topic_name::TopicName;
use raft::command::catalog::{ResourceKey, ResourceType};

use super::{Context, Result};

pub(super) async fn list_topics(context: &Context<'_>, input: Input) -> Result<Output> {
    let topics = own_topics(context, input.page.after(), PAGE_LENGTH + 1).await?;
    Ok(Output::new(&input.page, topics.into_iter()))
}

/// The caller's topics after a name, in the order of their names.
pub(super) async fn own_topics(
    context: &Context<'_>,
    after: Option<&TopicName>,
    max: usize,
) -> Result<Vec<TopicRef>> {
    context.catch_up().await?;
    let caller = &context.call.caller;
    let first = ResourceKey {
        resource_type: ResourceType::Topic.into(),
        account: caller.account.to_string(),
        region: caller.region.to_string(),
        name: String::new(),
    };
    let topics = context.backend.catalog.read(|catalog| {
        let topics = catalog.resources(&first, after.map(TopicName::as_str));
        let names = topics.filter_map(|topic| TopicName::parse(&topic.key.as_ref()?.name));
        let topics = names.map(|name| TopicRef::own(caller, name));
        topics.take(max).collect()
    });
    Ok(topics)
}
