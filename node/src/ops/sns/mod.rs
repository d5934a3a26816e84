//! Amazon SNS.

use std::sync::Arc;
use std::time::Duration;

use api::error::ApiError;
use api::protocol::Body;
use api::sns::subscription_arn::{SubscriptionId, SubscriptionRef};
use api::sns::topic_arn::TopicRef;
use api::sns::{Operation, errors};
use http::Response;
use prost::Message;
use raft::command::topic::{
    List, Listed, SUBSCRIPTION_BYTES_MAX, Subscription, TopicAnswer, TopicCommand, TopicOp,
    TopicRefusal,
};

use super::Context;
use super::client::unexpected_reply;
use super::dispatch::answer;
use crate::routing::catalog::{TopicView, topic_key};

mod add_permission;
mod alone;
mod certificate;
pub(super) mod change_attributes;
mod change_topic;
mod companions;
mod confirm_subscription;
mod confirmations;
pub(super) mod create_topic;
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

type Result<T> = std::result::Result<T, ApiError>;

/// Does what an SNS call asks for.
pub(super) async fn dispatch(context: &mut Context<'_>, operation: Operation) -> Response<Body> {
    match operation {
        Operation::AddPermission => answer!(context, add_permission::add),
        Operation::CheckIfPhoneNumberIsOptedOut => answer!(context, sms::opted_out::check),
        Operation::ConfirmSubscription => answer!(context, confirm_subscription::confirm),
        Operation::CreatePlatformApplication => {
            answer!(context, platform::create_application::create)
        }
        Operation::CreatePlatformEndpoint => answer!(context, platform::create_endpoint::create),
        Operation::CreateSMSSandboxPhoneNumber => answer!(context, sms::sandbox::create),
        Operation::CreateTopic => answer!(context, create_topic::create),
        Operation::DeleteEndpoint => answer!(context, platform::endpoints::delete),
        Operation::DeletePlatformApplication => answer!(context, platform::applications::delete),
        Operation::DeleteSMSSandboxPhoneNumber => answer!(context, sms::sandbox::delete),
        Operation::DeleteTopic => answer!(context, delete_topic::delete),
        Operation::GetDataProtectionPolicy => answer!(context, data_protection::get),
        Operation::GetEndpointAttributes => answer!(context, platform::endpoints::get),
        Operation::GetPlatformApplicationAttributes => {
            answer!(context, platform::applications::get)
        }
        Operation::GetSMSAttributes => answer!(context, sms::settings::get),
        Operation::GetSMSSandboxAccountStatus => answer!(context, sms::origination::status),
        Operation::GetSubscriptionAttributes => answer!(context, get_subscription_attributes::get),
        Operation::GetTopicAttributes => answer!(context, get_topic_attributes::get),
        Operation::ListEndpointsByPlatformApplication => {
            answer!(context, platform::endpoints::list)
        }
        Operation::ListOriginationNumbers => answer!(context, sms::origination::list),
        Operation::ListPhoneNumbersOptedOut => answer!(context, sms::opted_out::list),
        Operation::ListPlatformApplications => answer!(context, platform::applications::list),
        Operation::ListSMSSandboxPhoneNumbers => answer!(context, sms::sandbox::list),
        Operation::ListSubscriptions => answer!(context, list_subscriptions::list),
        Operation::ListSubscriptionsByTopic => answer!(context, list_subscriptions_by_topic::list),
        Operation::ListTagsForResource => answer!(context, tags::list),
        Operation::ListTopics => answer!(context, list_topics::list),
        Operation::OptInPhoneNumber => answer!(context, sms::opted_out::opt_in),
        Operation::Publish => answer!(context, publish::publish),
        Operation::PublishBatch => answer!(context, publish_batch::publish),
        Operation::PutDataProtectionPolicy => answer!(context, data_protection::put),
        Operation::RemovePermission => answer!(context, remove_permission::remove),
        Operation::SetEndpointAttributes => answer!(context, platform::endpoints::set),
        Operation::SetPlatformApplicationAttributes => {
            answer!(context, platform::applications::set)
        }
        Operation::SetSMSAttributes => answer!(context, sms::settings::set),
        Operation::SetSubscriptionAttributes => answer!(context, set_subscription_attributes::set),
        Operation::SetTopicAttributes => answer!(context, set_topic_attributes::set),
        Operation::Subscribe => answer!(context, subscribe::subscribe),
        Operation::TagResource => answer!(context, tags::tag),
        Operation::Unsubscribe => answer!(context, unsubscribe::unsubscribe),
        Operation::UntagResource => answer!(context, tags::untag),
        Operation::VerifySMSSandboxPhoneNumber => answer!(context, sms::sandbox::verify),
    }
}

impl Context<'_> {
    /// A topic that must exist.
    async fn topic(&self, topic: &TopicRef) -> Result<Arc<TopicView>> {
        let found = self.resource(&topic_key(topic)).await?;
        found.ok_or_else(errors::topic_does_not_exist)
    }

    /// The same, as it is now: see [`Context::queue_now`].
    async fn topic_now(&self, topic: &TopicRef) -> Result<Arc<TopicView>> {
        self.catch_up().await?;
        self.topic(topic).await
    }

    /// Gets something done by a topic.
    async fn topic_answer(&self, topic: &TopicView, op: TopicOp) -> Result<TopicAnswer> {
        let command = TopicCommand {
            invocation: self.invocation.clone(),
            op: Some(op),
        };
        let command = command.encode_to_vec().into();
        let reply = self
            .partition_reply(topic.log(), command, None, &mut Duration::default())
            .await?;
        let reply: raft::command::topic::TopicReply =
            reply.ok_or_else(errors::topic_does_not_exist)?;
        let answer = reply.answer;
        if answer == Some(TopicAnswer::Refused(TopicRefusal::SubscriptionTooLarge.into())) {
            return Err(self
                .call
                .framing
                .too_large("subscription", SUBSCRIPTION_BYTES_MAX));
        }
        answer.ok_or_else(|| unexpected_reply(&"a reply without an answer"))
    }

    /// Reads subscriptions of a topic.
    async fn subscriptions(&self, topic: &TopicView, list: List) -> Result<Listed> {
        match self.topic_answer(topic, TopicOp::List(list)).await? {
            TopicAnswer::Listed(listed) => Ok(listed),
            other => Err(unexpected_reply(&other)),
        }
    }

    /// A subscription that must exist, and its topic.
    async fn subscription(
        &self,
        subscription: &SubscriptionRef,
    ) -> Result<(Arc<TopicView>, Subscription)> {
        let topic = self.resource(&topic_key(&subscription.topic)).await?;
        let topic = topic.ok_or_else(errors::subscription_does_not_exist)?;
        let list = List {
            id: subscription.id.0.to_vec().into(),
            max: 1,
            ..List::default()
        };
        let mut listed = self.subscriptions(&topic, list).await?;
        let found = listed.subscriptions.pop();
        Ok((topic, found.ok_or_else(errors::subscription_does_not_exist)?))
    }
}

/// The ARN of a subscription of a topic.
fn subscription_ref(topic: &TopicRef, subscription: &Subscription) -> Result<SubscriptionRef> {
    let id = subscription.id.as_ref().try_into();
    Ok(SubscriptionRef {
        topic: topic.clone(),
        id: SubscriptionId(id.map_err(|_| unexpected_reply(subscription))?),
    })
}
