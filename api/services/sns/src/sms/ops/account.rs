//! An account's SMS attributes and origination numbers.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use serde::{Deserialize, Serialize};

use crate::page::Page;
use crate::sms::phone_number::PhoneNumber;
use crate::sms::sms_attributes::{SPEND_LIMIT, SmsAttributes, SmsSettings, SmsType};
use crate::wire::Map;
use crate::wire::required;

/// `GetSMSAttributes`.
pub mod get_sms_attributes {
    use super::*;

    /// The attributes of the caller's account to return.
    #[derive(Debug)]
    pub struct Input {
        /// Their names. Without any, all of them.
        pub names: Vec<String>,
    }

    #[derive(Debug, Deserialize)]
    pub struct Wire {
        attributes: Option<Names>,
    }

    /// A list that is written out as a structure, because the output has a map of the same name.
    #[derive(Debug, Default, Deserialize)]
    struct Names {
        #[serde(default)]
        member: Vec<String>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, _: &Caller) -> Result<Input, ApiError> {
            Ok(Input { names: wire.attributes.unwrap_or_default().member })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    /// The attributes that are set, and the spend limit that applies.
    #[derive(Debug, Serialize)]
    pub struct Output {
        attributes: Map,
    }

    impl Output {
        /// Chooses from all attributes of the account.
        pub fn new(input: &Input, mut attributes: Map) -> Output {
            let limit = SmsSettings::of(&attributes).spend_limit_usd;
            attributes.insert(SPEND_LIMIT.to_owned(), limit.to_string());
            attributes.retain(|name, _| input.names.is_empty() || input.names.contains(name));
            Output { attributes }
        }
    }
}

/// `SetSMSAttributes`.
pub mod set_sms_attributes {
    use super::*;

    /// The changes to the caller's account.
    #[derive(Debug)]
    pub struct Input {
        /// The change, to be [applied](SmsAttributes::apply_to) to the current attributes.
        pub change: SmsAttributes,
    }

    #[derive(Debug, Deserialize)]
    pub struct Wire {
        attributes: Option<Map>,
    }

    impl protocol::Input for Input {
        type Wire = Wire;

        fn check(wire: Wire, caller: &Caller) -> Result<Input, ApiError> {
            let attributes = wire.attributes.filter(|attributes| !attributes.is_empty());
            let attributes = required(attributes, "attributes")?;
            Ok(Input { change: SmsAttributes::check(attributes, &caller.account)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    pub type Output = crate::Done;
}

/// `ListOriginationNumbers`.
pub mod list_origination_numbers {
    use super::*;

    const RESULTS_MAX: u32 = 30;

    /// The page of the account's origination numbers to list.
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
            let list = ["ListOriginationNumbers", region, account];
            let page = Page::check(wire.next_token, &list, PhoneNumber::parse)?;
            Ok(Input { page: page.of_length(wire.max_results, RESULTS_MAX)? })
        }

        fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
            None
        }
    }

    /// A number that messages come from.
    #[derive(Clone, Debug, PartialEq, Eq)]
    pub struct OriginationNumber {
        pub number: PhoneNumber,
        /// The time at which the account got it.
        pub created: Timestamp,
        /// The two letters of its country, if they are known.
        pub country: Option<String>,
        /// The type of messages that it sends.
        pub sms_type: SmsType,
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
        created_at: Timestamp,
        phone_number: PhoneNumber,
        status: &'static str,
        #[serde(skip_serializing_if = "Option::is_none")]
        iso2_country_code: Option<String>,
        route_type: &'static str,
        number_capabilities: &'static [&'static str],
    }

    impl Output {
        /// Fills the page from the account's numbers, which are sorted and all after
        /// [`Page::after`].
        pub fn new(
            page: &Page<PhoneNumber>,
            numbers: impl Iterator<Item = OriginationNumber>,
        ) -> Output {
            let (numbers, next_token) = page.fill(numbers, |listed| listed.number.clone());
            let show = |listed: OriginationNumber| Number {
                created_at: listed.created,
                phone_number: listed.number,
                status: "ACTIVE",
                iso2_country_code: listed.country,
                route_type: listed.sms_type.as_str(),
                number_capabilities: &["SMS"],
            };
            Output { phone_numbers: numbers.into_iter().map(show).collect(), next_token }
        }
    }
}
