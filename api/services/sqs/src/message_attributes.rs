//! Attributes of messages: names, types, values and their rules.

use std::collections::BTreeMap;

use api_wire::error::ApiError;
use api_wire::text::SharedText;
use api_wire::types::Blob;
use bytes::Bytes;
use serde::{Serialize, Serializer};

use super::errors::{
    UNSUPPORTED_OPERATION, bad_character_in_attribute, invalid_message_attribute as invalid,
};
use super::generated::MessageAttributeValue;
use super::{body::bad_character, number, trace_header};

const ATTRIBUTES_MAX: usize = 10;
const NAME_BYTES_MAX: usize = 256;
const TYPE_BYTES_MAX: usize = 256;
const NUMBER_DIGITS_MAX: usize = 38;

/// One attribute.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageAttribute {
    /// Its name.
    pub name: String,
    /// The full type, such as `Number.int`.
    pub data_type: String,
    /// UTF-8 for `String` and `Number`, any bytes for `Binary`.
    pub value: Bytes,
}

/// The wire field that carries a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AttributeTransport {
    /// As `StringValue`.
    Text,
    /// As `BinaryValue`.
    Binary,
}

impl MessageAttribute {
    /// The wire field of the value, determined by the type's first part.
    pub fn transport(&self) -> AttributeTransport {
        let base = self.data_type.split('.').next();
        if base == Some("Binary") { AttributeTransport::Binary } else { AttributeTransport::Text }
    }

    /// The attribute as receivers get it: numbers in plain notation.
    pub(crate) fn into_received(mut self) -> MessageAttribute {
        if Base::of(&self.data_type) == Some(Base::Number)
            && let Ok(text) = std::str::from_utf8(&self.value)
        {
            self.value = number::plain(text).into();
        }
        self
    }

    /// Its contribution to the message size.
    pub fn size(&self) -> usize {
        self.name.len() + self.data_type.len() + self.value.len()
    }
}

impl MessageAttributeValue {
    /// Its contribution to the message size: type plus value.
    pub fn size(&self) -> usize {
        let text = |text: &Option<String>| text.as_ref().map_or(0, String::len);
        let binary = self.binary_value.as_ref().map_or(0, |blob| blob.0.len());
        text(&self.data_type) + text(&self.string_value) + binary
    }
}

/// The attributes of a message in a response, which lists them as a map.
#[derive(Debug)]
pub struct ReturnedAttributes(pub(crate) Vec<MessageAttribute>);

impl ReturnedAttributes {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl Serialize for ReturnedAttributes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let pairs = self.0.iter().map(|attribute| (&attribute.name, ValueOutput::of(attribute)));
        serializer.collect_map(pairs)
    }
}

/// A value in a response.
#[derive(Debug, Serialize)]
#[serde(rename_all = "PascalCase")]
struct ValueOutput {
    #[serde(skip_serializing_if = "Option::is_none")]
    string_value: Option<SharedText>,
    #[serde(skip_serializing_if = "Option::is_none")]
    binary_value: Option<Blob>,
    data_type: String,
}

impl ValueOutput {
    /// The value of an attribute, and its type.
    fn of(attribute: &MessageAttribute) -> ValueOutput {
        let value = attribute.value.clone();
        let (string_value, binary_value) = match attribute.transport() {
            AttributeTransport::Text => (Some(SharedText(value)), None),
            AttributeTransport::Binary => (None, Some(Blob(value))),
        };
        ValueOutput { string_value, binary_value, data_type: attribute.data_type.clone() }
    }
}

/// Checks the attributes of a message; they come out sorted by name.
pub fn check(
    wire: Option<BTreeMap<String, MessageAttributeValue>>,
) -> Result<Vec<MessageAttribute>, ApiError> {
    let wire = wire.unwrap_or_default();
    if wire.len() > ATTRIBUTES_MAX {
        return Err(invalid(format!(
            "Number of message attributes [{}] exceeds the allowed maximum [{ATTRIBUTES_MAX}].",
            wire.len()
        )));
    }
    let check = |(name, value): (String, MessageAttributeValue)| {
        check_name(&name)?;
        check_value("Message (user) attribute", name, value)
    };
    wire.into_iter().map(check).collect()
}

/// Checks a message's system attributes and returns the X-Ray header, if any. [`trace_header`]
/// checks the header's format.
pub(crate) fn check_system(
    wire: Option<BTreeMap<String, MessageAttributeValue>>,
) -> Result<Option<MessageAttribute>, ApiError> {
    let mut header = None;
    for (name, value) in wire.unwrap_or_default() {
        if name != trace_header::NAME {
            return Err(invalid(format!("Message system attribute name '{name}' is invalid.")));
        }
        header = Some(check_value("Message system attribute", name, value)?);
    }
    Ok(header)
}

/// The rules and their error messages are those of `message-attribute-name-rules-rejected` in AWS's
/// emulator evaluation suite. Letters may be of any script.
fn check_name(name: &str) -> Result<(), ApiError> {
    let begins =
        |prefix: &str| name.get(..prefix.len()).is_some_and(|p| p.eq_ignore_ascii_case(prefix));
    let is_allowed = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-' | '.');
    let rejection = if name.is_empty() {
        "The request must contain non-empty message attribute name.".to_owned()
    } else if begins("AWS.") || begins("Amazon.") {
        "You can't use message attribute names beginning with 'AWS.' or 'Amazon'. These strings are reserved for internal use."
            .to_owned()
    } else if name.starts_with('.') {
        "Message (user) attribute name must not begin with character '.'.".to_owned()
    } else if name.ends_with('.') {
        "Message (user) attribute name must not end with character '.'.".to_owned()
    } else if name.contains("..") {
        "Message (user) attribute name must not have successive '.' characters.".to_owned()
    } else if let Some(bad) = name.chars().find(|c| !is_allowed(*c)) {
        format!(
            "Message (user) attribute name contains invalid non-alphanumeric character '#x{:X}'. You can use only \
             alphanumeric characters, hyphens (-), underscores (_), or periods (.).",
            u32::from(bad)
        )
    } else if name.len() > NAME_BYTES_MAX {
        format!("Message (user) attribute name must be shorter than {NAME_BYTES_MAX} bytes.")
    } else {
        return Ok(());
    };
    Err(invalid(rejection))
}

/// The base of a data type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Base {
    Binary,
    Number,
    String,
}

impl Base {
    /// The base of `Base` or `Base.custom`.
    fn of(data_type: &str) -> Option<Base> {
        let (base, custom) = data_type.split_once('.').unwrap_or((data_type, "custom"));
        match base {
            _ if custom.is_empty() => None,
            "Binary" => Some(Base::Binary),
            "Number" => Some(Base::Number),
            "String" => Some(Base::String),
            _ => None,
        }
    }

    /// Its name, and that of the field for its values as errors call it.
    fn names(self) -> (&'static str, &'static str) {
        match self {
            Base::Binary => ("Binary", "Binary"),
            Base::Number => ("Number", "String"),
            Base::String => ("String", "String"),
        }
    }
}

/// `kind` is the attribute's description in error messages.
fn check_value(
    kind: &str,
    name: String,
    wire: MessageAttributeValue,
) -> Result<MessageAttribute, ApiError> {
    let lists = wire.string_list_values.is_some_and(|list| !list.is_empty())
        || wire.binary_list_values.is_some_and(|list| !list.is_empty());
    if lists {
        let message = "Message attribute list values in SendMessage operation are not supported.";
        return Err(ApiError::new(&UNSUPPORTED_OPERATION, message));
    }
    let data_type = wire.data_type.filter(|text| !text.is_empty()).ok_or_else(|| {
        invalid(format!(
            "The message attribute '{name}' must contain non-empty message attribute type."
        ))
    })?;
    if data_type.len() > TYPE_BYTES_MAX {
        let message = format!("{kind} type must be shorter than {TYPE_BYTES_MAX} bytes.");
        return Err(invalid(message));
    }
    if let Some(bad) = bad_character(data_type.as_bytes()) {
        return Err(bad_character_in_attribute(&name, bad));
    }
    let base = Base::of(&data_type).ok_or_else(|| {
        invalid(format!(
            "The type of message (user) attribute '{name}' is invalid. You must use only the following supported type \
             prefixes: Binary, Number, String."
        ))
    })?;
    let text = wire.string_value.map(Bytes::from).filter(|value| !value.is_empty());
    let binary = wire.binary_value.map(|blob| blob.0).filter(|value| !value.is_empty());
    let (value, other) = match base {
        Base::Binary => (binary, text),
        Base::Number | Base::String => (text, binary),
    };
    let value = value.ok_or_else(|| {
        invalid(match other {
            Some(_) => {
                let (base, field) = base.names();
                format!("{kind} '{name}' with type '{base}' must use field '{field}'.")
            }
            None => {
                format!("{kind} '{name}' must contain a non-empty value of type '{data_type}'.")
            }
        })
    })?;
    if base != Base::Binary {
        check_text(&name, base, &value)?;
    }
    Ok(MessageAttribute { name, data_type, value })
}

fn check_text(name: &str, base: Base, value: &[u8]) -> Result<(), ApiError> {
    let text = std::str::from_utf8(value).unwrap_or_default();
    if let Some(bad) = bad_character(text.as_bytes()) {
        return Err(bad_character_in_attribute(name, bad));
    }
    if base != Base::Number {
        return Ok(());
    }
    if !number::is_number(text) {
        let message =
            format!("Can't cast the value of message (user) attribute '{name}' to a number.");
        return Err(invalid(message));
    }
    if number::digits(text) > NUMBER_DIGITS_MAX {
        return Err(invalid(format!(
            "Message (user) attribute '{name}' number value [{text}] must contain fewer than {NUMBER_DIGITS_MAX} \
             precision digits."
        )));
    }
    Ok(())
}
