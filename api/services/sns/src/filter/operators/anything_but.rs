//! The operator `anything-but`: the key is present, and its value is not in the list.

use super::{TOO_MANY, Wildcard};
use crate::filter::condition::{Case, Part, Test, Text};
use crate::filter::error::PolicyError;
use crate::filter::json::Node;
use crate::filter::value::{Number, Value};

/// Reads the operand: a string, a number, a list of either, or an operator with strings.
pub(super) fn read(operand: &Node<'_>) -> Result<Test, PolicyError> {
    let Node::Object(members) = operand else {
        return values(list(operand)?);
    };
    let Some((operator, operand)) = members.first() else {
        let reason = "Anything-But expression name not found";
        return Err(PolicyError::new(reason));
    };
    if !matches!(operator.as_str(), "prefix" | "suffix" | "equals-ignore-case" | "wildcard") {
        let reason = format!("Unsupported anything-but pattern: {operator}");
        return Err(PolicyError::new(reason));
    }
    let texts = list(operand)?.iter();
    let tests = texts.map(|text| test(operator, text)).collect::<Result<_, _>>()?;
    if members.len() > 1 {
        return Err(PolicyError::new(TOO_MANY));
    }
    Ok(Test::Not(tests))
}

/// One value alone needs no list around it.
fn list<'a, 'b>(operand: &'a Node<'b>) -> Result<&'a [Node<'b>], PolicyError> {
    match operand {
        Node::Array(list) => Ok(list),
        Node::Value(Value::String(_) | Value::Number(_)) => Ok(std::slice::from_ref(operand)),
        Node::Value(_) | Node::Object(_) => {
            let reason = "Value of anything-but must be an array or single string/number value.";
            Err(PolicyError::new(reason))
        }
    }
}

fn values(list: &[Node<'_>]) -> Result<Test, PolicyError> {
    let (mut strings, mut numbers) = (false, false);
    for value in list {
        match value {
            Node::Value(Value::String(_)) => strings = true,
            Node::Value(Value::Number(number @ Number::Integer(_))) => {
                let reason = format!("Cannot compare number : {number}");
                return Err(PolicyError::new(reason));
            }
            Node::Value(Value::Number(_)) => numbers = true,
            _ => {
                let reason = "Inside anything but list, start|null|boolean is not supported.";
                return Err(PolicyError::new(reason));
            }
        }
    }
    if strings == numbers {
        let reason = "Inside anything but list, either all values are number or string, \
                      mixed type is not supported";
        return Err(PolicyError::new(reason));
    }
    let values = list.iter().filter_map(|node| match node {
        Node::Value(value) => Some(value.clone().into_owned()),
        Node::Array(_) | Node::Object(_) => None,
    });
    Ok(Test::NoneOf(values.collect()))
}

/// The test that a value must fail.
fn test(operator: &str, text: &Node<'_>) -> Result<Test, PolicyError> {
    let text = match text {
        Node::Value(Value::String(text)) => text,
        _ => {
            return Err(PolicyError::new(match operator {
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
        "wildcard" => return Ok(Test::Wildcard(Wildcard::parse(text)?)),
        "equals-ignore-case" => {
            return Ok(Test::Text(Text::new(Part::Whole, Case::Ignored, text)));
        }
        "prefix" => Part::Prefix,
        _ => Part::Suffix,
    };
    if text.is_empty() {
        return Err(PolicyError::new("Null prefix/suffix not allowed"));
    }
    Ok(Test::Text(Text::new(part, Case::Sensitive, text)))
}
