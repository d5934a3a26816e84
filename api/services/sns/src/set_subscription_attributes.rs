//! `SetSubscriptionAttributes`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::subscription_arn::SubscriptionRef;
use super::subscription_attributes::Change;

/// What to change of which subscription.
#[derive(Debug)]
pub struct Input {
    /// The subscription.
    pub subscription: SubscriptionRef,
    /// The change, which is yet to be checked [against](Change::against) the subscription.
    pub change: Change,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    subscription_arn: Option<String>,
    attribute_name: Option<String>,
    attribute_value: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let subscription = SubscriptionRef::parse(wire.subscription_arn.as_deref(), caller)?;
        let fifo = subscription.topic.name.is_fifo();
        let change = Change::check(wire.attribute_name, wire.attribute_value, fifo)?;
        Ok(Input {
            subscription,
            change,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        Some(self.subscription.topic.arn())
    }
}

/// Nothing.
pub type Output = super::Done;
