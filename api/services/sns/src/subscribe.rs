//! `Subscribe`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::endpoint::Endpoint;
use super::subscription_arn::SubscriptionRef;
use super::subscription_attributes::{self, Map};
use super::topic_arn::TopicRef;
use super::topic_attributes::TopicSettings;
use super::wire;

/// What to subscribe to which topic. It is yet to be checked [with](Input::check_with) the topic.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
    /// Where its messages go.
    pub endpoint: Endpoint,
    /// The subscription's attributes, as far as the caller gives them.
    pub attributes: Map,
    /// Whether the reply has the ARN of a subscription that is yet to be confirmed.
    pub return_arn: bool,
}

impl Input {
    /// Checks what depends on the topic's attributes.
    pub fn check_with(&self, topic: &TopicSettings) -> Result<(), ApiError> {
        subscription_attributes::check_with_topic(&self.attributes, &self.endpoint, topic)
    }
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    topic_arn: Option<String>,
    protocol: Option<String>,
    endpoint: Option<String>,
    attributes: Option<Map>,
    return_subscription_arn: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let topic = wire::topic(wire.topic_arn, caller)?;
        let endpoint = Endpoint::check(wire.protocol, wire.endpoint, &topic.name)?;
        let attributes = subscription_attributes::of_new_subscription(
            wire.attributes.unwrap_or_default(),
            &endpoint,
            topic.name.is_fifo(),
        )?;
        Ok(Input {
            topic,
            endpoint,
            attributes,
            return_arn: wire::flag(wire.return_subscription_arn),
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// The subscription's ARN, or that it is yet to be confirmed.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    subscription_arn: String,
}

impl Output {
    /// `return_arn` is what the [`Input`] says.
    pub fn new(subscription: &SubscriptionRef, pending: bool, return_arn: bool) -> Output {
        Output {
            subscription_arn: if pending && !return_arn {
                "pending confirmation".to_owned()
            } else {
                subscription.to_string()
            },
        }
    }
}
