//! Tags and policies of streams and consumers.

use api::kinesis::tags::Tags;
use api::kinesis::{
    ConsumerId, Done, Resource, StreamRef, add_tags_to_stream, delete_resource_policy,
    get_resource_policy, list_tags_for_resource, list_tags_for_stream, put_resource_policy,
    remove_tags_from_stream, tag_resource, tags, untag_resource,
};
use raft::command::catalog::{
    CatalogAnswer, CatalogOp, ConsumerRecord, TagResource, UntagResource,
};

use super::change::Change;
use super::{Result, consumers};
use crate::ops::Context;
use crate::ops::client::unexpected_reply;
use crate::routing::catalog::{StreamView, stream_key};

pub(super) async fn add(context: &Context<'_>, input: add_tags_to_stream::Input) -> Result<Done> {
    context.tag_stream(&input.stream, input.tags).await
}

pub(super) async fn remove(
    context: &Context<'_>,
    input: remove_tags_from_stream::Input,
) -> Result<Done> {
    context.untag_stream(&input.stream, input.keys).await
}

pub(super) async fn list(
    context: &Context<'_>,
    input: list_tags_for_stream::Input,
) -> Result<list_tags_for_stream::Output> {
    let view = context.stream_now(&input.stream).await?;
    Ok(list_tags_for_stream::Output::new(&input, &view.record.tags))
}

pub(super) async fn tag(context: &Context<'_>, input: tag_resource::Input) -> Result<Done> {
    let consumer = match input.resource {
        Resource::Stream(stream) => return context.tag_stream(&stream, input.tags).await,
        Resource::Consumer(consumer) => consumer.id,
    };
    let change = |consumer: &mut ConsumerRecord| {
        consumer.tags = tags::with(&consumer.tags, &input.tags)?;
        Ok(())
    };
    context.change_consumer(&consumer, change).await
}

pub(super) async fn untag(context: &Context<'_>, input: untag_resource::Input) -> Result<Done> {
    let consumer = match input.resource {
        Resource::Stream(stream) => return context.untag_stream(&stream, input.keys).await,
        Resource::Consumer(consumer) => consumer.id,
    };
    let change = |consumer: &mut ConsumerRecord| {
        consumer.tags.retain(|key, _| !input.keys.contains(key));
        Ok(())
    };
    context.change_consumer(&consumer, change).await
}

pub(super) async fn list_of_resource(
    context: &Context<'_>,
    input: list_tags_for_resource::Input,
) -> Result<list_tags_for_resource::Output> {
    let view = context.stream_now(input.resource.stream()).await?;
    let tags = match &input.resource {
        Resource::Stream(_) => view.record.tags.clone(),
        Resource::Consumer(consumer) => record(&view, &consumer.id)?.tags.clone(),
    };
    Ok(tags.into())
}

pub(super) async fn policy(
    context: &Context<'_>,
    input: get_resource_policy::Input,
) -> Result<get_resource_policy::Output> {
    let view = context.stream_now(input.resource.stream()).await?;
    let policy = match &input.resource {
        Resource::Stream(_) => view.settings.policy.clone(),
        Resource::Consumer(consumer) => Some(record(&view, &consumer.id)?.policy.clone()),
    };
    Ok(policy.filter(|policy| !policy.is_empty()).into())
}

pub(super) async fn put_policy(
    context: &Context<'_>,
    input: put_resource_policy::Input,
) -> Result<Done> {
    context.set_policy(&input.resource, &input.policy).await
}

pub(super) async fn delete_policy(
    context: &Context<'_>,
    input: delete_resource_policy::Input,
) -> Result<Done> {
    context.set_policy(&input.resource, "").await
}

/// A consumer as the catalog has it.
fn record<'a>(view: &'a StreamView, id: &ConsumerId) -> Result<&'a ConsumerRecord> {
    let consumer = consumers::find(view, id)?;
    let mut consumers = view.content().consumers.iter();
    let found = consumers.find(|other| other.name == consumer.name);
    found.ok_or_else(|| id.not_found())
}

impl Context<'_> {
    /// Sets a resource's policy. An empty `policy` deletes the one that it must have.
    async fn set_policy(&self, resource: &Resource, policy: &str) -> Result<Done> {
        let check = |before: &str| match before.is_empty() && policy.is_empty() {
            true => Err(api::kinesis::errors::no_policy(resource)),
            false => Ok(()),
        };
        match resource {
            Resource::Stream(stream) => {
                let policy = Some(policy.to_owned()).filter(|policy| !policy.is_empty());
                self.change_settings(stream, |settings| {
                    check(settings.policy.as_deref().unwrap_or_default())?;
                    settings.policy = policy.clone();
                    Ok(())
                })
                .await
            }
            Resource::Consumer(consumer) => {
                self.change_consumer(&consumer.id, |consumer| {
                    check(&consumer.policy)?;
                    policy.clone_into(&mut consumer.policy);
                    Ok(())
                })
                .await
            }
        }
    }

    async fn change_consumer(
        &self,
        id: &ConsumerId,
        change: impl Fn(&mut ConsumerRecord) -> Result<()>,
    ) -> Result<Done> {
        let work_out = |view: &StreamView, _| {
            let name = &record(view, id)?.name;
            let mut content = view.content().clone();
            let mut consumers = content.consumers.iter_mut();
            if let Some(consumer) = consumers.find(|other| other.name == *name) {
                change(consumer)?;
            }
            Ok(Change {
                content: Some(content),
                settings: None,
            })
        };
        self.change_stream(id.stream(), work_out).await.map(|_| Done {})
    }

    async fn tag_stream(&self, stream: &StreamRef, new: Tags) -> Result<Done> {
        let view = self.stream_now(stream).await?;
        tags::with(&view.record.tags, &new)?;
        let tag = CatalogOp::TagResource(TagResource {
            key: Some(stream_key(stream)),
            tags: new,
            tags_max: tags::TAGS_MAX as u32,
        });
        self.done_by_catalog(stream, tag).await
    }

    async fn untag_stream(&self, stream: &StreamRef, tag_keys: Vec<String>) -> Result<Done> {
        let untag = CatalogOp::UntagResource(UntagResource {
            key: Some(stream_key(stream)),
            tag_keys,
        });
        self.done_by_catalog(stream, untag).await
    }

    async fn done_by_catalog(&self, stream: &StreamRef, op: CatalogOp) -> Result<Done> {
        match self.catalog_answer(op).await? {
            CatalogAnswer::Done(_) => Ok(Done {}),
            CatalogAnswer::Refused(_) => Err(api::kinesis::errors::stream_not_found(stream)),
            other => Err(unexpected_reply(&other)),
        }
    }
}
