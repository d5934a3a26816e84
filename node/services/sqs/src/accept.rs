//! Adds another service's messages to a standard queue.

use api_sqs::trace_header::is_trace;
use node_core::access::ConditionKeys;
use node_core::meters::MeterTally;
use node_core::service::Backend;
use node_core::service::destinations::{MessageTransfer, NumberedMessage, TransferError};
use prost::Message as _;
use raft::command::catalog::{ResourceKey, ResourceType};
use raft::command::queue::{AcceptMessages, IncomingMessage, QueueOp, StoredAttributes};

use crate::meters;
use crate::view::ParsedQueue;

/// See [`Service::accept`](node_core::service::Service::accept).
pub(crate) async fn accept(
    backend: &Backend,
    transfer: MessageTransfer<'_>,
) -> Result<usize, TransferError> {
    let MessageTransfer { sender, to, .. } = transfer;
    let key = ResourceKey::new(ResourceType::Queue, to.account, to.region, to.resource);
    let queue = backend.catalog.resource::<ParsedQueue>(&key, backend.limits.timeout).await;
    let queue = queue.map_err(|_| TransferError::Unavailable)?;
    let queue = queue.filter(|queue| !queue.settings.fifo).ok_or(TransferError::Missing)?;
    let checked = backend.access.check(
        sender,
        "sqs:SendMessage",
        &queue.target(to),
        &ConditionKeys::default(),
    );
    checked.map_err(|_| TransferError::Denied)?;
    let key = backend.sealer.key(queue.encryption.as_ref(), Some(sender)).await?;
    let fits = |message: &&NumberedMessage| message.body.len() <= queue.settings.message_bytes_max;
    let incoming = |message: &NumberedMessage| IncomingMessage {
        number: message.number,
        body: key.as_ref().map_or_else(|| message.body.clone(), |key| key.seal(&message.body)),
        attributes: attributes(&transfer, message).encode_to_vec().into(),
        delay_ms: queue.settings.delay_ms,
        made_new: true,
        published: true,
        ..IncomingMessage::default()
    };
    let messages: Vec<IncomingMessage> =
        transfer.messages.iter().filter(fits).map(incoming).collect();
    let rejected = transfer.messages.len() - messages.len();
    if !messages.is_empty() {
        let accept = AcceptMessages {
            origin: transfer.origin,
            ended_before: transfer.ended_before,
            messages,
        };
        let group = queue.partition(transfer.partition).group;
        backend.internal().queue(group, QueueOp::Accept(accept)).await?;
        let sizes = transfer.messages.iter().filter(fits).map(|m| m.body.len() as u64);
        meters::sent(&backend.meters, &queue, MeterTally::of(sizes));
    }
    Ok(rejected)
}

/// The system attributes of a message from another service.
pub fn attributes(transfer: &MessageTransfer<'_>, message: &NumberedMessage) -> StoredAttributes {
    let trace = Some(&message.trace).filter(|trace| is_trace(trace));
    StoredAttributes {
        sender_id: transfer.sender.identity.principal.user_id(),
        trace_header: trace.cloned().unwrap_or_default(),
        ..StoredAttributes::default()
    }
}
