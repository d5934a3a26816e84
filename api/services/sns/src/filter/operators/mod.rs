//! The operators of filter policies, such as `{"prefix": "a"}`.
//!
//! Checks are made in event-ruler's order, so that a policy with several faults is rejected for the
//! same one as on AWS.

mod anything_but;
mod network;
mod numeric;
mod wildcard;

pub(super) use network::{IpBytes, IpRange};
pub(super) use numeric::NumericRange;
pub(super) use wildcard::WildcardPattern;

use super::condition::{CaseSensitivity, TextPart, TextPattern, ValueTest};
use super::error::FilterPolicyError;
use super::json::FilterJsonNode;
use super::value::FilterValue;

const ONE_KEY: &str = "Only one key allowed in match expression";
/// event-ruler's message for a second key next to `numeric` or `anything-but`.
const TOO_MANY: &str = "Too many elements in numeric expression";

/// The requirement of one element of a key's array.
pub(super) enum ElementRequirement {
    /// A value that passes a test.
    Value(ValueTest),
    /// No value at all.
    Absence,
}

/// Reads one element of a key's array.
pub(super) fn read(element: &FilterJsonNode<'_>) -> Result<ElementRequirement, FilterPolicyError> {
    match element {
        FilterJsonNode::Value(FilterValue::String(text)) => {
            Ok(ElementRequirement::Value(match IpBytes::parse(text) {
                // AWS finds an address however it is spelled.
                Some(address) => ValueTest::Network(IpRange::of_one(address)),
                None => equal(text),
            }))
        }
        FilterJsonNode::Value(value) => {
            Ok(ElementRequirement::Value(ValueTest::Equal(value.clone().into_owned())))
        }
        FilterJsonNode::Object(members) => expression(members),
        FilterJsonNode::Array(_) => {
            let reason = "Match value must be String, number, true, false, or null";
            Err(FilterPolicyError::new(reason))
        }
    }
}

fn expression(
    members: &[(String, FilterJsonNode<'_>)],
) -> Result<ElementRequirement, FilterPolicyError> {
    let Some((name, operand)) = members.first() else {
        return Err(FilterPolicyError::new("Match expression name not found"));
    };
    let element = match name.as_str() {
        "exists" => exists(operand)?,
        name => ElementRequirement::Value(test(name, operand)?),
    };
    match (members.len(), name.as_str()) {
        (1, _) => Ok(element),
        (_, "numeric" | "anything-but") => Err(FilterPolicyError::new(TOO_MANY)),
        _ => Err(FilterPolicyError::new(ONE_KEY)),
    }
}

fn exists(operand: &FilterJsonNode<'_>) -> Result<ElementRequirement, FilterPolicyError> {
    match operand {
        FilterJsonNode::Value(FilterValue::Bool(true)) => {
            Ok(ElementRequirement::Value(ValueTest::Exists))
        }
        FilterJsonNode::Value(FilterValue::Bool(false)) => Ok(ElementRequirement::Absence),
        _ => {
            let reason = "exists match pattern must be either true or false.";
            Err(FilterPolicyError::new(reason))
        }
    }
}

fn test(name: &str, operand: &FilterJsonNode<'_>) -> Result<ValueTest, FilterPolicyError> {
    match name {
        // AWS accepts this operator although it is undocumented.
        "exactly" => Ok(equal(string(operand, "exact")?)),
        "prefix" => affix(operand, name, TextPart::Prefix),
        "suffix" => affix(operand, name, TextPart::Suffix),
        "equals-ignore-case" => ignoring_case(operand, TextPart::Whole),
        "wildcard" => Ok(ValueTest::Wildcard(WildcardPattern::parse(string(operand, name)?)?)),
        "numeric" => Ok(ValueTest::Numeric(NumericRange::read(operand)?)),
        "anything-but" => anything_but::read(operand),
        // AWS's error message says "prefix" here, too.
        "cidr" => Ok(ValueTest::Network(IpRange::parse(string(operand, "prefix")?)?)),
        _ => {
            let reason = format!("Unrecognized match type {name}");
            Err(FilterPolicyError::new(reason))
        }
    }
}

fn equal(text: &str) -> ValueTest {
    ValueTest::Equal(FilterValue::String(text.to_owned().into()))
}

/// The operand of `prefix` or `suffix`: a string, or `{"equals-ignore-case": text}`.
fn affix(
    operand: &FilterJsonNode<'_>,
    name: &str,
    part: TextPart,
) -> Result<ValueTest, FilterPolicyError> {
    let FilterJsonNode::Object(members) = operand else {
        let text = string(operand, name)?;
        return Ok(ValueTest::Text(TextPattern::new(part, CaseSensitivity::Sensitive, text)));
    };
    match members.as_slice() {
        [] => {
            let name = if part == TextPart::Prefix { "Prefix" } else { "Suffix" };
            let reason = format!("{name} expression name not found");
            Err(FilterPolicyError::new(reason))
        }
        [(inner, operand), more @ ..] if inner == "equals-ignore-case" => {
            let test = ignoring_case(operand, part)?;
            if more.is_empty() { Ok(test) } else { Err(FilterPolicyError::new(ONE_KEY)) }
        }
        [(inner, _), ..] => {
            let reason = format!("Unsupported {name} pattern: {inner}");
            Err(FilterPolicyError::new(reason))
        }
    }
}

fn ignoring_case(
    operand: &FilterJsonNode<'_>,
    part: TextPart,
) -> Result<ValueTest, FilterPolicyError> {
    let text = string(operand, "equals-ignore-case")?;
    Ok(ValueTest::Text(TextPattern::new(part, CaseSensitivity::Ignored, text)))
}

/// An operand that must be a string. `name` is AWS's name for the operator.
fn string<'a>(operand: &'a FilterJsonNode<'_>, name: &str) -> Result<&'a str, FilterPolicyError> {
    let text = match operand {
        FilterJsonNode::Value(value) => value.as_str(),
        FilterJsonNode::Array(_) | FilterJsonNode::Object(_) => None,
    };
    text.ok_or_else(|| FilterPolicyError::new(format!("{name} match pattern must be a string")))
}
