//! The wire form that operations on one phone number share.

use api_wire::error::ApiError;
use serde::Deserialize;

use super::phone_number::PhoneNumber;

/// The wire form of operations that take `phoneNumber` and nothing else.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct OnlyNumber {
    phone_number: Option<String>,
}

impl OnlyNumber {
    pub(super) fn number(self) -> Result<PhoneNumber, ApiError> {
        PhoneNumber::check(self.phone_number)
    }
}
