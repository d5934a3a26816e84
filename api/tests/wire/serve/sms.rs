//! The same for text messages.

use api::sns::sms::list_origination_numbers::OriginationNumber;
use api::sns::sms::{self, PhoneNumber, SandboxNumber, SmsType};
use api::sns::topic_attributes::Map;
use api::sns::{Done, Operation, errors};
use api::timestamp::Timestamp;

use super::{Answer, Server};

impl Server {
    pub(super) fn sms(&mut self, operation: Operation) -> Answer {
        use Operation::*;
        match operation {
            CheckIfPhoneNumberIsOptedOut => {
                let input: sms::check_if_phone_number_is_opted_out::Input = self.decode()?;
                let is_opted_out = input.number.as_str().ends_with("99");
                self.reply(&sms::check_if_phone_number_is_opted_out::Output { is_opted_out })
            }
            CreateSMSSandboxPhoneNumber => {
                let input: sms::create_sms_sandbox_phone_number::Input = self.decode()?;
                if input.number.as_str().ends_with("99") {
                    return Err(errors::phone_number_opted_out());
                }
                self.reply(&Done {})
            }
            DeleteSMSSandboxPhoneNumber => {
                self.decode::<sms::delete_sms_sandbox_phone_number::Input>()?;
                Err(errors::phone_number_not_in_sandbox())
            }
            GetSMSAttributes => {
                let input: sms::get_sms_attributes::Input = self.decode()?;
                self.reply(&sms::get_sms_attributes::Output::new(&input, account()))
            }
            GetSMSSandboxAccountStatus => {
                self.decode::<sms::get_sms_sandbox_account_status::Input>()?;
                self.reply(&sms::get_sms_sandbox_account_status::Output { is_in_sandbox: true })
            }
            ListOriginationNumbers => self.list_origination_numbers(),
            ListPhoneNumbersOptedOut => {
                let input: sms::list_phone_numbers_opted_out::Input = self.decode()?;
                let numbers = numbers(input.page.after());
                self.reply(&sms::list_phone_numbers_opted_out::Output::new(&input.page, numbers))
            }
            ListSMSSandboxPhoneNumbers => {
                let input: sms::list_sms_sandbox_phone_numbers::Input = self.decode()?;
                let numbers = numbers(input.page.after()).map(|number| SandboxNumber {
                    verified: number.as_str().ends_with('1'),
                    number,
                });
                self.reply(&sms::list_sms_sandbox_phone_numbers::Output::new(&input.page, numbers))
            }
            OptInPhoneNumber => {
                self.decode::<sms::opt_in_phone_number::Input>()?;
                self.reply(&Done {})
            }
            SetSMSAttributes => {
                let input: sms::set_sms_attributes::Input = self.decode()?;
                let after = input.change.apply_to(&account());
                self.decoded.push(format!("after {after:?}"));
                self.reply(&Done {})
            }
            VerifySMSSandboxPhoneNumber => {
                let input: sms::verify_sms_sandbox_phone_number::Input = self.decode()?;
                if input.password.as_str() != "12345" {
                    return Err(errors::wrong_one_time_password());
                }
                self.reply(&Done {})
            }
            other => panic!("nothing answers {other:?}"),
        }
    }

    fn list_origination_numbers(&mut self) -> Answer {
        let input: sms::list_origination_numbers::Input = self.decode()?;
        let numbers = numbers(input.page.after()).map(|number| OriginationNumber {
            number,
            created: Timestamp::from_millis(1_700_000_000_123).unwrap(),
            country: Some("US".to_owned()),
            sms_type: SmsType::Transactional,
        });
        self.reply(&sms::list_origination_numbers::Output::new(&input.page, numbers))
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
