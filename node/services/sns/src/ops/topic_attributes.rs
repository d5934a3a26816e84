//! A topic's attributes and its access policy.

use api_sns::endpoint::DeliveryProtocol;
use api_sns::topic_arn::TopicRef;
use api_sns::topic_attributes::{SubscriptionTotals, visible_attributes};
use api_sns::{
    EmptyDataProtectionPolicy, EmptyOutput, GetDataProtectionPolicyInput,
    GetDataProtectionPolicyOutput, GetTopicAttributesInput, GetTopicAttributesOutput, OnTopic,
    TopicGrant, TopicRevocation, TopicUpdate, errors, policy,
};
use api_wire::timestamp::Timestamp;
use node_core::service::update::AttributeStrings;
use raft::command::topic::{ListTopicSubscriptions, TopicOp};

use super::{Context, Result, call_topic, current_topic, read_subscriptions};
use crate::view::{TopicView, TopicViewExt, topic_key};

/// Maximum number of subscriptions whose protocols are checked. Only the topic's maximum message
/// size depends on them.
const SUBSCRIPTIONS_MAX: u32 = 1_000;

pub(super) async fn get_topic_attributes(
    context: &Context<'_>,
    input: OnTopic<GetTopicAttributesInput>,
) -> Result<GetTopicAttributesOutput> {
    let topic = current_topic(context, &input.topic).await?;
    let listed = read_subscriptions(context, &topic, ListTopicSubscriptions::default()).await?;
    let counts = SubscriptionTotals {
        confirmed: listed.confirmed,
        pending: listed.pending,
        deleted: listed.deleted,
    };

    let archive_begin = Timestamp::from_millis(listed.archive_begin_ms);
    let archive_begin = archive_begin.filter(|_| listed.archive_begin_ms > 0);
    Ok(GetTopicAttributesOutput {
        attributes: Some(visible_attributes(
            &input.topic,
            &topic.record.attributes,
            counts,
            archive_begin,
        )),
    })
}

pub(super) async fn set_topic_attributes(
    context: &Context<'_>,
    input: TopicUpdate,
) -> Result<EmptyOutput> {
    let mut subscribed: Vec<DeliveryProtocol> = Vec::new();
    if input.change.depends_on_subscriptions() {
        let topic = current_topic(context, &input.topic).await?;
        let list =
            ListTopicSubscriptions { max: SUBSCRIPTIONS_MAX, ..ListTopicSubscriptions::default() };
        let listed = read_subscriptions(context, &topic, list).await?.subscriptions;
        let protocols = listed.iter().filter_map(|one| DeliveryProtocol::named(&one.protocol));
        subscribed.extend(protocols);
    }
    change_topic(context, &input.topic, |topic| {
        let change = input.change.clone();
        change.apply_to(&topic.record.attributes, subscribed.iter().copied())
    })
    .await?;
    // Configure the topic now: an idle one would keep a disabled archive. The leader's catalog
    // replica may also lag when the old retention period ends.
    if input.change.is_of_archive() {
        let topic = current_topic(context, &input.topic).await?;
        call_topic(context, &topic, TopicOp::Configure(topic.configure())).await?;
    }
    Ok(EmptyOutput {})
}

pub(super) async fn add_permission(
    context: &Context<'_>,
    input: TopicGrant,
) -> Result<EmptyOutput> {
    change_topic(context, &input.topic, |topic| {
        policy::with_permission(&topic.record.attributes, &input)
    })
    .await?;
    Ok(EmptyOutput {})
}

pub(super) async fn remove_permission(
    context: &Context<'_>,
    input: TopicRevocation,
) -> Result<EmptyOutput> {
    change_topic(context, &input.topic, |topic| {
        Ok(policy::without_permission(&topic.record.attributes, &input))
    })
    .await?;
    Ok(EmptyOutput {})
}

pub(super) async fn get_data_protection_policy(
    context: &Context<'_>,
    input: OnTopic<GetDataProtectionPolicyInput>,
) -> Result<GetDataProtectionPolicyOutput> {
    current_topic(context, &input.topic).await?;
    Ok(GetDataProtectionPolicyOutput {})
}

pub(super) async fn put_data_protection_policy(
    context: &Context<'_>,
    input: EmptyDataProtectionPolicy,
) -> Result<EmptyOutput> {
    current_topic(context, &input.topic).await?;
    Ok(EmptyOutput {})
}

/// `change` returns the topic's new attributes.
async fn change_topic(
    context: &Context<'_>,
    topic: &TopicRef,
    change: impl Fn(&TopicView) -> Result<AttributeStrings> + Sync,
) -> Result<()> {
    context.update(&topic_key(topic), errors::topic_does_not_exist, change).await
}
