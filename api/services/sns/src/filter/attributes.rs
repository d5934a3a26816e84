//! Extracts filter fields from a message's attributes.

use api_sqs::message_attributes::MessageAttribute;
use api_wire::parsing;

use super::fields::{FilterField, FilterFields, FilterKeys, ROOT};
use super::json::FilterJsonNode;
use super::matcher::FilterMismatch;
use super::value::{FilterNumber, FilterValue};

/// The fields, and the reason to report for a policy that does not match them.
///
/// # Errors
/// A message without attributes matches no policy, not even one that asks for absence.
pub(super) fn read<'a>(
    attributes: &'a [MessageAttribute],
    keys: &FilterKeys,
) -> Result<(FilterFields<'a>, FilterMismatch), FilterMismatch> {
    if attributes.is_empty() {
        return Err(FilterMismatch::NoAttributes);
    }
    let mut fields = FilterFields::default();
    let mut unmatched = FilterMismatch::ByAttributes;
    for attribute in attributes {
        let Some(key) = keys.find(&attribute.name) else {
            continue;
        };
        let values = values(attribute).unwrap_or_else(|| {
            unmatched = FilterMismatch::InvalidAttributes;
            vec![FilterValue::Opaque]
        });
        let field = |value| FilterField { key, value, element: ROOT };
        fields.values.extend(values.into_iter().map(field));
    }
    Ok((fields, unmatched))
}

/// The values of an attribute, unless it is malformed.
fn values(attribute: &MessageAttribute) -> Option<Vec<FilterValue<'_>>> {
    let text = || std::str::from_utf8(&attribute.value).ok();
    let data_type = attribute.data_type.as_str();
    match data_type.split('.').next() {
        Some("Binary") => Some(vec![FilterValue::Opaque]),
        Some("Number") => Some(vec![FilterValue::Number(number(text()?)?)]),
        _ if data_type == "String.Array" => {
            let Ok(FilterJsonNode::Array(elements)) = parsing::json(&attribute.value) else {
                return None;
            };
            let value = |element| match element {
                FilterJsonNode::Value(value) => Some(value),
                FilterJsonNode::Array(_) | FilterJsonNode::Object(_) => None,
            };
            elements.into_iter().map(value).collect()
        }
        _ => Some(vec![FilterValue::String(text()?.into())]),
    }
}

/// Reads a number like those of policies, and also spellings that JSON does not have, such as `+1`.
fn number(text: &str) -> Option<FilterNumber> {
    if let Ok(FilterJsonNode::Value(FilterValue::Number(number))) = parsing::json(text) {
        return Some(number);
    }
    let double = text.parse::<f64>().ok().filter(|double| double.is_finite());
    double.map(FilterNumber::from)
}
