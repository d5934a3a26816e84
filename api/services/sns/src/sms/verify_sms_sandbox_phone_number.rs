//! `VerifySMSSandboxPhoneNumber`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::phone_number::PhoneNumber;
use super::sandbox::OneTimePassword;

/// Which number to verify.
#[derive(Debug)]
pub struct Input {
    /// The number.
    pub number: PhoneNumber,
    /// What its owner got.
    pub password: OneTimePassword,
}

/// The request as it comes.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    phone_number: Option<String>,
    one_time_password: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            number: PhoneNumber::check(wire.phone_number)?,
            password: OneTimePassword::check(wire.one_time_password)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// Nothing.
pub type Output = super::super::Done;
