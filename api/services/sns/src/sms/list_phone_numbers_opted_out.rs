//! `ListPhoneNumbersOptedOut`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::super::page::Page;
use super::phone_number::PhoneNumber;

/// Which of the numbers to list whose owners want no more messages of the account.
#[derive(Debug)]
pub struct Input {
    /// The page, by number.
    pub page: Page<PhoneNumber>,
}

/// The request as it comes.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Wire {
    next_token: Option<String>,
}

impl protocol::Input for Input {
    type Wire = Wire;

    fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
        let (region, account) = (caller.region.as_str(), caller.account.as_str());
        let list = ["ListPhoneNumbersOptedOut", region, account];
        Ok(Input {
            page: Page::check(wire.next_token, &list, PhoneNumber::parse)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// A page of numbers.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Output {
    phone_numbers: Vec<PhoneNumber>,
    #[serde(skip_serializing_if = "Option::is_none")]
    next_token: Option<String>,
}

impl Output {
    /// Fills the page from the account's numbers, which are sorted and all behind [`Page::after`].
    pub fn new(page: &Page<PhoneNumber>, numbers: impl Iterator<Item = PhoneNumber>) -> Output {
        let (phone_numbers, next_token) = page.fill(numbers, PhoneNumber::clone);
        Output {
            phone_numbers,
            next_token,
        }
    }
}
