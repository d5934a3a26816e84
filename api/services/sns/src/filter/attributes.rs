//! Extracts filter fields from a message's attributes.

use api_sqs::message_attributes::MessageAttribute;
use api_wire::parsing;

use super::fields::{Field, Fields, Keys, ROOT};
use super::json::Node;
use super::matcher::Unmatched;
use super::value::{Number, Value};

/// The fields, and the reason to report for a policy that does not match them.
///
/// # Errors
/// A message without attributes matches no policy, not even one that asks for absence.
pub(super) fn read<'a>(
    attributes: &'a [MessageAttribute],
    keys: &Keys,
) -> Result<(Fields<'a>, Unmatched), Unmatched> {
    if attributes.is_empty() {
        return Err(Unmatched::NoAttributes);
    }
    let mut fields = Fields::default();
    let mut unmatched = Unmatched::ByAttributes;
    for attribute in attributes {
        let Some(key) = keys.find(&attribute.name) else {
            continue;
        };
        let values = values(attribute).unwrap_or_else(|| {
            unmatched = Unmatched::InvalidAttributes;
            vec![Value::Opaque]
        });
        let field = |value| Field { key, value, element: ROOT };
        fields.values.extend(values.into_iter().map(field));
    }
    Ok((fields, unmatched))
}

/// The values of an attribute, unless it is malformed.
fn values(attribute: &MessageAttribute) -> Option<Vec<Value<'_>>> {
    let text = || std::str::from_utf8(&attribute.value).ok();
    let data_type = attribute.data_type.as_str();
    match data_type.split('.').next() {
        Some("Binary") => Some(vec![Value::Opaque]),
        Some("Number") => Some(vec![Value::Number(number(text()?)?)]),
        _ if data_type == "String.Array" => {
            let Ok(Node::Array(elements)) = parsing::json(&attribute.value) else {
                return None;
            };
            let value = |element| match element {
                Node::Value(value) => Some(value),
                Node::Array(_) | Node::Object(_) => None,
            };
            elements.into_iter().map(value).collect()
        }
        _ => Some(vec![Value::String(text()?.into())]),
    }
}

/// Reads a number like those of policies, and also spellings that JSON does not have, such as `+1`.
fn number(text: &str) -> Option<Number> {
    if let Ok(Node::Value(Value::Number(number))) = parsing::json(text) {
        return Some(number);
    }
    let double = text.parse::<f64>().ok().filter(|double| double.is_finite());
    double.map(Number::from)
}
