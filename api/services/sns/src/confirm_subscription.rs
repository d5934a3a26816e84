//! `ConfirmSubscription`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::errors::INVALID_PARAMETER;
use super::subscription_arn::SubscriptionRef;
use super::topic_arn::TopicRef;
use super::wire;

/// Which subscription to confirm.
#[derive(Debug)]
pub struct Input {
    /// A topic. The token alone says which subscription is meant, even if it is another topic's.
    pub topic: TopicRef,
    /// The token that the endpoint got: hexadecimal digits.
    pub token: String,
    /// Whether only its owner can end the subscription.
    pub authenticate_on_unsubscribe: bool,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    topic_arn: Option<String>,
    token: Option<String>,
    authenticate_on_unsubscribe: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let topic = wire::topic(wire.topic_arn, caller)?;
        let token = wire::required(wire.token, "token")?;
        if token.is_empty() || !token.bytes().all(|b| b.is_ascii_hexdigit()) {
            return Err(ApiError::new(&INVALID_PARAMETER, "Invalid token"));
        }
        Ok(Input {
            topic,
            token,
            authenticate_on_unsubscribe: wire::flag(wire.authenticate_on_unsubscribe),
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.topic.arn())
    }
}

/// The subscription's ARN.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
pub struct Output {
    /// The subscription.
    pub subscription_arn: SubscriptionRef,
}
