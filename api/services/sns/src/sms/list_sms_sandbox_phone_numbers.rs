//! `ListSMSSandboxPhoneNumbers`.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::integer::Integer;
use api_wire::protocol;
use api_wire::sigv4::Caller;
use serde::{Deserialize, Serialize};

use super::super::page::Page;
use super::phone_number::PhoneNumber;
use super::sandbox::SandboxNumber;

const RESULTS_MAX: u32 = 100;

/// Which numbers in the caller's sandbox to list.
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
        let list = ["ListSMSSandboxPhoneNumbers", region, account];
        let page = Page::check(wire.next_token, &list, PhoneNumber::parse)?;
        Ok(Input {
            page: page.of_length(wire.max_results, RESULTS_MAX)?,
        })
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
    /// Fills the page from the sandbox's numbers, which are sorted and all behind [`Page::after`].
    pub fn new(page: &Page<PhoneNumber>, numbers: impl Iterator<Item = SandboxNumber>) -> Output {
        let (numbers, next_token) = page.fill(numbers, |listed| listed.number.clone());
        let show = |listed: SandboxNumber| Number {
            phone_number: listed.number,
            status: if listed.verified { "Verified" } else { "Pending" },
        };
        Output {
            phone_numbers: numbers.into_iter().map(show).collect(),
            next_token,
        }
    }
}
