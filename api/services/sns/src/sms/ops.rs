//! The checked inputs of SMS operations, and the constructors of their outputs. No such operation
//! has a resource.

use api_wire::arn::Arn;
use api_wire::error::ApiError;
use api_wire::sigv4::Caller;
use api_wire::validation::FromRequest;
use serde::Deserialize;

use super::phone_number::PhoneNumber;
use super::sandbox::{LanguageCode, OneTimePassword, SandboxNumber};
use super::sms_attributes::{SPEND_LIMIT, SmsAttributes, SmsSettings};
use crate::generated::*;
use crate::page::{AccountListRequest, SnsPage};
use crate::wire::{Map, on_resource, required_attributes};

const ORIGINATION_PAGE_LENGTH_MAX: u32 = 30;
const SANDBOX_PAGE_LENGTH_MAX: u32 = 100;

/// A request whose only checked member is a phone number.
#[derive(Debug)]
pub struct OnPhoneNumber<R> {
    pub number: PhoneNumber,
    pub request: R,
}

on_resource! {
    OnPhoneNumber<
        CheckIfPhoneNumberIsOptedOutInput, DeleteSmsSandboxPhoneNumberInput, OptInPhoneNumberInput
    > { number: parse_number(phone_number) },
    |_| None
}

/// The attributes that `GetSMSAttributes` returns. An empty list selects all of them.
///
/// This list is decoded as a structure, so it ignores a plain value such as `attributes=x`.
#[derive(Debug, Default, Deserialize)]
pub struct SmsAttributeNames {
    #[serde(default, rename = "member")]
    pub names: Vec<String>,
}

impl GetSmsAttributesOutput {
    /// Selects from all attributes of the account, and from the spend limit that applies.
    pub fn new(input: &GetSmsAttributesInput, mut attributes: Map) -> Self {
        let names = &input.attributes.names;
        let limit = SmsSettings::of(&attributes).spend_limit_usd;
        attributes.insert(SPEND_LIMIT.to_owned(), limit.to_string());
        attributes.retain(|name, _| names.is_empty() || names.contains(name));
        Self { attributes: Some(attributes) }
    }
}

/// The input of `SetSMSAttributes`.
#[derive(Debug)]
pub struct SmsAttributeUpdate {
    /// The change, to be [applied](SmsAttributes::apply_to) to the current attributes.
    pub change: SmsAttributes,
}

impl FromRequest for SmsAttributeUpdate {
    type Request = SetSmsAttributesInput;

    fn parse(request: Self::Request, caller: &Caller) -> Result<Self, ApiError> {
        let attributes = required_attributes(request.attributes)?;
        Ok(SmsAttributeUpdate { change: SmsAttributes::check(attributes, &caller.account)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

impl AccountListRequest for ListOriginationNumbersInput {
    type Key = PhoneNumber;

    fn page(self, caller: &Caller) -> Result<SnsPage<PhoneNumber>, ApiError> {
        SnsPage::of_account("ListOriginationNumbers", self.next_token, caller, PhoneNumber::parse)?
            .of_length(self.max_results, ORIGINATION_PAGE_LENGTH_MAX)
    }
}

impl ListOriginationNumbersOutput {
    /// Fills the page from numbers that are sorted and all after [`SnsPage::after`].
    pub fn new(
        page: &SnsPage<PhoneNumber>,
        numbers: impl Iterator<Item = PhoneNumberInformation>,
    ) -> Self {
        let (numbers, next_token) = page.fill(numbers, |listed| listed.phone_number.clone());
        Self { phone_numbers: Some(numbers), next_token }
    }
}

impl AccountListRequest for ListPhoneNumbersOptedOutInput {
    type Key = PhoneNumber;

    fn page(self, caller: &Caller) -> Result<SnsPage<PhoneNumber>, ApiError> {
        SnsPage::of_account("ListPhoneNumbersOptedOut", self.next_token, caller, PhoneNumber::parse)
    }
}

impl ListPhoneNumbersOptedOutOutput {
    /// Fills the page from numbers that are sorted and all after [`SnsPage::after`].
    pub fn new(page: &SnsPage<PhoneNumber>, numbers: impl Iterator<Item = PhoneNumber>) -> Self {
        let (numbers, next_token) = page.fill(numbers, PhoneNumber::clone);
        Self { phone_numbers: Some(numbers), next_token }
    }
}

/// The input of `CreateSMSSandboxPhoneNumber`.
#[derive(Debug)]
pub struct NewSandboxNumber {
    pub number: PhoneNumber,
    /// The language of the message with the one-time password.
    pub language: LanguageCode,
}

impl FromRequest for NewSandboxNumber {
    type Request = CreateSmsSandboxPhoneNumberInput;

    fn parse(request: Self::Request, _: &Caller) -> Result<Self, ApiError> {
        let number = PhoneNumber::check(request.phone_number)?;
        Ok(NewSandboxNumber { number, language: LanguageCode::check(request.language_code)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

/// The input of `VerifySMSSandboxPhoneNumber`.
#[derive(Debug)]
pub struct SandboxVerification {
    pub number: PhoneNumber,
    pub password: OneTimePassword,
}

impl FromRequest for SandboxVerification {
    type Request = VerifySmsSandboxPhoneNumberInput;

    fn parse(request: Self::Request, _: &Caller) -> Result<Self, ApiError> {
        let number = PhoneNumber::check(request.phone_number)?;
        Ok(Self { number, password: OneTimePassword::check(request.one_time_password)? })
    }

    fn arn<'a>(&'a self, _: &'a Caller) -> Option<Arn<'a>> {
        None
    }
}

impl AccountListRequest for ListSmsSandboxPhoneNumbersInput {
    type Key = PhoneNumber;

    fn page(self, caller: &Caller) -> Result<SnsPage<PhoneNumber>, ApiError> {
        SnsPage::of_account(
            "ListSMSSandboxPhoneNumbers",
            self.next_token,
            caller,
            PhoneNumber::parse,
        )?
        .of_length(self.max_results, SANDBOX_PAGE_LENGTH_MAX)
    }
}

impl ListSmsSandboxPhoneNumbersOutput {
    /// Fills the page from numbers that are sorted and all after [`SnsPage::after`].
    pub fn new(page: &SnsPage<PhoneNumber>, numbers: impl Iterator<Item = SandboxNumber>) -> Self {
        use SmsSandboxPhoneNumberVerificationStatus::{Pending, Verified};
        let (listed, next_token) = page.fill(numbers, |listed| listed.number.clone());
        let numbers = listed.into_iter().map(|listed| SmsSandboxPhoneNumber {
            phone_number: Some(listed.number),
            status: Some(if listed.verified { Verified } else { Pending }),
        });
        Self { phone_numbers: numbers.collect(), next_token }
    }
}

fn parse_number(number: Option<&str>, _: &Caller) -> Result<PhoneNumber, ApiError> {
    PhoneNumber::check(number.map(str::to_owned))
}
