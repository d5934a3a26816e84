//! What a topic answers.

use super::subscriptions::{Listed, Subscription};
use crate::command::queue::Sent;

/// What a command answered.
#[derive(Clone, PartialEq, prost::Message)]
pub struct TopicReply {
    /// The answer.
    #[prost(oneof = "TopicAnswer", tags = "1, 2, 3, 4, 5")]
    pub answer: Option<TopicAnswer>,
}

/// The kinds of answers.
#[derive(Clone, PartialEq, prost::Oneof)]
#[expect(
    clippy::large_enum_variant,
    reason = "an answer is moved once and never stored"
)]
pub enum TopicAnswer {
    /// Done; no more to say.
    #[prost(message, tag = "1")]
    Done(Done),
    /// The messages that were added.
    #[prost(message, tag = "2")]
    Published(Sent),
    /// The subscription as it now is.
    #[prost(message, tag = "3")]
    Subscription(Subscription),
    /// Subscriptions.
    #[prost(message, tag = "4")]
    Listed(Listed),
    /// Refused.
    #[prost(enumeration = "TopicRefusal", tag = "5")]
    Refused(i32),
}

/// Nothing more to say.
#[derive(Clone, Copy, PartialEq, Eq, prost::Message)]
pub struct Done {}

/// Reasons for a refusal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, prost::Enumeration)]
#[repr(i32)]
pub enum TopicRefusal {
    /// Never sent by this version.
    Unspecified = 0,
    /// There is no such subscription.
    NoSuchSubscription = 1,
    /// The endpoint has subscribed with other attributes.
    SubscriptionDiffers = 2,
    /// No subscription waits for this token.
    NoSuchToken = 3,
    /// The topic has as many subscriptions as its quota allows, or has had as many as it can count.
    TooManySubscriptions = 4,
    /// The subscription would exceed [`SUBSCRIPTION_BYTES_MAX`](super::SUBSCRIPTION_BYTES_MAX).
    SubscriptionTooLarge = 8,
    /// The endpoint was asked to confirm too often. From level 9 on.
    TooManyReminders = 10,
}
