//! Phone numbers that have opted out.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use crate::page::Page;
use crate::sms::phone_number::PhoneNumber;
use crate::sms::wire::OnlyNumber;

/// `CheckIfPhoneNumberIsOptedOut`.
pub mod check_if_phone_number_is_opted_out {
    use super::*;

    /// The number to look up.
    #[derive(Debug)]
    pub struct Input {
        pub number: PhoneNumber,
    }

    impl protocol::Input for Input {
        type Wire = OnlyNumber;

        fn check(wire: OnlyNumber, _: &Caller) -> Result<Input, ApiError> {
            Ok(Input { number: wire.number()? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    /// Whether the number's owner has opted out of the account's messages.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "camelCase")]
    pub struct Output {
        /// True if the number has opted out.
        pub is_opted_out: bool,
    }
}

/// `OptInPhoneNumber`.
pub mod opt_in_phone_number {
    pub use crate::sms::check_if_phone_number_is_opted_out::Input;

    pub type Output = crate::Done;
}

/// `ListPhoneNumbersOptedOut`.
pub mod list_phone_numbers_opted_out {
    use super::*;

    /// The page of the account's opted-out numbers to list.
    #[derive(Debug)]
    pub struct Input {
        /// The page, by number.
        pub page: Page<PhoneNumber>,
    }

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
            Ok(Input { page: Page::check(wire.next_token, &list, PhoneNumber::parse)? })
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
        /// Fills the page from the account's numbers, which are sorted and all after
        /// [`Page::after`].
        pub fn new(page: &Page<PhoneNumber>, numbers: impl Iterator<Item = PhoneNumber>) -> Output {
            let (phone_numbers, next_token) = page.fill(numbers, PhoneNumber::clone);
            Output { phone_numbers, next_token }
        }
    }
}
