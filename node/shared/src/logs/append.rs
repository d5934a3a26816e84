//! Writes events on behalf of another service.

use std::sync::Arc;

use api_logs::{invalid, too_many_groups};
use api_wire::error::{ApiError, access_denied, service_unavailable};
use bytes::Bytes;
use node_core::access::{Keys, Requester};
use node_core::routing::catalog::View;
use node_core::service::Backend;
use prost::Message;
use raft::command::catalog::{CatalogAnswer, CatalogOp, Quota, ResourceKey};
use raft::command::shard::{PutRecords, RecordEntry, ShardAnswer, ShardOp};

use super::{Batch, Event, Group};

const APPEND_BYTES_MAX: usize = 4 << 20;
const EVENT_BYTES_MAX: usize = 256 << 10;
/// A record ends with the event that reaches this size.
const RECORD_BYTES: usize = 32 << 10;

/// Events for one log stream.
pub struct Append<'a> {
    /// The principal that needs `logs:CreateLogStream` and `logs:PutLogEvents`, and
    /// `logs:CreateLogGroup` if the group does not exist.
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
    /// At most 4 MiB, oldest first. Each is cut at 256 KiB, and empty ones are skipped.
    pub events: &'a [Event],
}

/// Stores events durably, and creates their group if needed.
///
/// # Errors
/// A sender's error for invalid input, a denial or the quota. Other errors are safe to retry.
pub async fn append(backend: &Backend, append: Append<'_>) -> Result<(), ApiError> {
    api_logs::check_names(append.group, append.stream)?;
    if append.events.iter().map(Event::encoded_len).sum::<usize>() > APPEND_BYTES_MAX {
        return Err(invalid(format!("The events exceed {APPEND_BYTES_MAX} bytes.")));
    }
    let key = super::key(append.account, append.region, append.group);
    let check = |action, stream| {
        let target = super::target(backend, &key, Some(stream));
        let checked = backend.access.check(append.sender, action, &target, &Keys::default());
        checked.map_err(|_| access_denied(&target.arn))
    };
    check("logs:CreateLogStream", append.stream)?;
    check("logs:PutLogEvents", append.stream)?;
    let group = match find(backend, &key).await? {
        Some(group) => group,
        None => {
            check("logs:CreateLogGroup", "")?;
            create(backend, &key).await?;
            find(backend, &key).await?.ok_or_else(service_unavailable)?
        }
    };
    let put = ShardOp::Put(records(&append));
    match backend.internal().shard_once(group.partition(0).group, append.id, put).await {
        Ok(ShardAnswer::Placed(_)) => Ok(()),
        _ => Err(service_unavailable()),
    }
}

async fn find(backend: &Backend, key: &ResourceKey) -> Result<Option<Arc<View<Group>>>, ApiError> {
    let found = backend.catalog.resource(key, backend.limits.timeout).await;
    found.map_err(|_| service_unavailable())
}

async fn create(backend: &Backend, key: &ResourceKey) -> Result<(), ApiError> {
    let (catalog, limits) = (&backend.catalog, &backend.limits);
    // Otherwise every append of an account at its quota would write to the catalog's log.
    if catalog.read(|c| c.used(key, Quota::LogGroups)) >= limits.quotas.log_groups {
        return Err(too_many_groups(limits.quotas.log_groups));
    }
    let until = tokio::time::Instant::now() + limits.timeout;
    let free = catalog.comes_true(until, |c| !c.keeps_name(key));
    if !free.await {
        return Err(service_unavailable());
    }
    let mut create = CatalogOp::CreateResource(super::creation(backend, key.clone()));
    create.set_quotas(|quota| limits.quotas.limit(quota));
    match backend.internal().catalog(create).await {
        Ok(CatalogAnswer::Resource(_)) => Ok(()),
        _ => Err(service_unavailable()),
    }
}

fn records(append: &Append<'_>) -> PutRecords {
    let mut events = append.events.iter().filter(|event| !event.message.is_empty()).peekable();
    let mut entries = Vec::new();
    while events.peek().is_some() {
        let (mut batch, mut bytes) = (Batch::default(), 0);
        while let Some(event) = events.next_if(|_| bytes < RECORD_BYTES) {
            let mut ends = (0..=event.message.len().min(EVENT_BYTES_MAX)).rev();
            let message = ends.find_map(|end| event.message.get(..end)).unwrap_or_default();
            bytes += event.encoded_len();
            batch.events.push(Event { time_ms: event.time_ms, message: message.to_owned() });
        }
        entries.push(RecordEntry {
            number: entries.len() as u32,
            partition_key: append.stream.to_owned(),
            data: batch.encode_to_vec().into(),
        });
    }
    PutRecords { entries }
}
