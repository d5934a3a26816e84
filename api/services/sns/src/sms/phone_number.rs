//! Phone numbers in E.164 format, such as `+15551234567`.

use api_wire::error::ApiError;
use api_wire::types::text;
use serde::{Serialize, Serializer};

use super::super::errors::invalid_because;
use super::super::wire::required;

/// A phone number with its country's code.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PhoneNumber(String);

impl PhoneNumber {
    /// The number, if `text` is one.
    pub fn parse(text: &str) -> Option<PhoneNumber> {
        let digits = text.strip_prefix('+')?;
        let is_number = digits.bytes().all(|b| b.is_ascii_digit()) && !digits.starts_with('0');
        (is_number && (4..=15).contains(&digits.len())).then(|| PhoneNumber(text.to_owned()))
    }

    /// The number that a request names.
    pub(super) fn check(number: Option<String>) -> Result<PhoneNumber, ApiError> {
        let number = required(number, "phoneNumber")?;
        let number = PhoneNumber::parse(&number);
        number.ok_or_else(|| invalid_because("PhoneNumber", "input incorrectly formatted"))
    }

    /// The plus sign and the digits.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

text!(PhoneNumber);

impl Serialize for PhoneNumber {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::super::super::errors::missing;
    use super::*;

    #[test]
    fn a_number_has_the_code_of_its_country() {
        assert!(PhoneNumber::parse("+15551234567").is_some());
        for text in ["15551234567", "+0555123", "+123", "+1234567890123456", "+1a55", "+"] {
            assert_eq!(PhoneNumber::parse(text), None, "{text}");
        }
        let rejected = PhoneNumber::check(Some("+44742LALALA".to_owned())).unwrap_err();
        let message = "Invalid parameter: PhoneNumber Reason: input incorrectly formatted";
        assert_eq!(rejected.message(), message);
        assert_eq!(PhoneNumber::check(None), Err(missing("phoneNumber")));
    }
}
