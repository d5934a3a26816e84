//! Message attributes: names, types, values and their rules. The rules are those of SQS, with
//! different error messages. Lists have their own type, `String.Array`, whose values are not
//! validated.

use std::collections::BTreeMap;

use api_sqs::body::bad_character;
use api_sqs::number;
use api_wire::error::ApiError;
use bytes::Bytes;

use super::errors::{invalid, invalid_message_attribute as reject, missing};
use super::generated::PublishAttributeValue;

pub use api_sqs::message_attributes::MessageAttribute;

const NAME_BYTES_MAX: usize = 256;
const NUMBER_DIGITS_MAX: usize = 38;
/// The power of ten of a number's first digit is in the range from this one to the next.
const SCALE_MIN: i64 = -128;
const SCALE_END: i64 = 126;

/// Checks a message's attributes and sorts them by name. `path` is the message's path in the
/// request.
pub fn check(
    wire: Option<BTreeMap<String, PublishAttributeValue>>,
    path: &str,
) -> Result<Vec<MessageAttribute>, ApiError> {
    let check = |(name, value): (String, PublishAttributeValue)| {
        check_name(&name)?;
        let data_type = value
            .data_type
            .clone()
            .ok_or_else(|| missing(&format!("{path}messageAttributes.{name}.member.dataType")))?;
        check_value(name, data_type, value)
    };
    wire.unwrap_or_default().into_iter().map(check).collect()
}

fn check_name(name: &str) -> Result<(), ApiError> {
    let begins = |prefix: &str| {
        let begin = name.get(..prefix.len());
        begin.is_some_and(|begin| begin.eq_ignore_ascii_case(prefix))
    };
    let is_allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.');
    let rejection = if name.is_empty() {
        "The request must contain non-empty message attribute name.".to_owned()
    } else if name.len() > NAME_BYTES_MAX {
        format!("Length of message attribute name must be less than {NAME_BYTES_MAX} bytes.")
    } else if (begins("AWS.") || begins("Amazon.")) && !is_known(name) {
        "Message attribute names starting with 'AWS.' or 'Amazon.' are reserved for use by Amazon."
            .to_owned()
    } else if let Some(bad) = name.chars().find(|c| !is_allowed(*c)) {
        format!(
            "Invalid non-alphanumeric character '#x{:X}' was found in the message attribute name. \
             Can only include alphanumeric characters, hyphens, underscores, or dots.",
            u32::from(bad)
        )
    } else if name.starts_with('.') {
        "Invalid message attribute name starting with character '.' was found.".to_owned()
    } else if name.ends_with('.') {
        "Invalid message attribute name ending with character '.' was found.".to_owned()
    } else if name.contains("..") {
        "Message attribute name can not have successive '.' character.".to_owned()
    } else {
        return Ok(());
    };
    Err(reject(rejection))
}

/// Whether a reserved name is one that controls push or SMS delivery.
fn is_known(name: &str) -> bool {
    let groups = ["AWS.SNS.MOBILE.", "AWS.SNS.SMS.", "AWS.MM.SMS."];
    groups.iter().any(|group| name.starts_with(group))
}

fn check_value(
    name: String,
    data_type: String,
    wire: PublishAttributeValue,
) -> Result<MessageAttribute, ApiError> {
    let (base, custom) = data_type.split_once('.').unwrap_or((&data_type, "custom"));
    let is_label = !custom.is_empty() && bad_character(custom.as_bytes()).is_none();
    if !matches!(base, "Binary" | "Number" | "String") || !is_label {
        return Err(reject(format!(
            "The message attribute '{name}' has an invalid message attribute type, the set of \
             supported type prefixes is Binary, Number, and String."
        )));
    }
    let text = wire.string_value.map(Bytes::from).filter(|value| !value.is_empty());
    let binary = wire.binary_value.map(|blob| blob.0).filter(|value| !value.is_empty());
    let (value, other, field) = match base {
        "Binary" => (binary, text, "Binary"),
        _ => (text, binary, "String"),
    };
    let value = value.ok_or_else(|| {
        reject(match other {
            Some(_) => format!(
                "The message attribute '{name}' with type '{data_type}' must use field '{field}'."
            ),
            None => format!(
                "The message attribute '{name}' must contain non-empty message attribute value for \
                 message attribute type '{data_type}'."
            ),
        })
    })?;
    if base != "Binary" {
        check_text(&name, &value)?;
    }
    if base == "Number" {
        check_number(&name, &value)?;
    }
    Ok(MessageAttribute { name, data_type, value })
}

/// Beside what XML cannot carry, AWS rejects characters beyond the Basic Multilingual Plane.
fn check_text(name: &str, value: &[u8]) -> Result<(), ApiError> {
    let text = std::str::from_utf8(value).unwrap_or_default();
    let beyond = text.chars().find(|c| u32::from(*c) > 0xffff);
    let beyond = beyond.map(|c| format!("#x{:X}", u32::from(c)));
    let bad = bad_character(value).map(|bad| bad.to_string());
    match bad.or(beyond) {
        Some(bad) => Err(invalid(format_args!(
            "Invalid character '{bad}' was found in the message attribute '{name}'"
        ))),
        None => Ok(()),
    }
}

fn check_number(name: &str, value: &[u8]) -> Result<(), ApiError> {
    let text = std::str::from_utf8(value).unwrap_or_default();
    let Some(scale) = number::scale(text) else {
        let message = format!("Could not cast message attribute '{name}' value to number.");
        return Err(reject(message));
    };
    if number::digits(text) > NUMBER_DIGITS_MAX {
        return Err(reject(format!(
            "Message attribute '{name}' number value [{text}] must have less than \
             {NUMBER_DIGITS_MAX} precision digits."
        )));
    }
    if !(SCALE_MIN..SCALE_END).contains(&scale) {
        return Err(reject(format!(
            "Message attribute '{name}' number value [{text}] scale must be 10^{SCALE_MIN} and \
             10^{SCALE_END}."
        )));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use api_wire::types::Blob;

    use super::*;

    fn of(name: &str, data_type: &str, text: &str, binary: &'static [u8]) -> Option<String> {
        let value = PublishAttributeValue {
            data_type: Some(data_type.to_owned()),
            string_value: Some(text.to_owned()),
            binary_value: Some(Blob(Bytes::from_static(binary))),
        };
        let checked = check(Some(BTreeMap::from([(name.to_owned(), value)])), "");
        checked.err().map(|error| error.to_string())
    }

    #[test]
    fn names_follow_the_rules() {
        let long = "n".repeat(257);
        for (name, rejection) in [
            (long.as_str(), "Length of message attribute name must be less than 256 bytes."),
            (".a", "Invalid message attribute name starting with character '.' was found."),
            ("a.", "Invalid message attribute name ending with character '.' was found."),
            ("a..b", "Message attribute name can not have successive '.' character."),
            (
                "a^b",
                "Invalid non-alphanumeric character '#x5E' was found in the message attribute \
                 name. Can only include alphanumeric characters, hyphens, underscores, or dots.",
            ),
            (
                "AWS.tenant",
                "Message attribute names starting with 'AWS.' or 'Amazon.' are reserved for use by \
                 Amazon.",
            ),
        ] {
            let rejected = of(name, "String", "v", b"");
            assert_eq!(rejected, Some(format!("ParameterValueInvalid: {rejection}")));
        }
        assert_eq!(of(&long[1..], "String", "v", b""), None);
        assert_eq!(of("a.b-c_d", "String", "v", b""), None);
        for known in ["AWS.SNS.MOBILE.GCM.TTL", "AWS.SNS.SMS.SenderID", "AWS.MM.SMS.EntityId"] {
            assert_eq!(of(known, "String", "v", b""), None);
        }
    }

    #[test]
    fn values_fit_their_types() {
        let invalid_type = "The message attribute 'a' has an invalid message attribute type, the \
                            set of supported type prefixes is Binary, Number, and String.";
        for (data_type, text, binary, rejection) in [
            (
                "String",
                "",
                &b""[..],
                "The message attribute 'a' must contain non-empty message attribute value for \
                 message attribute type 'String'.",
            ),
            (
                "Number",
                "",
                b"1",
                "The message attribute 'a' with type 'Number' must use field 'String'.",
            ),
            (
                "Binary",
                "1",
                b"",
                "The message attribute 'a' with type 'Binary' must use field 'Binary'.",
            ),
            ("Strings", "v", b"", invalid_type),
            ("String.", "v", b"", invalid_type),
            ("Number", "abc", b"", "Could not cast message attribute 'a' value to number."),
            (
                "Number",
                "1E+126",
                b"",
                "Message attribute 'a' number value [1E+126] scale must be 10^-128 and 10^126.",
            ),
            (
                "Number",
                "123456789012345678901234567890123456789",
                b"",
                "Message attribute 'a' number value [123456789012345678901234567890123456789] must \
                 have less than 38 precision digits.",
            ),
        ] {
            let rejected = of("a", data_type, text, binary);
            assert_eq!(rejected, Some(format!("ParameterValueInvalid: {rejection}")));
        }
        for number in ["12345678901234567890123456789012345678", "9e125", "1e-128", "0", "-1.5"] {
            assert_eq!(of("a", "Number", number, b""), None, "{number}");
        }
        for (data_type, text, binary) in [
            ("String.Array", "not-a-json-array", &b""[..]),
            ("Binary.gif", "", b"\x00\xff"),
            ("String", "日本語", b""),
        ] {
            assert_eq!(of("a", data_type, text, binary), None, "{data_type}");
        }
        assert!(of("a", "String", "🚀", b"").unwrap().starts_with("InvalidParameter: "));
    }
}
