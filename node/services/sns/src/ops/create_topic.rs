//! CreateTopic.

use api_sns::create_topic::{Input, Output};
use api_sns::data_protection::ATTRIBUTE;
use api_sns::errors;
use api_sns::topic_arn::TopicRef;
use node_core::service::create::create_once_free;
use raft::command::catalog::CreateResource;

use super::{Context, Result};
use crate::view::topic_key;

pub(super) async fn create_topic(context: &Context<'_>, input: Input) -> Result<Output> {
    let topic = TopicRef::own(&context.call.caller, input.name);
    let mut complete = input.attributes.complete;
    if let Some(policy) = input.data_protection_policy {
        complete.insert(ATTRIBUTE.to_owned(), policy);
    }
    let command = CreateResource {
        key: Some(topic_key(&topic)),
        given: input.attributes.given,
        complete,
        tags: input.tags.clone().unwrap_or_default(),
        partitions: 1,
        replicas: context.backend.partitions.replicas,
        ..CreateResource::default()
    };
    let record = {
        let (invocation, differs) =
            (context.invocation.clone(), errors::topic_has_other_attributes);
        create_once_free(
            context,
            invocation,
            command,
            differs,
            errors::topic_does_not_exist,
        )
    }
    .await?;
    // An existing topic must have the given tags. It may have more.
    let mut tags = input.tags.iter().flatten();
    match tags.all(|(key, value)| record.tags.get(key) == Some(value)) {
        true => Ok(Output { topic_arn: topic }),
        false => Err(errors::topic_has_other_tags()),
    }
}
