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
    List, Listed, SUBSCRIPTION_BYTES_MAX, Subscription, TopicAnswer, TopicCommand, TopicOp,
    TopicRejection,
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

type Context<'a> = node_core::service::Context<'a, Sns>;
type Result<T> = std::result::Result<T, ApiError>;

node_core::handlers! {
    Sns serves api_sns;
    AddPermission => topic_attributes::add_permission,
    CheckIfPhoneNumberIsOptedOut => sms::check_if_phone_number_is_opted_out,
    ConfirmSubscription => subscribe::confirm_subscription,
    CreatePlatformApplication => platform::create_platform_application,
    CreatePlatformEndpoint => platform::create_platform_endpoint,
    CreateSMSSandboxPhoneNumber => sms::create_sms_sandbox_phone_number,
    CreateTopic => topics::create_topic,
    DeleteEndpoint => platform::delete_endpoint,
    DeletePlatformApplication => platform::delete_platform_application,
    DeleteSMSSandboxPhoneNumber => sms::delete_sms_sandbox_phone_number,
    DeleteTopic => topics::delete_topic,
    GetDataProtectionPolicy => topic_attributes::get_data_protection_policy,
    GetEndpointAttributes => platform::get_endpoint_attributes,
    GetPlatformApplicationAttributes => platform::get_platform_application_attributes,
    GetSMSAttributes => sms::get_sms_attributes,
    GetSMSSandboxAccountStatus => sms::get_sms_sandbox_account_status,
    GetSubscriptionAttributes => subscription_attributes::get_subscription_attributes,
    GetTopicAttributes => topic_attributes::get_topic_attributes,
    ListEndpointsByPlatformApplication => platform::list_endpoints_by_platform_application,
    ListOriginationNumbers => sms::list_origination_numbers,
    ListPhoneNumbersOptedOut => sms::list_phone_numbers_opted_out,
    ListPlatformApplications => platform::list_platform_applications,
    ListSMSSandboxPhoneNumbers => sms::list_sms_sandbox_phone_numbers,
    ListSubscriptions => list_subscriptions::list_subscriptions,
    ListSubscriptionsByTopic => list_subscriptions::list_subscriptions_by_topic,
    ListTagsForResource => tags::list_tags_for_resource,
    ListTopics => topics::list_topics,
    OptInPhoneNumber => sms::opt_in_phone_number,
    Publish => publish::publish,
    PublishBatch => publish::publish_batch,
    PutDataProtectionPolicy => topic_attributes::put_data_protection_policy,
    RemovePermission => topic_attributes::remove_permission,
    SetEndpointAttributes => platform::set_endpoint_attributes,
    SetPlatformApplicationAttributes => platform::set_platform_application_attributes,
    SetSMSAttributes => sms::set_sms_attributes,
    SetSubscriptionAttributes => subscription_attributes::set_subscription_attributes,
    SetTopicAttributes => topic_attributes::set_topic_attributes,
    Subscribe => subscribe::subscribe,
    TagResource => tags::tag_resource,
    Unsubscribe => subscribe::unsubscribe,
    UntagResource => tags::untag_resource,
    VerifySMSSandboxPhoneNumber => sms::verify_sms_sandbox_phone_number,
}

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
async fn ask_topic(context: &Context<'_>, topic: &TopicView, op: TopicOp) -> Result<TopicAnswer> {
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
    list: List,
) -> Result<Listed> {
    match ask_topic(context, topic, TopicOp::List(list)).await? {
        TopicAnswer::Listed(listed) => Ok(listed),
        other => Err(unexpected_reply(&other)),
    }
}

/// Looks up a subscription and its topic. Fails if either is missing or is not the caller's.
async fn find_subscription(
    context: &Context<'_>,
    subscription: &SubscriptionRef,
) -> Result<(Arc<TopicView>, Subscription)> {
    let topic = context.resource(&topic_key(&subscription.topic)).await?;
    let topic = topic.ok_or_else(errors::subscription_does_not_exist)?;
    let list = List { id: subscription.id.0.to_vec().into(), max: 1, ..List::default() };
    let mut listed = read_subscriptions(context, &topic, list).await?;
    let found = listed.subscriptions.pop().ok_or_else(errors::subscription_does_not_exist)?;
    check_owner(context, &subscription.topic, &found)?;
    Ok((topic, found))
}

/// The ARN of a subscription of a topic.
fn subscription_ref(topic: &TopicRef, subscription: &Subscription) -> Result<SubscriptionRef> {
    let id = subscription.id.as_ref().try_into();
    Ok(SubscriptionRef {
        topic: topic.clone(),
        id: SubscriptionId(id.map_err(|_| unexpected_reply(subscription))?),
    })
}
