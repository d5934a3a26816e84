//! Sends subscription confirmations to endpoints. Like notifications, they pass through the topic's
//! delivery queue.

use std::time::Duration;

use api_sns::delivery_policy::EffectivePolicy;
use api_sns::errors;
use api_sns::subscription_arn::SubscriptionId;
use api_sns::topic_arn::TopicRef;
use node_core::service::fresh_invocation;
use prost::Message;
use raft::command::queue::{
    Accept, Incoming, QueueCommand, QueueOp, QueueReply, origin_of_subscription,
};
use raft::command::topic::{DeliveryFields, DeliveryKind, Subscription};

use super::{Context, Result, unexpected_reply};
use crate::links::LinkKey;
use crate::view::{Deliveries, Topic, TopicView, TopicViewExt, deliveries_key};

/// The key for the links of a topic that has had a subscription with a confirmation.
pub(super) async fn link_key(context: &Context<'_>, topic: &TopicRef) -> Result<LinkKey> {
    let deliveries = context.resource::<Deliveries<Topic>>(&deliveries_key(topic)).await?;
    Ok(LinkKey::of(&deliveries.ok_or_else(errors::topic_does_not_exist)?.record))
}

/// Sends a confirmation to a subscription's endpoint, which can confirm with `token`.
pub(super) async fn send(
    context: &Context<'_>,
    topic: &TopicRef,
    view: &TopicView,
    subscription: &Subscription,
    kind: DeliveryKind,
    token: &str,
) -> Result<()> {
    let deliveries = context.resource::<Deliveries<Topic>>(&deliveries_key(topic)).await?;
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
    let message = Incoming {
        // Later confirmations have higher numbers, and each number is accepted once.
        number: now.0,
        attributes: fields.encode_to_vec().into(),
        group: id.to_string(),
        published: true,
        ..Incoming::default()
    };
    let accept = Accept {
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
