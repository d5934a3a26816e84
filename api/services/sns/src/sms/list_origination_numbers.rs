//! `ListOriginationNumbers`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use api_wire::timestamp::Timestamp;
use serde::{Deserialize, Serialize};

use super::super::page::Page;
use super::phone_number::PhoneNumber;
use super::sms_attributes::SmsType;

const RESULTS_MAX: u32 = 30;

/// Which of the numbers to list that the caller's account sends from.
#[derive(Debug)]
pub struct Input {
    /// The page, by number.
    pub page: Page<PhoneNumber>,
}

/// The request as it comes.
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
        Ok(Input {
            page: page.of_length(wire.max_results, RESULTS_MAX)?,
        })
    }

    fn resource<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// A number that messages come from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OriginationNumber {
    /// The number.
    pub number: PhoneNumber,
    /// Since when the account has it.
    pub created: Timestamp,
    /// The two letters of its country, if they are known.
    pub country: Option<String>,
    /// Which messages it is for.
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
    /// Fills the page from the account's numbers, which are sorted and all behind [`Page::after`].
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
        Output {
            phone_numbers: numbers.into_iter().map(show).collect(),
            next_token,
        }
    }
}
