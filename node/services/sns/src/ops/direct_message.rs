//! Messages published directly to one endpoint. They wait in the sender's delivery queue until its
//! leader sends them (`workers/endpoints`).

use std::time::Duration;

use api_wire::types::MessageId;
use bytes::Bytes;
use node_core::routing::catalog::{ParsedResource, ResourceView};
use prost::Message;
use raft::command::queue::{
    QueueAnswer, QueueCommand, QueueOp, QueueReply, SendEntry, SendMessages,
};
use raft::command::topic::DeliveryFields;

use super::companions::find_or_make;
use super::{Context, Result, unexpected_reply};
use crate::view::DeliveryQueue;

/// A message to one endpoint.
pub(super) struct DirectMessage {
    /// The endpoint's address. It is also the message group, which limits concurrent deliveries.
    pub(super) endpoint: String,
    pub(super) text: Bytes,
    /// Whether the text was written for the endpoint's platform.
    pub(super) structured: bool,
    /// Message attributes, encoded.
    pub(super) attributes: Bytes,
}

/// Enqueues a message once per invocation, and returns its id.
pub(super) async fn send<S: ParsedResource>(
    context: &Context<'_>,
    invocation: Bytes,
    sender: &ResourceView<S>,
    message: DirectMessage,
) -> Result<MessageId> {
    let key = sender.record.key.clone().unwrap_or_default();
    let key = key.with_type(DeliveryQueue::<S>::TYPE);
    let deliveries = find_or_make::<DeliveryQueue<S>>(context, &key).await?;
    let fields = DeliveryFields {
        published_ms: context.backend.env.clock.now().0,
        endpoint: message.endpoint.clone(),
        structured: message.structured,
        attributes: message.attributes,
        ..DeliveryFields::default()
    };
    let entry = SendEntry {
        body: message.text,
        attributes: fields.encode_to_vec().into(),
        group: message.endpoint,
        ..SendEntry::default()
    };
    let command =
        QueueCommand { invocation, op: Some(QueueOp::Send(SendMessages { entries: vec![entry] })) };
    let (to, command) = (deliveries.partition(0), command.encode_to_vec().into());
    let waited = &mut Duration::default();
    let reply: Option<QueueReply> = context.partition_reply(to, command, None, waited).await?;
    let sent = match reply.and_then(|reply| reply.answer) {
        Some(QueueAnswer::Sent(mut sent)) => sent.entries.pop(),
        other => return Err(unexpected_reply(&other)),
    };
    let id = sent.and_then(|sent| sent.message_id.as_ref().try_into().ok());
    id.map(MessageId).ok_or_else(|| unexpected_reply(&"a message without an id"))
}
