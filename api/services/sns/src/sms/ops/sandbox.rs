//! Phone numbers in the SMS sandbox.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use crate::page::Page;
use crate::sms::phone_number::PhoneNumber;
use crate::sms::sandbox::{LanguageCode, OneTimePassword, SandboxNumber};

/// `GetSMSSandboxAccountStatus`.
pub mod get_sms_sandbox_account_status {
    use super::*;

    /// Empty, because the operation applies to the caller's account.
    #[derive(Clone, Copy, Debug, Deserialize)]
    pub struct Input {}

    impl protocol::Input for Input {
        type Wire = Input;

        fn check(wire: Input, _: &Caller) -> Result<Input, ApiError> {
            Ok(wire)
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    /// Whether the account may send to verified numbers only.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        /// True if the account is in the sandbox.
        pub is_in_sandbox: bool,
    }
}

/// `CreateSMSSandboxPhoneNumber`.
pub mod create_sms_sandbox_phone_number {
    use super::*;

    /// The number to add to the sandbox.
    #[derive(Debug)]
    pub struct Input {
        /// The number, which gets a one-time password.
        pub number: PhoneNumber,
        /// The language of that message.
        pub language: LanguageCode,
    }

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

    pub type Output = crate::Done;
}

/// `VerifySMSSandboxPhoneNumber`.
pub mod verify_sms_sandbox_phone_number {
    use super::*;

    /// The number to verify.
    #[derive(Debug)]
    pub struct Input {
        pub number: PhoneNumber,
        /// The password that was sent to the number.
        pub password: OneTimePassword,
    }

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

    pub type Output = crate::Done;
}

/// `DeleteSMSSandboxPhoneNumber`.
pub mod delete_sms_sandbox_phone_number {
    use super::*;

    /// The number to remove from the sandbox.
    #[derive(Debug)]
    pub struct Input {
        pub number: PhoneNumber,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        phone_number: Option<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
            Ok(Input { number: PhoneNumber::check(wire.phone_number)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    pub type Output = crate::Done;
}

/// `ListSMSSandboxPhoneNumbers`.
pub mod list_sms_sandbox_phone_numbers {
    use super::*;

    const RESULTS_MAX: u32 = 100;

    /// The page of the caller's sandbox numbers to list.
    #[derive(Debug)]
    pub struct Input {
        /// The page, by number.
        pub page: Page<PhoneNumber>,
    }

    #[derive(Debug, Deserialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Wire {
        next_token: Option<String>,
        max_results: Option<Integer>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let (region, account) = (caller.region.as_str(), caller.account.as_str());
            let list = ["ListSMSSandboxPhoneNumbers", region, account];
            let page = Page::check(wire.next_token, &list, PhoneNumber::parse)?;
            Ok(Input { page: page.of_length(wire.max_results, RESULTS_MAX)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    /// A page of numbers.
    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    pub struct Output {
        phone_numbers: Vec<Number>,
        #[serde(skip_serializing_if = "Option::is_none")]
        next_token: Option<String>,
    }

    #[derive(Debug, Serialize)]
    #[serde(rename_all = "PascalCase")]
    struct Number {
        phone_number: PhoneNumber,
        status: &'static str,
    }

    impl Output {
        /// Fills the page from the sandbox's numbers, which are sorted and all after
        /// [`Page::after`].
        pub fn new(
            page: &Page<PhoneNumber>,
            numbers: impl Iterator<Item = SandboxNumber>,
        ) -> Output {
            let (numbers, next_token) = page.fill(numbers, |listed| listed.number.clone());
            let show = |listed: SandboxNumber| Number {
                phone_number: listed.number,
                status: if listed.verified { "Verified" } else { "Pending" },
            };
            Output { phone_numbers: numbers.into_iter().map(show).collect(), next_token }
        }
    }
}
