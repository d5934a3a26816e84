//! Finds the resource that an input's ARN names.

use std::sync::Arc;

use api_admin::{invalid, not_found, parse_arn};
use api_wire::error::ApiError;
use node_core::routing::catalog::{Resource, View};
use node_core::service::Request;
use raft::command::catalog::{ResourceKey, ResourceType};

type Found<R> = Result<Arc<View<R>>, ApiError>;

pub(crate) async fn queue(request: &Request<'_>, arn: &str) -> Found<node_sqs::view::Queue> {
    find(request, arn, "queue").await
}

pub(crate) async fn topic(request: &Request<'_>, arn: &str) -> Found<node_sns::Topic> {
    find(request, arn, "topic").await
}

pub(crate) async fn stream(request: &Request<'_>, arn: &str) -> Found<node_streams::Stream> {
    find(request, arn, "stream").await
}

async fn find<R: Resource>(request: &Request<'_>, arn: &str, noun: &str) -> Found<R> {
    let key = key_of(arn).filter(|key| key.resource_type() == R::TYPE);
    let key = key.ok_or_else(|| invalid(format!("{arn} is not the ARN of a {noun}.")))?;
    request.resource(&key).await?.ok_or_else(|| not_found(arn))
}

/// The catalog's key, if the ARN is that of a queue, a topic or a stream.
pub(crate) fn key_of(arn: &str) -> Option<ResourceKey> {
    let arn = parse_arn(arn).ok()?;
    let (resource_type, name) = match arn.service {
        "sqs" => (ResourceType::Queue, arn.resource),
        "sns" => (ResourceType::Topic, arn.resource),
        "kinesis" => (ResourceType::Stream, arn.resource.strip_prefix("stream/")?),
        _ => return None,
    };
    (!name.contains(['/', ':']))
        .then(|| ResourceKey::new(resource_type, arn.account, arn.region, name))
}
