//! The subscription settings that govern delivery.

use api_sqs::queue_arn::QueueArn;
use api_wire::timestamp::Timestamp;

use super::documents::{dead_letter_queue, replay};
use super::{
    DELIVERY_POLICY, FILTER_POLICY, FILTER_SCOPE, Map, RAW_DELIVERY, REDRIVE_POLICY, REPLAY_POLICY,
    ROLE,
};
use crate::delivery_policy::{DeliveryFraming, EffectivePolicy, SubscriptionPolicy, TopicPolicy};
use crate::filter::FilterScope;

/// A subscription's parsed attributes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SubscriptionSettings {
    /// Whether messages come without the envelope around them.
    pub raw: bool,
    /// The filter policy and its scope, if any.
    pub filter: Option<(String, FilterScope)>,
    /// The queue for undeliverable messages.
    pub dead_letters: Option<QueueArn>,
    /// The policy for retrying deliveries.
    pub delivery_policy: Option<String>,
    /// The role that writes to a delivery stream.
    pub role: Option<String>,
    /// The part of the topic's archive to replay.
    pub replay: Option<ReplayRange>,
}

/// The time range of a topic's archive to replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplayRange {
    /// The start time.
    pub from: Timestamp,
    /// The end time. Without one, the subscription also gets messages published afterwards.
    pub until: Option<Timestamp>,
}

impl SubscriptionSettings {
    /// Reads a subscription's canonical attributes.
    pub fn of(attributes: &Map) -> SubscriptionSettings {
        let text = |name| attributes.get(name).filter(|text| !text.is_empty()).cloned();
        let scope = attributes.get(FILTER_SCOPE);
        let scope = scope.and_then(|scope| scope.parse().ok()).unwrap_or_default();
        SubscriptionSettings {
            raw: attributes.get(RAW_DELIVERY).is_some_and(|raw| raw == "true"),
            filter: text(FILTER_POLICY).map(|policy| (policy, scope)),
            dead_letters: attributes
                .get(REDRIVE_POLICY)
                .and_then(|policy| dead_letter_queue(policy)),
            delivery_policy: text(DELIVERY_POLICY),
            role: text(ROLE),
            replay: attributes.get(REPLAY_POLICY).and_then(|policy| replay(policy)),
        }
    }
}

impl EffectivePolicy {
    /// The effective policy for the given topic and subscription attributes.
    pub fn of_attributes(topic: &Map, subscription: &Map) -> EffectivePolicy {
        // A raw delivery may have more content types.
        let framing = if SubscriptionSettings::of(subscription).raw {
            DeliveryFraming::Raw
        } else {
            DeliveryFraming::Envelope
        };
        let topic = topic.get(DELIVERY_POLICY).and_then(|text| TopicPolicy::parse(text).ok());
        let own = subscription.get(DELIVERY_POLICY);
        let own = own.and_then(|text| SubscriptionPolicy::parse(text, framing).ok());
        EffectivePolicy::of(&topic.unwrap_or_default(), &own.unwrap_or_default())
    }
}
