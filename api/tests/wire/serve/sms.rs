//! The same for text messages.

use api::sns::page::AccountListing;
use api::sns::sms::{
    NewSandboxNumber, OnPhoneNumber, PhoneNumber, SandboxNumber, SandboxVerification,
    SmsAttributeUpdate,
};
use api::sns::topic_attributes::Map;
use api::sns::{
    CheckIfPhoneNumberIsOptedOutInput, CheckIfPhoneNumberIsOptedOutOutput,
    CreateSmsSandboxPhoneNumberOutput, DeleteSmsSandboxPhoneNumberInput, GetSmsAttributesInput,
    GetSmsAttributesOutput, GetSmsSandboxAccountStatusInput, GetSmsSandboxAccountStatusOutput,
    ListOriginationNumbersInput, ListOriginationNumbersOutput, ListPhoneNumbersOptedOutInput,
    ListPhoneNumbersOptedOutOutput, ListSmsSandboxPhoneNumbersInput,
    ListSmsSandboxPhoneNumbersOutput, NumberCapability, Operation, OptInPhoneNumberInput,
    OptInPhoneNumberOutput, PhoneNumberInformation, RouteType, SetSmsAttributesOutput,
    VerifySmsSandboxPhoneNumberOutput, errors,
};
use api::timestamp::Timestamp;

use super::{Answer, Server};

impl Server {
    pub(super) fn sms(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            CheckIfPhoneNumberIsOptedOut => {
                decode!(self, input: OnPhoneNumber<CheckIfPhoneNumberIsOptedOutInput> => {
                    number: input.number,
                });
                let is_opted_out = Some(input.number.as_str().ends_with("99"));
                self.reply(&CheckIfPhoneNumberIsOptedOutOutput { is_opted_out })
            }
            CreateSMSSandboxPhoneNumber => {
                let input: NewSandboxNumber = self.decode()?;
                if input.number.as_str().ends_with("99") {
                    return Err(errors::phone_number_opted_out());
                }
                self.reply(&CreateSmsSandboxPhoneNumberOutput {})
            }
            DeleteSMSSandboxPhoneNumber => {
                decode!(self, input: OnPhoneNumber<DeleteSmsSandboxPhoneNumberInput> => {
                    number: input.number,
                });
                Err(errors::phone_number_not_in_sandbox())
            }
            GetSMSAttributes => {
                decode!(self, input: GetSmsAttributesInput => { names: input.attributes.names });
                self.reply(&GetSmsAttributesOutput::new(&input, account()))
            }
            GetSMSSandboxAccountStatus => {
                self.decode::<GetSmsSandboxAccountStatusInput>()?;
                self.reply(&GetSmsSandboxAccountStatusOutput { is_in_sandbox: true })
            }
            ListOriginationNumbers => self.list_origination_numbers(),
            ListPhoneNumbersOptedOut => {
                let input: AccountListing<ListPhoneNumbersOptedOutInput> = self.decode()?;
                let numbers = numbers(input.page.after());
                self.reply(&ListPhoneNumbersOptedOutOutput::new(&input.page, numbers))
            }
            ListSMSSandboxPhoneNumbers => {
                let input: AccountListing<ListSmsSandboxPhoneNumbersInput> = self.decode()?;
                let numbers = numbers(input.page.after()).map(|number| SandboxNumber {
                    verified: number.as_str().ends_with('1'),
                    number,
                });
                self.reply(&ListSmsSandboxPhoneNumbersOutput::new(&input.page, numbers))
            }
            OptInPhoneNumber => {
                decode!(self, input: OnPhoneNumber<OptInPhoneNumberInput> => {
                    number: input.number,
                });
                self.reply(&OptInPhoneNumberOutput {})
            }
            SetSMSAttributes => {
                let input: SmsAttributeUpdate = self.decode()?;
                let after = input.change.apply_to(&account());
                self.decoded.push(format!("after {after:?}"));
                self.reply(&SetSmsAttributesOutput {})
            }
            VerifySMSSandboxPhoneNumber => {
                let input: SandboxVerification = self.decode()?;
                if input.password.as_str() != "12345" {
                    return Err(errors::wrong_one_time_password());
                }
                self.reply(&VerifySmsSandboxPhoneNumberOutput {})
            }
            other => panic!("nothing answers {other:?}"),
        }
    }

    fn list_origination_numbers(&mut self) -> Answer {
        let input: AccountListing<ListOriginationNumbersInput> = self.decode()?;
        let numbers = numbers(input.page.after()).map(|number| PhoneNumberInformation {
            created_at: Timestamp::from_millis(1_700_000_000_123),
            phone_number: number,
            status: Some("ACTIVE".to_owned()),
            iso2_country_code: Some("US".to_owned()),
            route_type: Some(RouteType::Transactional),
            number_capabilities: Some(vec![NumberCapability::Sms]),
        });
        self.reply(&ListOriginationNumbersOutput::new(&input.page, numbers))
    }
}

fn account() -> Map {
    let attributes = [("DefaultSMSType", "Transactional"), ("MonthlySpendLimit", "50")];
    let own = |(name, value): (&str, &str)| (name.to_owned(), value.to_owned());
    attributes.map(own).into()
}

fn numbers(after: Option<&PhoneNumber>) -> impl Iterator<Item = PhoneNumber> {
    let numbers = ["+15550001", "+15550002"].into_iter();
    let numbers = numbers.filter_map(PhoneNumber::parse);
    numbers.filter(move |number| Some(number) > after)
}
