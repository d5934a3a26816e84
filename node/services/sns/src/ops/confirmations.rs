//! Sends subscription confirmations to endpoints. Like notifications, they pass through the topic's
//! delivery queue, unless the endpoint is a queue.

use std::time::Duration;

use api_sns::delivery_policy::EffectivePolicy;
use api_sns::errors;
use api_sns::notification::{ConfirmationKind, SubscriptionConfirmation, subscribe_url};
use api_sns::subscription_arn::SubscriptionId;
use api_sns::topic_arn::TopicRef;
use api_sqs::queue_url::QueueRef;
use api_wire::error::service_unavailable;
use api_wire::timestamp::Timestamp;
use bytes::Bytes;
use node_core::service::{fresh_invocation, random_id};
use node_sqs::view::key_of;
use prost::Message;
use raft::command::queue::{
    AcceptMessages, IncomingMessage, QueueCommand, QueueOp, QueueReply, SendEntry, SendMessages,
    StoredAttributes, origin_of_subscription,
};
use raft::command::topic::{DeliveryFields, DeliveryKind, TopicSubscription};

use super::{Context, Result, unexpected_reply};
use crate::links::LinkKey;
use crate::permissions::{PRINCIPAL, admitting_queue};
use crate::view::{
    DeliveryQueue, TopicResource, TopicView, TopicViewExt, deliveries_key, topic_key,
};
use crate::workers::queue_key::KeyedQueue;

/// The key for the links of a topic that has had a subscription with a confirmation.
pub(super) async fn link_key(context: &Context<'_>, topic: &TopicRef) -> Result<LinkKey> {
    let deliveries =
        context.resource::<DeliveryQueue<TopicResource>>(&deliveries_key(topic)).await?;
    Ok(LinkKey::of(&deliveries.ok_or_else(errors::topic_does_not_exist)?.record))
}

/// Sends a confirmation to a subscription's endpoint, which can confirm with `token`.
pub(super) async fn send(
    context: &Context<'_>,
    topic: &TopicRef,
    view: &TopicView,
    subscription: &TopicSubscription,
    kind: DeliveryKind,
    token: &str,
) -> Result<()> {
    let deliveries =
        context.resource::<DeliveryQueue<TopicResource>>(&deliveries_key(topic)).await?;
    let deliveries = deliveries.ok_or_else(errors::topic_does_not_exist)?;
    let now = context.backend.env.clock.now();
    let attributes = &view.record.attributes;
    let policy = EffectivePolicy::of_attributes(attributes, &subscription.attributes);
    let fields = DeliveryFields {
        kind: kind.into(),
        message_id: fresh_invocation(&context.backend.env),
        published_ms: now.0,
        subscription: subscription.id.clone(),
        endpoint: subscription.endpoint.clone(),
        token: token.to_owned(),
        content_type: policy.request_policy.header_content_type,
        protocol: subscription.protocol.clone(),
        ..DeliveryFields::default()
    };
    let id = subscription.id.as_ref().try_into();
    let id = SubscriptionId(id.map_err(|_| unexpected_reply(subscription))?);
    let message = IncomingMessage {
        // Later confirmations have higher numbers, and each number is accepted once.
        number: now.0,
        attributes: fields.encode_to_vec().into(),
        group: id.to_string(),
        published: true,
        ..IncomingMessage::default()
    };
    let accept = AcceptMessages {
        // No notification uses this origin here, because dead letters go to other queues.
        origin: origin_of_subscription(view.log().group, subscription.number, true),
        messages: vec![message],
        ended_before: 0,
    };
    let command = QueueCommand { op: Some(QueueOp::Accept(accept)), ..QueueCommand::default() };
    let (to, command) = (deliveries.partition(0), command.encode_to_vec().into());
    let waited = &mut Duration::default();
    let reply: Option<QueueReply> = context.partition_reply(to, command, None, waited).await?;
    reply.map(drop).ok_or_else(errors::topic_does_not_exist)
}

/// Asks the owner of a queue to confirm. A queue that is missing or denies the topic gets nothing,
/// and the subscriber does not learn of that.
pub(super) async fn send_to_queue(
    context: &Context<'_>,
    topic: &TopicRef,
    view: &TopicView,
    queue: &QueueRef,
    token: &str,
) -> Result<()> {
    let (backend, topics) = (context.backend, &context.service.topics);
    let (key, arn, timeout) = (key_of(queue), topic.to_string(), backend.limits.timeout);
    let queue = admitting_queue(&backend.access, &backend.catalog, &key, &arn, timeout).await;
    let queue = queue.map_err(|_| service_unavailable())?;
    let queue = KeyedQueue::of(queue, &topic_key(topic), &backend.sealer, topics).await;
    let Some(queue) = queue.map_err(|_| service_unavailable())? else {
        return Ok(());
    };
    let body = confirmation_body(context, &arn, view, token).await?;
    let bytes = body.len() as u64;
    // In a FIFO queue it has a message group of its own, so any partition may hold it.
    let id =
        if queue.view.settings.fifo { hex::encode(&context.invocation) } else { String::new() };
    let attributes =
        StoredAttributes { sender_id: PRINCIPAL.to_owned(), ..StoredAttributes::default() };
    let entry = SendEntry {
        body: queue.stored(body),
        attributes: attributes.encode_to_vec().into(),
        delay_ms: queue.view.settings.delay_ms,
        group: id.clone(),
        deduplication_id: id,
    };
    let (group, send) = (queue.view.partition(0).group, SendMessages { entries: vec![entry] });
    let internal = backend.internal();
    let sent = internal.queue_once(group, context.invocation.clone(), QueueOp::Send(send)).await;
    sent.map_err(|_| service_unavailable())?;
    node_sqs::meters::sent(&backend.meters, &queue.view, Some(bytes.into()));
    Ok(())
}

/// A signed `SubscriptionConfirmation`.
async fn confirmation_body(
    context: &Context<'_>,
    topic_arn: &str,
    view: &TopicView,
    token: &str,
) -> Result<Bytes> {
    let (backend, signing) = (context.backend, &context.service.signing);
    let url = subscribe_url(&backend.addresses.own(), topic_arn, token);
    let confirmation = SubscriptionConfirmation {
        kind: ConfirmationKind::Subscribe,
        message_id: random_id(&backend.env),
        topic_arn,
        token,
        subscribe_url: &url,
        timestamp: Timestamp::from_millis(backend.env.clock.now().0).unwrap_or_default(),
    };
    let signature = signing.sign(view.settings.signature_version, confirmation.string_to_sign());
    let Ok(Ok(signature)) = tokio::time::timeout(backend.limits.timeout, signature).await else {
        return Err(service_unavailable());
    };
    Ok(signature.with_signer(|signer| confirmation.body(signer)))
}
