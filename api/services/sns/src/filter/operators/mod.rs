//! The operators of filter policies, such as `{"prefix": "a"}`.
//!
//! Checks are made in event-ruler's order, so that a policy with several faults is rejected for the
//! same one as on AWS.

mod anything_but;
mod network;
mod numeric;
mod wildcard;

pub(super) use network::{Address, Network};
pub(super) use numeric::Range;
pub(super) use wildcard::Wildcard;

use super::condition::{Case, Part, Test, Text};
use super::error::PolicyError;
use super::json::Node;
use super::value::Value;

const ONE_KEY: &str = "Only one key allowed in match expression";
/// event-ruler's message for a second key next to `numeric` or `anything-but`.
const TOO_MANY: &str = "Too many elements in numeric expression";

/// The requirement of one element of a key's array.
pub(super) enum Element {
    /// A value that passes a test.
    Value(Test),
    /// No value at all.
    Absence,
}

/// Reads one element of a key's array.
pub(super) fn read(element: &Node<'_>) -> Result<Element, PolicyError> {
    match element {
        Node::Value(Value::String(text)) => Ok(Element::Value(match Address::parse(text) {
            // AWS finds an address however it is spelled.
            Some(address) => Test::Network(Network::of_one(address)),
            None => equal(text),
        })),
        Node::Value(value) => Ok(Element::Value(Test::Equal(value.clone().into_owned()))),
        Node::Object(members) => expression(members),
        Node::Array(_) => {
            let reason = "Match value must be String, number, true, false, or null";
            Err(PolicyError::new(reason))
        }
    }
}

fn expression(members: &[(String, Node<'_>)]) -> Result<Element, PolicyError> {
    let Some((name, operand)) = members.first() else {
        return Err(PolicyError::new("Match expression name not found"));
    };
    let element = match name.as_str() {
        "exists" => exists(operand)?,
        name => Element::Value(test(name, operand)?),
    };
    match (members.len(), name.as_str()) {
        (1, _) => Ok(element),
        (_, "numeric" | "anything-but") => Err(PolicyError::new(TOO_MANY)),
        _ => Err(PolicyError::new(ONE_KEY)),
    }
}

fn exists(operand: &Node<'_>) -> Result<Element, PolicyError> {
    match operand {
        Node::Value(Value::Bool(true)) => Ok(Element::Value(Test::Exists)),
        Node::Value(Value::Bool(false)) => Ok(Element::Absence),
        _ => {
            let reason = "exists match pattern must be either true or false.";
            Err(PolicyError::new(reason))
        }
    }
}

fn test(name: &str, operand: &Node<'_>) -> Result<Test, PolicyError> {
    match name {
        // AWS accepts this operator although it is undocumented.
        "exactly" => Ok(equal(string(operand, "exact")?)),
        "prefix" => affix(operand, name, Part::Prefix),
        "suffix" => affix(operand, name, Part::Suffix),
        "equals-ignore-case" => ignoring_case(operand, Part::Whole),
        "wildcard" => Ok(Test::Wildcard(Wildcard::parse(string(operand, name)?)?)),
        "numeric" => Ok(Test::Numeric(Range::read(operand)?)),
        "anything-but" => anything_but::read(operand),
        // AWS's error message says "prefix" here, too.
        "cidr" => Ok(Test::Network(Network::parse(string(operand, "prefix")?)?)),
        _ => {
            let reason = format!("Unrecognized match type {name}");
            Err(PolicyError::new(reason))
        }
    }
}

fn equal(text: &str) -> Test {
    Test::Equal(Value::String(text.to_owned().into()))
}

/// The operand of `prefix` or `suffix`: a string, or `{"equals-ignore-case": text}`.
fn affix(operand: &Node<'_>, name: &str, part: Part) -> Result<Test, PolicyError> {
    let Node::Object(members) = operand else {
        let text = string(operand, name)?;
        return Ok(Test::Text(Text::new(part, Case::Sensitive, text)));
    };
    match members.as_slice() {
        [] => {
            let name = if part == Part::Prefix { "Prefix" } else { "Suffix" };
            let reason = format!("{name} expression name not found");
            Err(PolicyError::new(reason))
        }
        [(inner, operand), more @ ..] if inner == "equals-ignore-case" => {
            let test = ignoring_case(operand, part)?;
            if more.is_empty() { Ok(test) } else { Err(PolicyError::new(ONE_KEY)) }
        }
        [(inner, _), ..] => {
            let reason = format!("Unsupported {name} pattern: {inner}");
            Err(PolicyError::new(reason))
        }
    }
}

fn ignoring_case(operand: &Node<'_>, part: Part) -> Result<Test, PolicyError> {
    let text = string(operand, "equals-ignore-case")?;
    Ok(Test::Text(Text::new(part, Case::Ignored, text)))
}

/// An operand that must be a string. `name` is AWS's name for the operator.
fn string<'a>(operand: &'a Node<'_>, name: &str) -> Result<&'a str, PolicyError> {
    let text = match operand {
        Node::Value(value) => value.as_str(),
        Node::Array(_) | Node::Object(_) => None,
    };
    text.ok_or_else(|| PolicyError::new(format!("{name} match pattern must be a string")))
}
