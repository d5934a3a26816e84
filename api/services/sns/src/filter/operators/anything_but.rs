//! The operator `anything-but`: the key is present, and its value is not in the list.

use super::{TOO_MANY, WildcardPattern};
use crate::filter::condition::{CaseSensitivity, TextPart, TextPattern, ValueTest};
use crate::filter::error::FilterPolicyError;
use crate::filter::json::FilterJsonNode;
use crate::filter::value::{FilterNumber, FilterValue};

/// Reads the operand: a string, a number, a list of either, or an operator with strings.
pub(super) fn read(operand: &FilterJsonNode<'_>) -> Result<ValueTest, FilterPolicyError> {
    let FilterJsonNode::Object(members) = operand else {
        return values(list(operand)?);
    };
    let Some((operator, operand)) = members.first() else {
        let reason = "Anything-But expression name not found";
        return Err(FilterPolicyError::new(reason));
    };
    if !matches!(operator.as_str(), "prefix" | "suffix" | "equals-ignore-case" | "wildcard") {
        let reason = format!("Unsupported anything-but pattern: {operator}");
        return Err(FilterPolicyError::new(reason));
    }
    let texts = list(operand)?.iter();
    let tests = texts.map(|text| test(operator, text)).collect::<Result<_, _>>()?;
    if members.len() > 1 {
        return Err(FilterPolicyError::new(TOO_MANY));
    }
    Ok(ValueTest::Not(tests))
}

/// One value alone needs no list around it.
fn list<'a, 'b>(
    operand: &'a FilterJsonNode<'b>,
) -> Result<&'a [FilterJsonNode<'b>], FilterPolicyError> {
    match operand {
        FilterJsonNode::Array(list) => Ok(list),
        FilterJsonNode::Value(FilterValue::String(_) | FilterValue::Number(_)) => {
            Ok(std::slice::from_ref(operand))
        }
        FilterJsonNode::Value(_) | FilterJsonNode::Object(_) => {
            let reason = "Value of anything-but must be an array or single string/number value.";
            Err(FilterPolicyError::new(reason))
        }
    }
}

fn values(list: &[FilterJsonNode<'_>]) -> Result<ValueTest, FilterPolicyError> {
    let (mut strings, mut numbers) = (false, false);
    for value in list {
        match value {
            FilterJsonNode::Value(FilterValue::String(_)) => strings = true,
            FilterJsonNode::Value(FilterValue::Number(number @ FilterNumber::Integer(_))) => {
                let reason = format!("Cannot compare number : {number}");
                return Err(FilterPolicyError::new(reason));
            }
            FilterJsonNode::Value(FilterValue::Number(_)) => numbers = true,
            _ => {
                let reason = "Inside anything but list, start|null|boolean is not supported.";
                return Err(FilterPolicyError::new(reason));
            }
        }
    }
    if strings == numbers {
        let reason = "Inside anything but list, either all values are number or string, \
                      mixed type is not supported";
        return Err(FilterPolicyError::new(reason));
    }
    let values = list.iter().filter_map(|node| match node {
        FilterJsonNode::Value(value) => Some(value.clone().into_owned()),
        FilterJsonNode::Array(_) | FilterJsonNode::Object(_) => None,
    });
    Ok(ValueTest::NoneOf(values.collect()))
}

/// The test that a value must fail.
fn test(operator: &str, text: &FilterJsonNode<'_>) -> Result<ValueTest, FilterPolicyError> {
    let text = match text {
        FilterJsonNode::Value(FilterValue::String(text)) => text,
        _ => {
            return Err(FilterPolicyError::new(match operator {
                "equals-ignore-case" => {
                    "Inside anything-but/equals-ignore-case list, \
                     number|start|null|boolean is not supported."
                }
                "wildcard" => "wildcard match pattern must be a string",
                _ => "prefix/suffix match pattern must be a string",
            }));
        }
    };
    let part = match operator {
        "wildcard" => return Ok(ValueTest::Wildcard(WildcardPattern::parse(text)?)),
        "equals-ignore-case" => {
            return Ok(ValueTest::Text(TextPattern::new(
                TextPart::Whole,
                CaseSensitivity::Ignored,
                text,
            )));
        }
        "prefix" => TextPart::Prefix,
        _ => TextPart::Suffix,
    };
    if text.is_empty() {
        return Err(FilterPolicyError::new("Null prefix/suffix not allowed"));
    }
    Ok(ValueTest::Text(TextPattern::new(part, CaseSensitivity::Sensitive, text)))
}
