//! The table of operation handlers, and their shared helpers.

use std::sync::Arc;
use std::time::Duration;

use api_sns::errors;
use api_sns::subscription_arn::{SubscriptionId, SubscriptionRef};
use api_sns::topic_arn::TopicRef;
use api_wire::error::ApiError;
use node_core::service::client::unexpected_reply;
use prost::Message;
use raft::command::topic::{
    ListTopicSubscriptions, ListedSubscriptions, SUBSCRIPTION_BYTES_MAX, TopicAnswer, TopicCommand,
    TopicOp, TopicRejection, TopicSubscription,
};

use crate::Sns;
use crate::permissions::check_owner;
use crate::view::{TopicView, TopicViewExt, topic_key};

mod accept;
mod certificate;
mod companions;
mod confirmations;
mod direct_message;
mod list_subscriptions;
mod platform;
mod publish;
mod sms;
mod subscribe;
mod subscription_attributes;
mod tags;
mod topic_attributes;
mod topics;

pub(crate) use accept::accept;
pub(crate) use certificate::certificate;

// `with_handlers!` finds each handler by the name of its operation.
use list_subscriptions::*;
use platform::*;
use publish::*;
use sms::*;
use subscribe::*;
use subscription_attributes::*;
use tags::*;
use topic_attributes::*;
use topics::*;

type Context<'a> = node_core::service::HandlerContext<'a, Sns>;
type Result<T> = std::result::Result<T, ApiError>;

api_sns::with_handlers!(node_core::handlers! { Sns serves api_sns; });

/// Looks up a topic. Fails if it does not exist.
async fn find_topic(context: &Context<'_>, topic: &TopicRef) -> Result<Arc<TopicView>> {
    let found = context.resource(&topic_key(topic)).await?;
    found.ok_or_else(errors::topic_does_not_exist)
}

/// Like `find_topic`, but catches up with the catalog first.
async fn current_topic(context: &Context<'_>, topic: &TopicRef) -> Result<Arc<TopicView>> {
    context.catch_up().await?;
    find_topic(context, topic).await
}

/// Runs an operation on a topic's group.
async fn call_topic(context: &Context<'_>, topic: &TopicView, op: TopicOp) -> Result<TopicAnswer> {
    let command = TopicCommand { invocation: context.invocation.clone(), op: Some(op) };
    let command = command.encode_to_vec().into();
    let reply =
        context.partition_reply(topic.log(), command, None, &mut Duration::default()).await?;
    let reply: raft::command::topic::TopicReply = reply.ok_or_else(errors::topic_does_not_exist)?;
    let answer = reply.answer;
    if answer == Some(TopicAnswer::Rejected(TopicRejection::SubscriptionTooLarge.into())) {
        return Err(context.call.framing.too_large("subscription", SUBSCRIPTION_BYTES_MAX));
    }
    answer.ok_or_else(|| unexpected_reply(&"a reply without an answer"))
}

/// Reads subscriptions of a topic.
async fn read_subscriptions(
    context: &Context<'_>,
    topic: &TopicView,
    list: ListTopicSubscriptions,
) -> Result<ListedSubscriptions> {
    match call_topic(context, topic, TopicOp::List(list)).await? {
        TopicAnswer::Listed(listed) => Ok(listed),
        other => Err(unexpected_reply(&other)),
    }
}

/// Looks up a subscription and its topic. Fails if either is missing or is not the caller's.
async fn find_subscription(
    context: &Context<'_>,
    subscription: &SubscriptionRef,
) -> Result<(Arc<TopicView>, TopicSubscription)> {
    let topic = context.resource(&topic_key(&subscription.topic)).await?;
    let topic = topic.ok_or_else(errors::subscription_does_not_exist)?;
    let list = ListTopicSubscriptions {
        id: subscription.id.0.to_vec().into(),
        max: 1,
        ..ListTopicSubscriptions::default()
    };
    let mut listed = read_subscriptions(context, &topic, list).await?;
    let found = listed.subscriptions.pop().ok_or_else(errors::subscription_does_not_exist)?;
    check_owner(context, &subscription.topic, &found)?;
    Ok((topic, found))
}

/// The ARN of a subscription of a topic.
fn subscription_ref(topic: &TopicRef, subscription: &TopicSubscription) -> Result<SubscriptionRef> {
    let id = subscription.id.as_ref().try_into();
    Ok(SubscriptionRef {
        topic: topic.clone(),
        id: SubscriptionId(id.map_err(|_| unexpected_reply(subscription))?),
    })
}
