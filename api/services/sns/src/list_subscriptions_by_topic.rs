//! `ListSubscriptionsByTopic`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::page::Page;
use super::subscription_arn::SubscriptionRef;
use super::topic_arn::TopicRef;
use super::wire;

/// Whose subscriptions to list.
#[derive(Debug)]
pub struct Input {
    /// The topic.
    pub topic: TopicRef,
    /// The page.
    pub page: Page<SubscriptionRef>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    topic_arn: Option<String>,
    next_token: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let topic = wire::topic(wire.topic_arn, caller)?;
        let list = ["ListSubscriptionsByTopic", &topic.to_string()];
        let page = Page::check(wire.next_token, &list, SubscriptionRef::read)?;
        Ok(Input { topic, page })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// A page of subscriptions.
pub type Output = super::list_subscriptions::Output;
