//! GetSubscriptionAttributes.

use api_sns::delivery_policy::EffectivePolicy;
use api_sns::endpoint::Protocol;
use api_sns::get_subscription_attributes::{Input, Output};
use api_sns::subscription_attributes::{Described, shown};

use super::list_subscriptions::{endpoint, owner};
use super::{Context, Result, find_subscription};

pub(super) async fn get_subscription_attributes(
    context: &Context<'_>,
    input: Input,
) -> Result<Output> {
    let (topic, subscription) = find_subscription(context, &input.subscription).await?;
    let endpoint = endpoint(&subscription)?;
    let has_policy = matches!(endpoint.protocol, Protocol::Http | Protocol::Https);
    let policy = || {
        let of_topic = &topic.record.attributes;
        EffectivePolicy::of_attributes(of_topic, &subscription.attributes).to_json()
    };
    let described = Described {
        owner: owner(&subscription)?,
        principal: Some(subscription.principal.clone()).filter(|arn| !arn.is_empty()),
        endpoint,
        pending: subscription.is_pending(),
        authenticated: subscription.authenticated,
        is_replaying: (subscription.replayed_until > 0).then_some(subscription.is_replaying),
        effective_delivery_policy: has_policy.then(policy),
        subscription: input.subscription,
    };
    Ok(Output {
        attributes: shown(&subscription.attributes, &described),
    })
}
