//! JSON documents as trees that keep the order of keys, on which `$or` depends.

use std::borrow::Cow;
use std::fmt::{self, Formatter};

use serde::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};

use super::value::{FilterNumber, FilterValue};

/// One node of a document.
#[derive(Debug)]
pub(super) enum FilterJsonNode<'a> {
    /// A string, a number, `true`, `false` or `null`.
    Value(FilterValue<'a>),
    /// An array.
    Array(Vec<FilterJsonNode<'a>>),
    /// An object. Its keys may repeat.
    Object(Vec<(String, FilterJsonNode<'a>)>),
}

impl<'de: 'a, 'a> Deserialize<'de> for FilterJsonNode<'a> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<FilterJsonNode<'a>, D::Error> {
        deserializer.deserialize_any(NodeVisitor)
    }
}

struct NodeVisitor;

impl<'de> Visitor<'de> for NodeVisitor {
    type Value = FilterJsonNode<'de>;

    fn expecting(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<FilterJsonNode<'de>, E> {
        Ok(FilterJsonNode::Value(FilterValue::Null))
    }

    fn visit_bool<E>(self, flag: bool) -> Result<FilterJsonNode<'de>, E> {
        Ok(FilterJsonNode::Value(FilterValue::Bool(flag)))
    }

    fn visit_i64<E>(self, number: i64) -> Result<FilterJsonNode<'de>, E> {
        Ok(FilterJsonNode::Value(FilterValue::Number(FilterNumber::from(i128::from(number)))))
    }

    fn visit_u64<E>(self, number: u64) -> Result<FilterJsonNode<'de>, E> {
        Ok(FilterJsonNode::Value(FilterValue::Number(FilterNumber::from(i128::from(number)))))
    }

    fn visit_f64<E>(self, number: f64) -> Result<FilterJsonNode<'de>, E> {
        Ok(FilterJsonNode::Value(FilterValue::Number(number.into())))
    }

    fn visit_borrowed_str<E>(self, text: &'de str) -> Result<FilterJsonNode<'de>, E> {
        Ok(FilterJsonNode::Value(FilterValue::String(Cow::Borrowed(text))))
    }

    fn visit_str<E>(self, text: &str) -> Result<FilterJsonNode<'de>, E> {
        Ok(FilterJsonNode::Value(FilterValue::String(Cow::Owned(text.to_owned()))))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<FilterJsonNode<'de>, A::Error> {
        let mut array = Vec::new();
        while let Some(item) = items.next_element()? {
            array.push(item);
        }
        // Spare capacity would multiply the memory of a document of many small arrays.
        array.shrink_to_fit();
        Ok(FilterJsonNode::Array(array))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut members: A) -> Result<FilterJsonNode<'de>, A::Error> {
        let mut object = Vec::new();
        while let Some(member) = members.next_entry()? {
            object.push(member);
        }
        object.shrink_to_fit();
        Ok(FilterJsonNode::Object(object))
    }
}
