//! `CreateSMSSandboxPhoneNumber`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::Deserialize;

use super::phone_number::PhoneNumber;
use super::sandbox::LanguageCode;

/// Which number to add to the sandbox.
#[derive(Debug)]
pub struct Input {
    /// The number, which gets a one-time password.
    pub number: PhoneNumber,
    /// The language of that message.
    pub language: LanguageCode,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "PascalCase")]
pub struct Wire {
    phone_number: Option<String>,
    language_code: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
        Ok(Input {
            number: PhoneNumber::check(wire.phone_number)?,
            language: LanguageCode::check(wire.language_code)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// Nothing.
pub type Output = super::super::Done;
