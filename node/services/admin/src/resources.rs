//! Finds the resource that an input's ARN names.

use std::sync::Arc;

use api_admin::{invalid, not_found, parse_arn};
use api_wire::error::ApiError;
use node_core::routing::catalog::{ParsedResource, ResourceView};
use node_core::service::ServiceRequest;
use raft::command::catalog::{ResourceKey, ResourceType};

type Found<R> = Result<Arc<ResourceView<R>>, ApiError>;

pub(crate) async fn queue(
    request: &ServiceRequest<'_>,
    arn: &str,
) -> Found<node_sqs::view::ParsedQueue> {
    find(request, arn, "queue").await
}

pub(crate) async fn topic(
    request: &ServiceRequest<'_>,
    arn: &str,
) -> Found<node_sns::TopicResource> {
    find(request, arn, "topic").await
}

pub(crate) async fn stream(
    request: &ServiceRequest<'_>,
    arn: &str,
) -> Found<node_streams::ParsedStream> {
    find(request, arn, "stream").await
}

async fn find<R: ParsedResource>(request: &ServiceRequest<'_>, arn: &str, noun: &str) -> Found<R> {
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
