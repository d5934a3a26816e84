//! The policy that applies to the deliveries of an HTTP(S) subscription.

use serde::Serialize;

use super::{RequestPolicy, RetryPolicy, SubscriptionPolicy, ThrottlePolicy, TopicPolicy};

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
    /// Merges both policies. Pass the default value for a policy that is not set.
    pub fn of(topic: &TopicPolicy, subscription: &SubscriptionPolicy) -> EffectivePolicy {
        let ignored = SubscriptionPolicy::default();
        let own = if topic.disable_subscription_overrides { &ignored } else { subscription };
        let healthy = own.healthy_retry_policy.or(topic.default_healthy_retry_policy);
        let sickly = own.sickly_retry_policy.or(topic.default_sickly_retry_policy);
        let request = own.request_policy.as_ref().or(topic.default_request_policy.as_ref());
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
