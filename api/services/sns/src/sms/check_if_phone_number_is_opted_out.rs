//! `CheckIfPhoneNumberIsOptedOut`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Serialize;

use super::phone_number::PhoneNumber;
use super::wire::OnlyNumber;

/// Which number to look up.
#[derive(Debug)]
pub struct Input {
    /// The number.
    pub number: PhoneNumber,
}

impl protocol::Input for Input {
    type Wire = OnlyNumber;

    fn check(wire: OnlyNumber, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            number: wire.number()?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// Whether its owner wants no more messages of the account.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Output {
    /// Whether it is so.
    pub is_opted_out: bool,
}
