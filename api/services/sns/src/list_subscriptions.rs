//! `ListSubscriptions`, and what it has in common with `ListSubscriptionsByTopic`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::types::AccountId;
use serde::{Deserialize, Serialize};

use super::endpoint::{Endpoint, hide_password};
use super::page::Page;
use super::subscription_arn::SubscriptionRef;
use super::topic_arn::TopicRef;

/// Which of the caller's subscriptions to list.
#[derive(Debug)]
pub struct Input {
    /// The page, by topic.
    pub page: Page<SubscriptionRef>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    next_token: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let list = [
            "ListSubscriptions",
            caller.region.as_str(),
            caller.account.as_str(),
        ];
        Ok(Input {
            page: Page::check(wire.next_token, &list, SubscriptionRef::read)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// A subscription to list.
#[derive(Clone, Debug)]
pub struct Listed {
    /// Which it is.
    pub subscription: SubscriptionRef,
    /// The account that subscribed.
    pub owner: AccountId,
    /// What is subscribed.
    pub endpoint: Endpoint,
    /// Whether it waits for a confirmation: then the list does not tell its ARN.
    pub pending: bool,
}

/// A page of subscriptions.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    subscriptions: Vec<Subscription>,
    #[serde(skip_serializing_if = "Option::is_none")]
    next_token: Option<String>,
}

#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
struct Subscription {
    subscription_arn: String,
    owner: String,
    protocol: &'static str,
    endpoint: String,
    topic_arn: TopicRef,
}

impl Output {
    /// Fills the page from the list's subscriptions, which are sorted and all behind
    /// [`Page::after`].
    pub fn new(
        page: &Page<SubscriptionRef>,
        subscriptions: impl Iterator<Item = Listed>,
    ) -> Output {
        let key = |listed: &Listed| listed.subscription.clone();
        let (listed, next_token) = page.fill(subscriptions, key);
        Output {
            subscriptions: listed.into_iter().map(Subscription::from).collect(),
            next_token,
        }
    }
}

impl From<Listed> for Subscription {
    fn from(listed: Listed) -> Subscription {
        Subscription {
            subscription_arn: if listed.pending {
                "PendingConfirmation".to_owned()
            } else {
                listed.subscription.to_string()
            },
            owner: listed.owner.to_string(),
            protocol: listed.endpoint.protocol.as_str(),
            endpoint: hide_password(&listed.endpoint.address),
            topic_arn: listed.subscription.topic,
        }
    }
}
