//! The policy that applies to the deliveries of an HTTP(S) subscription.

use std::collections::BTreeMap;

use serde::Serialize;

use super::super::subscription_attributes::SubscriptionSettings;
use super::{Framing, RequestPolicy, RetryPolicy, SubscriptionPolicy, ThrottlePolicy, TopicPolicy};

type Map = BTreeMap<String, String>;

/// The attribute of topics and of subscriptions.
const ATTRIBUTE: &str = "DeliveryPolicy";

/// The subscription's policy, then the topic's defaults, then those of AWS.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EffectivePolicy {
    /// When to retry failed deliveries.
    pub healthy_retry_policy: RetryPolicy,
    /// Shown, but without effect.
    pub sickly_retry_policy: Option<RetryPolicy>,
    /// Absent: no limit.
    pub throttle_policy: Option<ThrottlePolicy>,
    /// The content type of requests.
    pub request_policy: RequestPolicy,
    /// Shown, but without effect.
    pub guaranteed: bool,
}

impl EffectivePolicy {
    /// The policy of a subscription with these attributes, of a topic with those.
    pub fn of_attributes(topic: &Map, subscription: &Map) -> EffectivePolicy {
        // A raw delivery may have more content types.
        let framing = match SubscriptionSettings::of(subscription).raw {
            true => Framing::Raw,
            false => Framing::Envelope,
        };
        let topic = topic
            .get(ATTRIBUTE)
            .and_then(|text| TopicPolicy::parse(text).ok());
        let own = subscription.get(ATTRIBUTE);
        let own = own.and_then(|text| SubscriptionPolicy::parse(text, framing).ok());
        EffectivePolicy::of(&topic.unwrap_or_default(), &own.unwrap_or_default())
    }

    /// Merges both policies. Pass the default value for a policy that is not set.
    pub fn of(topic: &TopicPolicy, subscription: &SubscriptionPolicy) -> EffectivePolicy {
        let ignored = SubscriptionPolicy::default();
        let own = match topic.disable_subscription_overrides {
            true => &ignored,
            false => subscription,
        };
        let healthy = own.healthy_retry_policy.or(topic.default_healthy_retry_policy);
        let sickly = own.sickly_retry_policy.or(topic.default_sickly_retry_policy);
        let request = own
            .request_policy
            .as_ref()
            .or(topic.default_request_policy.as_ref());
        EffectivePolicy {
            healthy_retry_policy: healthy.map(|given| given.effective).unwrap_or_default(),
            sickly_retry_policy: sickly.map(|given| given.effective),
            throttle_policy: own.throttle_policy.or(topic.default_throttle_policy),
            request_policy: request.cloned().unwrap_or_default(),
            guaranteed: own.guaranteed,
        }
    }

    /// The value of `EffectiveDeliveryPolicy`.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("a policy has only numbers and text")
    }
}
