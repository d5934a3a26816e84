//! Attribute values, and items, which are made of them.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use api_wire::error::ApiError;

use crate::errors::invalid;

pub(crate) mod number;
pub(crate) mod wire;

use number::DecimalNumber;

/// The maximum nesting depth of maps and lists.
const DEPTH_MAX: usize = 32;
/// The size of the largest item, as [`item_bytes`] counts it.
const ITEM_BYTES_MAX: usize = 64 << 10;
/// The memory that a decoded item may take, and twice the length of its JSON. A write holds several
/// copies of both, and [`ITEM_BYTES_MAX`] alone would allow 12 MiB of maps.
const ITEM_MEMORY_MAX: usize = 2 << 20;
/// The memory of a map's entry, and of the first node of a `BTreeMap`, which has eleven slots.
const ENTRY_BYTES: usize = size_of::<(String, AttributeValue)>();
const MAP_BYTES: usize = 11 * ENTRY_BYTES;

/// The value of an attribute. Sets are sorted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AttributeValue {
    /// A string.
    S(String),
    /// A number.
    N(DecimalNumber),
    /// Bytes.
    B(Vec<u8>),
    /// A set of strings.
    SS(Vec<String>),
    /// A set of numbers.
    NS(Vec<DecimalNumber>),
    /// A set of byte strings.
    BS(Vec<Vec<u8>>),
    /// A map.
    M(ItemAttributes),
    /// A list.
    L(Vec<AttributeValue>),
    /// True or false.
    Bool(bool),
    /// The null value.
    Null,
}

/// Attributes by their names.
pub type ItemAttributes = BTreeMap<String, AttributeValue>;

impl AttributeValue {
    /// The type's name on the wire.
    pub(crate) fn type_name(&self) -> &'static str {
        match self {
            AttributeValue::S(_) => "S",
            AttributeValue::N(_) => "N",
            AttributeValue::B(_) => "B",
            AttributeValue::SS(_) => "SS",
            AttributeValue::NS(_) => "NS",
            AttributeValue::BS(_) => "BS",
            AttributeValue::M(_) => "M",
            AttributeValue::L(_) => "L",
            AttributeValue::Bool(_) => "BOOL",
            AttributeValue::Null => "NULL",
        }
    }

    /// Compares two values, if they have the same type and that type is ordered.
    pub(crate) fn order(&self, other: &AttributeValue) -> Option<Ordering> {
        match (self, other) {
            (AttributeValue::S(left), AttributeValue::S(right)) => Some(left.cmp(right)),
            (AttributeValue::N(left), AttributeValue::N(right)) => Some(left.cmp(right)),
            (AttributeValue::B(left), AttributeValue::B(right)) => Some(left.cmp(right)),
            _ => None,
        }
    }

    /// The memory that a copy takes, roughly.
    pub(crate) fn memory_bytes(&self) -> usize {
        let children = match self {
            AttributeValue::M(map) => {
                let entries =
                    map.iter().map(|(name, value)| ENTRY_BYTES + name.len() + value.memory_bytes());
                return MAP_BYTES + entries.sum::<usize>();
            }
            AttributeValue::L(list) => {
                return size_of::<Self>() + list.iter().map(Self::memory_bytes).sum::<usize>();
            }
            AttributeValue::SS(members) => members.len(),
            AttributeValue::NS(members) => members.len(),
            AttributeValue::BS(members) => members.len(),
            _ => 0,
        };
        (1 + children) * size_of::<Self>() + self.bytes()
    }

    /// Its contribution to an item's size.
    pub(crate) fn bytes(&self) -> usize {
        match self {
            AttributeValue::S(text) => text.len(),
            AttributeValue::N(number) => number.bytes(),
            AttributeValue::B(bytes) => bytes.len(),
            AttributeValue::SS(texts) => texts.iter().map(String::len).sum(),
            AttributeValue::NS(numbers) => numbers.iter().map(DecimalNumber::bytes).sum(),
            AttributeValue::BS(all) => all.iter().map(Vec::len).sum(),
            AttributeValue::M(map) => 3 + map.len() + item_bytes(map),
            AttributeValue::L(list) => {
                3 + list.iter().map(|value| 1 + value.bytes()).sum::<usize>()
            }
            AttributeValue::Bool(_) | AttributeValue::Null => 1,
        }
    }
}

/// The size of an item: that of its names and values.
pub(crate) fn item_bytes(item: &ItemAttributes) -> usize {
    let attributes = item.iter();
    attributes.map(|(name, value)| name.len() + value.bytes()).sum()
}

/// Checks the size of an item, or of a part of it.
pub(crate) fn check_size(bytes: usize) -> Result<(), ApiError> {
    if bytes > ITEM_BYTES_MAX {
        Err(invalid(format!(
            "Item size has exceeded the maximum allowed size of {ITEM_BYTES_MAX} bytes"
        )))
    } else {
        Ok(())
    }
}

/// Checks the memory of an item, or of a part of it.
pub(crate) fn check_memory(bytes: usize) -> Result<(), ApiError> {
    if bytes > ITEM_MEMORY_MAX {
        Err(invalid("Item has too many nested maps, list elements or digits"))
    } else {
        Ok(())
    }
}

/// Checks all limits of an item that is to be stored.
pub(crate) fn check_limits(item: &ItemAttributes) -> Result<(), ApiError> {
    check_size(item_bytes(item))?;
    check_memory(item.values().map(AttributeValue::memory_bytes).sum())?;
    // `1e125` counts as two bytes, and is written with all its digits.
    check_memory(2 * encode_item(item).len())
}

/// Serializes an item for [`decode_item`].
pub fn encode_item(item: &ItemAttributes) -> Vec<u8> {
    // Names are strings, so every item serializes to JSON.
    serde_json::to_vec(item).unwrap_or_default()
}

/// Parses a serialized item.
///
/// # Errors
/// If the input is not an item.
pub fn decode_item(text: &[u8]) -> Result<ItemAttributes, ApiError> {
    let read = serde_json::from_slice(text);
    let read =
        read.map_err(|error| ApiError::new(&api_wire::error::SERIALIZATION, error.to_string()));
    wire::item(read?)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn item(text: &str) -> Result<ItemAttributes, ApiError> {
        decode_item(text.as_bytes())
    }

    /// A thread of the runtime has 2 MiB, and must keep half of that for the request's other
    /// frames.
    #[test]
    fn the_deepest_value_fits_on_the_stack() {
        let nested =
            format!("{}{}{}", r#"{"M":{"a":"#.repeat(200), r#"{"N":"1"}"#, "}}".repeat(200));
        let parse =
            move || api_wire::parsing::json::<wire::UncheckedAttributeValue>(&nested).map(drop);
        let thread = std::thread::Builder::new().stack_size(1 << 20).spawn(parse).unwrap();
        let error = thread.join().unwrap().unwrap_err().to_string();
        assert!(error.starts_with("recursion limit exceeded"), "{error}");
    }

    #[test]
    fn an_item_is_shown_as_it_was_read() {
        let text = concat!(
            r#"{"b":{"B":"AP8="},"bool":{"BOOL":false},"bs":{"BS":["","AA=="]},"#,
            r#""l":{"L":[{"S":""},{"M":{}}]},"m":{"M":{"x":{"N":"1.5"}}},"n":{"N":"-2"},"#,
            r#""ns":{"NS":["2","10"]},"null":{"NULL":true},"s":{"S":"é"},"ss":{"SS":["a","b"]}}"#,
        );
        let read = item(text).unwrap();
        assert_eq!(String::from_utf8(encode_item(&read)).unwrap(), text);
        // The order of a set says nothing.
        let other = text.replace(r#"["2","10"]"#, r#"["10.0","2"]"#);
        assert_eq!(item(&other).unwrap(), read);
        assert_eq!(item_bytes(&item(r#"{"ab":{"S":"cde"},"n":{"N":"123"}}"#).unwrap()), 9);
    }

    #[test]
    fn each_element_of_a_map_or_a_list_costs_one_more_byte() {
        let bytes = |text| item_bytes(&item(text).unwrap());
        assert_eq!(bytes(r#"{"m":{"M":{"a":{"S":"b"}}}}"#), 1 + 3 + (1 + 2));
        assert_eq!(bytes(r#"{"l":{"L":[{"S":"b"}]}}"#), 1 + 3 + (1 + 1));
    }

    #[test]
    fn wrong_values_are_rejected_in_aws_words() {
        for (value, message) in [
            (
                "{}",
                "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
            ),
            (
                r#"{"S":"a","N":"1"}"#,
                "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes",
            ),
            (
                r#"{"SS":[]}"#,
                "One or more parameter values were invalid: An string set  may not be empty",
            ),
            (
                r#"{"NS":["1","1.0"]}"#,
                "One or more parameter values were invalid: Input collection [1, 1.0] contains duplicates.",
            ),
            (
                r#"{"NULL":false}"#,
                "One or more parameter values were invalid: Null attribute value types must have the value of true",
            ),
            (r#"{"L":[{"N":"x"}]}"#, "The parameter cannot be converted to a numeric value: x"),
        ] {
            let error = item(&format!(r#"{{"a":{value}}}"#)).unwrap_err();
            assert_eq!(error.message(), message);
            assert_eq!(error.spec().shape, "ValidationException");
        }
        let deep = |depth| {
            format!(r#"{{"a":{}{{"S":""}}{}}}"#, r#"{"L":["#.repeat(depth), "]}".repeat(depth))
        };
        assert!(item(&deep(32)).is_ok());
        assert!(item(&deep(33)).unwrap_err().message().starts_with("Nesting Levels"));
    }
}
