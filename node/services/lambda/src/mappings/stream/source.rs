//! The stream behind a mapping's ARN, and the permission to read it.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use api_lambda::errors::invalid;
use api_wire::arn::Arn;
use api_wire::error::{ApiError, service_unavailable};
use futures::future::try_join_all;
use node_core::access::{ConditionKeys, Requester};
use node_core::routing::catalog::{Partition, ResourceView};
use node_core::routing::router::RouteError;
use node_core::service::Backend;
use node_streams::ParsedStream;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::shard::{ReadRecords, RecordsPage};

use crate::destinations::ExecutionRole;

/// The key of the stream that a stream's or a consumer's ARN names.
pub(super) fn key(source_arn: &str) -> Option<ResourceKey> {
    let arn = Arn::parse(source_arn)?;
    Some(ResourceKey::new(
        ResourceType::Stream,
        arn.account,
        arn.region,
        arn.resource.strip_prefix("stream/")?.split('/').next()?,
    ))
}

pub(super) fn find(backend: &Backend, source_arn: &str) -> Option<Arc<ResourceView<ParsedStream>>> {
    backend.catalog.local_resource(&key(source_arn)?)
}

pub(super) fn not_found(source_arn: &str) -> String {
    format!("Stream not found: {source_arn}")
}

/// Checks that the stream or consumer exists, and that the role may read it.
pub(crate) fn check(
    backend: &Backend,
    source_arn: &str,
    role: ExecutionRole<'_>,
) -> Result<(), ApiError> {
    authorize(backend, source_arn, role).map(drop).map_err(invalid)
}

/// A session of the role, if it may read the source.
pub(super) fn authorize(
    backend: &Backend,
    source_arn: &str,
    role: ExecutionRole<'_>,
) -> Result<Requester, String> {
    let target = Arn::parse(source_arn).and_then(|arn| node_streams::target(&backend.catalog, arn));
    let target = target.ok_or_else(|| not_found(source_arn))?;
    let session = role.session(backend).map_err(|error| error.to_string())?;
    let actions: &[&str] = if source_arn.contains("/consumer/") {
        &["kinesis:SubscribeToShard"]
    } else {
        &["kinesis:GetRecords", "kinesis:GetShardIterator"]
    };
    for action in actions {
        if backend.access.check(&session, action, &target, &ConditionKeys::default()).is_err() {
            // Terraform retries when it sees "ensure the role can perform".
            return Err(format!(
                "Cannot access stream {source_arn}. Please ensure the role can perform {action}."
            ));
        }
    }
    Ok(session)
}

/// The current end of each shard by its group, where `LATEST` starts. A time would not do, because
/// the clocks of the shards' leaders differ.
pub(crate) async fn ends(
    backend: &Backend,
    source_arn: &str,
) -> Result<BTreeMap<u64, u64>, ApiError> {
    let stream = find(backend, source_arn).ok_or_else(|| invalid(not_found(source_arn)))?;
    let ends = stream.partitions.iter().map(|shard| async move {
        let read = read(backend, shard, ReadRecords::default(), Duration::ZERO).await;
        let span = read.ok().and_then(|read| read.span).ok_or_else(service_unavailable)?;
        Ok::<_, ApiError>((shard.group.0, span.end))
    });
    Ok(try_join_all(ends).await?.into_iter().collect())
}

/// A rejection counts as no answer.
pub(super) async fn read(
    backend: &Backend,
    shard: &Partition,
    question: ReadRecords,
    wait: Duration,
) -> Result<RecordsPage, RouteError> {
    let read = backend.internal().records(shard, question, wait).await?;
    read.map_err(|_| RouteError::Unavailable(shard.group))
}
