//! Tags and policies of streams and consumers.

use api_kinesis::tags::{self, Tags};
use api_kinesis::{
    AddTagsToStreamInput, ConsumerId, DeleteResourcePolicyInput, EmptyOutput,
    GetResourcePolicyInput, GetResourcePolicyOutput, KinesisResource, ListTagsForResourceInput,
    ListTagsForResourceOutput, ListTagsForStreamInput, ListTagsForStreamOutput, OnResource,
    OnStream, PutResourcePolicyInput, RemoveTagsFromStreamInput, StreamRef, TagResourceInput,
    UntagResourceInput, errors,
};
use node_core::service::Taggable;
use node_streams::{StreamView, StreamViewExt, stream_key};
use raft::command::catalog::ConsumerRecord;

use super::change::{StreamChange, change_stream};
use super::settings::change_settings;
use super::{Result, consumers, current_stream};
use crate::ops::Context;

pub(super) async fn add_tags_to_stream(
    context: &Context<'_>,
    input: OnStream<AddTagsToStreamInput>,
) -> Result<EmptyOutput> {
    tag_stream(context, &input.stream, input.request.tags).await
}

pub(super) async fn remove_tags_from_stream(
    context: &Context<'_>,
    input: OnStream<RemoveTagsFromStreamInput>,
) -> Result<EmptyOutput> {
    untag_stream(context, &input.stream, input.request.tag_keys).await
}

pub(super) async fn list_tags_for_stream(
    context: &Context<'_>,
    input: OnStream<ListTagsForStreamInput>,
) -> Result<ListTagsForStreamOutput> {
    let tags = taggable(&input.stream).list(context).await?;
    Ok(ListTagsForStreamOutput::new(&input.request, &tags))
}

pub(super) async fn tag_resource(
    context: &Context<'_>,
    input: OnResource<TagResourceInput>,
) -> Result<EmptyOutput> {
    let consumer = match input.resource {
        KinesisResource::Stream(stream) => {
            return tag_stream(context, &stream, input.request.tags).await;
        }
        KinesisResource::Consumer(consumer) => consumer.id,
    };
    let change = |consumer: &mut ConsumerRecord| {
        consumer.tags = tags::with(&consumer.tags, &input.request.tags)?;
        Ok(())
    };
    change_consumer(context, &consumer, change).await
}

pub(super) async fn untag_resource(
    context: &Context<'_>,
    input: OnResource<UntagResourceInput>,
) -> Result<EmptyOutput> {
    let consumer = match input.resource {
        KinesisResource::Stream(stream) => {
            return untag_stream(context, &stream, input.request.tag_keys).await;
        }
        KinesisResource::Consumer(consumer) => consumer.id,
    };
    let change = |consumer: &mut ConsumerRecord| {
        consumer.tags.retain(|key, _| !input.request.tag_keys.contains(key));
        Ok(())
    };
    change_consumer(context, &consumer, change).await
}

pub(super) async fn list_tags_for_resource(
    context: &Context<'_>,
    input: OnResource<ListTagsForResourceInput>,
) -> Result<ListTagsForResourceOutput> {
    let view = current_stream(context, input.resource.stream()).await?;
    let tags = match &input.resource {
        KinesisResource::Stream(_) => &view.record.tags,
        KinesisResource::Consumer(consumer) => &record(&view, &consumer.id)?.tags,
    };
    Ok(tags.into())
}

pub(super) async fn get_resource_policy(
    context: &Context<'_>,
    input: OnResource<GetResourcePolicyInput>,
) -> Result<GetResourcePolicyOutput> {
    let view = current_stream(context, input.resource.stream()).await?;
    let policy = match &input.resource {
        KinesisResource::Stream(_) => view.settings.policy.clone(),
        KinesisResource::Consumer(consumer) => Some(record(&view, &consumer.id)?.policy.clone()),
    };
    Ok(policy.filter(|policy| !policy.is_empty()).into())
}

pub(super) async fn put_resource_policy(
    context: &Context<'_>,
    input: OnResource<PutResourcePolicyInput>,
) -> Result<EmptyOutput> {
    set_policy(context, &input.resource, &input.request.policy).await
}

pub(super) async fn delete_resource_policy(
    context: &Context<'_>,
    input: OnResource<DeleteResourcePolicyInput>,
) -> Result<EmptyOutput> {
    set_policy(context, &input.resource, "").await
}

/// Finds a consumer's catalog record.
fn record<'a>(view: &'a StreamView, id: &ConsumerId) -> Result<&'a ConsumerRecord> {
    let consumer = consumers::find(view, id)?;
    let mut consumers = view.content().consumers.iter();
    let found = consumers.find(|other| other.name == consumer.name);
    found.ok_or_else(|| id.not_found())
}

/// Sets a resource's policy. An empty `policy` deletes it, and fails if there is none.
async fn set_policy(
    context: &Context<'_>,
    resource: &KinesisResource,
    policy: &str,
) -> Result<EmptyOutput> {
    let check = |before: &str| {
        if before.is_empty() && policy.is_empty() {
            Err(errors::no_policy(resource))
        } else {
            Ok(())
        }
    };
    match resource {
        KinesisResource::Stream(stream) => {
            let policy = Some(policy.to_owned()).filter(|policy| !policy.is_empty());
            change_settings(context, stream, |settings| {
                check(settings.policy.as_deref().unwrap_or_default())?;
                settings.policy = policy.clone();
                Ok(())
            })
            .await
        }
        KinesisResource::Consumer(consumer) => {
            change_consumer(context, &consumer.id, |consumer| {
                check(&consumer.policy)?;
                policy.clone_into(&mut consumer.policy);
                Ok(())
            })
            .await
        }
    }
}

async fn change_consumer(
    context: &Context<'_>,
    id: &ConsumerId,
    change: impl Fn(&mut ConsumerRecord) -> Result<()> + Sync,
) -> Result<EmptyOutput> {
    let work_out = |view: &StreamView, _| {
        let name = &record(view, id)?.name;
        let mut content = view.content().clone();
        let mut consumers = content.consumers.iter_mut();
        if let Some(consumer) = consumers.find(|other| other.name == *name) {
            change(consumer)?;
        }
        Ok(StreamChange { content: Some(content), settings: None })
    };
    change_stream(context, id.stream(), work_out).await.map(|_| EmptyOutput {})
}

async fn tag_stream(context: &Context<'_>, stream: &StreamRef, new: Tags) -> Result<EmptyOutput> {
    taggable(stream).tag(context, new).await.map(|()| EmptyOutput {})
}

async fn untag_stream(
    context: &Context<'_>,
    stream: &StreamRef,
    tag_keys: Vec<String>,
) -> Result<EmptyOutput> {
    taggable(stream).untag(context, tag_keys).await.map(|()| EmptyOutput {})
}

fn taggable(stream: &StreamRef) -> Taggable {
    Taggable {
        key: stream_key(stream),
        tags_max: tags::TAGS_MAX as u32,
        too_many: tags::too_many(),
        missing: errors::stream_not_found(stream),
    }
}
