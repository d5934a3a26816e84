//! Sets and reads a bucket's notification configuration.

use std::collections::BTreeMap;

use api_s3::notification::{
    self, NotificationRule, NotificationTargetKind, S3EventRecord, invalid_destinations,
};
use api_wire::arn::Arn;
use api_wire::error::{ApiError, internal_failure, service_unavailable};
use api_wire::protocol::Body;
use http::header::CONTENT_TYPE;
use http::{HeaderValue, Response};
use node_core::access::Requester;
use node_core::service::create::create_once_free;
use node_core::service::destinations::{MessageTransfer, TransferError};
use node_core::service::{ServiceRequest, fresh_invocation, random_id};
use raft::command::events::{CommitEvents, EventsOp};
use raft::types::GroupId;

use super::{RULES, api_error, event, new_group, rules_of, sender, to_json};
use crate::bucket::GatewayBucket;

const SKIP_VALIDATION: &str = "x-amz-skip-destination-validation";

/// The XML of a bucket's rules.
pub(crate) fn get_bucket_notification_configuration(bucket: &GatewayBucket) -> Response<Body> {
    let mut response = Response::new(Body::Whole(notification::document(rules_of(bucket))));
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("application/xml"));
    response
}

/// Replaces the rules of a bucket. Unless the caller skips validation, each destination must admit
/// the bucket. Queues and topics then get a test event.
pub(crate) async fn put_bucket_notification_configuration(
    request: &ServiceRequest<'_>,
    bucket: &GatewayBucket,
    body: &[u8],
) -> Result<(), ApiError> {
    let backend = request.backend;
    let rules = notification::parse(body, || random_id(&backend.env).to_string())?;
    if rules.is_empty() {
        return store(request, bucket, String::new()).await;
    }
    let skips = request.head.headers.get(SKIP_VALIDATION);
    let skips = skips.is_some_and(|value| value.as_bytes().eq_ignore_ascii_case(b"true"));
    let tested: BTreeMap<&str, &NotificationRule> = if skips {
        BTreeMap::new()
    } else {
        rules.iter().map(|rule| (rule.destination.as_str(), rule)).collect()
    };
    let test = S3EventRecord {
        time_ms: backend.catalog.time().0,
        owner: bucket.owner.clone(),
        region: bucket.region.clone(),
        request_id: request.request_id.to_owned(),
        ..S3EventRecord::default()
    };
    validate(request, &sender(&bucket.name, &test), &tested).await?;
    let group = find_or_create_group(request, bucket).await?;
    store(request, bucket, to_json(&rules)).await?;
    let events = tested
        .values()
        .filter(|rule| rule.kind() != NotificationTargetKind::Function)
        .map(|rule| event(rule, &bucket.name, "", &test))
        .collect();
    let commit = EventsOp::Commit(CommitEvents { events, ..CommitEvents::default() });
    let sent = backend.internal().events(group, request.invocation.clone(), commit).await;
    sent.map(drop).map_err(api_error)
}

async fn validate(
    request: &ServiceRequest<'_>,
    sender: &Requester,
    destinations: &BTreeMap<&str, &NotificationRule>,
) -> Result<(), ApiError> {
    let mut failures = Vec::new();
    for (arn, rule) in destinations {
        let probe = MessageTransfer {
            sender,
            to: Arn::parse(arn).ok_or_else(internal_failure)?,
            partition: 0,
            origin: 0,
            ended_before: 0,
            subject: "",
            messages: &[],
        };
        let kind = match rule.kind() {
            NotificationTargetKind::Queue => "queue",
            NotificationTargetKind::Topic => "topic",
            NotificationTargetKind::Function => "function",
        };
        let reason = match request.backend.destinations.transfer(probe).await {
            Ok(_) => continue,
            Err(TransferError::Unavailable) => return Err(service_unavailable()),
            Err(TransferError::Missing) => format!("The destination {kind} does not exist"),
            Err(TransferError::Denied) if rule.kind() == NotificationTargetKind::Function => {
                format!("Not authorized to invoke function [{arn}]")
            }
            Err(TransferError::Denied) => {
                format!("The policy of the {kind} or of its KMS key does not admit this bucket")
            }
            Err(TransferError::Key(error)) => error.to_string(),
        };
        failures.push((*arn, reason));
    }
    if failures.is_empty() { Ok(()) } else { Err(invalid_destinations(&failures)) }
}

async fn find_or_create_group(
    request: &ServiceRequest<'_>,
    bucket: &GatewayBucket,
) -> Result<GroupId, ApiError> {
    let create = new_group(bucket, request.backend.partitions.replicas);
    let invocation = fresh_invocation(&request.backend.env);
    let record =
        create_once_free(request, invocation, create, internal_failure, internal_failure).await?;
    record.partitions.first().copied().map(GroupId).ok_or_else(internal_failure)
}

async fn store(
    request: &ServiceRequest<'_>,
    bucket: &GatewayBucket,
    rules: String,
) -> Result<(), ApiError> {
    bucket.set(request, &[(RULES, rules)], &|_| Ok(())).await
}
