//! The hidden queue of a function's asynchronous invocations. `event_delivery.rs` empties it.
//!
//! It is created with the first event, and the catalog deletes it with its function.

use std::sync::Arc;

pub(crate) use api_lambda::runner::EVENT_BYTES_MAX;
use api_lambda::{errors, specs};
use api_wire::error::{self, ApiError, FaultParty};
use bytes::Bytes;
use node_core::access::{ConditionKeys, Requester};
use node_core::routing::catalog::{CatalogView, ParsedResource, ResourceView};
use node_core::routing::router::RouteError;
use node_core::service::destinations::{MessageTransfer, NumberedMessage, TransferError};
use node_core::service::{Backend, random_id};
use node_sqs::view::configure_if_newer;
use raft::command::catalog::{
    CatalogOp, CreateResource, ResourceKey, ResourceRecord, ResourceType,
};
use raft::command::queue::{
    self, AcceptMessages, ConfigureQueue, DeliveredMessage, IncomingMessage, QueueOp, SendEntry,
};
use raft::machine::Machine;
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::function::{self, FunctionName};
use crate::meters::LAMBDA;

/// Far above the maximum age, so that an old event still reaches its failure destination.
const RETENTION_MS: u64 = 14 * 24 * 60 * 60 * 1000;

/// An asynchronous invocation. Its message has the payload as its body, and the other fields as
/// JSON in its attributes.
#[derive(Default, Serialize, Deserialize)]
pub(crate) struct AsyncInvocation {
    pub(crate) qualifier: Option<String>,
    pub(crate) request_id: String,
    pub(crate) trace: Option<String>,
    #[serde(skip)]
    pub(crate) payload: Bytes,
}

impl AsyncInvocation {
    pub(crate) fn of(message: &DeliveredMessage) -> AsyncInvocation {
        AsyncInvocation {
            payload: message.body.clone(),
            ..serde_json::from_slice(&message.attributes).unwrap_or_default()
        }
    }

    fn attributes(&self) -> Bytes {
        serde_json::to_vec(self).expect("an event has only strings").into()
    }
}

/// The queue's resource. It has its function's name.
pub(crate) struct EventQueue;

impl ParsedResource for EventQueue {
    const TYPE: ResourceType = ResourceType::FunctionEvents;

    fn parse(_: &ResourceRecord) -> EventQueue {
        EventQueue
    }
}

/// Stores an event durably, once for each idempotency key. It checks no permission.
pub(crate) async fn enqueue(
    backend: &Backend,
    function: &ResourceKey,
    event: AsyncInvocation,
    idempotency_key: Bytes,
) -> Result<(), ApiError> {
    if event.payload.len() > EVENT_BYTES_MAX {
        let message = format!(
            "{} byte payload is too large for the Event invocation type (limit {EVENT_BYTES_MAX} \
             bytes)",
            event.payload.len()
        );
        return Err(ApiError::new(&specs::REQUEST_TOO_LARGE, message));
    }
    let entries = vec![SendEntry {
        attributes: event.attributes(),
        body: event.payload,
        ..SendEntry::default()
    }];
    add(backend, function, idempotency_key, QueueOp::Send(queue::SendMessages { entries }), 1).await
}

/// See [`Service::accept`](node_core::service::Service::accept).
pub(crate) async fn accept(
    backend: &Backend,
    transfer: MessageTransfer<'_>,
) -> Result<usize, TransferError> {
    let arn = transfer.to.to_string();
    let function = authorize(backend, transfer.sender, &arn).await?;
    let incoming = |message: &NumberedMessage| {
        let event = AsyncInvocation {
            qualifier: function.qualifier.clone(),
            request_id: random_id(&backend.env).to_string(),
            trace: Some(message.trace.clone()).filter(|trace| !trace.is_empty()),
            payload: message.body.clone(),
        };
        (event.payload.len() <= EVENT_BYTES_MAX).then(|| IncomingMessage {
            number: message.number,
            attributes: event.attributes(),
            body: event.payload,
            made_new: true,
            ..IncomingMessage::default()
        })
    };
    let messages = Vec::from_iter(transfer.messages.iter().filter_map(incoming));
    let count = messages.len();
    if count > 0 {
        // Senders keep order for each ARN, but all qualifiers of a function share this queue.
        let origin = transfer.origin ^ u64::from(crc32c::crc32c(arn.as_bytes())) << 32;
        let accept = QueueOp::Accept(AcceptMessages { origin, messages, ended_before: 0 });
        let added = add(backend, &function.key, Bytes::new(), accept, count).await;
        added.map_err(|_| TransferError::Unavailable)?;
    }
    Ok(transfer.messages.len() - count)
}

/// The function with this ARN, if it exists and `sender` may invoke it.
pub(crate) async fn authorize(
    backend: &Backend,
    sender: &Requester,
    arn: &str,
) -> Result<FunctionName, TransferError> {
    let name = FunctionName::from_arn(arn).ok_or(TransferError::Missing)?;
    function::find(backend, &name).await.map_err(|error| match error.spec().fault {
        FaultParty::Sender => TransferError::Missing,
        FaultParty::Receiver => TransferError::Unavailable,
    })?;
    let target = function::target(backend, &name).ok_or(TransferError::Missing)?;
    let checked =
        backend.access.check(sender, "lambda:InvokeFunction", &target, &ConditionKeys::default());
    checked.map(|()| name).map_err(|_| TransferError::Denied)
}

async fn add(
    backend: &Backend,
    function: &ResourceKey,
    idempotency_key: Bytes,
    op: QueueOp,
    count: usize,
) -> Result<(), ApiError> {
    let queue = find_or_create(backend, function).await;
    let group = queue.ok_or_else(error::service_unavailable)?.partition(0).group;
    let added = backend.internal().queue_once(group, idempotency_key, op).await;
    added.map_err(|error| match error {
        RouteError::Busy(_) => errors::throttled(),
        _ => error::service_unavailable(),
    })?;
    backend.meters.record(Some(function), |events| {
        events.add(LAMBDA.count("AsyncEventsReceived"), count as u64);
    });
    Ok(())
}

async fn find_or_create(
    backend: &Backend,
    function: &ResourceKey,
) -> Option<Arc<ResourceView<EventQueue>>> {
    let (catalog, timeout) = (&backend.catalog, backend.limits.timeout);
    let key = function.with_type(EventQueue::TYPE);
    if let Some(queue) = catalog.resource(&key, timeout).await.ok()? {
        return Some(queue);
    }
    // The queue of a deleted function keeps the name until its replicas are closed.
    catalog.wait_until(Instant::now() + timeout, |catalog| !catalog.is_name_reserved(&key)).await;
    let create = CatalogOp::CreateResource(CreateResource {
        key: Some(key.clone()),
        partitions: 1,
        replicas: backend.partitions.replicas,
        ..CreateResource::default()
    });
    backend.internal().catalog(create).await.ok()?;
    catalog.resource(&key, timeout).await.ok()?
}

/// See [`Service::newer_settings`](node_core::service::Service::newer_settings).
pub(crate) fn newer_settings(
    catalog: &CatalogView,
    key: &ResourceKey,
    machine: &Machine,
) -> Option<Bytes> {
    if key.resource_type() != EventQueue::TYPE {
        return None;
    }
    let configure = ConfigureQueue {
        version: catalog.local_resource::<EventQueue>(key)?.record.version,
        retention_ms: RETENTION_MS,
        partitions: 1,
        ..ConfigureQueue::default()
    };
    configure_if_newer(machine, configure)
}
