//! `Unsubscribe`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::subscription_arn::SubscriptionRef;

/// Which subscription to end. It does not matter whether it is there.
#[derive(Debug)]
pub struct Input {
    /// The subscription.
    pub subscription: SubscriptionRef,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    subscription_arn: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            subscription: SubscriptionRef::parse(wire.subscription_arn.as_deref(), caller)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.subscription.topic.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
