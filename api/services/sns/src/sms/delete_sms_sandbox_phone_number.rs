//! `DeleteSMSSandboxPhoneNumber`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::phone_number::PhoneNumber;

/// Which number to take from the sandbox.
#[derive(Debug)]
pub struct Input {
    /// The number.
    pub number: PhoneNumber,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    phone_number: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            number: PhoneNumber::check(wire.phone_number)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// Nothing.
pub type Output = super::super::Done;
