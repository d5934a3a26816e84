//! `SetSMSAttributes`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::super::topic_attributes::Map;
use super::super::wire::required;
use super::sms_attributes::SmsAttributes;

/// What to change for the caller's account.
#[derive(Debug)]
pub struct Input {
    /// The change, to be applied [against](SmsAttributes::against) what there is.
    pub change: SmsAttributes,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
pub struct Wire {
    attributes: Option<Map>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let attributes = wire.attributes.filter(|attributes| !attributes.is_empty());
        let attributes = required(attributes, "attributes")?;
        Ok(Input {
            change: SmsAttributes::check(attributes, &caller.account)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// Nothing.
pub type Output = super::super::Done;
