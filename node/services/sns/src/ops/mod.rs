//! The operations: the list of their handlers, and what those share.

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
    TopicRefusal,
};

use crate::Sns;
use crate::view::{TopicView, TopicViewExt, topic_key};

mod add_permission;
mod alone;
mod certificate;
mod change_topic;
mod companions;
mod confirm_subscription;
mod confirmations;
mod create_topic;
mod data_protection;
mod delete_topic;
mod gateways;
mod get_subscription_attributes;
mod get_topic_attributes;
mod items;
mod list_subscriptions;
mod list_subscriptions_by_topic;
mod list_topics;
mod platform;
mod protect;
mod publish;
mod publish_batch;
mod remove_permission;
mod set_subscription_attributes;
mod set_topic_attributes;
mod sms;
mod subscribe;
mod tags;
mod unsubscribe;

pub(crate) use certificate::certificate;

type Context<'a> = node_core::service::Context<'a, Sns>;
type Result<T> = std::result::Result<T, ApiError>;

node_core::handlers! {
    Sns serves api_sns;
    AddPermission => add_permission::add_permission,
    CheckIfPhoneNumberIsOptedOut => sms::opted_out::check_if_phone_number_is_opted_out,
    ConfirmSubscription => confirm_subscription::confirm_subscription,
    CreatePlatformApplication => platform::create_application::create_platform_application,
    CreatePlatformEndpoint => platform::create_endpoint::create_platform_endpoint,
    CreateSMSSandboxPhoneNumber => sms::sandbox::create_sms_sandbox_phone_number,
    CreateTopic => create_topic::create_topic,
    DeleteEndpoint => platform::endpoints::delete_endpoint,
    DeletePlatformApplication => platform::applications::delete_platform_application,
    DeleteSMSSandboxPhoneNumber => sms::sandbox::delete_sms_sandbox_phone_number,
    DeleteTopic => delete_topic::delete_topic,
    GetDataProtectionPolicy => data_protection::get_data_protection_policy,
    GetEndpointAttributes => platform::endpoints::get_endpoint_attributes,
    GetPlatformApplicationAttributes => platform::applications::get_platform_application_attributes,
    GetSMSAttributes => sms::settings::get_sms_attributes,
    GetSMSSandboxAccountStatus => sms::origination::get_sms_sandbox_account_status,
    GetSubscriptionAttributes => get_subscription_attributes::get_subscription_attributes,
    GetTopicAttributes => get_topic_attributes::get_topic_attributes,
    ListEndpointsByPlatformApplication => platform::endpoints::list_endpoints_by_platform_application,
    ListOriginationNumbers => sms::origination::list_origination_numbers,
    ListPhoneNumbersOptedOut => sms::opted_out::list_phone_numbers_opted_out,
    ListPlatformApplications => platform::applications::list_platform_applications,
    ListSMSSandboxPhoneNumbers => sms::sandbox::list_sms_sandbox_phone_numbers,
    ListSubscriptions => list_subscriptions::list_subscriptions,
    ListSubscriptionsByTopic => list_subscriptions_by_topic::list_subscriptions_by_topic,
    ListTagsForResource => tags::list_tags_for_resource,
    ListTopics => list_topics::list_topics,
    OptInPhoneNumber => sms::opted_out::opt_in_phone_number,
    Publish => publish::publish,
    PublishBatch => publish_batch::publish_batch,
    PutDataProtectionPolicy => data_protection::put_data_protection_policy,
    RemovePermission => remove_permission::remove_permission,
    SetEndpointAttributes => platform::endpoints::set_endpoint_attributes,
    SetPlatformApplicationAttributes => platform::applications::set_platform_application_attributes,
    SetSMSAttributes => sms::settings::set_sms_attributes,
    SetSubscriptionAttributes => set_subscription_attributes::set_subscription_attributes,
    SetTopicAttributes => set_topic_attributes::set_topic_attributes,
    Subscribe => subscribe::subscribe,
    TagResource => tags::tag_resource,
    Unsubscribe => unsubscribe::unsubscribe,
    UntagResource => tags::untag_resource,
    VerifySMSSandboxPhoneNumber => sms::sandbox::verify_sms_sandbox_phone_number,
}

/// A topic that must exist.
async fn find_topic(context: &Context<'_>, topic: &TopicRef) -> Result<Arc<TopicView>> {
    let found = context.resource(&topic_key(topic)).await?;
    found.ok_or_else(errors::topic_does_not_exist)
}

/// The same, as it is now: after the catalog has caught up.
async fn current_topic(context: &Context<'_>, topic: &TopicRef) -> Result<Arc<TopicView>> {
    context.catch_up().await?;
    find_topic(context, topic).await
}

/// Gets something done by a topic.
async fn ask_topic(context: &Context<'_>, topic: &TopicView, op: TopicOp) -> Result<TopicAnswer> {
    let command = TopicCommand {
        invocation: context.invocation.clone(),
        op: Some(op),
    };
    let command = command.encode_to_vec().into();
    let reply = context
        .partition_reply(topic.log(), command, None, &mut Duration::default())
        .await?;
    let reply: raft::command::topic::TopicReply = reply.ok_or_else(errors::topic_does_not_exist)?;
    let answer = reply.answer;
    if answer == Some(TopicAnswer::Refused(TopicRefusal::SubscriptionTooLarge.into())) {
        return Err(context
            .call
            .framing
            .too_large("subscription", SUBSCRIPTION_BYTES_MAX));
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

/// A subscription that must exist, and its topic.
async fn find_subscription(
    context: &Context<'_>,
    subscription: &SubscriptionRef,
) -> Result<(Arc<TopicView>, Subscription)> {
    let topic = context.resource(&topic_key(&subscription.topic)).await?;
    let topic = topic.ok_or_else(errors::subscription_does_not_exist)?;
    let list = List {
        id: subscription.id.0.to_vec().into(),
        max: 1,
        ..List::default()
    };
    let mut listed = read_subscriptions(context, &topic, list).await?;
    let found = listed.subscriptions.pop();
    Ok((topic, found.ok_or_else(errors::subscription_does_not_exist)?))
}

/// The ARN of a subscription of a topic.
fn subscription_ref(topic: &TopicRef, subscription: &Subscription) -> Result<SubscriptionRef> {
    let id = subscription.id.as_ref().try_into();
    Ok(SubscriptionRef {
        topic: topic.clone(),
        id: SubscriptionId(id.map_err(|_| unexpected_reply(subscription))?),
    })
}
