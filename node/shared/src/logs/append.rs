//! Writes events. All writes pass through [`store`], those of clients and those of other services.

use std::sync::Arc;

use api_logs::{EVENT_BYTES_MAX, invalid, too_many_groups, too_many_streams};
use api_wire::error::{ApiError, access_denied, service_unavailable};
use bytes::Bytes;
use futures::future::BoxFuture;
use node_core::access::{ConditionKeys, Requester};
use node_core::routing::catalog::ResourceView;
use node_core::routing::router::RouteError;
use node_core::service::Backend;
use prost::Message;
use raft::command::catalog::{CatalogAnswer, CatalogOp, QuotaKind, ResourceKey};
use raft::command::log_streams::{LOG_STREAMS_MAX, PutEvents, StreamName};
use raft::command::shard::{ShardAnswer, ShardOp, ShardRejection};

use super::{AUTOMATIC, Batch, LogGroupView, ServiceLogEvent, metrics};

const APPEND_BYTES_MAX: usize = 4 << 20;
/// A record ends with the event that reaches this size.
const RECORD_BYTES: usize = 32 << 10;

/// Events that a service writes to one log stream.
pub struct LogAppend<'a> {
    /// The principal that needs `logs:PutLogEvents`. It also needs `logs:CreateLogGroup` if the
    /// group does not exist, and `logs:CreateLogStream` if the stream does not.
    pub sender: &'a Requester,
    /// The group's account.
    pub account: &'a str,
    /// The group's region.
    pub region: &'a str,
    /// The group's name.
    pub group: &'a str,
    /// The stream's name.
    pub stream: &'a str,
    /// The idempotency key: 16 bytes, which a retry repeats.
    pub id: Bytes,
    /// At most 4 MiB, oldest first. Each is cut at 1 MiB, and empty ones are skipped.
    pub events: &'a [ServiceLogEvent],
}

/// Events for a stream of a group that has been found.
pub struct StreamWrite<'a> {
    pub group: &'a ResourceView<LogGroupView>,
    pub stream: &'a str,
    /// As in [`LogAppend`].
    pub id: Bytes,
    /// As in [`LogAppend`].
    pub events: &'a [ServiceLogEvent],
    /// Later events get this time. Readers look back as far as any event was ahead.
    pub time_ms_max: u64,
    /// The error if the group's nodes are full or overloaded.
    pub throttled: ApiError,
}

/// Stores a service's events durably, and creates their group and their stream if needed.
///
/// # Errors
/// A sender's error for invalid input, a denial or a quota. Other errors are safe to retry.
pub fn append<'a>(
    backend: &'a Backend,
    append: LogAppend<'a>,
) -> BoxFuture<'a, Result<(), ApiError>> {
    Box::pin(async move {
        api_logs::check_names(append.group, append.stream)?;
        if append.events.iter().map(ServiceLogEvent::encoded_len).sum::<usize>() > APPEND_BYTES_MAX
        {
            return Err(invalid(format!("The events exceed {APPEND_BYTES_MAX} bytes.")));
        }
        let key = super::key(append.account, append.region, append.group);
        let check = |action, stream| {
            let target = super::target(backend, &key, Some(stream));
            let checked =
                backend.access.check(append.sender, action, &target, &ConditionKeys::default());
            checked.map_err(|_| access_denied(&target.arn))
        };
        check("logs:PutLogEvents", append.stream)?;
        let group = match find(backend, &key).await? {
            Some(group) => group,
            None => {
                check("logs:CreateLogGroup", "")?;
                create(backend, &key).await?;
                find(backend, &key).await?.ok_or_else(service_unavailable)?
            }
        };
        let write = StreamWrite {
            group: &group,
            stream: append.stream,
            id: append.id.clone(),
            events: append.events,
            time_ms_max: backend.env.clock.stamp().ok_or_else(service_unavailable)?.0,
            throttled: service_unavailable(),
        };
        if store(backend, &write).await?.is_some() {
            return Ok(());
        }
        check("logs:CreateLogStream", append.stream)?;
        let create = ShardOp::CreateStream(StreamName { name: append.stream.to_owned() });
        let created = backend.internal().shard(group.partition(0).group, create).await;
        let full = ShardAnswer::Rejected(ShardRejection::TooManyStreams.into());
        if created.map_err(|_| service_unavailable())? == full {
            return Err(too_many_streams(LOG_STREAMS_MAX));
        }
        store(backend, &write).await?.map(drop).ok_or_else(service_unavailable)
    })
}

/// Stores events and the metrics that they embed, each once. Returns the index of their first
/// record, or `None` if the stream does not exist.
///
/// # Errors
/// All are safe to retry with the same id.
pub fn store<'a>(
    backend: &'a Backend,
    write: &'a StreamWrite<'a>,
) -> BoxFuture<'a, Result<Option<u64>, ApiError>> {
    Box::pin(async move {
        let (shard, put) = (write.group.partition(0).group, ShardOp::PutEvents(command(write)));
        let answer = backend.internal().shard_once(shard, write.id.clone(), put).await;
        match answer {
            Ok(ShardAnswer::Placed(placed)) => {
                let (key, arrived_ms) = (&write.group.key, placed.arrived_ms);
                metrics::extract(backend, key, &write.id, arrived_ms, write.events).await?;
                Ok(Some(placed.first))
            }
            Ok(ShardAnswer::Rejected(_)) => Ok(None),
            Err(RouteError::Busy(_)) => Err(write.throttled.clone()),
            _ => Err(service_unavailable()),
        }
    })
}

async fn find(
    backend: &Backend,
    key: &ResourceKey,
) -> Result<Option<Arc<ResourceView<LogGroupView>>>, ApiError> {
    let found = backend.catalog.resource(key, backend.limits.timeout).await;
    found.map_err(|_| service_unavailable())
}

async fn create(backend: &Backend, key: &ResourceKey) -> Result<(), ApiError> {
    let (catalog, limits) = (&backend.catalog, &backend.limits);
    // Otherwise every append of an account at its quota would write to the catalog's log.
    if catalog.read(|c| c.used(key, QuotaKind::LogGroups)) >= limits.quotas.log_groups {
        return Err(too_many_groups(limits.quotas.log_groups));
    }
    let until = tokio::time::Instant::now() + limits.timeout;
    let free = catalog.wait_until(until, |c| !c.is_name_reserved(key));
    if !free.await {
        return Err(service_unavailable());
    }
    let mut creation = super::creation(backend, key.clone());
    creation.complete.insert(AUTOMATIC.to_owned(), "true".to_owned());
    let mut create = CatalogOp::CreateResource(creation);
    create.set_quotas(|quota| limits.quotas.limit(quota));
    match backend.internal().catalog(create).await {
        Ok(CatalogAnswer::Resource(_)) => Ok(()),
        _ => Err(service_unavailable()),
    }
}

fn command(write: &StreamWrite<'_>) -> PutEvents {
    let mut events = write.events.iter().filter(|event| !event.message.is_empty()).peekable();
    let (mut records, mut oldest_ms, mut newest_ms) = (Vec::new(), u64::MAX, 0);
    while events.peek().is_some() {
        let (mut batch, mut bytes) = (Batch::default(), 0);
        while let Some(event) = events.next_if(|_| bytes < RECORD_BYTES) {
            let mut ends = (0..=event.message.len().min(EVENT_BYTES_MAX)).rev();
            let message = ends.find_map(|end| event.message.get(..end)).unwrap_or_default();
            let time_ms = event.time_ms.min(write.time_ms_max);
            (oldest_ms, newest_ms) = (time_ms.min(oldest_ms), time_ms.max(newest_ms));
            bytes += event.encoded_len();
            batch.events.push(ServiceLogEvent { time_ms, message: message.to_owned() });
        }
        records.push(Bytes::from(batch.encode_to_vec()));
    }
    PutEvents { stream: write.stream.to_owned(), records, oldest_ms, newest_ms }
}
