//! A subscription's attributes.

use api_sns::delivery_policy::EffectivePolicy;
use api_sns::endpoint::DeliveryProtocol;
use api_sns::subscription_attributes::{SubscriptionInfo, visible_attributes};
use api_sns::{
    EmptyOutput, GetSubscriptionAttributesInput, GetSubscriptionAttributesOutput, OnSubscription,
    SubscriptionUpdate, errors,
};
use api_wire::timestamp::Timestamp;
use raft::command::topic::{ArchiveReplay, SetSubscription, TopicAnswer, TopicOp};

use super::list_subscriptions::{endpoint, owner};
use super::{Context, Result, call_topic, find_subscription, unexpected_reply};
use crate::permissions::{check_attributes, check_change};

pub(super) async fn get_subscription_attributes(
    context: &Context<'_>,
    input: OnSubscription<GetSubscriptionAttributesInput>,
) -> Result<GetSubscriptionAttributesOutput> {
    let (topic, subscription) = find_subscription(context, &input.subscription).await?;
    let endpoint = endpoint(&subscription)?;
    let has_policy = matches!(endpoint.protocol, DeliveryProtocol::Http | DeliveryProtocol::Https);
    let policy = || {
        let of_topic = &topic.record.attributes;
        EffectivePolicy::of_attributes(of_topic, &subscription.attributes).to_json()
    };
    let described = SubscriptionInfo {
        owner: owner(&subscription)?,
        principal: Some(subscription.principal.clone()).filter(|arn| !arn.is_empty()),
        endpoint,
        pending: subscription.is_pending(),
        authenticated: subscription.authenticated,
        is_replaying: (subscription.replayed_until > 0).then_some(subscription.is_replaying),
        effective_delivery_policy: has_policy.then(policy),
        subscription: input.subscription,
    };
    Ok(GetSubscriptionAttributesOutput {
        attributes: Some(visible_attributes(&subscription.attributes, &described)),
    })
}

pub(super) async fn set_subscription_attributes(
    context: &Context<'_>,
    input: SubscriptionUpdate,
) -> Result<EmptyOutput> {
    let (topic, subscription) = find_subscription(context, &input.subscription).await?;
    check_change(context, &input.subscription.topic, &subscription)?;
    let before = &subscription.attributes;
    let endpoint = endpoint(&subscription)?;
    let replay = input.change.replay().map(replay);
    let mut changes = input.change.apply_to(before, &endpoint, &topic.settings)?;
    for name in before.keys() {
        // An empty value removes an attribute.
        changes.entry(name.clone()).or_default();
    }
    changes.retain(|name, value| before.get(name).map_or("", String::as_str) != value);
    check_attributes(context, &input.subscription.topic, &changes)?;
    let set = SetSubscription { id: subscription.id.clone(), changes, replay };
    match call_topic(context, &topic, TopicOp::SetSubscription(set)).await? {
        TopicAnswer::Subscription(_) => Ok(EmptyOutput {}),
        // The only possible rejection: the subscription has ended meanwhile.
        TopicAnswer::Rejected(_) => Err(errors::subscription_does_not_exist()),
        other => Err(unexpected_reply(&other)),
    }
}

/// Converts a replay policy to the state machine's form.
pub(super) fn replay(replay: api_sns::subscription_attributes::ReplayRange) -> ArchiveReplay {
    ArchiveReplay {
        from_ms: replay.from.as_millis(),
        until_ms: replay.until.map_or(0, Timestamp::as_millis),
    }
}
